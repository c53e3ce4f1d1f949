/** Tests in virtual time how a worker claims, gathers, aborts and retries batches. */
import {
  type BatchFunction,
  type BatchJob,
  type BatchOptions,
  defineJob,
  type EnqueueOptions,
  HoldfastError,
  handle,
  handleBatch,
  inThread,
  type JobContract,
  retry,
} from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { pino } from 'pino'
import { describe, expect, it } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { over } from '../../support/faulty-backend.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: B3.

const item = defineJob<unknown>('item')
const single = defineJob<unknown>('single')

interface Call {
  readonly at: number
  readonly jobs: readonly BatchJob[]
  readonly signal: AbortSignal
}

/** A store whose ack-and-claim calls take 1 ms and return at most 200 jobs, like Redis. */
function stage() {
  const calls: Call[] = []
  const released: string[] = []
  const checks = { count: 0, error: null as Error | null }
  const scene = virtualClient((store) => ({
    limits: { ...store.limits, claimJobs: 200, acksPerCall: 200 },
    call: async (type, request) => {
      if (type === 'queue.restrictions') {
        checks.count += 1
        if (checks.error !== null) throw checks.error
      }
      if (type !== 'job.ackAndClaim') return store.call(type, request)
      for (const { id, kind } of (request as Request<'job.ackAndClaim'>).acks) if (kind === 'release') released.push(id)
      await sleep(1)
      return store.call(type, request)
    },
  }))
  const { world, client } = scene
  const sleep = (ms: number) => new Promise<void>((resolve) => void scene.process.set(resolve, ms))
  const batches = (options: BatchOptions, run: BatchFunction = () => undefined, job: JobContract = item) =>
    handleBatch(
      job,
      (jobs, ctx) => {
        calls.push({ at: world.time, jobs, signal: ctx.signal })
        return run(jobs, ctx)
      },
      options,
    )
  const add = async (
    count: number,
    jobOf: (index: number) => JobContract = () => item,
    options: EnqueueOptions = {},
  ) => {
    const requests = Array.from({ length: count }, (_, input) => ({ job: jobOf(input), input, options }))
    return (await client.enqueueMany(requests)).map(({ id }) => id)
  }
  /** Enqueues `rounds` jobs for each of `keys` concurrency keys, with the keys interleaved. */
  const addKeyed = (keys: number, rounds: number, options: EnqueueOptions = {}) =>
    client.enqueueMany(
      Array.from({ length: keys * rounds }, (_, input) => ({
        job: item,
        input,
        options: { ...options, concurrencyKey: `k${input % keys}` },
      })),
    )
  return {
    ...{ ...scene, calls, released, checks, sleep, batches, add, addKeyed },
    pass: (ms: number) => world.run(world.time + ms),
    sizes: () => calls.map(({ jobs }) => jobs.length),
    counts: async (queue = 'default') => (await client.stats(queue)).counts,
    states: (ids: readonly string[]) => Promise.all(ids.map(async (id) => (await client.get(id))?.state)),
  }
}

describe('options', () => {
  it.each<[unknown, RegExp]>([
    [undefined, /handleBatch\('item'\): expected an object; valid options: .*size/],
    [{}, /\.size: /],
    [{ size: 10_001 }, /\.size: .*10,?000/],
    [{ size: 2, maxWait: '2h' }, /\.maxWait: expected at most 1h/],
    [{ size: 2, maxWait: 'soon' }, /\.maxWait: expected a duration from 0 ms to 1 hour,/],
    [{ size: 2, byKey: 'yes' }, /\.byKey: expected true or false/],
    [{ size: 2, maxwait: 1 }, /did you mean maxWait/],
  ])('rejects %j', (options, message) => {
    expect(() => handleBatch(item, () => undefined, options as BatchOptions)).toThrow(message)
  })

  it('points from a batch option of handle() to handleBatch(), and ignores other extra arguments', () => {
    const handleWith = (extra: unknown) => Reflect.apply(handle, undefined, [item, () => undefined, extra])
    expect(() => handleWith({ batch: { size: 2 } })).toThrow(/handle\('item'\)\.batch: .*Use handleBatch/)
    for (const extra of [0, null, { concurrency: 2 }]) expect(handleWith(extra)).toMatchObject({ kind: 'inline' })
  })

  it('rejects a size of 0 for a thread, a job in a topic and a rehearsal', async () => {
    expect(() => inThread(item, '/handler.js', { batch: { size: 0 } })).toThrow(/inThread\('item'\)\.batch\.size/)
    const { client, batches } = stage()
    const ordered = defineJob<string>('ordered', { topic: 'orders', key: (input) => input })
    await expect(
      client.worker({ handlers: [batches({ size: 2 }, undefined, ordered as JobContract)] }),
    ).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      message: expect.stringContaining("topic 'orders'"),
    })
    await expect(rehearse(batches({ size: 2 }), 1)).rejects.toThrow(/batch handler/)
  })
})

