// Measures the jobs that Holdfast and BullMQ lose in the same Sentinel failover. Each client enqueues ten jobs a second,
// and reaches every server. A job is lost if its enqueue succeeded, and the new primary does not have it.
import { setTimeout as sleep } from 'node:timers/promises'
import { acceptedBy, findLost, PRODUCE_MS, produce, startApp } from '../directed/scene.mjs'
import { partition } from '../hosts/packets.mjs'
import { Program } from '../hosts/program.mjs'
import { PORT } from '../stores/redis-server.mjs'

const BULLMQ = new URL('bullmq-producer.mjs', import.meta.url)
const BULLMQ_OPTIONS = { BullMQ: {}, 'BullMQ with failoverDetector': { failoverDetector: true } }
const SPLIT_MS = 20_000

async function splitBrain({ primary, replicas, sentinels, replacePrimary, retirePrimary }) {
  const heal = await partition(primary, [...replicas, ...sentinels])
  await Promise.all([replacePrimary(), sleep(SPLIT_MS)])
  await heal()
  await retirePrimary()
}

async function startBullMq({ sentinels }, options, index) {
  const connection = { name: 'main', sentinels: sentinels.map(({ name }) => ({ host: name, port: PORT })), ...options }
  return Program.start(`bullmq${index}`, BULLMQ, { connection, intervalMs: PRODUCE_MS })
}

const measuring = (failOver) => async (scene) => {
  const { store } = scene
  const holdfast = await startApp(scene, 'holdfast')
  const rivals = await Promise.all(Object.values(BULLMQ_OPTIONS).map((each, index) => startBullMq(store, each, index)))
  await Promise.all([holdfast, ...rivals].map(produce))
  await failOver(store)
  for (const producer of [holdfast, ...rivals]) producer.send('stop')
  const losses = { Holdfast: `${(await findLost(scene, holdfast)).length} of ${acceptedBy(holdfast).length}` }
  for (const [index, client] of Object.keys(BULLMQ_OPTIONS).entries()) {
    const keys = acceptedBy(rivals[index]).map(({ id }) => `bull:mail:${id}`)
    losses[client] = `${keys.length - (await store.replicas[0].call('EXISTS', ...keys))} of ${keys.length}`
  }
  return { broken: [], losses }
}

export const COMPARISONS = [
  { name: 'planned', setup: 'sentinel', run: measuring((store) => store.switchOver()) },
  { name: 'split-brain-of-20s', setup: 'sentinel', run: measuring(splitBrain) },
]
