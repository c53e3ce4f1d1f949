/** Tests, in virtual time, that a broken or outdated worker leaves its jobs to the others, unless they all do the same. */
import {
  defineJob,
  type Handler,
  type Holdfast,
  handle,
  handleBatch,
  type JobContract,
  PermanentError,
  RateLimited,
  retry,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'
import { virtualFleet } from '../../support/virtual-fleet.ts'

const task = defineJob<unknown>('task')
const narrow = defineJob('convert', { input: z.enum(['jpeg']) })
const wide = defineJob('convert', { input: z.enum(['jpeg', 'avif']) })
const widest = defineJob('convert', { input: z.string() })
const TOPIC = { changes: [{ topic: 'default', partitions: 8 }], backlogs: [] }
const JOB_MS = 2_000

const times = <T>(length: number, each: T): T[] => Array.from({ length }, () => each)
const fail = (): never => {
  throw new Error('no such file')
}
const broken = handle(task, fail)

/** The workers share a client, whose store is a millisecond away. Their ids are `w0`, `w1` and so on. */
async function createFleet() {
  const sleep = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  const calls: Record<string, number> = {}
  const traffic = { records: 0 }
  const { world, process, client, store, warnings } = virtualClient((store) => ({
    call: async (type, request) => {
      await sleep(1)
      const reply = await store.call(type, request)
      calls[type] = (calls[type] ?? 0) + 1
      traffic.records += (reply.membership ?? reply).changes?.length ?? 0
      return reply
    },
  }))
  const hf: Holdfast = client
  const done = async <T>(work: Promise<T>): Promise<T> => {
    await settledAt(world, work, 3_600_000)
    return work
  }
  const pass = (ms: number) => done(sleep(ms))
  const counts = async () => (await done(hf.stats())).counts
  let workerCount = 0
  return {
    ...{ hf, store, calls, traffic, warnings, sleep, done, pass, counts },
    good: (job: JobContract = task, ms = JOB_MS) => handle(job, () => sleep(ms)),
    async start(workers: readonly (Handler | Handler[])[], concurrency = 4) {
      const ids = workers.map(() => `w${workerCount++}`)
      await done(
        Promise.all(workers.map((each, at) => hf.worker({ id: ids[at], concurrency, handlers: [each].flat() }))),
      )
      await pass(6_000)
    },
    enqueue: (job: JobContract | string, inputs: readonly unknown[], optionsOf = (_index: number) => ({})) =>
      done(hf.enqueueMany(inputs.map((input, index) => ({ job, input, options: optionsOf(index) })))),
    /** Waits until every job has finished. */
    async drain() {
      for (let seconds = 1; seconds < 3_600; seconds += 1) {
        await pass(1_000)
        const { completed, dlq, ...unfinished } = await counts()
        if (Object.values(unfinished).every((count) => count === 0)) return { completed, dlq, seconds }
      }
      throw new Error('the jobs did not finish within an hour')
    },
  }
}

const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index)