describe('gathering', () => {
  it('fills batches beyond the claim limit of the store, one per slot', async () => {
    const { client, add, batches, pass, sizes, sleep, counts, released } = stage()
    await add(2_100)
    const worker = await client.worker({ handlers: [batches({ size: 500 }, () => sleep(1_000))], concurrency: 2 })
    await pass(500)
    expect([worker.activeJobs, (await counts()).running]).toEqual([2, 1_000])
    await pass(3_000)
    expect([sizes(), released, (await counts()).completed]).toEqual([[500, 500, 500, 500, 100], [], 2_100])
  })

  it('counts maxWait from when the oldest job became ready, and renews the leases meanwhile', async () => {
    const { client, world, add, batches, pass, calls, sizes, counts } = stage()
    const readyAt = world.time
    await add(1)
    await pass(4_000)
    await client.worker({ handlers: [batches({ size: 10, maxWait: '10s' })], lease: '1s', reap: 100 })
    await pass(2_000)
    await add(2)
    await pass(10_000)
    expect(sizes()).toEqual([3])
    expect(Math.abs((calls[0] as Call).at - readyAt - 10_000)).toBeLessThan(10)
    expect(calls[0]?.jobs.map(({ attempt }) => attempt)).toEqual([1, 1, 1])
    expect((await counts()).completed).toBe(3)
  })

  it('starts a full batch at once, and a partial one in time for a deadline', async () => {
    const { client, process, add, batches, pass, sizes, counts } = stage()
    await client.worker({ handlers: [batches({ size: 3, maxWait: '1m' })] })
    await add(4, undefined, { deadline: new Date(process.now() + 2_000) })
    await pass(100)
    expect(sizes()).toEqual([3])
    await pass(1_000)
    expect([sizes(), (await counts()).completed]).toEqual([[3, 1], 4])
  })

  it('closes a batch at 16 MiB of input', async () => {
    const { client, batches, pass, sizes } = stage()
    await client.enqueueMany(Array.from({ length: 20 }, () => ({ job: item, input: 'x'.repeat(1_000_000) })))
    await client.worker({ handlers: [batches({ size: 500 })] })
    await pass(1_000)
    expect(sizes()).toEqual([17, 3])
  })

  it('gives each batch one key with byKey', async () => {
    const { client, batches, pass, calls, sizes } = stage()
    const options = (index: number) => ({ concurrencyKey: ['a', 'b', null][index % 3] ?? null })
    await client.enqueueMany(Array.from({ length: 300 }, (_, input) => ({ job: item, input, options: options(input) })))
    await client.worker({ handlers: [batches({ size: 50, byKey: true })], concurrency: 1 })
    await pass(1_000)
    expect(sizes()).toEqual([50, 50, 50, 50, 50, 50])
    const keys = calls.map(({ jobs }) => [...new Set(jobs.map((job) => job.concurrencyKey))].join('+'))
    expect(keys.sort()).toEqual(['', '', 'a', 'a', 'b', 'b'])
  })

  // Guarantees: B9.
  it.each([300, 2_000])('gives each of %i interleaved keys one batch', async (keys) => {
    const { client, addKeyed, batches, pass, sizes, released } = stage()
    await addKeyed(keys, 4)
    await client.worker({ handlers: [batches({ size: 100, maxWait: '8s', byKey: true })] })
    await pass(9_000)
    expect([sizes(), released]).toEqual([Array(keys).fill(4), []])
  })

  // Guarantees: B9.
  it.each([
    ['with retries', {}, 11_000, 10_000 + 256],
    ['on their last attempt', { retry: retry.none() }, 2_000, 6 + 256],
    ['on their last crash', { maxCrashes: 1 }, 2_000, 6 + 256],
    ['with two attempts', { retry: retry.immediate(2) }, 2_000, 6 + 256],
    ['with two crashes left', { maxCrashes: 2 }, 2_000, 6 + 256],
  ])('holds a bounded number of jobs %s when every job has its own key', async (_name, options, keys, limit) => {
    const { client, addKeyed, batches, pass, sleep, counts } = stage()
    await addKeyed(keys, 1, options)
    await client.worker({ handlers: [batches({ size: 500, maxWait: '1m', byKey: true }, () => sleep(1_000))] })
    await pass(500)
    const { running } = await counts()
    expect(running).toBeGreaterThan(6)
    expect(running).toBeLessThanOrEqual(limit)
  })

  it('counts jobs against the limits of the queue', async () => {
    const { client, add, batches, pass, sizes, sleep } = stage()
    await client.setPolicy('default', { maxInFlight: 30 })
    await add(90)
    await client.worker({ handlers: [batches({ size: 100 }, () => sleep(100))] })
    await pass(2_000)
    expect(sizes()).toEqual([30, 30, 30])
  })

  it.each([
    ['rate', 1, ['default']],
    ['rate', 4, ['default', 'other']],
    ['ratePerKey', 1, ['default', 'other']],
    ['ratePerKey', 4, ['default']],
  ])('collects an overdue backlog under %s, with %i slots and the queues %j', async (limit, concurrency, queues) => {
    const { client, world, add, batches, pass, sizes, calls } = stage()
    await client.setPolicy('default', { [limit]: { limit: 5, per: '1s', burst: 1 } })
    await add(13, () => item, { concurrencyKey: 'a' })
    await pass(4_000)
    const startedAt = world.time
    await client.worker({ handlers: [batches({ size: 10, maxWait: '3s' })], concurrency, queues })
    await pass(10_000)
    expect(sizes()).toEqual([10, 3])
    // The second batch starts when the backlog ends, after 12 tokens of 200 ms.
    expect((calls[1]?.at ?? 0) - startedAt).toBeLessThan(2_600)
  })

  it('does not delay an overdue batch for a rate limit token that would come too late', async () => {
    const { client, add, batches, pass, sizes } = stage()
    await client.setPolicy('default', { rate: { limit: 2, per: '1h' } })
    await add(5)
    await pass(4_000)
    await client.worker({ handlers: [batches({ size: 10, maxWait: '3s' })] })
    await pass(100)
    expect(sizes()).toEqual([2])
  })

  it.each(['setPolicy', 'setKeyPolicy', 'a pause in another namespace'])(
    'keeps the rate limit tokens of a gathering batch on %s',
    async (change) => {
      const { client, process, add, batches, pass, sizes, released } = stage()
      const policy = { ratePerKey: { limit: 3, per: '1h' } } as const
      await client.setPolicy('default', policy)
      await add(3, () => item, { concurrencyKey: 'a' })
      await client.worker({ handlers: [batches({ size: 10, maxWait: '2s' })] })
      await pass(100)
      if (change === 'setPolicy') await client.setPolicy('default', policy)
      else if (change === 'setKeyPolicy') await client.setKeyPolicy('default', 'a', { weight: 2 })
      else {
        const platform = { clock: process, timers: process, random: new SeededRandom(2) }
        const backend = virtualClient(() => ({})).store
        await connectWith({ ...platform, backend, options: { namespace: 'other' } }).pause('default')
      }
      await pass(3_000)
      expect([sizes(), released]).toEqual([[3], []])
    },
  )

  it.each(['stop', 'pause'])('releases a gathering batch on %s without using an attempt', async (how) => {
    const { client, world, add, batches, pass, calls, counts } = stage()
    const [id = ''] = await add(5)
    const worker = await client.worker({ handlers: [batches({ size: 10, maxWait: '1s' })] })
    await pass(100)
    expect((await counts()).running).toBe(5)
    await settledAt(world, how === 'stop' ? worker.stop() : client.pause('default'), 500)
    await pass(2_000)
    expect([calls, (await counts()).queued, (await client.get(id))?.attempts]).toEqual([[], 5, 0])
  })

  it('starts a ready batch in an added slot, and does not wait for maxWait in runUntilEmpty', async () => {
    const { client, world, add, batches, pass, sizes, sleep } = stage()
    await add(2, (index) => (index === 0 ? item : single))
    const handlers = [batches({ size: 10, maxWait: '1s' }), handle(single, () => sleep(3_600_000))]
    const worker = await client.worker({ handlers, concurrency: 1 })
    await pass(2_000)
    expect(sizes()).toEqual([])
    worker.addSlot()
    await pass(10)
    expect(sizes()).toEqual([1])
    await add(25, undefined, { queue: 'other' })
    const started = client.runUntilEmpty({ handlers: [batches({ size: 10, maxWait: '1h' })], queues: ['other'] })
    await settledAt(world, started, 1_000)
    expect([await started, sizes()]).toEqual([25, [1, 10, 10, 5]])
  })
})

