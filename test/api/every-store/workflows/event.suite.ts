/** Events by business key. `HOLDFAST_EVENT_WAITERS` sets the number of jobs that one event wakes. */
import { defineEvent, defineJob, type Holdfast, handle, inThread, type JobContext, PermanentError } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { expect, it } from 'vitest'
import { z } from 'zod'
import type { Backend } from '#dist/src/backends/backend.js'
import { CHILDREN_MAX, type Request } from '#dist/src/backends/protocol/index.js'
import { retryUntil } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { TEST_TIMEOUT_MS } from '../../../support/wait.ts'

const HOUR_MS = 3_600_000
/** More than one page of subscriptions. */
const WAITERS = Number(process.env.HOLDFAST_EVENT_WAITERS ?? 510)
const MODULE = new URL('../../../support/handlers/steps/events.mjs', import.meta.url)
const paid = defineEvent('order.paid', { keep: '1h' })
const order = defineJob<string>('order')

type Signals = Request<'job.signal'>
type Run = (key: string, ctx: JobContext) => unknown
const awaitPayment: Run = async (key, ctx) => (await ctx.waitForEvent(paid, key, { timeout: '1d' })) ?? 'unpaid'
const run = (hf: Holdfast, handler = awaitPayment) =>
  hf.runUntilEmpty({ handlers: [handle(order, handler)], concurrency: 50 })
const records = async (hf: Holdfast) => (await hf.list({ queue: 'holdfast.events' })).jobs

async function start(hf: Holdfast, key: string, handler?: Run): Promise<string> {
  const { id } = await hf.enqueue(order, key)
  await run(hf, handler)
  return id
}

async function finish(hf: Holdfast, id: string, handler?: Run): Promise<unknown> {
  await run(hf, handler)
  return hf.result(id, { timeout: 0 })
}

/** Calls `before` ahead of each store call. */
const intercept = (before: (type: string, request: unknown) => unknown) => (backend: Backend) =>
  over(backend, {
    call: async (type, request) => {
      await before(type, request)
      return backend.call(type, request)
    },
  })