describe('a broken worker', () => {
  it.each([
    [1, 2, 100, JOB_MS],
    [1, 4, 300, JOB_MS],
    [1, 20, 600, JOB_MS],
    [4, 8, 300, JOB_MS],
    [15, 30, 600, JOB_MS],
    [1, 4, 30, 60_000],
  ])('dead-letters no job with %i of %i workers broken, and %i jobs of %i ms', async (bad, all, jobs, ms) => {
    const fleet = await createFleet()
    await fleet.start([...times(all - bad, fleet.good(task, ms)), ...times(bad, broken)], 2)
    await fleet.enqueue(task, numbers(jobs))
    expect(await fleet.drain()).toMatchObject({ completed: jobs, dlq: 0 })
  })

  it('steps aside soon after an outage that all workers shared', async () => {
    const fleet = await createFleet()
    const resize = defineJob<unknown>('resize', { retry: retry.fixed(3, '1s') })
    let isDown = true
    await fleet.start([handle(resize, () => (isDown ? fail() : fleet.sleep(200))), handle(resize, fail)])
    await fleet.enqueue(resize, numbers(15))
    expect(await fleet.drain()).toMatchObject({ completed: 0, dlq: 15 })
    isDown = false
    while ((await fleet.counts()).completed < 10) {
      await fleet.enqueue(resize, numbers(8))
      await fleet.pass(500)
    }
    await fleet.pass(7_000)
    const before = await fleet.drain()
    await fleet.enqueue(resize, numbers(300))
    expect(await fleet.drain()).toMatchObject({ completed: before.completed + 300, dlq: before.dlq })
  })

  const flow = defineJob<unknown>('flow', { workflow: true })
  const shapes: Record<string, { job?: JobContract; handlerOf?: (run) => Handler; optionsOf?: (n: number) => object }> =
    {
      sequences: { optionsOf: (index) => ({ sequence: `s${index % 20}` }) },
      partitions: { optionsOf: (index) => ({ topic: 'default', key: `k${index}` }) },
      steps: { job: flow, handlerOf: (run) => handle(flow, (_input, ctx) => ctx.step('work', run)) },
      batches: {
        handlerOf: (run) =>
          handleBatch(task, (jobs) => run().then(() => jobs.forEach((job) => void job.complete())), {
            size: 3,
            maxWait: 50,
          }),
      },
    }

  it.each(Object.keys(shapes))('dead-letters no job of %s', async (shape) => {
    const { job = task, handlerOf = (run) => handle(task, run), optionsOf } = shapes[shape] ?? {}
    const fleet = await createFleet()
    if (shape === 'partitions') await fleet.done(fleet.store.call('topic.describe', TOPIC))
    await fleet.start([handlerOf(() => fleet.sleep(JOB_MS)), handlerOf(fail)], 1)
    await fleet.enqueue(job, numbers(100), optionsOf)
    expect(await fleet.drain()).toMatchObject({ completed: 100, dlq: 0 })
  })

  it('costs ten jobs, and one for each probe, if it throws PermanentError', async () => {
    const fleet = await createFleet()
    const permanent = handle(task, () => Promise.reject(new PermanentError('no such file')))
    await fleet.start([...times(3, fleet.good()), permanent], 2)
    await fleet.enqueue(task, numbers(600))
    const { dlq, seconds } = await fleet.drain()
    expect(dlq).toBeLessThanOrEqual(10 + 5 + seconds / 30)
  })

  it('keeps running its other types, and is named until it has been repaired', async () => {
    const fleet = await createFleet()
    const { hf, done } = fleet
    const mail = defineJob<unknown>('mail')
    let isBroken = true
    const flaky = handle(task, () => (isBroken ? fail() : fleet.sleep(JOB_MS)))
    await fleet.start([fleet.good(), [flaky, fleet.good(mail, 10)]])
    const jobs = await fleet.enqueue(task, numbers(600))
    await fleet.pass(15_000)
    const [sent] = await fleet.enqueue(mail, [0])
    await fleet.pass(1_000)
    expect(await done(hf.get(sent.id))).toMatchObject({ state: 'completed' })

    const text = 'leaves task jobs to other workers, because it keeps failing them'
    const problems = async () => (await done(hf.workers())).flatMap((worker) => worker.problems ?? [])
    expect(await problems()).toMatchObject([{ kind: 'type_skipped', text, error: { message: 'no such file' } }])
    const named = [{ kind: 'worker_failing', subject: 'w1', type: 'task' }]
    expect((await done(hf.findings())).filter(({ kind }) => kind.startsWith('worker_'))).toMatchObject(named)
    expect(await done(hf.health())).toMatchObject({ ok: true, warnings: named })
    const { blockers } = await done(hf.explain(jobs.at(-1).id))
    expect(blockers).toContainEqual(expect.objectContaining({ kind: 'worker_problem', workerId: 'w1' }))
    expect(fleet.warnings).toContainEqual(expect.objectContaining({ code: 'JOB_TYPE_SKIPPED' }))

    isBroken = false
    await fleet.pass(40_000)
    expect(await problems()).toEqual([])
    expect(await fleet.counts()).toMatchObject({ running: 8, dlq: 0 })
  })

  it.each([
    ['a job', task, (run) => handle(task, run)],
    ['a step', flow, shapes.steps?.handlerOf],
  ])('stops pausing the queue if %s throws RateLimited because of its own DNS', async (_name, job, handlerOf) => {
    const fleet = await createFleet()
    const withoutDns = handlerOf(() => Promise.reject(new RateLimited('30s')))
    await fleet.start([withoutDns, handlerOf(() => fleet.sleep(JOB_MS))], 1)
    await fleet.enqueue(job, numbers(100))
    const { seconds, ...counts } = await fleet.drain()
    expect(counts).toEqual({ completed: 100, dlq: 0 })
    // The work takes 200 s. Three pauses come before it, and the job of the last probe may wait after it.
    expect(seconds).toBeLessThan(200 + 5 * 30)
  })
})

