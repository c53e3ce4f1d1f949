/** Tests one client and one worker that serve queues on three primaries, while one primary stays down. */
import { defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { openBackend } from '#dist/src/backends/open.js'
import { registryKey } from '#dist/src/backends/redis/key.js'
import { systemClock } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { eventually, gate, retryUntil } from '../../../support/event.ts'
import { healthNaming } from '../../../support/health.ts'
import { claimOf } from '../../../support/protocol.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import { RedisCluster, slotOf } from '../../../support/servers/redis-cluster.ts'
import { queuesOfAll, slotOfQueue } from './cluster-scene.ts'

const task = defineJob<string>('task')
let cluster: RedisCluster

beforeAll(async () => {
  // With this node timeout, the Cluster never declares the primary failed.
  cluster = await RedisCluster.start({ replicas: 0, appendOnly: true, appendFsync: 'always', nodeTimeoutMs: 600_000 })
})
afterAll(() => cluster.stop())

async function scene(hasRegistry: boolean) {
  const stage = new RedisStage()
  const { namespace } = stage
  const queues = (await queuesOfAll(cluster, namespace)).map(([queue = '']) => queue)
  const owners = await Promise.all(queues.map((queue) => cluster.masterOf(slotOfQueue(namespace, queue))))
  const registryOwner = await cluster.masterOf(slotOf(registryKey(namespace)))
  const index = owners.findIndex((owner) => (owner === registryOwner) === hasRegistry)
  const [down, node] = [queues[index], owners[index]]
  const bringBack = async () => {
    await (node.pid === null ? node.restart() : node.resume())
    await cluster.inOrder()
  }
  onTestFinished(() => bringBack().then(() => stage.clear()))
  const hf = await stage.client(cluster.url, { callDeadline: 60_000 })
  return { stage, hf, queues, down, others: queues.filter((queue) => queue !== down), node, bringBack }
}

it.each([
  ['kill', false],
  ['kill', true],
  ['pause', false],
  ['pause', true],
] as const)('runs the jobs of the other primaries after a %s (of the registry: %s)', async (fault, hasRegistry) => {
  const { hf, queues, down, others, node, bringBack } = await scene(hasRegistry)
  const outage = gate()
  const runs: string[] = []
  const handler = handle(task, async (input, ctx) => {
    runs.push(ctx.jobId)
    await outage.passed
    if (input === 'plain') return
    await ctx.progress(1)
    await ctx.step('first', () => 1)
    await ctx.step('second', () => 2)
  })
  await hf.worker({ handlers: [handler], queues, concurrency: 8, poll: 50, lease: '5m' })
  const add = (to: readonly string[], options = {}) =>
    hf.enqueueMany(
      to.flatMap((queue) => ['plain', 'steps'].map((input) => ({ job: task, input, options: { queue, ...options } }))),
    )
  const [interrupted, running] = [await add([down]), await add(others)]
  await eventually((see) => see(runs.length) === 6, 'all jobs have started')

  await node[fault]()
  outage.open()
  const waiting = Promise.all([add([down]), add([down]), add([down], { sequence: 's' })])
  const later = [...(await add(others)), ...(await add(others, { sequence: 's' }))]
  const afterwards = Promise.all(interrupted.map((job) => job.result()))
  await Promise.all([...running, ...later].map((job) => job.result()))
  if (!hasRegistry) await hf.maintain()
  await healthNaming(
    hf,
    hasRegistry ? /^the store is unavailable/ : new RegExp(`^writes_refused: .*:${node.port} is down`),
  )

  await bringBack()
  await afterwards
  await Promise.all((await waiting).flat().map((job) => job.result()))
  expect([runs.length, new Set(runs).size]).toEqual([20, 20])
})

it('renews the leases on the other primaries, and gives up only the lease on the primary that is down', async () => {
  const { hf, queues, down, node } = await scene(false)
  const signals = new Map<string, AbortSignal>()
  const end = gate()
  const handler = handle(task, (queue, { signal }) => signals.set(queue, signal) && end.passed)
  await hf.worker({ handlers: [handler], queues, concurrency: 3, lease: 3_000, reap: 100 })
  const jobs = await hf.enqueueMany(queues.map((queue) => ({ job: task, input: queue, options: { queue } })))
  await eventually(() => signals.size === 3, 'all jobs have started')
  await node.kill()
  await eventually(() => signals.get(down)?.aborted === true, 'the lease is given up')
  expect(queues.filter((queue) => signals.get(queue)?.aborted)).toEqual([down])
  end.open()
  for (const job of jobs.filter(({ id }) => !id.startsWith(`${down}/`))) {
    await job.result()
    expect(await hf.attempts(job.id)).toHaveLength(1)
  }
})

it('releases the jobs of a claim whose reply was lost with the primary', async () => {
  const { stage, hf, queues, down, node, bringBack } = await scene(false)
  const raw = await openBackend(cluster.url, {
    namespace: stage.namespace,
    clock: systemClock,
    random: systemRandom,
    warn: () => {},
    openDeadlineMs: 10_000,
  })
  stage.defer(() => raw.close())
  const { id } = await hf.enqueue(task, 'plain', { queue: down })
  const claim = (nonce: string, resend: boolean) =>
    retryUntil(
      () =>
        raw.call('job.ackAndClaim', { acks: [], claims: [claimOf({ queues, nonce, leaseMs: 300_000 })], resend }).then(
          ({ claimResults }) => claimResults[0],
          () => undefined,
        ),
      'a claim is answered',
    )
  expect((await claim('lost', false)).jobs).toMatchObject([{ id }])
  await node.kill()
  expect(await claim('lost', true)).toMatchObject({ jobs: [], unavailable: [down] })
  await bringBack()
  const job = await retryUntil(async () => (await claim('next', true)).jobs[0], 'the job is claimed again')
  expect(job).toMatchObject({ id, attempt: 1 })
})
