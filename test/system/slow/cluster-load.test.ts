/**
 * Tests a Cluster under load while slots migrate and nodes die. No accepted job is lost or partly applied, and work
 * resumes quickly.
 */
import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { QueueKeys, registryKey } from '#dist/src/backends/redis/key.js'
import { retryUntil } from '../../support/event.ts'
import { RedisStage } from '../../support/redis/stage.ts'
import { RedisCluster, slotOf } from '../../support/servers/redis-cluster.ts'
import type { RedisServer } from '../../support/servers/redis-server.ts'
import { producer } from '../chaos/crew.ts'
import { disorders, everyJob, parseLedger, violations } from '../chaos/ledgers/ledger.ts'
import { ClusterScene } from '../faults/cluster/cluster-scene.ts'

const RESUME_MS = 5000
const WAKE_MS = 500
const NODE_TIMEOUT_MS = 1000
const TEST_MS = 90_000

let cluster: RedisCluster
let scene: ClusterScene | undefined

beforeAll(async () => {
  cluster = await RedisCluster.start({ appendOnly: true, appendFsync: 'no', nodeTimeoutMs: NODE_TIMEOUT_MS })
})
afterAll(() => cluster.stop())
afterEach(async () => {
  await scene?.stage.clear()
  scene = undefined
})

/** Uses `waitReplicas=1` so that a failover loses no accepted write. */
const start = async (isSplit = false): Promise<ClusterScene> => {
  scene = await ClusterScene.start(cluster, `${cluster.url}?waitReplicas=1`, isSplit)
  return scene
}

async function refusals(node: RedisServer, word: string): Promise<number> {
  const stats = String(await node.command('INFO', 'errorstats'))
  return Number(new RegExp(`errorstat_${word}:count=(\\d+)`).exec(stats)?.[1] ?? 0)
}

/** Resolves once the node has sent another error reply with this prefix. */
async function untilReported(node: RedisServer, word: string): Promise<void> {
  const before = await refusals(node, word)
  await retryUntil(async (see) => see(await refusals(node, word)) > before, `a ${word} reply`)
}

/** Restarts the nodes and waits until every primary has a replica that has caught up. */
async function bringBack(...nodes: readonly RedisServer[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.restart()))
  await cluster.inOrder()
  await retryUntil(async () => {
    for (const node of cluster.nodes) {
      const [role, , replicas] = (await node.command('ROLE')) as readonly unknown[]
      if (role === 'master' && Array.isArray(replicas) && replicas.length === 0) return undefined
      if (role === 'master' && (await node.command('WAIT', 1, 50)) === 0) return undefined
    }
    return true
  }, 'every primary has a replica')
}

async function setNodeTimeout(ms: number): Promise<void> {
  const running = cluster.nodes.filter(({ pid }) => pid !== null)
  await Promise.all(running.map((node) => node.command('CONFIG', 'SET', 'cluster-node-timeout', ms)))
}

/** Timings in milliseconds, printed if HOLDFAST_FIGURES is set. */
const figures: Record<string, number> = {}
afterAll(() => {
  if (process.env.HOLDFAST_FIGURES !== undefined) console.log(figures)
})

/** Asserts that work resumes in each queue within `RESUME_MS`. */
async function workResumes(at: ClusterScene, queues: readonly string[], what: string): Promise<void> {
  const times = await Promise.all(queues.map((queue) => at.resumes(queue)))
  figures[`${what}: until work resumes`] = Math.max(...times)
  expect(Math.max(...times)).toBeLessThan(RESUME_MS)
  await at.works()
}

/** Asserts that the final state is consistent and that idle workers are still woken. */
async function endsWell(at: ClusterScene, what: string): Promise<void> {
  await at.settle()
  const wakeMs = await at.wakeUpMs()
  figures[`${what}: until an idle worker starts`] = wakeMs
  figures[`${what}: jobs`] = at.ledger().accepted.size
  expect(wakeMs).toBeLessThan(WAKE_MS)
}

it('keeps working while a busy queue migrates back and forth', async () => {
  const at = await start()
  const [queue = ''] = at.queues
  const slot = at.slotOf(queue)
  for (const round of [1, 2, 3, 4]) {
    const from = await cluster.masterOf(slot)
    const migration = await cluster.migrate(slot, await cluster.otherMaster(from))
    const keys = Number(await from.command('CLUSTER', 'COUNTKEYSINSLOT', slot))
    await migration.moveKeys(Math.ceil(keys / 2))
    await untilReported(from, 'TRYAGAIN')
    await migration.moveKeys()
    await untilReported(from, 'ASK')
    await migration.finish()
    await workResumes(at, [queue], `move ${round}`)
  }
  // This slot holds the wake-up lists and the queue registry.
  const own = slotOf(registryKey(at.stage.namespace))
  const registry = await cluster.migrate(own, await cluster.otherMaster(await cluster.masterOf(own)))
  await registry.moveKeys(1)
  await workResumes(at, at.queues, 'half of a registry')
  await registry.finish()
  await workResumes(at, at.queues, 'after the moves')
  await endsWell(at, 'moves')
})

