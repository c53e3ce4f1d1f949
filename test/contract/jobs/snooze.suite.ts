/** Tests the release of a job with a delay, and the `Snooze` and `RateLimited` errors that build on it. */
import {
  defineJob,
  type Holdfast,
  HoldfastError,
  handle,
  handleBatch,
  inThread,
  RateLimited,
  retry,
  Snooze,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { codeOf, eventsOf, eventually, gate } from '../../support/event.ts'
import { HOUR, QUEUE } from '../../support/keys.ts'
import { claim, claimOne, history, put, release, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

interface Call {
  readonly tenant: string | null
  readonly error?: string
  readonly inStep?: boolean
}

const call = defineJob<Call>('call', { concurrencyKey: ({ tenant }) => tenant, retry: retry.none() })
const MODULE = new URL('../../support/handlers/snooze.mjs', import.meta.url)

const snooze = (job: ClaimedJob): Ack => ({ ...release(job), delayMs: HOUR }) as Ack

const throwing = (error: unknown) => [handle(call, () => Promise.reject(error))]
const succeeding = [handle(call, () => 'done')]

const keyPause = async (hf: Holdfast, key: string) => (await hf.keys(QUEUE, { keys: [key] })).keys[0]?.pause ?? null

/** Calls `onPause` before each message that pauses a key or queue. */
const watchPauses =
  (onPause: () => unknown) =>
  (backend: Backend): Backend =>
    new Proxy(backend, {
      get(target, name) {
        const value = Reflect.get(target, name)
        if (name !== 'call') return typeof value === 'function' ? value.bind(target) : value
        return async (type: string, request: unknown, ...rest: unknown[]) => {
          if (JSON.stringify(request).includes('isRateLimit')) await onPause()
          return value.call(target, type, request, ...rest)
        }
      },
    })

export function snoozeSuite(context: SuiteContext): void {
  describe('release with a delay', () => releaseTests(context))
  describe('Snooze', () => snoozeTests(context))
  describe('RateLimited', () => rateLimitedTests(context))
  describe('the pause of RateLimited', () => pauseTests(context))
}

function releaseTests({ harness }: SuiteContext): void {
  it('schedules the job without using an attempt, and recognizes a resend', async () => {
    const raw = await harness().raw()
    const { id } = await put(raw)
    const job = await claimOne(raw)
    expect(await sendAck(raw, snooze(job))).toBe('applied')
    expect(await sendAck(raw, snooze(job))).toBe('alreadyApplied')
    expect(await stored(raw, id)).toMatchObject({ state: 'scheduled', attempts: 0 })
    expect(await history(raw, id)).toMatchObject([{ outcome: 'released', failure: null }])
    expect(await claim(raw)).toEqual([])
    await harness().advance(HOUR)
    expect(await claimOne(raw)).toMatchObject({ id, attempt: 1 })
    expect(await sendAck(raw, snooze(job))).toBe('leaseLost')
  })

  it('cancels the job if its cancellation was requested', async () => {
    const [raw, hf] = [await harness().raw(), await harness().connect()]
    const { id } = await put(raw)
    const job = await claimOne(raw)
    await hf.cancel(id)
    expect(await sendAck(raw, snooze(job))).toBe('cancelled')
    expect((await stored(raw, id)).state).toBe('cancelled')
  })

  it('is not woken by a signal that an earlier suspension awaited', async () => {
    const [raw, hf] = [await harness().raw(), await harness().connect()]
    const { id } = await put(raw)
    await sendAck(raw, { ...snooze(await claimOne(raw)), kind: 'wait', delayMs: HOUR, awaits: ['go'], signalsSeen: 0 })
    await harness().advance(HOUR)
    await sendAck(raw, snooze(await claimOne(raw)))
    await hf.signal(id, 'go')
    expect((await stored(raw, id)).state).toBe('scheduled')
  })
}

function snoozeTests({ harness }: SuiteContext): void {
  // Guarantees: Q14.
  it('runs a job with one attempt several times, and reports no failure', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(call, { tenant: 'a' })
    const attempts: number[] = []
    const handler = handle(call, (_input, { attempt }) => {
      if (attempts.push(attempt) < 4) throw new Snooze(5)
    })
    const worker = await harness().worker(hf, { handlers: [handler] })
    const failures = [eventsOf(worker, 'failed'), eventsOf(worker, 'retrying'), eventsOf(worker, 'error')]
    await hf.result(id)
    expect(attempts).toEqual([1, 1, 1, 1])
    expect(failures.flat()).toEqual([])
    expect(await hf.get(id)).toMatchObject({ state: 'completed', attempts: 1, lastFailure: null })
  })

  it('dead-letters a snoozed job at its deadline', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(call, { tenant: 'a' }, { deadline: new Date(harness().now() + HOUR) })
    await hf.runUntilEmpty({ handlers: throwing(new Snooze('2h')) })
    await harness().advance(3 * HOUR)
    await hf.runUntilEmpty({ handlers: succeeding })
    expect(await hf.get(id)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
  })

  it('is explained as a snooze, also after the job was cancelled or missed its deadline', async () => {
    const hf = await harness().connect()
    const late = await hf.enqueue(call, { tenant: 'a' }, { deadline: new Date(harness().now() + HOUR) })
    const cancelled = await hf.enqueue(call, { tenant: 'a' })
    await hf.runUntilEmpty({ handlers: throwing(new Snooze('2h')) })
    const snoozed = await hf.explain(late.id)
    expect(snoozed?.summary).toMatch(/^snoozed by its handler, without using an attempt; becomes ready in/)
    expect(snoozed?.events[0]).toMatchObject({ kind: 'enqueued', state: 'queued' })
    await hf.cancel(cancelled.id)
    expect((await hf.explain(cancelled.id))?.summary).toBe('cancelled while it was waiting to run again')
    await harness().advance(3 * HOUR)
    await hf.runUntilEmpty({ handlers: succeeding })
    expect((await hf.explain(late.id))?.summary).toBe(
      'dead-lettered with DEADLINE_EXCEEDED: the deadline passed while the job was waiting to run again',
    )
  })

  it('keeps the job at the head of its partition', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 1 } } })
    const order = defineJob<number>('order', { topic: 'orders', key: () => 'a' })
    await hf.enqueueMany([1, 2].map((input) => ({ job: order, input })))
    const started: number[] = []
    const handler = handle(order, (input) => {
      if (started.push(input) === 1) throw new Snooze('1h')
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(started).toEqual([1])
    await harness().advance(HOUR)
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(started).toEqual([1, 1, 2])
  })

  it.each(['inline', 'thread', 'process'] as const)(
    'snoozes and pauses from handlers and steps (%s)',
    async (where) => {
      const hf = await harness().connect()
      const inline = handle(call, (await import(MODULE.href)).default)
      const handler = where === 'inline' ? inline : inThread(call, MODULE, { isolation: where })
      const inputs = ['Snooze', 'RateLimited'].flatMap((error) =>
        [false, true].map((inStep) => ({ tenant: `${error} ${inStep}`, error, inStep })),
      )
      const jobs = await hf.enqueueMany(inputs.map((input) => ({ job: call, input })))
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
      for (const [index, { id }] of jobs.entries()) {
        const state = inputs[index]?.error === 'Snooze' ? 'scheduled' : 'queued'
        expect(await hf.get(id)).toMatchObject({ state, attempts: 0, lastFailure: null })
        expect(await hf.steps(id)).toEqual([])
      }
      await harness().advance(HOUR)
      await hf.runUntilEmpty({ handlers: [handle(call, (_input, ctx) => ctx.step('call', () => 'done'))] })
      for (const { id } of jobs) expect(await hf.result(id)).toBe('done')
    },
  )

  it('snoozes and pauses from the jobs of a batch', async () => {
    const hf = await harness().connect()
    const jobs = await hf.enqueueMany(['a', 'b'].map((tenant) => ({ job: call, input: { tenant } })))
    const handler = handleBatch(
      call,
      (batch) => {
        for (const job of batch) job.fail(job.input.tenant === 'a' ? new Snooze('1h') : new RateLimited('1h'))
      },
      { size: 2 },
    )
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([
      { state: 'scheduled', attempts: 0 },
      { state: 'queued', attempts: 0 },
    ])
    expect(await keyPause(hf, 'b')).not.toBeNull()
  })

  it('rejects an invalid delay or scope', async () => {
    expect(await codeOf(() => new Snooze('soon'))).toBe('INVALID_DURATION')
    expect(await codeOf(() => new Snooze(new Date(Number.NaN)))).toBe('INVALID_DURATION')
    expect(await codeOf(() => new RateLimited('1s', { scope: 'job' as never }))).toBe('INVALID_ARGUMENT')
  })

  it("recognizes another copy of the package, but not an application's error with the same name", async () => {
    const hf = await harness().connect()
    const cases = [
      [{ ...new Snooze('1h') }, 'scheduled'],
      [Object.assign(new Error('slow down'), { name: 'RateLimited', delay: '1h' }), 'dlq'],
    ] as const
    for (const [error, state] of cases) {
      const { id } = await hf.enqueue(call, { tenant: 'a' })
      await hf.runUntilEmpty({ handlers: throwing(error) })
      expect((await hf.get(id))?.state).toBe(state)
    }
  })
}

