/** Checks the dashboard's requests for queues, limits, topics, streams and machines on every backend. */
import { randomUUID } from 'node:crypto'
import { type DashboardOptions, defineJob, defineLimit, type Holdfast, handle, retry } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it, vi } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import { editedLimits, toFields, toLimits } from '../../../src/dashboard/ui/limit-fields.ts'
import { timeToDrain } from '../../../src/dashboard/ui/queue-state.ts'
import { eventually } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { fc } from '../../support/fast-check.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const send = defineJob('send', { queue: 'mail' })
const READER: DashboardOptions = { authorize: () => 'read' }
const OUTSIDER: DashboardOptions = { authorize: () => ({ can: 'all', queues: ['other'] }) }
const REDACTING: DashboardOptions = { redact: () => '(hidden)' }

function apiOf(hf: Holdfast, options?: DashboardOptions) {
  const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
  return async (path: string, fields?: object) => {
    const init = fields && { method: 'POST', headers, body: JSON.stringify({ requestId: randomUUID(), ...fields }) }
    const handler = hf.dashboard({ authorize: () => 'act', ...options })
    return (await handler(new Request(`http://localhost/api/${path}`, init))).json()
  }
}

const count = fc.integer({ min: 1, max: 1_000_000 })
const duration = fc.oneof(
  fc.integer({ min: 1_000, max: 30 * 86_400_000 }),
  fc
    .tuple(fc.integer({ min: 1, max: 30 }), fc.constantFrom(1_000, 60_000, 3_600_000, 86_400_000))
    .map(([times, ms]) => times * ms),
)
const startRate = fc.record({ limit: count, per: duration, burst: count }, { requiredKeys: ['limit', 'per'] })
const policies = fc.record({
  maxInFlight: fc.option(count),
  maxPerKey: fc.option(count),
  rate: fc.option(startRate),
  ratePerKey: fc.option(startRate),
  enqueueRate: fc.option(fc.record({ limit: count, per: duration })),
  fair: fc.boolean(),
  expectedWait: fc.option(duration),
})