describe('failures on every worker', () => {
  /** Returns how many jobs finish in which state, and how much later than on one worker with all the slots. */
  async function compare(jobs: number, run: (input: number, elapsedMs: number) => unknown) {
    const drain = async (workers: number) => {
      const fleet = await createFleet()
      let elapsedMs = 0
      const handler = handle(task, async (input) => run(input, elapsedMs) ?? fleet.sleep(JOB_MS))
      await fleet.start(times(workers, handler), 16 / workers)
      await fleet.enqueue(task, numbers(jobs))
      void fleet.sleep(60_000).then(() => (elapsedMs = 60_000))
      return await fleet.drain()
    }
    const [alone, { seconds, ...counts }] = [await drain(1), await drain(4)]
    return { ...counts, isAsFast: seconds <= 1.15 * alone.seconds }
  }

  it('delay nothing after an outage of a minute', async () => {
    const result = await compare(300, (_input, elapsedMs) => (elapsedMs < 60_000 ? fail() : null))
    expect(result).toEqual({ completed: 300, dlq: 0, isAsFast: true })
  })

  it('do not hold up the good jobs behind corrupt files', async () => {
    const result = await compare(400, (input) => (input < 100 ? fail() : null))
    expect(result).toEqual({ completed: 300, dlq: 100, isAsFast: true })
  })

  it('do not hold up the good jobs between runs of corrupt files', async () => {
    const result = await compare(600, (input) => (input % 200 < 100 ? fail() : null))
    expect(result).toEqual({ completed: 300, dlq: 300, isAsFast: true })
  })

  it('dead-letter the jobs if they last', async () => {
    expect(await compare(100, fail)).toEqual({ completed: 0, dlq: 100, isAsFast: true })
  })

  it('keep a backlog through a long outage with RateLimited, and keep pausing the queue', async () => {
    const fleet = await createFleet()
    let [isDown, requests] = [true, 0]
    const handler = handle(task, async () => {
      requests += 1
      await fleet.sleep(100)
      if (isDown) throw new RateLimited('30s')
    })
    await fleet.start(times(4, handler))
    await fleet.enqueue(task, numbers(500))
    await fleet.pass(600_000)
    expect(requests).toBeLessThanOrEqual(16 * 21)
    isDown = false
    const { seconds, ...counts } = await fleet.drain()
    expect(counts).toEqual({ completed: 500, dlq: 0 })
    expect(seconds).toBeLessThan(40)
  })

  it('do not hold up good jobs behind a last retry that waits for a busy worker', async () => {
    const fleet = await createFleet()
    await fleet.start([fleet.good(task, 600_000)], 1)
    await fleet.enqueue(task, ['long'])
    await fleet.start([handle(task, (input) => input === 'corrupt' && fail())])
    await fleet.enqueue(task, ['corrupt'])
    await fleet.pass(200_000)
    await fleet.enqueue(task, numbers(20))
    await fleet.pass(65_000)
    expect(await fleet.counts()).toMatchObject({ completed: 20, dlq: 1 })
  })

  it('are not left to a worker of another service', async () => {
    const fleet = await createFleet()
    await fleet.start([broken, fleet.good(defineJob('mail'))])
    await fleet.enqueue(task, numbers(100))
    await fleet.pass(180_000)
    expect(await fleet.counts()).toMatchObject({ dlq: 100 })
  })

  it('send each worker the marks of only twenty others', async () => {
    const size = Number(process.env.HOLDFAST_FLEET_SIZE ?? 40)
    const { connect, counts, done, pass } = virtualFleet('Redis', 1)
    let isDown = true
    const workers = numbers(size).map((index) => {
      const { client, sleep } = connect(`w${index}`)
      return client.worker({ concurrency: 2, handlers: [handle(task, () => sleep(100).then(() => isDown && fail()))] })
    })
    await done(Promise.all(workers))
    await pass(12_000)
    const before = { ...counts }
    const { client } = connect('producer')
    await done(client.enqueueMany(numbers(6 * size).map((input) => ({ job: task, input }))))
    await pass(10_000)
    isDown = false
    await pass(90_000)
    expect((await done(client.stats())).counts).toMatchObject({ completed: 6 * size })
    // Each mark is set and removed, and consecutive reads overlap.
    expect((counts.memberRecords - before.memberRecords) / size).toBeLessThan(3 * 20)
    expect((counts.heartbeats - before.heartbeats) / size).toBeLessThan(100 / 5 + 3)
  })
})