function rateLimitedTests({ harness }: SuiteContext): void {
  it('pauses only the key of the job, which keeps its position', async () => {
    const hf = await harness().connect()
    const jobs = await hf.enqueueMany(['a', 'a', 'a', 'b'].map((tenant) => ({ job: call, input: { tenant } })))
    const [a1, a2, a3, b] = jobs.map(({ id }) => id)
    const started: string[] = []
    const handler = handle(call, (_input, { jobId }) => {
      if (started.push(jobId) === 1) throw new RateLimited('1h')
    })
    await harness().worker(hf, { handlers: [handler], concurrency: 1, prefetch: 3 })
    await hf.result(b ?? '')
    expect(started).toEqual([a1, b])
    await harness().advance(HOUR)
    await hf.result(a3 ?? '')
    expect(started).toEqual([a1, b, a1, a2, a3])
  })

  it.each([
    ['the job has no key', null, {}],
    ["the scope is 'queue'", 'a', { scope: 'queue' }],
  ] as const)('pauses the queue if %s', async (_title, tenant, options) => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(call, { tenant })
    await hf.runUntilEmpty({ handlers: throwing(new RateLimited('1h', options)) })
    expect((await hf.policy(QUEUE)).paused).toBe(true)
    await hf.resume(QUEUE)
    await hf.runUntilEmpty({ handlers: succeeding })
    expect(await hf.get(id)).toMatchObject({ state: 'completed', attempts: 1 })
  })

  it('leaves a queued job that cannot be updated, and says why', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(call, { tenant: 'a' })
    await hf.runUntilEmpty({ handlers: throwing(new RateLimited('1h')) })
    await expect(hf.update(id, { priority: 1 })).rejects.toMatchObject({
      code: 'INVALID_STATE',
      message: expect.stringContaining('already started once and is waiting to run again (its state is queued)'),
    })
  })

  it('pauses the whole topic for a job with a key', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 2 } } })
    const order = defineJob<number>('order', { topic: 'orders', key: () => 'a', concurrencyKey: () => 'a' })
    const { id } = await hf.enqueue(order, 1)
    await hf.runUntilEmpty({ handlers: [handle(order, () => Promise.reject(new RateLimited('1h')))] })
    expect((await hf.policy('orders')).paused).toBe(true)
    expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
  })

  it('accepts header values, durations and dates', async () => {
    const hf = await harness().connect()
    const inAnHour = new Date(harness().now() + HOUR)
    const cases = [
      ['120', 120_000],
      ['5m', 300_000],
      [inAnHour.toUTCString(), HOUR],
      [inAnHour, HOUR],
      [null, 30_000],
      ['garbage', 30_000],
    ] as const
    await hf.enqueueMany(cases.map((_, index) => ({ job: call, input: { tenant: String(index) } })))
    const handler = handle(call, ({ tenant }) => Promise.reject(new RateLimited(cases[Number(tenant)]?.[0])))
    await hf.runUntilEmpty({ handlers: [handler] })
    for (const [index, [, ms]] of cases.entries()) {
      const { since = 0, until = 0 } = (await keyPause(hf, String(index))) ?? {}
      expect(until - since).toBeGreaterThan(ms * 0.99)
      expect(until - since).toBeLessThan(ms * 1.01)
    }
  })
}

