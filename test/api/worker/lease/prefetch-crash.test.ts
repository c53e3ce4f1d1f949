/** Tests what the crash of a worker with fast handlers costs the jobs that it has not started. Runs in virtual time. */
import {
  type BatchOptions,
  defineJob,
  type EnqueueOptions,
  handle,
  handleBatch,
  retry,
  type WorkerOptions,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { isSuspect } from '#dist/src/backends/prefetch-rules.js'
import { connectWith } from '#dist/src/client/client.js'
import { over } from '../../../support/faulty-backend.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { virtualClient } from '../../../support/virtual-client.ts'

// Guarantees: F12, L17.

interface Input {
  readonly n: number
  readonly isPoison: boolean
}

const task = defineJob<Input>('task')
const single = defineJob<Input>('single')
const SLOTS = 4
const RESTART_MS = 3_000
const ONE_ATTEMPT = { maxAttempts: 1 }

/** A worker whose process dies at each poison job, and restarts after its leases have expired. */
function supervised(options: Partial<WorkerOptions> = {}, batch?: BatchOptions) {
  const { world, store, client } = virtualClient(() => ({}))
  const started: number[] = []
  const claimLimits: number[] = []
  const suspects = new Set<string>()
  let enqueued = 0
  let boots = 0

  function boot(): void {
    boots += 1
    const process = world.process(`worker-${boots}`)
    const call: Backend['call'] = async (type, request) => {
      if (process.isKilled) await new Promise(() => {})
      if ('claims' in request) claimLimits.push(...request.claims.map(({ limit }) => limit))
      const reply = await store.call(type, request)
      if ('claimResults' in reply)
        for (const { id } of reply.claimResults.flatMap(({ jobs }) => jobs.filter(isSuspect))) suspects.add(id)
      await new Promise<void>((resolve) => process.set(resolve, 1))
      return reply
    }
    const work = ({ n, isPoison }: Input) => {
      if (process.isKilled) return
      started.push(n)
      if (!isPoison) return
      process.kill()
      world.after(RESTART_MS, boot)
    }
    const handlers =
      batch === undefined
        ? [handle(task, work)]
        : [handle(single, work), handleBatch(task, (jobs) => void jobs.map(({ input }) => work(input)), batch)]
    const backend = over(store, { call })
    const platform = { clock: process, timers: process, random: new SeededRandom(boots) }
    const hf = connectWith({ ...platform, backend, options: { logger: silent } })
    void hf.worker({ handlers, concurrency: SLOTS, lease: 1_000, reap: 200, ...options })
  }

  const add = (count: number, jobOptions: EnqueueOptions = {}, isPoison = false) =>
    client.enqueueMany(
      Array.from({ length: count }, () => ({ job: task, input: { n: enqueued++, isPoison }, options: jobOptions })),
    )
  const run = async () => {
    boot()
    await world.run(world.time + 10 * RESTART_MS)
    return (await client.stats()).counts
  }
  return { client, started, claimLimits, suspects, add, run }
}

describe('a worker that prefetches', () => {
  it.each([
    ['maxAttempts', ONE_ATTEMPT],
    ['maxCrashes', { maxCrashes: 1 }],
  ])('a crash costs nothing to the jobs with a %s of 1 that a prefetching claim returned', async (_name, options) => {
    const { client, add, run } = supervised()
    await add(300)
    await add(1, {}, true)
    // These jobs hold the other slots when the poison job runs again.
    await add(2 * SLOTS)
    const fragile = await add(300, options)
    expect(await run()).toMatchObject({ completed: 600 + 2 * SLOTS, dlq: 1 })
    for (const { id } of fragile)
      expect(await client.attempts(id)).toMatchObject([{ attempt: 1, outcome: 'succeeded' }])
  })

  it.each([
    ['the default limits', {}],
    ['two attempts', { maxAttempts: 2 }],
    ['a maxCrashes of 2', { maxCrashes: 2 }],
  ])('each crash makes at most one suspect per slot among jobs with %s', async (_name, options) => {
    const { suspects, add, run } = supervised()
    await add(300, options)
    await add(1, options, true)
    await add(300, options)
    expect(await run()).toMatchObject({ completed: 600, dlq: 1 })
    expect(suspects.size).toBeGreaterThan(0)
    // The poison job crashes once more after it has become a suspect.
    expect(suspects.size).toBeLessThanOrEqual(2 * SLOTS)
  })

  it('a synchronous poison job is the only dead letter in a backlog of one-attempt jobs', async () => {
    const { add, run } = supervised()
    await add(25 * SLOTS, ONE_ATTEMPT)
    await add(1, ONE_ATTEMPT, true)
    await add(100, ONE_ATTEMPT)
    expect(await run()).toMatchObject({ completed: 25 * SLOTS + 100, dlq: 1 })
  })

  it('one slot keeps the order of a queue that mixes attempt limits', async () => {
    const { started, add, run } = supervised({ concurrency: 1 })
    for (const count of [50, 250, 3]) {
      await add(count)
      await add(1, ONE_ATTEMPT)
    }
    await add(10)
    await run()
    expect(started).toEqual(Array.from({ length: 316 }, (_, n) => n))
  })
})

it('a worker never starts a last attempt from a prefetching claim', async () => {
  const { started, add, run } = supervised()
  // The poison job is the first job of the first prefetching claim, so a slot is free for it.
  await add(SLOTS)
  await add(1, ONE_ATTEMPT, true)
  expect(await run()).toMatchObject({ completed: SLOTS, dlq: 1 })
  expect(started.filter((n) => n === SLOTS)).toHaveLength(1)
})

it('the reaper releases the last attempts of a prefetching claim', async () => {
  const { add, run } = supervised()
  await add(100)
  await add(1, {}, true)
  await add(2 * SLOTS)
  await add(100, ONE_ATTEMPT)
  expect(await run()).toMatchObject({ completed: 200 + 2 * SLOTS, dlq: 1 })
})

it('a job that inherits retry.none() runs once, and its crash dead-letters no other job', async () => {
  const { started, add, run } = supervised({ retry: retry.none() })
  await add(100, { maxAttempts: 7 })
  await add(50)
  await add(1, {}, true)
  await add(100)
  expect(await run()).toMatchObject({ completed: 250, dlq: 1 })
  expect(started).toHaveLength(251)
})

it('a crash costs nothing to the unstarted jobs that inherit retry.none()', async () => {
  const { add, run } = supervised({ retry: retry.none() })
  await add(100, { maxAttempts: 7 })
  await add(1, { maxAttempts: 7 }, true)
  await add(2 * SLOTS, { maxAttempts: 7 })
  await add(100)
  expect(await run()).toMatchObject({ completed: 200 + 2 * SLOTS, dlq: 1 })
})

it('a batch that is still filling survives a crash', async () => {
  const { client, started, add, run } = supervised({}, { size: 100, maxWait: 2_000 })
  const waiting = await add(20, ONE_ATTEMPT)
  await client.enqueue(single, { n: -1, isPoison: true }, { ...ONE_ATTEMPT, delay: 500 })
  expect(await run()).toMatchObject({ completed: 20, dlq: 1 })
  expect(started).toHaveLength(21)
  for (const { id } of waiting) expect(await client.attempts(id)).toMatchObject([{ attempt: 1, outcome: 'succeeded' }])
})

it.each([
  ['their own attempt limit', {}, ONE_ATTEMPT],
  ["the worker's retry.none()", { retry: retry.none() }, {}],
  ['a maxCrashes of 1', {}, { maxCrashes: 1 }],
])('a poison batch dead-letters no waiting batch of jobs with %s', async (_name, options, jobOptions) => {
  const batch = { size: 5, maxWait: 200, byKey: true }
  const { started, add, run } = supervised({ ...options, concurrency: 1 }, batch)
  for (let round = 0; round < 3; round += 1)
    for (let key = 0; key < 10; key += 1) await add(1, { ...jobOptions, concurrencyKey: `k${key}` }, key + round === 0)
  expect(await run()).toMatchObject({ completed: 27, dlq: 3 })
  expect(started).toHaveLength(28)
  expect(new Set(started).size).toBe(28)
})

it('a worker resumes prefetching after the last attempts', async () => {
  const { claimLimits, add, run } = supervised()
  await add(20, ONE_ATTEMPT)
  await add(600)
  await run()
  expect(Math.max(...claimLimits.slice(0, 20))).toBe(SLOTS)
  expect(Math.max(...claimLimits)).toBe(SLOTS + 200)
})

it('a worker prefetches last attempts if its prefetch option is set', async () => {
  const { claimLimits, add, run } = supervised({ prefetch: 50 })
  await add(200, ONE_ATTEMPT)
  expect(await run()).toMatchObject({ completed: 200 })
  expect(claimLimits.slice(0, 3)).toEqual([SLOTS, SLOTS + 50, SLOTS + 50])
})

it('last attempts use all slots again as soon as a handler waits', async () => {
  const { world, process, client } = virtualClient(() => ({}))
  const timed = defineJob<number>('timed')
  const inputs: number[] = [...Array(20).fill(0), ...Array(20).fill(60_000)]
  await client.enqueueMany(inputs.map((input) => ({ job: timed, input, options: ONE_ATTEMPT })))
  const handler = handle(timed, (ms) => ms === 0 || new Promise<void>((resolve) => process.set(resolve, ms)))
  const worker = await client.worker({ handlers: [handler], concurrency: SLOTS, poll: '1h' })
  await world.run(world.time + 10)
  expect(worker.activeJobs).toBe(SLOTS)
})