export function eventSuite({ harness, capabilities }: SuiteContext): void {
  async function passHours(hf: Holdfast, hours: number): Promise<void> {
    await harness().advance(hours * HOUR_MS)
    await hf.maintain()
  }

  const dyingSender = (at: string) =>
    harness().connect({ wrap: intercept((type) => type === at && Promise.reject(new Error('the sender died'))) })

  it('gives the first value to earlier and later jobs, whatever the retention of jobs is', async () => {
    const codec = encryption({ keys: { a: Buffer.alloc(32, 1).toString('base64') }, current: 'a' })
    const hf = await harness().connect({ codec, retention: { cancelled: { age: 0, count: 0 } } })
    const [early, other] = [await start(hf, '17'), await start(hf, 'other')]
    expect((await hf.get(early))?.waitingFor).toEqual([{ kind: 'event', names: ['order.paid/17'] }])
    expect((await hf.explain(early))?.summary).toContain("the event 'order.paid' with the key '17'")
    const { id } = await hf.sendEvent(paid, 17, new Date(5))
    expect(await hf.sendEvent(paid, '17', 'second')).toEqual({ id, deduplicated: true })
    await passHours(hf, 0.5)
    expect(await finish(hf, early)).toEqual(new Date(5))
    expect(await finish(hf, await start(hf, '17'))).toEqual(new Date(5))
    expect((await hf.queues()).map(({ queue }) => queue)).toEqual(['default'])
    expect((await hf.list({ limit: 3 })).jobs.map(({ type }) => type)).toEqual(['order', 'order', 'order'])
    await harness().advance(25 * HOUR_MS)
    await hf.sendEvent(paid, 'other', 'too late')
    expect(await finish(hf, other)).toBe('unpaid')
    expect(await hf.sendEvent(paid, 17, 'new')).toMatchObject({ deduplicated: false })
  })

  it('wakes many jobs with a few calls per page', { timeout: TEST_TIMEOUT_MS + WAITERS * 30 }, async () => {
    const hf = await harness().connect()
    await hf.enqueueMany(Array.from({ length: WAITERS }, () => ({ job: order, input: 'a' })))
    await run(hf)
    let calls = 0
    await (await harness().connect({ wrap: intercept(() => calls++) })).sendEvent(paid, 'a', 1)
    expect(calls).toBeLessThan(20 + WAITERS / 50)
    const values: unknown[] = []
    await run(hf, async (key, ctx) => values.push(await awaitPayment(key, ctx)))
    expect(values).toEqual(Array(WAITERS).fill(1))
    await passHours(hf, 2)
    expect(await records(hf)).toEqual([])
  })

  it('continues an interrupted delivery after its last finished page', async () => {
    const hf = await harness().connect()
    await hf.enqueueMany(Array.from({ length: CHILDREN_MAX + 1 }, () => ({ job: order, input: 'a' })))
    await run(hf)
    let calls = 0
    const dies = intercept((type) => type === 'job.signal' && calls++ > 0 && Promise.reject(new Error('it died')))
    await (await harness().connect({ wrap: dies })).sendEvent(paid, 'a', 1)
    expect(await hf.count({ state: 'queued' })).toBe(CHILDREN_MAX)
    const sizes: number[] = []
    const wrap = intercept((type, request) => type === 'job.signal' && sizes.push((request as Signals).signals.length))
    await passHours(await harness().connect({ wrap }), 1)
    expect(sizes[0]).toBe(1)
    expect(await hf.count({ state: 'queued' })).toBe(CHILDREN_MAX + 1)
  })

  it('deletes abandoned subscriptions, and keeps the others', async () => {
    const hf = await harness().connect()
    const key = 'ü/ |'.repeat(100)
    const waiting = await start(hf, key)
    await hf.cancel(await start(hf, key))
    await hf.remove(await start(hf, 'removed'))
    await start(hf, 'times out')
    await passHours(hf, 1)
    expect(await records(hf)).toHaveLength(2)
    await hf.sendEvent(paid, key, 1)
    expect(await finish(hf, waiting)).toBe(1)
    await passHours(hf, 25)
    expect(await records(hf)).toEqual([])
  })

  it('receives an event that is sent while the job subscribes', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(order, 'a')
    const wrap = intercept((type) => type === 'job.enqueue' && hf.sendEvent(paid, 'a', 1))
    expect(await finish(await harness().connect({ wrap }), id)).toBe(1)
  })

  it.each(['job.signal', 'job.remove', 'job.cancel'])('delivers an event whose sender dies before %s', async (at) => {
    const hf = await harness().connect()
    const id = await start(hf, 'a')
    await (await dyingSender(at)).sendEvent(paid, 'a', 1)
    await passHours(hf, 2)
    await passHours(hf, 2)
    expect(await records(hf)).toEqual([])
    expect(await finish(hf, id)).toBe(1)
  })

  it('lets a timely event win a race, although it is delivered after the timeout', async () => {
    const hf = await harness().connect()
    const race: Run = (key, ctx) => ctx.race([() => ctx.sleep('pause', '1h'), () => awaitPayment(key, ctx)])
    const id = await start(hf, 'a', race)
    await (await dyingSender('job.signal')).sendEvent(paid, 'a', 1)
    await passHours(hf, 25)
    expect(await finish(hf, id, race)).toBe(1)
  })

  it('waits for one key several times', async () => {
    const hf = await harness().connect()
    const repeat: Run = async (key, ctx) => {
      const wait = (timeout: number) => ctx.waitForEvent(paid, key, { timeout })
      return [await wait(0), ...(await Promise.all([wait(HOUR_MS), wait(HOUR_MS)])), await wait(0)]
    }
    const id = await start(hf, 'a', repeat)
    await harness().advance(1_000)
    await hf.sendEvent(paid, 'a')
    expect(await finish(hf, id, repeat)).toEqual([undefined, null, null, null])
  })

  it.each([true, false])('continues the wait of a dead letter in its replay (resume: %s)', async (resume) => {
    const hf = await harness().connect()
    const ids = [await start(hf, 'before'), await start(hf, 'after')]
    for (const id of ids) await hf.retryNow(id)
    await run(hf, () => Promise.reject(new PermanentError('outage')))
    await passHours(hf, 2)
    await hf.sendEvent(paid, 'before', 0)
    // The event expires, so only the dead letter still has its value.
    await passHours(hf, 2)
    const replays = await Promise.all(ids.map((id) => hf.replay(id, { resume })))
    await run(hf)
    await hf.sendEvent(paid, 'after', 1)
    for (const [index, { id }] of replays.entries()) expect(await finish(hf, id)).toBe(index)
  })

  it('validates the value for the sender and for the job', async () => {
    const hf = await harness().connect()
    const typed = defineEvent('order.paid', { value: z.string().transform((text) => text.length) })
    const wait: Run = (key, ctx) => ctx.waitForEvent(typed, key, { timeout: 0 })
    // @ts-expect-error the value must be a string
    await expect(hf.sendEvent(typed, 'a', 1)).rejects.toMatchObject({ code: 'VALIDATION_FAILED' })
    await expect(hf.sendEvent(typed, '', 'x')).rejects.toMatchObject({ details: { field: 'key' } })
    await hf.sendEvent(typed, 'a', 'four')
    await hf.sendEvent(paid, 'b', 1)
    expect(await finish(hf, await start(hf, 'a', wait))).toBe(4)
    expect(await hf.get(await start(hf, 'b', wait))).toMatchObject({
      state: 'dlq',
      lastFailure: { code: 'VALIDATION_FAILED' },
    })
  })

  it('waits and sends in a thread', async () => {
    const hf = await harness().connect()
    await harness().worker(hf, { handlers: [inThread(order, MODULE)], concurrency: 1 })
    const job = await hf.enqueue(order, 'a')
    await retryUntil(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the wait')
    await hf.sendEvent(paid, 'a', 7)
    expect(await job.result()).toBe(7)
    expect((await hf.sendEvent(defineEvent('order.shipped'), 'a')).deduplicated).toBe(true)
  })

  if (capabilities.transactionalEnqueue)
    it('sends an event only if its transaction commits', async () => {
      const hf = await harness().connect()
      const id = await start(hf, 'a')
      const rolledBack = harness().store.transact?.(async (tx) => {
        await hf.sendEventTx(tx, paid, 'a', 1)
        throw new Error('rollback')
      })
      await expect(rolledBack).rejects.toThrow('rollback')
      const sender = await dyingSender('job.get')
      await harness().store.transact?.((tx) => sender.sendEventTx(tx, paid, 'a', 2))
      await passHours(hf, 2)
      expect(await finish(hf, id)).toBe(2)
      const second = await start(hf, 'b')
      await harness().store.transact?.((tx) => hf.sendEventTx(tx, paid, 'b', 3))
      await retryUntil(async (see) => see((await hf.get(second))?.state) === 'queued', 'the delivery')
    })
}