function pauseTests({ harness }: SuiteContext): void {
  it('is stored once for concurrent jobs of one key', async () => {
    const [allStarted, stalled] = [gate(), gate()]
    let [started, pauses] = [0, 0]
    const wrap = watchPauses(() => {
      pauses += 1
      return stalled.passed
    })
    const hf = await harness().connect({ wrap })
    await hf.enqueueMany(Array.from({ length: 5 }, () => ({ job: call, input: { tenant: 'a' } })))
    const handler = handle(call, async () => {
      started += 1
      if (started === 5) allStarted.open()
      await allStarted.passed
      throw new RateLimited('1h')
    })
    const done = hf.runUntilEmpty({ handlers: [handler], concurrency: 5 })
    await eventually(() => pauses > 0, 'a pause call')
    stalled.open()
    await done
    expect({ started, pauses }).toEqual({ started: 5, pauses: 1 })
  })

  // Guarantees: Q14.
  it('does not shorten a pause that an operator has set', async () => {
    const hf = await harness().connect()
    await hf.enqueue(call, { tenant: 'a' })
    const handler = handle(call, async () => {
      await hf.pause(QUEUE, { key: 'a', reason: 'token expired' })
      throw new RateLimited('1s')
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    await harness().advance(HOUR)
    expect(await keyPause(hf, 'a')).toMatchObject({ reason: 'token expired' })
  })

  it('is replaced by a snooze if it cannot be stored, and is never zero', async () => {
    const wrap = watchPauses(() => Promise.reject(new HoldfastError('UNSUPPORTED', 'no pauses')))
    const hf = await harness().connect({ wrap })
    const { id } = await hf.enqueue(call, { tenant: 'a' })
    const before = harness().now()
    await harness().worker(hf, { handlers: throwing(new RateLimited('0')) })
    const job = await eventually(async () => {
      const found = await hf.get(id)
      return found?.state === 'scheduled' && found
    }, 'the snooze')
    expect(job.attempts).toBe(0)
    expect(job.runAt).toBeGreaterThan(before + 900)
    expect(await keyPause(hf, 'a')).toBeNull()
  })
}