it('keeps every key in order while the slot of a topic migrates back and forth', async () => {
  const stage = new RedisStage()
  try {
    const [url, ledger] = [`${cluster.url}?waitReplicas=1`, await stage.file('ledger')]
    const topic = { name: 'orders', customers: 20 }
    const hf = await stage.client(url, { topics: { orders: { partitions: 8 } } })
    const options = JSON.stringify({ queues: ['orders'], lease: 2_000, reap: 200, concurrency: 4, workMs: 2 })
    for (let n = 0; n < 2; n += 1) await stage.child('crew.mjs', url, ledger, options).line('ready')
    const production = { from: 0, to: 100_000, batch: 4, everyMs: 40, topic }
    const making = producer('p', { url, namespace: stage.namespace, ledger }, production)
    stage.defer(() => making.kill())
    const slot = slotOf(new QueueKeys(stage.namespace, 'orders', true).key('defs'))
    for (let round = 0; round < 2; round += 1) {
      const from = await cluster.masterOf(slot)
      const migration = await cluster.migrate(slot, await cluster.otherMaster(from))
      const keys = Number(await from.command('CLUSTER', 'COUNTKEYSINSLOT', slot))
      await migration.moveKeys(Math.ceil(keys / 2))
      await untilReported(from, 'TRYAGAIN')
      await migration.moveKeys()
      await untilReported(from, 'ASK')
      await migration.finish()
      const { completed } = (await hf.stats()).counts
      await retryUntil(async (see) => see((await hf.stats()).counts.completed) >= completed + 50, 'work resumes')
    }
    making.send('stop')
    await making.line('done')
    await retryUntil(async (see) => {
      const { counts, total } = await hf.stats()
      return see(counts.completed) === total
    }, 'all jobs are done')
    const text = readFileSync(ledger, 'utf8')
    expect(disorders(text, await everyJob(hf))).toEqual([])
    expect(await violations(hf, parseLedger(text), 2_000)).toEqual([])
  } finally {
    await stage.clear()
  }
})

it('keeps working when a primary fails over and rejoins', async () => {
  const at = await start()
  const [queue = ''] = at.queues
  for (const round of [1, 2]) {
    const { killed, promoted } = await cluster.failover(at.slotOf(queue))
    expect(promoted).not.toBe(killed)
    // Until the node is back, writes have no replica to confirm them.
    await bringBack(killed)
    await workResumes(at, at.queues, `failover ${round}`)
  }
  await endsWell(at, 'failovers')
})

it('keeps serving the queues of other primaries while one primary is down', async () => {
  const at = await start(true)
  const [queue = ''] = at.queues
  const sick = await cluster.masterOf(at.slotOf(queue))
  const owners = await Promise.all(at.queues.map((each) => cluster.masterOf(at.slotOf(each))))
  const others = at.queues.filter((_queue, index) => owners[index] !== sick)
  expect(others).toHaveLength(4)
  // No replica takes over until the other queues have shown progress, however slow the machine is.
  await setNodeTimeout(TEST_MS)
  await sick.kill()
  try {
    const times = await Promise.all(others.map((each) => at.resumes(each, 30)))
    figures['thirty jobs in queues of other primaries'] = Math.max(...times)
    expect(await cluster.masterOf(at.slotOf(queue))).toBe(sick)
  } finally {
    await setNodeTimeout(NODE_TIMEOUT_MS)
    await cluster.untilReplaced(sick, at.slotOf(queue))
    await bringBack(sick)
  }
  await workResumes(at, at.queues, 'split crew')
  await endsWell(at, 'split crew')
})

it('recovers from CLUSTERDOWN after two of three primaries restart', async () => {
  const at = await start()
  const survivor = await cluster.masterOf(at.slotOf(at.queues[0] ?? ''))
  const roles = await Promise.all(cluster.nodes.map((node) => node.command('ROLE') as Promise<readonly unknown[]>))
  const killed = cluster.nodes.filter((node, index) => node !== survivor && roles[index]?.[0] === 'master')
  expect(killed).toHaveLength(2)
  await Promise.all(killed.map((node) => node.kill()))
  await untilReported(survivor, 'CLUSTERDOWN')
  await bringBack(...killed)
  await workResumes(at, at.queues, 'cluster down')
  await endsWell(at, 'cluster down')
})