describe('a pause from another process', () => {
  const PAUSE = { changes: [{ queue: 'default', paused: true }] }

  // Guarantees: B7.
  it('releases a batch that waited for a slot', async () => {
    const { client, store, add, batches, pass, sleep, sizes, counts } = stage()
    await add(2, (index) => (index === 0 ? item : single))
    const handlers = [batches({ size: 10, maxWait: '1s' }), handle(single, () => sleep(5_000))]
    await client.worker({ handlers, concurrency: 1 })
    await pass(2_000)
    await store.call('queue.policy', PAUSE)
    await pass(5_000)
    expect([sizes(), await counts()]).toMatchObject([[], { running: 0, queued: 1, completed: 1 }])
  })

  it('does not affect a batch if it ends before the batch is ready', async () => {
    const { client, store, add, batches, pass, sizes, released } = stage()
    await add(3)
    await client.worker({ handlers: [batches({ size: 10, maxWait: '5s' })] })
    await pass(100)
    await store.call('queue.policy', PAUSE)
    await pass(2_000)
    await client.resume('default')
    await pass(3_000)
    expect([sizes(), released]).toEqual([[3], []])
  })

  it('needs no check for batches that start right after their claims', async () => {
    const { client, add, batches, pass, sleep, checks, counts } = stage()
    await add(2_000)
    await client.worker({ handlers: [batches({ size: 100 }, () => sleep(500))], concurrency: 2 })
    await pass(6_000)
    expect([(await counts()).completed, checks.count]).toEqual([2_000, 0])
  })

  it('holds when the check fails, and the jobs run after the pause', async () => {
    const { client, store, add, batches, pass, calls, checks, warnings } = stage()
    checks.error = new HoldfastError('INTERNAL', 'the check failed')
    await add(2)
    await client.worker({ handlers: [batches({ size: 10, maxWait: '1s' })] })
    await pass(100)
    await store.call('queue.policy', PAUSE)
    await pass(5_000)
    expect([calls, warnings.at(-1)?.msg]).toEqual([[], expect.stringContaining('whether a batch is paused')])
    await client.resume('default')
    await pass(1_000)
    expect(calls.map(({ jobs }) => jobs.map(({ attempt }) => attempt))).toEqual([[1, 1]])
  })
})

