// A private Redis Cluster of three primaries without replicas. Its figures are sums over the primaries.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Server } from './server.mjs'

const PRIMARIES = 3
const SLOTS = 16_384
const START_MS = 30_000

const sum = (values) => values.reduce((total, value) => total + value, 0)

async function formCluster(nodes) {
  const firstSlotOf = (index) => Math.ceil((index * SLOTS) / nodes.length)
  for (const [index, { admin }] of nodes.entries()) {
    await admin.cluster('ADDSLOTSRANGE', firstSlotOf(index), firstSlotOf(index + 1) - 1)
    await admin.cluster('MEET', '127.0.0.1', new URL(nodes[0].url).port)
  }
  const deadline = performance.now() + START_MS
  for (const { admin } of nodes) {
    while (!(await admin.cluster('INFO')).includes('cluster_state:ok')) {
      if (performance.now() > deadline) throw new Error(`the Redis Cluster did not form within ${START_MS} ms`)
      await sleep(50)
    }
  }
}

export class Cluster {
  constructor(nodes) {
    this.nodes = nodes
    this.url = `redis+cluster://${nodes.map(({ url }) => new URL(url).host).join(',')}`
  }

  static async open({ fsync, rewritesLog, folder }) {
    const nodes = []
    for (let index = 0; index < PRIMARIES; index += 1) {
      const nodeFolder = join(folder, String(index))
      mkdirSync(nodeFolder)
      nodes.push(await Server.open({ fsync, rewritesLog, folder: nodeFolder, isClusterNode: true }))
    }
    await formCluster(nodes)
    return new Cluster(nodes)
  }

  /** Connects to a cluster that another process of the run has started. */
  static attach({ url }) {
    const hosts = url.split('//')[1].split(',')
    return new Cluster(hosts.map((host) => Server.attach({ url: `redis://${host}` })))
  }

  async clear() {
    await Promise.all(this.nodes.map((node) => node.clear()))
  }

  async connections() {
    return sum(await Promise.all(this.nodes.map((node) => node.connections())))
  }

  async watch() {
    const watches = await Promise.all(this.nodes.map((node) => node.watch()))
    return async (jobs) => {
      const costs = await Promise.all(watches.map((costsOf) => costsOf(jobs)))
      return Object.fromEntries(Object.keys(costs[0]).map((key) => [key, sum(costs.map((each) => each[key]))]))
    }
  }

  async describe() {
    return { ...(await this.nodes[0].describe()), primaries: this.nodes.length }
  }

  async stop() {
    await Promise.all(this.nodes.map((node) => node.stop()))
  }
}
