/** Tests which jobs a worker claims when its handlers have `needs` or a `concurrency`. */
import { defineJob, type Holdfast, handle, handleBatch, type JobContract, type JobHandle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { eventually, gate, nextEvent, rejection } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { HeldJobs, times } from './held-jobs.ts'

const [big, small, mail] = [defineJob('big'), defineJob('small'), defineJob('mail')]

const enqueue = (hf: Holdfast, jobs: readonly JobContract[], options = {}): Promise<JobHandle[]> =>
  hf.enqueueMany(jobs.map((job) => ({ job, input: 0, options })))

const results = (jobs: readonly JobHandle[]): Promise<unknown> => Promise.all(jobs.map((job) => job.result()))

const handlersOf = (held: HeldJobs, bigJob: JobContract = big, smallJob: JobContract = small) => [
  handle(bigJob, held.run, { needs: { cpu: 4 } }),
  handle(smallJob, held.run, { needs: { cpu: 1 } }),
  handle(mail, held.run),
]

export function admissionSuite({ harness }: SuiteContext): void {
  /** Connects a client that records the claims of its workers, and the jobs that they release without starting them. */
  async function watched() {
    const seen = { claims: 0, released: [] as string[] }
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: (type, request) => {
            if ('acks' in request) {
              seen.claims += request.claims.length
              seen.released.push(
                ...request.acks.flatMap((ack) => (ack.kind === 'release' && !ack.started ? ack.id : [])),
              )
            }
            return backend.call(type, request)
          },
        }),
    })
    return { hf, seen }
  }

  // Guarantees: W15, W16.
  it('fills the capacity that big jobs leave with small ones, and leaves the other jobs in the store', async () => {
    const { hf, seen } = await watched()
    const held = new HeldJobs()
    const jobs = await enqueue(hf, [big, big, ...times(4, small), mail])
    await harness().worker(hf, { handlers: handlersOf(held), concurrency: 10, resources: { cpu: 6 } })
    await held.until('big', 'small', 'small', 'mail')
    expect(await hf.get(jobs[1]?.id ?? '')).toMatchObject({ state: 'queued', attempts: 0 })
    const resourcesByType = Object.fromEntries(held.running.map(({ type, resources }) => [type, resources]))
    expect(resourcesByType).toEqual({ big: { cpu: 4 }, small: { cpu: 1 }, mail: {} })
    await held.finish('small')
    await eventually((see) => see(held.started.length) === 5, 'the next small job')
    await held.finish('big')
    await held.until('big', 'small', 'small', 'mail')
    held.finishAll()
    await results(jobs)
    expect(seen.released).toEqual([])
  })

  it('counts fractions exactly', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    await enqueue(hf, times(5, small))
    const handlers = [handle(small, held.run, { needs: { gpu: 0.1 } })]
    await harness().worker(hf, { handlers, resources: { gpu: 0.3 } })
    await held.until(...times(3, 'small'))
    expect((await hf.stats()).counts).toMatchObject({ running: 3, queued: 2 })
  })

  // Guarantees: W16.
  it('lets a second worker take the job that the first cannot start', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    const [first, second] = [new HeldJobs(), new HeldJobs()]
    const [, waiting] = await enqueue(hf, [big, big, small])
    await harness().worker(hf, { handlers: handlersOf(first), resources: { cpu: 5 } })
    await first.until('big', 'small')
    const { id: workerId } = await harness().worker(other, { handlers: handlersOf(second), resources: { cpu: 4 } })
    await second.finish('big')
    await waiting?.result()
    expect(await hf.attempts(waiting?.id ?? '')).toMatchObject([{ attempt: 1, workerId, outcome: 'succeeded' }])
  })

  // Guarantees: W16.
  it('uses no rate token and no attempt while a job waits for capacity', async () => {
    const { hf, seen } = await watched()
    await hf.setPolicy('default', { rate: { limit: 9, per: '24h' } })
    const held = new HeldJobs()
    const jobs = await enqueue(hf, [big, big, small, big, mail, small, small, big, mail], { retry: retry.none() })
    await harness().worker(hf, { handlers: handlersOf(held), resources: { cpu: 5 } })
    await held.until('big', 'small', 'mail', 'mail')
    held.finishAll()
    await results(jobs)
    expect(seen.released).toEqual([])
  })

  const keyed = { concurrencyKey: (input: unknown) => `tenant-${input}` }
  const inTopic = { topic: 'media', key: (input: unknown) => String(input) }

  // Guarantees: W17.
  it.each([
    ['one queue', {}, {}, null],
    ['a queue for each type', { queue: 'videos' }, {}, null],
    ['a fair queue', keyed, keyed, { fair: true }],
    ['a queue with a limit per key', keyed, keyed, { maxPerKey: 2 }],
    ['a topic', inTopic, inTopic, null],
  ])('starts a big job although small jobs keep coming: %s', async (_name, ofBig, ofSmall, policy) => {
    const hf = await harness().connect({ topics: { media: { partitions: 32 } } })
    if (policy !== null) await hf.setPolicy('default', policy)
    const held = new HeldJobs()
    const [bigJob, smallJob] = [defineJob('big', ofBig), defineJob('small', ofSmall)]
    let count = 0
    const addSmall = (): Promise<unknown> => hf.enqueue(smallJob, count++ % 20)
    for (let index = 0; index < 20; index += 1) await addSmall()
    await harness().worker(hf, { handlers: handlersOf(held, bigJob, smallJob), concurrency: 8, resources: { cpu: 4 } })
    await held.until(...times(4, 'small'))
    await hf.enqueue(bigJob, 'video')
    const hasBigJobStarted = async (): Promise<boolean> => {
      if (held.types.includes('big')) return true
      await addSmall()
      if (!held.types.includes('big')) await held.replaceOldest()
      return false
    }
    await eventually(hasBigJobStarted, 'the big job starts')
    expect(held.types).toEqual(['big'])
    await held.finish('big')
    await held.until(...times(4, 'small'))
  })

  // Guarantees: W17.
  it.each([
    ['equal needs', 1, undefined],
    ['different needs', 2, undefined],
    ['a batch handler', 1, 3],
  ])('serves two queues with backlogs that share a resource: %s', async (_name, cpu, size) => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    const [first, second] = [defineJob('first', { queue: 'first' }), defineJob('second', { queue: 'second' })]
    await enqueue(hf, [...times(200, first), ...times(200, second)])
    const needs = { cpu: 1 }
    const handlers = [
      handle(first, held.run, { needs: { cpu } }),
      size === undefined ? handle(second, held.run, { needs }) : handleBatch(second, held.runBatch, { size, needs }),
      // A handler that always fits causes further claims, which must not decide whose turn it is.
      handle(defineJob('mail', { queue: 'first' }), held.run),
    ]
    await harness().worker(hf, { handlers, concurrency: 64, resources: { cpu: 2 } })
    const countOf = (type: string): number => held.started.filter((attempt) => attempt.type === type).length
    const isOpen = (): boolean => Math.min(countOf('first'), countOf('second')) < 5 && held.started.length < 60
    while (isOpen()) {
      // Jobs under 50 ms take turns by time, so a fast machine could run all 60 in one turn.
      const endsAt = performance.now() + 50
      await eventually(() => !isOpen() || performance.now() >= endsAt, 'the jobs have run for 50 ms')
      if (isOpen()) await held.replaceOldest()
    }
    expect(Math.min(countOf('first'), countOf('second'))).toBe(5)
  })

  it('runs small jobs of a higher priority before a big job that has been overtaken', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    await enqueue(hf, [small, big, small])
    await harness().worker(hf, { handlers: handlersOf(held), concurrency: 8, resources: { cpu: 4 } })
    await eventually(() => held.started.length === 2, 'a small job overtakes the big one')
    await enqueue(hf, times(12, small), { priority: 1 })
    // The worker reserves for the big job meanwhile, and offers it the whole capacity.
    while (held.started.length < 14) await held.replaceOldest()
    expect(held.started.map(({ type }) => type)).toEqual(times(14, 'small'))
    held.finishAll()
    await eventually((see) => see(held.started.at(-1)?.type) === 'big', 'the big job starts')
  })

  it('keeps running short jobs while a big job has to wait for a long one', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    const long = defineJob('long')
    const [, waiting] = await enqueue(hf, [long, big])
    const handlers = [
      handle(long, held.run, { needs: { cpu: 1 } }),
      handle(big, held.run, { needs: { cpu: 4 } }),
      handle(small, () => {}, { needs: { cpu: 1 } }),
    ]
    await harness().worker(hf, { handlers, resources: { cpu: 4 } })
    await held.until('long')
    for (let round = 0; round < 5; round += 1) await results(await enqueue(hf, times(10, small)))
    await held.finish('long')
    await held.finish('big')
    await waiting?.result()
  })

  it('reports no skipped job while its queue is paused', async () => {
    let skipped: () => Promise<unknown> = async () => null
    const hf = await harness().connect({
      wrap: (backend) => {
        skipped = () => backend.call('queue.skipped', { queues: ['default'] })
        return backend
      },
    })
    const [, overtaker] = await enqueue(hf, [big, small])
    await harness().worker(await harness().connect(), { handlers: [handle(small, () => {})] })
    await overtaker?.result()
    await hf.pause('default')
    expect(await skipped()).toEqual({ types: [] })
    await hf.resume('default')
    expect(await skipped()).toEqual({ types: [{ queue: 'default', type: 'big' }] })
  })

  it('ends a reservation when its job is cancelled', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    const [, waiting] = await enqueue(hf, [small, big, ...times(10, small)])
    await harness().worker(hf, { handlers: handlersOf(held), resources: { cpu: 4 } })
    await eventually(() => held.started.length > 1, 'a small job overtakes the big one')
    const isReserved = async (): Promise<boolean> => {
      await enqueue(hf, [small])
      return !(await held.replaceOldest())
    }
    await eventually(isReserved, 'the reservation')
    await hf.cancel(waiting?.id ?? '')
    await held.until(...times(4, 'small'))
  })

  it('does not claim one job at a time because of an idle handler with a concurrency of 1', async () => {
    const { hf, seen } = await watched()
    const held = new HeldJobs()
    await enqueue(hf, times(40, mail))
    const handlers = [handle(big, held.run, { concurrency: 1 }), handle(mail, held.run)]
    await harness().worker(hf, { handlers, concurrency: 40, poll: '1m' })
    await held.until(...times(40, 'mail'))
    expect(seen.claims).toBe(3)
  })

  it('holds the needs of a batch once, and fills its batches', async () => {
    const { hf, seen } = await watched()
    const held = new HeldJobs()
    const jobs = await enqueue(hf, [...times(30, big), small])
    const handlers = [
      handleBatch(big, held.runBatch, { size: 10, maxWait: '1m', needs: { gpu: 1 }, concurrency: 5 }),
      handle(small, held.run, { needs: { cpu: 1 } }),
    ]
    await harness().worker(hf, { handlers, resources: { cpu: 1, gpu: ['a', 'b'] } })
    await held.until('big', 'big', 'small')
    expect(held.running.flatMap(({ resources }) => resources.gpu ?? [])).toEqual(['a', 'b'])
    expect((await hf.stats()).counts).toMatchObject({ running: 21, queued: 10 })
    held.finishAll()
    await results(jobs)
    expect(held.started.map(({ ids }) => ids.length).sort()).toEqual([1, 10, 10, 10])
    expect(seen.released).toEqual([])
  })

  it('runs every job in runUntilEmpty', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    held.finishAll()
    await enqueue(hf, [...times(5, small), ...times(3, big), ...times(20, mail), big, small])
    expect(await hf.runUntilEmpty({ handlers: handlersOf(held), resources: { cpu: 4 } })).toBe(30)
  })

  it('frees the resources of a suspended job', async () => {
    const hf = await harness().connect()
    const handlers = [
      handle(big, (_input, ctx) => ctx.waitFor('go', { timeout: '1h' }), { concurrency: 1, needs: { gpu: 1 } }),
    ]
    await harness().worker(hf, { handlers, resources: { gpu: ['0'] } })
    const [first, second] = await enqueue(hf, [big, big])
    await hf.signal(second?.id ?? '', 'go', 'second')
    expect(await second?.result()).toBe('second')
    await hf.signal(first?.id ?? '', 'go', 'first')
    expect(await first?.result()).toBe('first')
  })

  // Guarantees: W15.
  it('keeps the resources of a handler that cannot be stopped until it finishes, and reports that', async () => {
    const hf = await harness().connect()
    const stuck = gate()
    const handlers = [handle(big, (isStuck) => (isStuck ? stuck.passed : 'ran'), { needs: { gpu: 1 } })]
    const worker = await harness().worker(hf, { handlers, resources: { gpu: ['0'] } })
    const lost = nextEvent(worker, 'slotLost')
    const first = await hf.enqueue(big, true, { timeout: 50, retry: retry.none() })
    const second = await hf.enqueue(big, false)
    await lost
    await rejection(first.result())
    expect((await hf.health()).problems.join()).toContain("could not be stopped still holds the resource 'gpu'")
    expect(await hf.get(second.id)).toMatchObject({ state: 'queued', attempts: 0 })
    stuck.open()
    expect(await second.result()).toBe('ran')
    expect((await hf.health()).problems).toEqual([])
  })

  // Guarantees: W5.
  it('resizes slots, resources and handlers, and resolves when the running jobs fit', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    await enqueue(hf, [...times(3, mail), ...times(20, small)])
    const worker = await harness().worker(hf, { handlers: handlersOf(held), concurrency: 9, resources: { cpu: 6 } })
    await held.until(...times(3, 'mail'), ...times(6, 'small'))
    await enqueue(hf, times(5, mail), { priority: 1 })
    let typesAtResize: readonly string[] = []
    const resized = worker.resize({ resources: { cpu: 4 }, handlers: { mail: 1 } }).then(() => {
      typesAtResize = held.types
    })
    for (const type of ['small', 'small', 'mail', 'mail']) await held.finish(type)
    await resized
    expect(typesAtResize).toEqual(['mail', ...times(4, 'small')])
    await worker.resize({ concurrency: 12, resources: { cpu: 9 }, handlers: { mail: null, small: 5 } })
    await held.until(...times(6, 'mail'), ...times(5, 'small'))
    expect(worker.concurrency).toBe(12)
  })

  it('limits a handler of a worker that started without any limits', async () => {
    const hf = await harness().connect()
    const held = new HeldJobs()
    await enqueue(hf, times(8, mail))
    const worker = await harness().worker(hf, { handlers: [handle(mail, held.run)], concurrency: 3 })
    await held.until(...times(3, 'mail'))
    const resized = worker.resize({ handlers: { mail: 1 } })
    await held.finish('mail')
    await held.finish('mail')
    await resized
    await held.finish('mail')
    await eventually(async (see) => see((await hf.stats()).counts.completed) === 3, 'three jobs are completed')
    await held.until('mail')
    expect((await hf.stats()).counts).toMatchObject({ running: 1, queued: 4 })
  })
}