describe('batches that wait for a slot', () => {
  /** A worker with two slots has claimed 60 batches of three jobs. Each batch runs for `runMs`. */
  async function busyWorker(runMs: number, scene = stage()) {
    const { client, addKeyed, batches, pass, sleep, counts } = scene
    const workerIds: string[] = []
    const run: BatchFunction = (_jobs, { workerId }) => {
      workerIds.push(workerId)
      return sleep(runMs)
    }
    const options = { handlers: [batches({ size: 100, byKey: true }, run)], concurrency: 2 }
    const { running: runningBefore } = await counts()
    await addKeyed(60, 3)
    await client.worker(options)
    await pass(100)
    expect((await counts()).running).toBe(runningBefore + 180)
    return { ...scene, options, workerIds }
  }

  // Guarantees: B8.
  it('are shared with a worker that has free slots', async () => {
    const { client, options, workerIds, pass, calls, sizes, counts, released } = await busyWorker(1_000)
    const second = await client.worker(options)
    // One worker would need 30 s.
    await pass(19_000)
    expect([(await counts()).completed, sizes()]).toEqual([180, Array(60).fill(3)])
    expect(workerIds.filter((id) => id === second.id).length).toBeGreaterThanOrEqual(25)
    expect(calls.flatMap(({ jobs }) => jobs).filter(({ attempt }) => attempt > 1)).toEqual([])
    expect(released.length).toBeLessThanOrEqual(2 * 180)
  })

  it.each(['joins', 'finishes its other jobs'])('go to a large worker soon after it %s', async (event) => {
    const scene = stage()
    const { client, add, batches, pass, sleep, calls, released } = scene
    const handlers = [batches({ size: 100, byKey: true }, () => sleep(20_000)), handle(single, () => sleep(6_500))]
    const large = { handlers, queues: ['other', 'default'], concurrency: 60, poll: '1h' } as const
    if (event !== 'joins') {
      await add(60, () => single, { queue: 'other' })
      await client.worker(large)
      await pass(6_000)
    }
    await busyWorker(20_000, scene)
    await pass(event === 'joins' ? 4_000 : 400)
    if (event === 'joins') await client.worker(large)
    await pass(event === 'joins' ? 600 : 1_800)
    expect(calls.length).toBeGreaterThanOrEqual(59)
    expect(released.length).toBeLessThan(180)
  })

  it('stay with their worker if no other worker could start them', async () => {
    const { client, options, add, batches, pass, sleep, counts, released } = await busyWorker(500)
    await add(1, () => single, { queue: 'other' })
    await client.worker({ ...options, queues: ['unrelated'] })
    await client.worker({ handlers: [batches({ size: 2 }, () => sleep(1), single)], queues: ['default', 'other'] })
    await pass(16_000)
    expect([(await counts()).completed, released]).toEqual([180, []])
  })

  it('stay with their worker if the other worker has free slots, but lacks a resource', async () => {
    const scene = stage()
    const { client, add, batches, pass, sleep, counts, released } = scene
    const needs = { gpu: 1 }
    await add(1, () => single, { queue: 'other' })
    const handlers = [{ ...batches({ size: 3 }), needs }, handle(single, () => sleep(60_000), { needs })]
    await client.worker({ handlers, queues: ['other', 'default'], resources: needs })
    // The next heartbeat reports that the resource is in use.
    await pass(6_000)
    await busyWorker(500, scene)
    await pass(16_000)
    expect([(await counts()).completed, released]).toEqual([180, []])
  })

  // Guarantees: B8.
  it.each(['rate', 'ratePerKey'])('keep the tokens that they took from %s', async (limit) => {
    const scene = stage()
    await scene.client.setPolicy('default', { [limit]: { limit: limit === 'rate' ? 180 : 3, per: '1h' } })
    const { client, options, pass, counts, released } = await busyWorker(2_000, scene)
    await client.worker(options)
    await pass(61_000)
    expect([(await counts()).completed, released]).toEqual([180, []])
  })

  it('do not delay an urgent job until they have all run', async () => {
    const { add, pass, states, sizes, counts } = await busyWorker(10_000)
    const urgent = await add(1, undefined, { priority: 10 })
    await pass(65_000)
    expect(await states(urgent)).toEqual(['completed'])
    await pass(250_000)
    expect([(await counts()).completed, sizes().length]).toEqual([181, 61])
  })
})

