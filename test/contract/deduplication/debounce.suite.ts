/** Tests the store's rules for `debounce` keys and follow-ups, as stated in `deduplication-messages.ts`. */
import { retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { DEBOUNCE_SENDERS_MAX } from '#dist/src/backends/protocol/index.js'
import { create, debounced, ENDINGS, HOUR, holders, MINUTE, send, unique } from '../../support/deduplication.ts'
import { setPolicy } from '../../support/keys.ts'
import {
  claim,
  claimOne,
  claimResultOf,
  complete,
  definition,
  retryIn,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

export function debounceSuite({ harness, capabilities }: SuiteContext): void {
  describe('debounce keys', () => {
    it('replaces every option of a job that has not started, and keeps its id and signals', async () => {
      const raw = await harness().raw()
      const old = { deadlineAt: harness().now() + MINUTE, metadata: { old: true }, concurrencyKey: 'a', priority: 9 }
      const id = await create(raw, debounced(1, { waitMs: HOUR }, old))
      const { createdAt, runAt, state } = await stored(raw, id)
      expect([state, runAt - createdAt]).toEqual(['scheduled', HOUR])
      await raw.call('job.signal', { signals: [{ id, name: 'go', key: '=1', value: '1' }] })
      const fields = {
        ...{ priority: -3, deadlineAt: null, timeoutMs: 5_000, maxAttempts: 2, maxAttemptsFixed: true, maxCrashes: 1 },
        ...{ retry: retry.immediate(2), concurrencyKey: 'b', metadata: null, traceId: 't', keepResultMs: 7 },
      }
      const second = debounced(2, { waitMs: 2 * HOUR }, fields)
      expect(await send(raw, second)).toEqual({ outcome: 'deduplicated', id, state: 'scheduled' })
      const deduplication = { kind: 'debounce', key: 'k' }
      expect(await stored(raw, id)).toMatchObject({ ...fields, createdAt, payload: '2', deduplication })
      expect((await raw.call('job.states', { ids: [second.id] })).states).toEqual([null])
      await harness().advance(HOUR + MINUTE)
      expect(await claimResultOf(raw)).toMatchObject({ jobs: [], deadlined: [] })
      await harness().advance(HOUR)
      expect(await claim(raw, { limit: 5 })).toMatchObject([{ id, payload: '2', maxAttempts: 2, timeoutMs: 5_000 }])
      expect((await raw.call('job.steps', { queries: [{ id, after: 0 }] })).jobs[0]?.signals).toHaveLength(1)
    })

    it('names the job that a follow-up waits for after a replaced job has got its key back', async () => {
      const raw = await harness().raw()
      const replaced = await create(raw, unique())
      await claimOne(raw)
      await raw.call('job.cancel', { ids: [replaced], force: false, retentionMs: null })
      const replacement = await create(raw, unique({ sequence: 's' }))
      const followUp = await create(raw, debounced(1))
      expect(await stored(raw, followUp)).toMatchObject({ followUpOf: replacement })
      await raw.call('job.cancel', { ids: [replacement], force: false, retentionMs: null })
      const deduplication = { kind: 'debounce', key: 'k' }
      expect(await stored(raw, followUp)).toMatchObject({ state: 'waiting', followUpOf: replaced, deduplication })
    })

    it('reports a unique job as a duplicate of the owner if the rate limit refuses a follow-up before it', async () => {
      const raw = await harness().raw()
      await (await harness().connect()).setPolicy('default', { enqueueRate: { limit: 1, per: '1h' } })
      const id = await create(raw, unique())
      const { results } = await raw.call('job.enqueue', { jobs: [debounced(1), unique(), debounced(2)] })
      expect(results).toMatchObject([{ outcome: 'refused' }, { outcome: 'deduplicated', id }, { outcome: 'refused' }])
    })

    it('keeps a job queued if it is edited without a time after the clock went back', async () => {
      const raw = await harness().raw()
      const id = await create(raw, debounced(1))
      await harness().advance(-MINUTE)
      expect(await raw.call('job.edit', { id, payload: '2' })).toEqual({ outcome: 'edited', state: 'queued' })
    })

    it('moves a job from scheduled to queued, and to the position of its new priority', async () => {
      const raw = await harness().raw()
      const plain = await create(raw, definition())
      const id = await create(raw, debounced(1, { waitMs: MINUTE }))
      expect(await send(raw, debounced(2, { waitMs: HOUR }))).toMatchObject({ id, state: 'scheduled' })
      const [stats] = (await raw.call('queue.stats', { queues: ['default'] })).queues
      expect(stats?.counts).toMatchObject({ queued: 1, scheduled: 1 })
      expect(await send(raw, debounced(3, {}, { priority: 1 }))).toMatchObject({ id, state: 'queued' })
      expect(await claim(raw, { limit: 5 })).toMatchObject([{ id, payload: '3' }, { id: plain }])
    })

    // Guarantees: U7.
    it.each([
      ['without a wait', { waitMs: 0 }, {}],
      ['whose wait has passed', { waitMs: MINUTE }, {}],
      ['with maxWait', { waitMs: MINUTE, maxWaitMs: HOUR }, {}],
      ['in a fair queue', { waitMs: MINUTE }, { fair: true }],
    ])('keeps the position of a due job %s', async (_name, rule, policy) => {
      const raw = await harness().raw()
      await setPolicy(raw, policy)
      const before = await create(raw, definition())
      const id = await create(raw, debounced(1, rule))
      const { runAt } = await stored(raw, id)
      await harness().advance(2 * MINUTE)
      const after = await create(raw, definition())
      await harness().advance(MINUTE)
      // No claim has promoted the job before the first of these enqueues.
      expect(await send(raw, debounced(2, rule))).toEqual({ outcome: 'deduplicated', id, state: 'queued' })
      expect(await claimOne(raw)).toMatchObject({ id: before })
      expect(await send(raw, debounced(3, { waitMs: HOUR }))).toEqual({ outcome: 'deduplicated', id, state: 'queued' })
      expect(await stored(raw, id)).toMatchObject({ state: 'queued', runAt })
      expect(await claim(raw, { limit: 5 })).toMatchObject([{ id, payload: '3' }, { id: after }])
    })

    // Guarantees: U7.
    it('keeps the run time of a job that was promoted, and of a follow-up that is due', async () => {
      const raw = await harness().raw()
      const later = { waitMs: HOUR }
      const owner = await create(raw, debounced(1, later))
      await raw.call('job.promote', { ids: [owner] })
      await send(raw, debounced(2, later))
      const running = await claimOne(raw)
      expect(running).toMatchObject({ id: owner, payload: '2' })
      const followUp = debounced(3)
      await raw.call('job.enqueue', { jobs: [followUp, debounced(4, later)], resend: false })
      await send(raw, debounced(5, later))
      await sendAck(raw, complete(running))
      expect(await claimOne(raw)).toMatchObject({ id: followUp.id, payload: '5' })
    })

    it('postpones a job no further than maxWait after its first enqueue', async () => {
      const raw = await harness().raw()
      const rule = { waitMs: HOUR, maxWaitMs: 90 * MINUTE }
      const id = await create(raw, debounced(1, rule))
      await harness().advance(50 * MINUTE)
      await send(raw, debounced(2, rule))
      const { runAt, createdAt } = await stored(raw, id)
      expect(runAt - createdAt).toBe(90 * MINUTE)
      await harness().advance(41 * MINUTE)
      expect(await send(raw, debounced(3, rule))).toEqual({ outcome: 'deduplicated', id, state: 'queued' })
      expect(await claimOne(raw)).toMatchObject({ id, payload: '3' })
    })

    it('applies the jobs of one request in order', async () => {
      const raw = await harness().raw()
      const jobs = [debounced(1), debounced(2, { key: 'other' }), debounced(3), unique(), debounced(4)]
      const { results } = await raw.call('job.enqueue', { jobs, resend: false })
      expect(results.map(({ id }) => id)).toEqual([0, 1, 0, 0, 0].map((index) => jobs[index]?.id))
      expect((await claim(raw, { limit: 5 })).map(({ payload }) => payload).sort()).toEqual(['2', '4'])
      const later = [debounced(5), debounced(6)]
      expect((await raw.call('job.enqueue', { jobs: later, resend: false })).results).toEqual([
        { outcome: 'created', id: later[0]?.id, state: 'waiting' },
        { outcome: 'deduplicated', id: later[0]?.id, state: 'waiting' },
      ])
    })

    // Guarantees: U4.
    it('holds one follow-up until the started job has finished', async () => {
      const raw = await harness().raw()
      const owner = await create(raw, debounced(1))
      const running = await claimOne(raw)
      const id = await create(raw, debounced(2))
      await sendAck(raw, retryIn(running, HOUR))
      expect(await send(raw, debounced(3))).toEqual({ outcome: 'deduplicated', id, state: 'waiting' })
      expect(await send(raw, unique())).toEqual({ outcome: 'deduplicated', id, state: 'waiting' })
      expect(await stored(raw, id)).toMatchObject({ state: 'waiting', followUpOf: owner, payload: '3' })
      expect(await holders(raw)).toEqual([owner, id])
      expect((await raw.call('job.promote', { ids: [id] })).outcomes).toEqual(['invalid_state'])
      const query = { queue: 'default', states: ['waiting'], type: null, limit: 10, cursor: null } as const
      expect((await raw.call('job.list', query)).jobs).toMatchObject([{ id, deduplication: { key: 'k' } }])
      await harness().advance(2 * HOUR)
      await (await harness().connect()).maintain()
      const retried = await claim(raw, { limit: 5 })
      expect(retried).toMatchObject([{ id: owner, payload: '1' }])
      await sendAck(raw, complete(retried[0] ?? running))
      expect(await stored(raw, id)).not.toHaveProperty('followUpOf')
      expect(await send(raw, debounced(4))).toMatchObject({ outcome: 'deduplicated', id })
      const followUp = await claimOne(raw)
      expect(followUp).toMatchObject({ id, payload: '4', attempt: 1 })
      await sendAck(raw, complete(followUp))
      expect(await holders(raw)).toEqual([])
    })

    // Guarantees: U3.
    it('releases the follow-up however the started job ends', async () => {
      const raw = await harness().raw()
      for (const [name, end] of Object.entries(ENDINGS)) {
        await create(raw, debounced(1, {}, { deadlineAt: harness().now() + HOUR }))
        const job = await claimOne(raw)
        const id = await create(raw, debounced(2))
        await end({ backend: raw, job, advance: (ms) => harness().advance(ms) })
        expect([await holders(raw), (await stored(raw, id)).state], name).toEqual([[id], 'queued'])
        await sendAck(raw, complete(await claimOne(raw)))
        expect(await holders(raw), name).toEqual([])
      }
    })

    it('schedules a released follow-up whose wait has not passed', async () => {
      const raw = await harness().raw()
      await create(raw, debounced(1))
      const job = await claimOne(raw)
      const id = await create(raw, debounced(2, { waitMs: HOUR }))
      await harness().advance(30 * MINUTE)
      await sendAck(raw, complete(job))
      const { state, runAt, createdAt } = await stored(raw, id)
      expect([state, runAt - createdAt]).toEqual(['scheduled', HOUR])
      await harness().advance(31 * MINUTE)
      expect(await claimOne(raw)).toMatchObject({ id })
    })

    it('never replaces a unique job, a suspended job or a job that was claimed and released', async () => {
      const raw = await harness().raw()
      const base = { durationMs: 0, retentionMs: null }
      await create(raw, debounced(1, { key: 'suspended' }))
      const { id, token } = await claimOne(raw)
      await sendAck(raw, { ...base, id, token, kind: 'wait', delayMs: HOUR, awaits: [], signalsSeen: 0 })
      await create(raw, debounced(1, { key: 'released' }))
      const prefetched = await claimOne(raw)
      await sendAck(raw, { ...base, id: prefetched.id, token: prefetched.token, kind: 'release', started: false })
      await create(raw, unique({}, 'unique'))
      for (const key of ['suspended', 'released', 'unique'])
        expect(await send(raw, debounced(2, { key })), key).toMatchObject({ outcome: 'created', state: 'waiting' })
    })

    it('accepts a new follow-up after the previous one was cancelled, removed, purged or overdue', async () => {
      const raw = await harness().raw()
      const hf = await harness().connect()
      const owner = await create(raw, debounced(1))
      const job = await claimOne(raw, { leaseMs: 10 * HOUR })
      const ends: readonly ((id: string) => Promise<unknown>)[] = [
        (id) => hf.cancel(id),
        (id) => hf.remove(id),
        () => hf.purge('default', { state: 'waiting' }),
        () =>
          harness()
            .advance(2 * MINUTE)
            .then(hf.maintain),
      ]
      for (const end of ends) {
        await end(await create(raw, debounced(2, {}, { deadlineAt: harness().now() + MINUTE })))
        expect(await holders(raw)).toEqual([owner])
      }
      await sendAck(raw, complete(job))
      expect([await holders(raw), await claim(raw)]).toEqual([[], []])
    })

    it('frees the key when one operation ends both of its jobs', async () => {
      const raw = await harness().raw()
      const ends: readonly ((ids: string[]) => Promise<unknown>)[] = [
        (ids) => raw.call('job.cancel', { ids, force: false, retentionMs: null }),
        (ids) => raw.call('job.cancel', { ids: ids.reverse(), force: false, retentionMs: 0 }),
        (ids) => raw.call('job.remove', { ids }),
        async () => {
          await harness().advance(2 * MINUTE)
          await raw.call('store.maintain', { limit: 100, deadRetentionMs: null })
          await raw.call('store.maintain', { limit: 100, deadRetentionMs: null })
        },
      ]
      for (const end of ends) {
        const fields = { deadlineAt: harness().now() + MINUTE }
        await end([await create(raw, unique(fields)), await create(raw, debounced(2, {}, fields))])
        expect([await holders(raw), await claim(raw)]).toEqual([[], []])
      }
    })

    // Guarantees: U5.
    it('ignores a resend that was already applied or superseded', async () => {
      const raw = await harness().raw()
      const [first, lost, applied] = [debounced(1), debounced(2), debounced(3)]
      const id = await create(raw, first)
      await send(raw, applied)
      await send(raw, debounced(4, { sender: 'sender02' }))
      expect(await send(raw, first, true)).toMatchObject({ outcome: 'created', id })
      for (const job of [lost, applied])
        expect(await send(raw, job, true)).toMatchObject({ outcome: 'deduplicated', id })
      expect((await stored(raw, id)).payload).toBe('4')
      await send(raw, debounced(5), true)
      expect(await claimOne(raw)).toMatchObject({ payload: '5' })
      expect(await send(raw, applied, true)).toEqual({ outcome: 'deduplicated', id, state: 'running' })
      expect(await holders(raw)).toEqual([id])
    })

    it('remembers senders when the follow-up becomes the owner', async () => {
      const raw = await harness().raw()
      await create(raw, debounced(1))
      const resent = debounced(2, { sender: 'sender02' })
      await send(raw, resent)
      const job = await claimOne(raw)
      const id = await create(raw, debounced(3))
      await sendAck(raw, complete(job))
      expect(await send(raw, resent, true)).toMatchObject({ outcome: 'deduplicated', id })
      expect((await stored(raw, id)).payload).toBe('3')
    })

    it('applies an older id that is not a resend, and forgets the least recent sender first', async () => {
      const raw = await harness().raw()
      const older = debounced(0)
      const id = await create(raw, debounced(1))
      await send(raw, older)
      expect((await stored(raw, id)).payload).toBe('0')
      const others = Array.from({ length: DEBOUNCE_SENDERS_MAX }, (_, n) =>
        debounced(n + 2, { sender: `other${n + 100}` }),
      )
      for (const job of others) await send(raw, job)
      await send(raw, others[0] ?? older, true)
      expect((await stored(raw, id)).payload).toBe(others.at(-1)?.payload)
      await send(raw, older, true)
      expect((await stored(raw, id)).payload).toBe('0')
    })

    it('counts only created jobs against the enqueue rate limit', async () => {
      const raw = await harness().raw()
      await (await harness().connect()).setPolicy('default', { enqueueRate: { limit: 1, per: '1h' } })
      const id = await create(raw, debounced(1))
      expect(await send(raw, debounced(2))).toMatchObject({ outcome: 'deduplicated', id })
      await claimOne(raw)
      const refused = debounced(3)
      expect(await send(raw, refused)).toMatchObject({ outcome: 'refused' })
      expect(await holders(raw)).toEqual([id])
      await harness().advance(2 * HOUR)
      expect(await send(raw, refused, true)).toMatchObject({ outcome: 'created', state: 'waiting' })
    })

    it('replaces a job that a claim skipped for its type or its concurrency key', async () => {
      const raw = await harness().raw()
      await (await harness().connect()).setPolicy('default', { maxPerKey: 1 })
      await create(raw, definition({ concurrencyKey: 'busy' }))
      await claimOne(raw)
      const parked = await create(raw, debounced(1, { key: 'parked' }, { concurrencyKey: 'busy' }))
      const deferred = await create(raw, debounced(1, {}, { type: 'other' }))
      expect(await claim(raw, { limit: 5, types: ['task'] })).toEqual([])
      await send(raw, debounced(2, { key: 'parked' }, { concurrencyKey: 'free' }))
      await send(raw, debounced(3, {}, { type: 'other' }))
      expect(await claim(raw, { limit: 5, types: ['task'] })).toMatchObject([{ id: parked, payload: '2' }])
      expect(await claim(raw, { limit: 5 })).toMatchObject([{ id: deferred, payload: '3' }])
    })

    it('replaces and releases jobs in a fair queue', async () => {
      const raw = await harness().raw()
      const hf = await harness().connect()
      await hf.setPolicy('default', { fair: true })
      await hf.pause('default', { key: 'paused' })
      const owner = await create(raw, debounced(1, {}, { concurrencyKey: 'paused' }))
      expect(await claim(raw)).toEqual([])
      await send(raw, debounced(2, {}, { concurrencyKey: 'free' }))
      const job = await claimOne(raw)
      expect(job).toMatchObject({ id: owner, payload: '2' })
      const followUp = await create(raw, debounced(3, {}, { concurrencyKey: 'paused' }))
      await sendAck(raw, complete(job))
      await hf.update(followUp, { input: 4, priority: 1 })
      expect(await claim(raw)).toEqual([])
      await hf.resume('default', { key: 'paused' })
      expect(await claim(raw, { limit: 5 })).toMatchObject([{ id: followUp, payload: '4' }])
    })

    if (capabilities.durableJobs)
      it('keeps a follow-up and its senders across a restart', async () => {
        const before = await harness().raw()
        await create(before, debounced(1))
        const job = await claimOne(before)
        const id = await create(before, debounced(2))
        const resent = debounced(3)
        await send(before, resent)
        await send(before, debounced(4))
        await harness().restart()
        const raw = await harness().raw()
        await send(raw, resent, true)
        await sendAck(raw, complete(job))
        expect(await claimOne(raw)).toMatchObject({ id, payload: '4' })
      })
  })
}
