/** Tests `hf.update()`, which changes a job that has not started. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { codeOf } from '../../support/event.ts'
import { claim, claimOne, complete, picture, release, retryIn, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')

export function updateSuite({ harness }: SuiteContext): void {
  describe('update', () => {
    it.each([
      ['unique', { unique: (input: string) => input.charAt(0) }],
      ['debounce', { debounce: { key: (input: string) => input.charAt(0), wait: '1h' } }],
    ] as const)('rejects an input with another %s key, unless the enqueue overrode the key', async (name, options) => {
      const hf = await harness().connect()
      const job = defineJob<string>('sync', options)
      const { id } = await hf.enqueue(job, 'a1')
      await hf.update(id, { job, input: 'a2' })
      await expect(hf.update(id, { job, input: 'b1' })).rejects.toThrow(`another ${name} key`)
      expect((await hf.get(id))?.input).toBe('a2')
      for (const unique of ['own', null]) {
        const other = await hf.enqueue(job, 'c1', { unique, debounce: null })
        await hf.update(other.id, { job, input: 'd1' })
        expect((await hf.get(other.id))?.input).toBe('d1')
      }
    })

    // Guarantees: U6.
    it('changes the given fields and no others', async () => {
      const hf = await harness().connect()
      const options = { delay: '1h', priority: 2, metadata: { a: 1 }, maxAttempts: 3, idempotencyKey: 'once' } as const
      const { id } = await hf.enqueue(task, 'old', options)
      const { updatedAt: _updatedAt, ...before } = (await hf.get(id)) ?? { updatedAt: 0 }
      await hf.update(id, { input: new Date(5) })
      expect(await hf.get(id)).toMatchObject({ ...before, input: new Date(5) })
      await hf.update(id, { input: 'new', priority: 0, metadata: { b: 2 } })
      expect(await hf.get(id)).toMatchObject({ ...before, input: 'new', priority: 0, metadata: { b: 2 } })
      await hf.update(id, { metadata: null, delay: 0 })
      expect(await hf.get(id)).toMatchObject({ state: 'queued', metadata: null })
      await hf.runUntilEmpty({ handlers: [handle(task, (input) => input)] })
      expect(await hf.result(id)).toBe('new')
    })

    it('moves a job to the position of its new priority or start time', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const handles = await hf.enqueueMany([0, 1, 2, 3, 4].map((input) => ({ job: task, input })))
      const [lowered = '', kept = '', plain = '', postponed = '', raised = ''] = handles.map(({ id }) => id)
      await hf.update(lowered, { priority: -1 })
      await hf.update(kept, { input: 9 })
      await hf.update(raised, { priority: 1 })
      const runAt = harness().now() + HOUR
      await hf.update(postponed, { runAt })
      expect(await hf.get(postponed)).toMatchObject({ state: 'scheduled', runAt })
      expect((await hf.stats()).counts).toMatchObject({ queued: 4, scheduled: 1 })
      expect((await claim(raw, { limit: 9 })).map(({ id }) => id)).toEqual([raised, kept, plain, lowered])
      await harness().advance(HOUR + MINUTE)
      expect(await claim(raw, { limit: 9 })).toMatchObject([{ id: postponed }])
    })

    // Guarantees: U6.
    it('rejects a job that has started, and changes nothing', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const expectRejected = async (id: string, state: string): Promise<void> => {
        const before = await picture(raw, id)
        const update = hf.update(id, { input: 2, priority: 1, delay: 0 })
        await expect(update).rejects.toMatchObject({ code: 'INVALID_STATE', details: { jobId: id, state } })
        expect(await picture(raw, id)).toEqual(before)
      }
      const { id } = await hf.enqueue(task, 1)
      const job = await claimOne(raw)
      await expectRejected(id, 'running')
      await sendAck(raw, release(job))
      await expectRejected(id, 'queued')
      await sendAck(raw, retryIn(await claimOne(raw), HOUR))
      await expectRejected(id, 'retry_wait')
      await hf.retryNow(id)
      await sendAck(raw, complete(await claimOne(raw)))
      await expectRejected(id, 'completed')
      const cancelled = await hf.enqueue(task, 1)
      await hf.cancel(cancelled.id)
      await expectRejected(cancelled.id, 'cancelled')
      const suspended = await hf.enqueue(task, 1)
      await hf.runUntilEmpty({ handlers: [handle(task, (_, ctx) => ctx.sleep('nap', '1h'))] })
      await expectRejected(suspended.id, 'scheduled')
      await hf.retryNow(suspended.id)
      await expectRejected(suspended.id, 'queued')
      await hf.remove(id)
      expect(await codeOf(hf.update(id, { input: 2 }))).toBe('JOB_NOT_FOUND')
      expect(await raw.call('job.edit', { id, priority: 1 })).toEqual({ outcome: 'not_found' })
    })

    it('changes a job that was prefetched and released before it started', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const { id } = await hf.enqueue(task, 1)
      const { token } = await claimOne(raw)
      await sendAck(raw, { id, token, kind: 'release', started: false, durationMs: 0, retentionMs: null })
      await hf.update(id, { input: 2 })
      expect(await claimOne(raw)).toMatchObject({ payload: '2', attempt: 1 })
    })

    it('keeps a child waiting, keeps its parents, and counts its delay from the release', async () => {
      const hf = await harness().connect()
      const parent = await hf.enqueue(task, 'parent')
      const { id } = await hf.enqueue(task, 'child', { after: parent })
      await hf.update(id, { metadata: { a: 1 }, delay: '1h' })
      await harness().advance(2 * HOUR)
      expect(await hf.get(id)).toMatchObject({ state: 'waiting', metadata: { a: 1 } })
      const handlers = [handle(task, async (_, ctx) => (await ctx.parents()).map((each) => each.id))]
      expect(await hf.runUntilEmpty({ handlers })).toBe(1)
      expect(await hf.get(id)).toMatchObject({ state: 'scheduled' })
      await harness().advance(HOUR + MINUTE)
      await hf.runUntilEmpty({ handlers })
      expect(await hf.result(id)).toEqual([parent.id])
    })

    it('keeps a follow-up waiting and its key taken', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const owner = await hf.enqueue(task, 1, { debounce: { key: 'k', wait: 0 } })
      const job = await claimOne(raw)
      const { id } = await hf.enqueue(task, 2, { debounce: { key: 'k', wait: '1h' } })
      await hf.update(id, { input: 3, delay: 0 })
      expect(await hf.findByKey(task, 'k')).toMatchObject([{ id: owner.id }, { id, state: 'waiting' }])
      await sendAck(raw, complete(job))
      expect(await claimOne(raw)).toMatchObject({ id, payload: '3' })
    })

    it('keeps the position of a job in a topic, and rejects a priority for it', async () => {
      const hf = await harness().connect({ topics: { ledger: { partitions: 1 } } })
      const entry = defineJob<number>('entry', { topic: 'ledger', key: () => 'k' })
      const [first, second] = [await hf.enqueue(entry, 1), await hf.enqueue(entry, 2)]
      await hf.enqueue(entry, 3)
      await hf.update(first.id, { input: 10, delay: '1h' })
      await hf.update(second.id, { input: 20, priority: 0 })
      await expect(hf.update(second.id, { priority: 1 })).rejects.toMatchObject({ details: { field: 'priority' } })
      const seen: number[] = []
      const handlers = [handle(entry, (input) => void seen.push(input))]
      expect(await hf.runUntilEmpty({ handlers })).toBe(0)
      await hf.update(first.id, { delay: 0 })
      await hf.runUntilEmpty({ handlers })
      expect(seen).toEqual([10, 20, 3])
    })
  })
}