describe('a worker with other handlers', () => {
  it('fills batches from one queue while it runs single jobs from another, and hoards neither', async () => {
    const { client, add, batches, pass, sizes, sleep, counts, released } = stage()
    await add(5_000)
    await add(1_000, () => single, { queue: 'singles' })
    const handlers = [batches({ size: 500 }, () => sleep(100)), handle(single, () => sleep(100))]
    await client.worker({ handlers, queues: ['default', 'singles'], concurrency: 2 })
    await pass(350)
    const { running, completed } = await counts('singles')
    expect([running <= 2, completed > 0]).toEqual([true, true])
    await pass(5_000)
    expect([sizes(), released]).toEqual([Array(10).fill(500), []])
  })

  it('fills the batches of several types in several queues', async () => {
    const { client, add, batches, pass, calls, sleep, released } = stage()
    const small = defineJob<unknown>('small')
    for (const queue of ['a', 'b']) await add(1_200, (index) => (index % 2 === 0 ? item : small), { queue })
    const handlers = [
      batches({ size: 300, maxWait: '5s' }, () => sleep(20)),
      batches({ size: 20, maxWait: '5s' }, () => sleep(20), small),
    ]
    await client.worker({ handlers, queues: ['a', 'b'], concurrency: 2 })
    await pass(3_000)
    const count = (size: number) => calls.filter(({ jobs }) => jobs.length === size).length
    expect([count(300), count(20), calls.length, released]).toEqual([4, 60, 64, []])
  })

  it.each([2, 10, 100])(
    'does not churn slow single jobs in a queue where every %ith job is a batch job',
    async (every) => {
      const { client, add, batches, pass, sizes, sleep, counts, released } = stage()
      await add(1_000, (index) => (index % every === 0 ? item : single))
      await client.worker({ handlers: [batches({ size: 10, maxWait: '1m' }), handle(single, () => sleep(100))] })
      await pass(30_000)
      expect([(await counts()).completed, new Set(sizes())]).toEqual([1_000, new Set([10])])
      expect(released.length).toBeLessThan(10)
    },
  )

  it('releases surplus single jobs once when they follow a run of batch jobs', async () => {
    const { client, add, batches, pass, sleep, counts, released } = stage()
    await add(1_500, (index) => (index < 1_100 ? item : single))
    await client.worker({ handlers: [batches({ size: 500 }), handle(single, () => sleep(1_000))] })
    await pass(500)
    expect((await counts()).running).toBeLessThanOrEqual(6 + 100)
    await pass(70_000)
    expect((await counts()).completed).toBe(1_500)
    expect(released.length).toBeLessThanOrEqual(200)
  })

  it('gives a ready batch a slot while fast single jobs are prefetched', async () => {
    const { client, add, batches, pass, calls, sleep, counts } = stage()
    await add(5_000, (index) => (index === 100 ? item : single))
    await client.worker({ handlers: [batches({ size: 10 }), handle(single, () => sleep(1))], concurrency: 1 })
    await pass(600)
    expect([calls.length, (await counts()).queued > 4_000]).toEqual([1, true])
  })
})

