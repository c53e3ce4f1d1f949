/** Tests the store's rules for sequences, as stated in `sequence-messages.ts`. */
import { describe, expect, it } from 'vitest'
import { create, ENDINGS, HOUR, MINUTE, send, unique } from '../../support/deduplication.ts'
import { maintain, perHour, setPolicy } from '../../support/keys.ts'
import { claim, claimOne, complete, definition, retryIn, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { members, ready, runNext, sequenced } from './store-calls.ts'

export function sequenceStoreSuite({ harness }: SuiteContext): void {
  describe('a sequence', () => {
    // Guarantees: Y1.
    it('offers only its head, whatever the type and priority of the other jobs', async () => {
      const raw = await harness().raw()
      const jobs = [
        sequenced(),
        sequenced({ type: 'other', priority: 9 }),
        sequenced(),
        sequenced({ sequence: 'k|"é' }),
      ]
      const [head, second, third, otherKey] = jobs.map(({ id }) => id) as [string, string, string, string]
      const { results } = await raw.call('job.enqueue', { jobs })
      expect(results).toMatchObject(['queued', 'waiting', 'waiting', 'queued'].map((state) => ({ state })))
      expect(await send(raw, sequenced({ queue: 'elsewhere' }))).toMatchObject({ state: 'queued' })
      const [stats] = (await raw.call('queue.stats', { queues: ['default'] })).queues
      expect(stats?.counts).toMatchObject({ queued: 2, waiting: 2, scheduled: 0 })
      const page = await raw.call('job.list', {
        queue: 'default',
        states: ['waiting'],
        type: null,
        limit: 9,
        cursor: null,
      })
      expect(page.jobs).toMatchObject([third, second].map((id) => ({ id, sequence: 'k', state: 'waiting' })))
      const sequence = await raw.call('sequence.get', { queue: 'default', key: 'k', limit: 2, id: third })
      expect(sequence).toEqual({ ids: [head, second], length: 3, position: 2 })
      expect((await raw.call('job.promote', { ids: [second] })).outcomes).toEqual(['invalid_state'])
      expect(await claim(raw, { limit: 9 })).toMatchObject([
        { id: head, sequence: 'k' },
        { id: otherKey, sequence: 'k|"é' },
      ])
    })

    // Guarantees: Y2.
    it('releases the next job however the head finishes', async () => {
      const raw = await harness().raw()
      for (const [name, end] of Object.entries(ENDINGS)) {
        await create(raw, sequenced({ deadlineAt: harness().now() + HOUR }))
        const id = await create(raw, sequenced())
        await end({ backend: raw, job: await claimOne(raw), advance: (ms) => harness().advance(ms) })
        expect([await members(raw), (await stored(raw, id)).state], name).toEqual([[id], 'queued'])
        await sendAck(raw, complete(await claimOne(raw)))
        expect([await members(raw), (await stored(raw, id)).sequence], name).toEqual([[], 'k'])
      }
    })

    it('stays blocked while its head is delayed or retrying, even if jobs in the middle finish', async () => {
      const raw = await harness().raw()
      const head = await create(raw, sequenced({ delayMs: HOUR }))
      const cancelled = await create(raw, sequenced())
      const removed = await create(raw, sequenced())
      const late = await create(raw, sequenced({ deadlineAt: harness().now() + MINUTE }))
      const last = await create(raw, sequenced())
      await raw.call('job.cancel', { ids: [cancelled], force: false, retentionMs: null })
      await raw.call('job.remove', { ids: [removed] })
      expect(await raw.call('job.edit', { id: last, priority: 5, payload: '7' })).toEqual({
        outcome: 'edited',
        state: 'waiting',
      })
      expect(await ready(raw)).toEqual([])
      await harness().advance(HOUR)
      await maintain(raw)
      await sendAck(raw, retryIn(await claimOne(raw), HOUR))
      expect([await ready(raw), await members(raw), (await stored(raw, late)).state]).toEqual([[], [head, last], 'dlq'])
      await harness().advance(HOUR)
      expect(await runNext(raw)).toBe(head)
      expect(await claimOne(raw)).toMatchObject({ id: last, payload: '7' })
    })

    it('releases one job if the head and its successor finish in the same call', async () => {
      const raw = await harness().raw()
      const jobs = Array.from({ length: 8 }, (_, index) =>
        sequenced({ deadlineAt: index < 6 ? harness().now() + HOUR : null }),
      )
      const ids = jobs.map(({ id }) => id)
      await raw.call('job.enqueue', { jobs })
      await raw.call('job.cancel', { ids: ids.slice(0, 2), force: false, retentionMs: 0 })
      await raw.call('job.remove', { ids: ids.slice(2, 4) })
      expect(await members(raw)).toEqual(ids.slice(4))
      await harness().advance(2 * HOUR)
      await maintain(raw)
      expect(await ready(raw)).toEqual([ids[6]])
      await raw.call('queue.purge', { queue: 'default', states: ['waiting'], olderThanMs: 0, limit: 100, cursor: null })
      expect(await members(raw)).toEqual([ids[6]])
    })

    it('queues a released job behind the ready jobs, or schedules it if its run time is ahead', async () => {
      const raw = await harness().raw()
      const first = await create(raw, sequenced())
      const second = await create(raw, sequenced())
      const delayed = await create(raw, sequenced({ delayMs: HOUR }))
      const plain = await create(raw, definition())
      await harness().advance(MINUTE)
      expect([await runNext(raw), await runNext(raw), await runNext(raw)]).toEqual([first, plain, second])
      const { state, runAt, createdAt } = await stored(raw, delayed)
      expect([state, runAt - createdAt]).toEqual(['scheduled', HOUR])
    })

    it('is not joined by a resent or deduplicated job', async () => {
      const raw = await harness().raw()
      const jobs = [sequenced({ idempotencyKey: 'once' }), unique({ sequence: 'k' })]
      await raw.call('job.enqueue', { jobs })
      await raw.call('job.enqueue', { jobs, resend: true })
      expect(await send(raw, sequenced({ idempotencyKey: 'once' }))).toMatchObject({ outcome: 'deduplicated' })
      expect(await send(raw, unique({ sequence: 'k' }))).toMatchObject({ outcome: 'deduplicated', state: 'waiting' })
      expect(await members(raw)).toEqual(jobs.map(({ id }) => id))
    })
  })

  describe('a numbered enqueue', () => {
    const order = { sender: 'sender01', firstNumber: 1 }

    // Guarantees: Y3.
    it('does not repeat a job that was deleted before the resend', async () => {
      const raw = await harness().raw()
      const jobs = [sequenced(), sequenced()]
      await raw.call('job.enqueue', { jobs, order, resend: false })
      await runNext(raw)
      await maintain(raw)
      const { results } = await raw.call('job.enqueue', { jobs, order, resend: true })
      expect(results).toMatchObject([
        { outcome: 'created', state: 'completed' },
        { outcome: 'created', state: 'queued' },
      ])
      await runNext(raw)
      // The first try can arrive after its resend.
      await raw.call('job.enqueue', { jobs, order, resend: false })
      expect(await members(raw)).toEqual([])
      await raw.call('job.enqueue', { jobs: [sequenced()], order: { ...order, sender: 'sender02' } })
      await raw.call('job.enqueue', { jobs: [sequenced()], order: { ...order, firstNumber: 3 } })
      expect(await members(raw)).toHaveLength(2)
    })

    it('does not repeat a job without a sequence or options, such as a due timer', async () => {
      const raw = await harness().raw()
      const request = { jobs: [definition()], order }
      await raw.call('job.enqueue', request)
      await runNext(raw)
      await raw.call('job.enqueue', request)
      expect(await ready(raw)).toEqual([])
    })

    it('stores on a resend the jobs that the rate limit had refused', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { enqueueRate: perHour(1) })
      const jobs = [sequenced(), sequenced()]
      const outcomes = async () =>
        (await raw.call('job.enqueue', { jobs, order })).results.map(({ outcome }) => outcome)
      expect([await outcomes(), await outcomes()]).toEqual(Array(2).fill(['created', 'refused']))
      await runNext(raw)
      await harness().advance(HOUR)
      expect([await outcomes(), await members(raw)]).toEqual([['created', 'created'], [jobs[1]?.id]])
    })
  })
}