export function dashboardControlsSuite({ harness }: SuiteContext): void {
  describe('the controls of the dashboard', () => {
    it('stores the limits that the form shows', async () => {
      const hf = await harness().connect()
      const stored = async () => (await hf.policies()).find(({ queue }) => queue === 'mail')
      const property = fc.asyncProperty(policies, async (policy) => {
        await hf.setPolicy('mail', policy)
        const before = await stored()
        const fields = toFields(before ?? {})
        expect(editedLimits(fields, structuredClone(fields))).toEqual({})
        for (const { per, periods } of [fields.rate, fields.ratePerKey, fields.enqueueRate])
          expect(periods.map(([value]) => value)).toContain(per)
        expect(await apiOf(hf)('queues/mail', { limits: toLimits(fields) })).toMatchObject({ outcome: 'done' })
        expect(await stored()).toEqual(before)
      })
      await fc.assert(property, { numRuns: 50 })
    })

    it('keeps a quota when the form lowers the limit below its burst', () => {
      const fields = toFields({ rate: { limit: 100, perMs: 60_000, burst: 20 } })
      const limits = toLimits({ ...fields, rate: { ...fields.rate, limit: '10' } })
      expect(limits).toMatchObject({ rate: { limit: 10, burst: 10 } })
    })

    it('tells when the rate limit lets the next job start, and the backlog drain', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('mail', { rate: { limit: 2, per: '1h' } })
      const jobs = await hf.enqueueMany(Array.from({ length: 5 }, () => ({ job: send, input: null })))
      await hf.runUntilEmpty({ handlers: [handle(send, () => {})] })
      const [row] = (await apiOf(hf)('queues')).queues
      const toHours = (ms: number): string => (ms / 3_600_000).toFixed(1)
      expect([row.nextStartInMs, row.doneInMs].map(toHours)).toEqual(['1.0', '2.0'])
      expect(timeToDrain({ ...row, workers: 1 })).toMatch(/\(rate limit, next start in (1 h|60 min|59 min)/)
      const explanation = await hf.explain(jobs[2]?.id ?? '')
      expect(
        explanation?.blockers.flatMap((each) => (each.kind === 'rate' ? toHours(each.throttledInMs) : [])),
      ).toEqual(['1.0'])
    })

    it('replays an input that was opened and not edited as it is', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      const inputs = fc.anything({
        withBigInt: true,
        withDate: true,
        withMap: true,
        withSet: true,
        key: fc.constantFrom('a', 'b', '$bigint', '$date'),
      })
      const property = fc.asyncProperty(inputs, async (value) => {
        const job = await hf.enqueue(send, { value }).catch(() => null)
        fc.pre(job !== null)
        await hf.cancel(job.id)
        const { input } = await api(`jobs/${job.id}/values?part=input`)
        const { id } = await api(`jobs/${job.id}/replay`, { input })
        expect((await hf.get(id))?.input).toEqual((await hf.get(job.id))?.input)
      })
      await fc.assert(property, { numRuns: 50 })
    })

    it('returns the pause that a resume ends, and restores it with its end', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      await hf.pause('mail', { for: '1h', reason: 'deploy' })
      const { pause } = await hf.policy('mail')
      const { endedPause } = await api('queues/mail', { paused: false })
      expect(endedPause).toEqual(pause)
      expect(await api('queues/mail', { paused: false })).not.toHaveProperty('endedPause')
      const undo = { paused: true, until: endedPause.until }
      for (const user of [READER, OUTSIDER])
        expect((await apiOf(hf, user)('queues/mail', undo)).error.code).toBe('FORBIDDEN')
      expect((await api('queues/mail', { ...undo, until: endedPause.since - 60_000 })).error.code).toBe('INVALID_STATE')
      expect((await api('queues/mail', { ...undo, paused: false })).error.code).toBe('INVALID_ARGUMENT')
      expect((await hf.policy('mail')).paused).toBe(false)
      await api('queues/mail', undo)
      expect((await hf.policy('mail')).pause?.until).toBeCloseTo(endedPause.until, -5)
    })

    it('says whether a queue exists, and whether a topic is paused', async () => {
      const hf = await harness().connect({ topics: { orders: { partitions: 2 } } })
      await hf.enqueue(defineJob('ship', { topic: 'orders', key: () => 'a' }), null)
      await hf.setPolicy('limited', { maxInFlight: 1 })
      const api = apiOf(hf, READER)
      expect((await api('topics')).topics).toMatchObject([{ isPaused: false }])
      await hf.pause('orders')
      expect((await api('topics')).topics).toMatchObject([{ isPaused: true }])
      expect((await apiOf(hf, OUTSIDER)('topics')).topics).toEqual([])
      for (const queue of ['orders', 'limited', 'odrers'])
        expect((await api(`queues/${queue}`)).exists, queue).toBe(queue !== 'odrers')
    })

    it("shows the key of a job's named limit only with the inputs, and counts the omitted keys", async () => {
      const hf = await harness().connect()
      const quota = defineLimit('quota', [{ limit: 1, per: '1h' }])
      await Promise.all(Array.from({ length: 52 }, (_, index) => hf.take(quota, { key: `tenant-${index}` })))
      const { id } = await hf.enqueue(send, null)
      await hf.worker({ handlers: [handle(send, (_, ctx) => ctx.take(quota, { key: 'tenant-7' }))] })
      await expectEventually(() => hf.get(id)).toMatchObject({ state: 'scheduled' })
      expect((await apiOf(hf)(`jobs/${id}`)).limitKey).toBe('tenant-7')
      for (const user of [READER, REDACTING])
        expect(JSON.stringify(await apiOf(hf, user)(`jobs/${id}`))).not.toContain('tenant-7')
      expect((await apiOf(hf)('queues')).limitCount).toEqual({ count: 52, isMore: false })
      expect(await apiOf(hf, OUTSIDER)('queues')).not.toHaveProperty('limitCount')
    })

    it('shows the redacted error of a stopped consumer', async () => {
      const hf = await harness().connect()
      const events = hf.stream('events')
      await events.publish('placed', 1)
      await events.consume('billing', () => Promise.reject(new Error('no such account')), { retry: retry.none() })
      const errorsFor = async (user: DashboardOptions) =>
        (await apiOf(hf, user)('streams')).streams[0]?.groups[0]?.errors
      await eventually(async () => (await hf.workers())[0]?.problems, 'the consumer reports the error')
      expect(await errorsFor(READER)).toEqual(['stopped partition 0 at offset 1: no such account'])
      expect(await errorsFor(REDACTING)).toEqual(['stopped partition 0 at offset 1: (hidden)'])
      expect(await errorsFor(OUTSIDER)).toBeUndefined()
    })

    it('resumes one failed instance of a machine', async () => {
      const hf = await harness().connect()
      const charge = vi.fn().mockRejectedValue(new Error('the bank is down'))
      const states = { paying: { invoke: { src: fromPromise(charge), onDone: 'paid' } }, paid: {} }
      const order = defineMachine('order', createMachine({ initial: 'paying', states }), { queue: 'shop' })
      const failed = async () => (await hf.entities(order, { status: 'error' })).keys
      await hf.worker({ handlers: [handleMachine(order)] })
      for (const key of ['a', 'ab']) await durableActor(hf, order, key).start(undefined)
      await eventually(async () => (await failed()).length === 2, 'both instances fail')
      charge.mockResolvedValue('paid')
      const resume = (key: string, user?: DashboardOptions) => apiOf(hf, user)('entities/shop/order/resume', { key })
      for (const user of [READER, OUTSIDER]) expect((await resume('a', user)).error.code).toBe('FORBIDDEN')
      expect(await resume('a')).toMatchObject({ sent: 1 })
      await expectEventually(failed).toEqual(['ab'])
      for (const key of ['a', 'missing']) expect((await resume(key)).error.code).toBe('INVALID_STATE')
    })
  })
}
