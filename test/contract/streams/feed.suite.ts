/** Tests the job event feed. Each outcome is written once, atomically with the change that finishes the job. */
import { defineJob, type Holdfast, handle, PermanentError, retry, type StreamEvent } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf, eventually, gate, rejection } from '../../support/event.ts'
import { claimOne, dead, put } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<string>('task', { queue: 'work' })
const FEED = '$jobs'

/** Returns the group's unread events by job id, and acknowledges them. */
async function unreadEvents(hf: Holdfast, group = 'audit') {
  const jobs = hf.stream(FEED)
  const found = new Map<string, string>()
  for (;;) {
    const events = await jobs.readNext(group, 1_000)
    if (events.length === 0) return found
    for (const { key, type, value } of events) {
      const { code = '-', state, attempt, id, at } = value
      expect([id, state, found.has(id)]).toEqual([key, type, false])
      expect(at).toBeGreaterThan(0)
      found.set(id, `${type} ${value.queue} ${value.type} ${attempt} ${code}`)
    }
    await jobs.ack(group, events)
  }
}

export function feedSuite({ harness }: SuiteContext): void {
  // Guarantees: E7.
  for (const keep of ['forever', 0] as const)
    it(`writes each way of finishing a job to the feed once, with ${keep === 0 ? 'zero' : 'unlimited'} retention`, async () => {
      const kept = { keepCompleted: keep, keepCancelled: keep, keepDead: keep }
      const hf = await harness().connect({ feed: true, topics: { orders: { partitions: 1 } }, ...kept })
      const expected = new Map<string, string>()
      const enqueue = async (input: string, end: string, options = {}) => {
        const { id } = await hf.enqueue(task, input, options)
        expected.set(id, end)
        return id
      }
      await enqueue('well', 'completed work task 1 -')
      await enqueue('again', 'completed work task 2 -', { retry: retry.immediate(2) })
      const parent = await enqueue('bad', 'dlq work task 1 PERMANENT_ERROR')
      await enqueue('child', 'cancelled work task 0 -', { after: parent })
      const removed = await enqueue('removed', 'cancelled work task 0 -', { delay: '1h' })
      await enqueue('its child', 'cancelled work task 0 -', { after: removed })
      await hf.remove(removed)
      await hf.cancel(await enqueue('cancelled', 'cancelled work task 0 -', { delay: '1h' }))
      const handler = handle(task, (input, { attempt }) => {
        if (input === 'bad') throw new PermanentError('no use')
        if (input === 'again' && attempt === 1) throw new Error('once')
      })
      await hf.runUntilEmpty({ handlers: [handler] })

      const [begun, held] = [gate(), gate()]
      const holding = handle(task, () => {
        begun.open()
        return held.passed
      })
      const worker = await harness().worker(hf, { handlers: [holding] })
      const running = await enqueue('forced', 'cancelled work task 1 -')
      await begun.passed
      await hf.cancel(running, { force: true })
      held.open()
      await worker.stop()

      const head = await hf.enqueue('step', 1, { topic: 'orders', key: 'a' })
      await hf.failHead('orders', 0)
      expected.set(head.id, 'dlq orders step 0 HEAD_FAILED')
      await enqueue('late', 'dlq work task 0 DEADLINE_EXCEEDED', {
        delay: '1h',
        deadline: new Date(harness().now() + 30_000),
      })
      const raw = await harness().raw()
      await put(raw, { id: 'default/crashed', maxCrashes: 1 })
      const crashed = await claimOne(raw, { leaseMs: 1_000 })
      await harness().advance(60_001)
      const retentionMs = keep === 0 ? 0 : null
      const decisions = [{ ...dead(crashed), code: 'CRASH_LIMIT', retentionMs } as const]
      await raw.call('lease.reap', { decisions, limit: 10 })
      expected.set('default/crashed', 'dlq default task 1 CRASH_LIMIT')
      await hf.maintain()
      await eventually(async (see) => see((await hf.stats()).counts.waiting) === 0, 'the children')
      expect(await unreadEvents(hf)).toEqual(expected)
      expect(await unreadEvents(hf)).toEqual(new Map())
    })

  it('writes to the feed when a job of an unknown type is dead-lettered', async () => {
    const [hf, raw] = [await harness().connect({ feed: true }), await harness().raw()]
    const { id } = await put(raw, { type: 'nobody' })
    await raw.call('job.ackAndClaim', {
      acks: [],
      claims: [
        {
          workerId: 'w',
          nonce: 'n',
          queues: ['default'],
          limit: 1,
          leaseMs: 1_000,
          deadRetentionMs: null,
          types: ['task'],
        },
      ],
      resend: false,
    })
    const unknown = [{ queue: 'default', type: 'nobody' }]
    const types = { known: [], unknown, maxReportGapMs: 60_000, deadAfterMs: 0 }
    await raw.call('store.maintain', { limit: 10, deadRetentionMs: null, types })
    expect(await unreadEvents(hf)).toEqual(new Map([[id, 'dlq default nobody 0 UNKNOWN_JOB_TYPE']]))
  })

  it('enables the feed for all clients once connect resolves, until a client disables it', async () => {
    const [other, raw] = [await harness().connect(), await harness().raw()]
    await harness().worker(other, { handlers: [handle(task, () => {})], concurrency: 20 })
    const enqueue = (count: number) =>
      other.enqueueMany(Array.from({ length: count }, () => ({ job: task, input: 'x' })))
    const run = async () => {
      const [job] = await enqueue(1)
      await job?.result()
      return job?.id
    }
    const jobs = await enqueue(1_000)
    const ids = jobs.map(({ id }) => id)
    await jobs[100]?.result()
    const hf = await harness().connect({ feed: true })
    const { states } = await raw.call('job.states', { ids })
    const left = ids.filter((_, index) => states[index] !== 'completed')
    await Promise.all(jobs.map((job) => job.result()))
    const seen = await unreadEvents(hf)
    expect(left.filter((id) => !seen.has(id))).toEqual([])
    await harness().connect()
    const next = await run()
    expect([...(await unreadEvents(hf)).keys()]).toEqual([next])
    await harness().connect({ feed: false })
    await run()
    expect(await unreadEvents(hf)).toEqual(new Map())
    await harness().connect({ feed: true })
    const last = await run()
    expect([...(await unreadEvents(hf)).keys()]).toEqual([last])
  })

  it('caps the feed despite unread events, and reports the missed count to a lagging group', async () => {
    const hf = await harness().connect({ feed: { max: 8 } })
    await hf.stream(FEED).readNext('audit')
    await hf.enqueueMany(Array.from({ length: 100 }, () => ({ job: task, input: 'x' })))
    await hf.runUntilEmpty({ handlers: [handle(task, () => {})] })
    await hf.maintain()
    const [info] = (await hf.streams()).filter(({ stream }) => stream === FEED)
    const kept = (info?.partitions ?? []).reduce((sum, { first, end }) => sum + end + 1 - first, 0)
    expect(kept).toBe(8)
    const batch = await hf.stream(FEED).readNext('audit')
    expect(batch).toHaveLength(8)
    expect(batch.missed).toBe(92)
  })

  // Guarantees: E7.
  it('delivers outcomes to a feed consumer without polling, including those from before it started', async () => {
    const hf = await harness().connect({ feed: true })
    const seen: StreamEvent[] = []
    const consume = () =>
      hf.stream(FEED).consume('audit', (events) => void seen.push(...events), { poll: '1h', killGrace: 50 })
    const run = async () => {
      const { id } = await hf.enqueue(task, 'x')
      await hf.runUntilEmpty({ handlers: [handle(task, () => {})] })
      return id
    }
    const away = await run()
    const consumer = await consume()
    await eventually(() => seen.length === 1, 'what was there')
    const next = await run()
    await eventually(() => seen.length === 2, 'what came')
    expect(seen.map(({ key }) => key)).toEqual([away, next])
    await consumer.stop()
  })

  it('rejects publishing to the feed, invalid feed options, and reading a disabled feed', async () => {
    const hf = await harness().connect()
    const jobs = hf.stream(FEED)
    expect(await codeOf(jobs.readNext('audit'))).toBe('INVALID_STATE')
    expect(await hf.streams()).toEqual([])
    expect(await codeOf(jobs.publish('completed', {} as never))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(jobs.publishMany([]))).toBe('INVALID_ARGUMENT')
    expect((await rejection(() => void hf.stream(FEED, { partitions: 1 }))).message).toContain('feed option of connect')
    const skip = jobs.consume('audit', () => {}, { onPoison: 'skip' })
    expect(await codeOf(skip)).toBe('INVALID_ARGUMENT')
    for (const feed of [1, { max: 0 }, { changes: 'none' }] as never[])
      expect(await codeOf(harness().connect({ feed }))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(harness().connect({ feed: { keep: 'soon' as never } }))).toBe('INVALID_DURATION')
  })
}