describe('aborts', () => {
  it('cancels a gathering job without waiting for its batch', async () => {
    const { client, add, batches, pass, sizes, states } = stage()
    const ids = await add(3)
    await client.worker({ handlers: [batches({ size: 10, maxWait: '10s' })] })
    await pass(100)
    await client.cancel(ids[1] as string)
    await pass(100)
    expect(await states(ids)).toEqual(['running', 'cancelled', 'running'])
    await pass(10_000)
    expect(sizes()).toEqual([2])
  })

  // Guarantees: B6.
  it('keeps the batch running when one job is cancelled, loses its lease or passes its deadline', async () => {
    const { client, store, process, add, batches, pass, calls, sleep, states } = stage()
    const ids = [...(await add(3)), ...(await add(1, undefined, { deadline: new Date(process.now() + 1_000) }))]
    const worker = await client.worker({ handlers: [batches({ size: 4 }, () => sleep(20_000))] })
    const lost: string[] = []
    worker.on('lost', ({ jobId }) => lost.push(jobId))
    await pass(100)
    await client.cancel(ids[0] as string)
    await store.call('job.cancel', { ids: [ids[1] as string], force: true, retentionMs: null })
    await pass(15_000)
    expect(await states(ids)).toEqual(['cancelled', 'cancelled', 'running', 'dlq'])
    expect([calls[0]?.signal.aborted, lost, worker.activeJobs, worker.lostSlots]).toEqual([false, [ids[1]], 1, 0])
    await pass(6_000)
    expect([(await states(ids))[2], worker.activeJobs]).toEqual(['completed', 0])
  })

  it.each([
    ['a timeout', 'TIMEOUT', 'retry_wait', 1],
    ['a shutdown', 'SHUTTING_DOWN', 'queued', 0],
  ])('completes only the marked jobs when the handler returns after %s', async (_name, code, state, attempts) => {
    const { client, add, batches, pass, calls } = stage()
    const ids = await add(2, undefined, { timeout: '1s', retry: retry.fixed(2, '1h') })
    const run: BatchFunction = async ([first], { signal }) => {
      first?.complete('done')
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
    }
    const worker = await client.worker({ handlers: [batches({ size: 2 }, run)] })
    await pass(100)
    if (code === 'SHUTTING_DOWN') void worker.stop({ deadline: 100 })
    await pass(1_500)
    expect(calls[0]?.signal.reason).toMatchObject({ code })
    const jobs = await Promise.all(ids.map((id) => client.get(id)))
    expect(jobs).toMatchObject([
      { state: 'completed', output: 'done' },
      { state, attempts },
    ])
  })

  it('loses one slot for a batch that ignores its timeout, and ignores its late marks', async () => {
    const { client, add, batches, pass, sleep, states, warnings } = stage()
    const ids = await add(3, undefined, { timeout: '1s', retry: retry.fixed(2, '1h') })
    const run: BatchFunction = (jobs) => sleep(10_000).then(() => void sleep(1).then(() => jobs[0]?.complete()))
    const worker = await client.worker({ handlers: [batches({ size: 3 }, run)] })
    await pass(5_000)
    expect([worker.lostSlots, worker.activeJobs]).toEqual([1, 0])
    await pass(6_000)
    expect([worker.lostSlots, await states(ids)]).toEqual([0, Array(3).fill('retry_wait')])
    expect(warnings.at(-1)?.msg).toMatch(/marked after its batch handler had finished/)
  })
})