describe('an old schema', () => {
  const uploads = (length: number) => numbers(length).map((index) => (index % 2 ? 'jpeg' : 'avif'))

  it.each([1, 25])('on %i workers leaves the new inputs to one new worker', async (oldWorkers) => {
    const fleet = await createFleet()
    await fleet.start(times(oldWorkers, fleet.good(narrow)), 2)
    await fleet.start([fleet.good(wide)])
    await fleet.enqueue(wide, uploads(100))
    await fleet.pass(15_000)
    const findings = await fleet.done(fleet.hf.findings())
    expect(findings.find(({ kind }) => kind === 'worker_failing')?.text).toContain('its schema rejects their input')
    expect(await fleet.drain()).toMatchObject({ completed: 100, dlq: 0 })
    const { jobs } = await fleet.done(fleet.hf.list({ state: 'completed', limit: 100 }))
    expect(new Set(jobs.map(({ attempts, metadata }) => `${attempts} ${metadata}`))).toEqual(new Set(['1 null']))
  })

  it.each([
    ['one invalid job, at once', 1, 0],
    ['many invalid jobs, a minute later', 20, 70_000],
  ])('still leaves them to a new worker that has rejected %s', async (_name, invalid, waitMs) => {
    const fleet = await createFleet()
    await fleet.start([fleet.good(narrow), fleet.good(wide)])
    await fleet.enqueue(widest, times(invalid, 'bmp'))
    const { dlq, seconds } = await fleet.drain()
    expect([dlq, seconds < 10]).toEqual([invalid, true])
    await fleet.pass(waitMs)
    await fleet.enqueue(wide, uploads(60))
    expect(await fleet.drain()).toMatchObject({ completed: 60, dlq: invalid })
  })

  it('dead-letters a job that a large fleet rejects', async () => {
    const fleet = await createFleet()
    await fleet.start(times(40, fleet.good(narrow)))
    await fleet.enqueue(wide, ['avif'])
    const { dlq, seconds } = await fleet.drain()
    expect([dlq, seconds < 30]).toEqual([1, true])
  })

  it('dead-letters at once the inputs that no schema has accepted', async () => {
    const fleet = await createFleet()
    const { hf, done } = fleet
    await fleet.start([fleet.good(narrow), fleet.good(wide, 60_000)], 1)
    const [source] = await fleet.enqueue(wide, ['jpeg'], () => ({ delay: '1h' }))
    await done(hf.cancel(source.id))
    // This job keeps the new worker busy.
    await fleet.enqueue(wide, ['avif'])
    await fleet.pass(5_000)
    const [edited, validated] = await fleet.enqueue(wide, ['jpeg', 'jpeg'], (at) => ({ delay: 500 + at * 1_000 }))
    await done(hf.update(edited.id, { input: 'avif' }))
    await done(hf.update(validated.id, { job: wide, input: 'avif' }))
    await done(hf.replay(source.id, { input: 'avif' }))
    await fleet.enqueue('convert', times(20, 'avif'))
    await fleet.pass(1_000)
    expect(await fleet.counts()).toMatchObject({ dlq: 22, running: 1 })
    await fleet.pass(5_000)
    expect(await done(hf.get(validated.id))).toMatchObject({ state: 'queued', attempts: 0 })
  })
})

it('keeps empty metadata apart from none on a job with a schema', async () => {
  const { hf, done, enqueue } = await createFleet()
  const [empty, none] = await enqueue(wide, ['jpeg', 'jpeg'], (at) => (at === 0 ? { metadata: {} } : {}))
  const read = () => done(Promise.all([empty, none].map(async ({ id }) => (await hf.get(id))?.metadata)))
  expect(await read()).toEqual([{}, null])
  await done(hf.update(empty.id, { input: 'avif' }))
  await done(hf.update(none.id, { metadata: {} }))
  expect(await read()).toEqual([{}, {}])
  await done(hf.update(none.id, { metadata: null }))
  expect(await read()).toEqual([{}, null])
})

it('makes no store call for a healthy fleet, whose jobs fail now and then', async () => {
  const fleet = await createFleet()
  const handler = handle(wide, (_input, ctx) => (ctx.attempt === 1 && ctx.metadata?.fails ? fail() : fleet.sleep(100)))
  await fleet.start([...times(3, handler), fleet.good(defineJob('mail'))])
  await fleet.pass(60_000)
  const observe = async () => {
    const before = { ...fleet.calls, records: fleet.traffic.records }
    await fleet.pass(20_000)
    const since = (type: string): number => (fleet.calls[type] ?? 0) - (before[type] ?? 0)
    return {
      reads: since('worker.members'),
      records: fleet.traffic.records - before.records,
      heartbeats: since('worker.heartbeat'),
    }
  }
  await fleet.enqueue(wide, times(500, 'avif'), (index) => ({ metadata: { fails: index % 5 === 0 } }))
  const { heartbeats, ...others } = await observe()
  expect(others).toEqual({ reads: 0, records: 0 })
  expect(heartbeats).toBeLessThanOrEqual(4 * 5)
})
