/** Tests that a worker which polls several queues in one call treats each as it would treat a single queue. */
import { setTimeout } from 'node:timers/promises'
import { defineJob, handle } from 'holdfast'
import { Redis } from 'ioredis'
import { afterEach, expect, it } from 'vitest'
import { retryUntil } from '../../../support/event.ts'
import { claimOf, claimOne, claimResultOf, complete, put, stored } from '../../../support/protocol.ts'
import { QUICK, RedisStage } from '../../../support/redis/stage.ts'
import { openBackend } from '../../../support/redis/support.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<null>('task')
const QUEUES = ['one', 'two', 'three']

it('dead-letters a delayed job past its deadline in every queue, even with no ready jobs', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url)
  await hf.worker({ handlers: [handle(task, () => {})], queues: QUEUES, ...QUICK })
  const deadline = new Date(Date.now() + 300)
  const jobs = await hf.enqueueMany(
    QUEUES.map((queue) => ({ job: task, input: null, options: { queue, delay: '1h', deadline } })),
  )
  await setTimeout(300)
  const since = performance.now()
  for (const { id } of jobs)
    await retryUntil(async (see) => see((await hf.get(id))?.dlqCode) === 'DEADLINE_EXCEEDED', 'it is dead')
  expect(performance.now() - since).toBeLessThan(3_000)
})

it('runs due jobs in every queue while one queue has a large backlog', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url)
  const ran: string[] = []
  const handler = handle(task, (_, { queue }) => {
    ran.push(queue)
  })
  await hf.worker({ handlers: [handler], queues: QUEUES, ...QUICK, concurrency: 2 })
  await hf.enqueueMany(QUEUES.map((queue) => ({ job: task, input: null, options: { queue, delay: 200 } })))
  await hf.enqueueMany(Array.from({ length: 3_000 }, () => ({ job: task, input: null, options: { queue: 'one' } })))
  await retryUntil(async (see) => see((await hf.stats()).counts.completed) === 3_003, 'all are done')
  expect(new Set(ran)).toEqual(new Set(QUEUES))
})

async function openStore() {
  const server = await stage.server()
  const backend = await openBackend(server.url, 'ns')
  stage.defer(() => backend.close())
  return { server, backend }
}

it('reports the work and the due times of scanned queues, and claims nothing from them', async () => {
  const { backend } = await openStore()
  await put(backend, { queue: 'two' })
  await put(backend, { queue: 'three', delayMs: 600_000 })
  const result = await claimResultOf(backend, { queues: ['one'], scan: ['two', 'three', 'four'] })
  expect(result).toMatchObject({ jobs: [], more: false, readyQueues: ['two'] })
  expect(result.dueInMs).toBeGreaterThan(500_000)
})

async function claimBesideFailedAck() {
  const { server, backend } = await openStore()
  await put(backend, { queue: 'one' })
  const { id } = await put(backend, { queue: 'two' })
  const acks = [complete(await claimOne(backend, { queues: ['one'] }))]
  const redis = new Redis(server.url)
  await redis.set('hf:{ns:one}:meta', 'damaged').finally(() => redis.disconnect())
  const claims = [claimOf({ queues: ['two'], scan: [] })]
  await expect(backend.call('job.ackAndClaim', { acks, claims, resend: false })).rejects.toMatchObject({
    retryable: false,
  })
  expect((await stored(backend, id)).state).toBe('running')
  return { backend, id, claims }
}

it('releases the jobs that were claimed beside a refused ack, without using an attempt', async () => {
  const { backend, id } = await claimBesideFailedAck()
  expect(await claimOne(backend, { queues: ['two'] })).toMatchObject({ id, attempt: 1, crashes: 0 })
})

it('gives such a job to only one worker, if its claim is resent while another worker claims', async () => {
  const { backend, id, claims } = await claimBesideFailedAck()
  const [other, resent] = await Promise.all([
    claimResultOf(backend, { queues: ['two'], workerId: 'other' }),
    backend.call('job.ackAndClaim', { acks: [], claims, resend: true }),
  ])
  expect([...other.jobs, ...resent.claimResults[0].jobs].map((job) => job.id)).toEqual([id])
})

it('wakes the only worker of a service among many workers of another service, without a poll', async () => {
  const { url } = await stage.server()
  const rare = defineJob<null>('rare')
  const start = async (job) =>
    (await stage.client(url)).worker({ handlers: [handle(job, () => 'done')], poll: '1h', maxBlocked: 0 })
  const hf = await stage.client(url)
  await start(rare)
  await retryUntil(async () => (await hf.workers())[0], 'its heartbeat')
  await Promise.all(Array.from({ length: 24 }, () => start(task)))
  await retryUntil(async () => (await hf.workers())[24], 'all heartbeats')
  for (let count = 0; count < 5; count += 1) expect(await (await hf.enqueue(rare, null)).result()).toBe('done')
})