describe('poison jobs', () => {
  const POLICIES = [
    ['the default retry policy', {}, 7],
    ['three attempts', { retry: retry.immediate(3) }, 3],
  ] as const

  it.each(POLICIES)(
    'dead-letters only the one job of 10,000 that throws, with %s',
    async (_name, options, attempts) => {
      const { client, add, batches, pass, calls, counts } = stage()
      const ids = await add(10_000, undefined, options)
      const run: BatchFunction = (jobs) => {
        if (jobs.some(({ input }) => input === 4_321)) throw new Error('poison')
      }
      await client.worker({ handlers: [batches({ size: 500, maxWait: '1s' }, run)] })
      await pass(300_000)
      expect(await counts()).toMatchObject({ completed: 9_999, dlq: 1 })
      expect(await client.get(ids[4_321] as string)).toMatchObject({ state: 'dlq', attempts })
      for (const { jobs } of calls) expect(new Set(jobs.map(({ attempt }) => attempt)).size).toBe(1)
      expect(calls.filter(({ jobs }) => jobs[0]?.attempt === 1).map(({ jobs }) => jobs.length)).toEqual(
        Array(20).fill(500),
      )
    },
  )

  it.each(POLICIES)(
    'dead-letters only the one job of 10,000 that kills its worker, with %s',
    async (_name, options) => {
      const { client, world, store, add, pass, counts } = stage()
      const ids = await add(10_000, undefined, options)
      let [deaths, claimed] = [0, 0]
      const startWorker = async (): Promise<void> => {
        const process = world.process(`worker-${deaths}`)
        const call: typeof store.call = async (type, request) => {
          await new Promise<void>((resolve) => void process.set(resolve, 1))
          const reply = await store.call(type, request)
          if (type === 'job.ackAndClaim')
            claimed += (reply as Reply<'job.ackAndClaim'>).claimResults[0]?.jobs.length ?? 0
          await new Promise<void>((resolve) => void process.set(resolve, 1))
          return reply
        }
        const platform = { clock: process, timers: process, random: new SeededRandom(deaths + 2) }
        const backend = over(store, { call })
        const hf = connectWith({ ...platform, backend, options: { logger: pino({ level: 'silent' }) } })
        const run: BatchFunction = (jobs) => {
          if (jobs.some(({ input }) => input === 4_321)) {
            deaths += 1
            process.kill()
            void startWorker()
          }
          return new Promise<void>((resolve) => void process.set(resolve, 10))
        }
        await hf.worker({ handlers: [handleBatch(item, run, { size: 500 })] })
      }
      void startWorker()
      await pass(300_000)
      expect([deaths, await counts()]).toMatchObject([3, { completed: 9_999, dlq: 1 }])
      expect((await client.get(ids[4_321] as string))?.state).toBe('dlq')
      expect(claimed).toBeLessThan(20_000)
    },
  )
})
