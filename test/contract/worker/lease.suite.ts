/** Tests lease renewal, expiry, fencing and reaping. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Ack } from '#dist/src/backends/protocol/index.js'
import { eventsOf, eventually } from '../../support/event.ts'
import {
  ACKS,
  announce,
  claim,
  claimOf,
  claimOne,
  complete,
  heartbeatOf,
  history,
  picture,
  put,
  release,
  renew,
  requeue,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const LEASE_MS = 60_000

export function leaseSuite({ harness }: SuiteContext): void {
  const expireAndReap = async (hf: Holdfast): Promise<number> => {
    await harness().advance(LEASE_MS + 1)
    return (await hf.maintain()).reaped
  }

  describe('lease', () => {
    it('extends a lease that is renewed in time', async () => {
      const raw = await harness().raw()
      const hf = await harness().connect()
      await put(raw)
      const lease = await claimOne(raw, { leaseMs: LEASE_MS })
      for (let step = 0; step < 4; step += 1) {
        await harness().advance(LEASE_MS * 0.6)
        expect(await renew(raw, lease, LEASE_MS)).toBe('renewed')
        expect((await stored(raw, lease.id)).leaseExpiresAt).toBeGreaterThan(harness().now() + LEASE_MS * 0.9)
        expect((await hf.maintain()).reaped).toBe(0)
        expect(await claim(raw, { workerId: 'other' })).toEqual([])
      }
      expect(await sendAck(raw, complete(lease))).toBe('applied')
      expect(await history(raw, lease.id)).toHaveLength(1)
    })

    // Guarantees: L2.
    it('rejects renewal of a reaped lease by its old owner', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await put(raw)
      const lease = await claimOne(raw, { leaseMs: LEASE_MS })
      expect(await expireAndReap(hf)).toBe(1)
      const before = await picture(raw, lease.id)
      expect(await renew(raw, lease)).toBe('leaseLost')
      // Every kind of ack is rejected too, and none is mistaken for a resend.
      for (const make of Object.values(ACKS)) expect(await sendAck(raw, make(lease))).toBe('leaseLost')
      expect(await picture(raw, lease.id)).toEqual(before)
      expect((await claim(raw, { workerId: 'other' })).map(({ id }) => id)).toEqual([lease.id])
      expect(await renew(raw, lease)).toBe('leaseLost')
    })

    // Guarantees: L3.
    it('requeues a reaped job and records the crashed attempt under its old owner', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await put(raw)
      const lease = await claimOne(raw, { workerId: 'gone', leaseMs: LEASE_MS })
      const [open] = await history(raw, lease.id)
      expect(open).toMatchObject({ outcome: 'running', workerId: 'gone', finishedAt: null })
      expect(await expireAndReap(hf)).toBe(1)
      expect(await stored(raw, lease.id)).toMatchObject({
        state: 'queued',
        attempts: 1,
        crashes: 1,
        leaseExpiresAt: null,
        finishedAt: null,
        lastFailure: { code: 'LEASE_EXPIRED' },
      })
      const closed = await history(raw, lease.id)
      expect(closed).toMatchObject([
        { attempt: 1, outcome: 'crashed', workerId: 'gone', failure: { code: 'LEASE_EXPIRED' } },
      ])
      expect(closed[0]?.failure?.message).toContain('gone')
      expect(closed[0]?.startedAt).toBe(open?.startedAt)
      expect(closed[0]?.finishedAt).toBeGreaterThan((open?.startedAt ?? 0) + LEASE_MS)
    })

    // Guarantees: L4.
    it('does not reap an unexpired lease, even when asked to', async () => {
      const raw = await harness().raw()
      const hf = await harness().connect()
      await put(raw)
      const lease = await claimOne(raw, { leaseMs: LEASE_MS })
      await harness().advance(LEASE_MS - 30_000)
      const before = await picture(raw, lease.id)
      expect((await hf.maintain()).reaped).toBe(0)
      const { ackResults, expired } = await raw.call('lease.reap', { decisions: [requeue(lease)], limit: 10 })
      expect([ackResults, expired]).toEqual([['leaseLost'], []])
      expect(await picture(raw, lease.id)).toEqual(before)
    })

    it('does not reap a lease that was renewed after the reaper saw it expired', async () => {
      const raw = await harness().raw()
      await put(raw)
      const lease = await claimOne(raw, { leaseMs: LEASE_MS })
      await harness().advance(LEASE_MS + 1)
      const { expired } = await raw.call('lease.reap', { decisions: [], limit: 10 })
      expect(expired.map(({ token }) => token)).toEqual([lease.token])
      expect(await renew(raw, lease, LEASE_MS)).toBe('renewed')
      const { ackResults } = await raw.call('lease.reap', { decisions: [requeue(lease)], limit: 10 })
      expect(ackResults).toEqual(['leaseLost'])
      expect(await sendAck(raw, complete(lease))).toBe('applied')
    })

    // Guarantees: L2.
    it('rejects all acks of the first worker once another worker has claimed the job', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await put(raw)
      const a = await claimOne(raw, { workerId: 'a', leaseMs: LEASE_MS })
      expect(await expireAndReap(hf)).toBe(1)
      const b = await claimOne(raw, { workerId: 'b', leaseMs: LEASE_MS })
      const before = await picture(raw, a.id)
      for (const make of Object.values(ACKS)) expect(await sendAck(raw, make(a))).toBe('leaseLost')
      expect(await picture(raw, a.id)).toEqual(before)
      expect(await sendAck(raw, complete(b, '"of b"'))).toBe('applied')
      expect(await sendAck(raw, complete(a, '"of a"'))).toBe('leaseLost')
      expect(await stored(raw, a.id)).toMatchObject({ state: 'completed', output: '"of b"', workerId: 'b' })
      expect((await history(raw, a.id)).map(({ workerId, outcome }) => [workerId, outcome])).toEqual([
        ['a', 'crashed'],
        ['b', 'succeeded'],
      ])
    })

    // Guarantees: L2.
    it('issues distinct leases for two claims by the same worker id', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await put(raw)
      const first = await claimOne(raw, { workerId: 'same' })
      expect(await sendAck(raw, release(first))).toBe('applied')
      // Claim again immediately, so that the tokens cannot differ by elapsed time alone.
      const second = await claimOne(raw, { workerId: 'same', leaseMs: LEASE_MS })
      expect(second.id).toBe(first.id)
      // A release does not use an attempt.
      expect([first.attempt, second.attempt]).toEqual([1, 1])
      expect(await expireAndReap(hf)).toBe(1)
      const third = await claimOne(raw, { workerId: 'same' })
      const epochs = [first, second, third].map(({ token }) => Number(token.split(':')[0]))
      expect(epochs[1]).toBeGreaterThan(epochs[0] ?? Number.NaN)
      expect(epochs[2]).toBeGreaterThan(epochs[1] ?? Number.NaN)
      for (const stale of [first, second]) {
        for (const make of Object.values(ACKS)) expect(await sendAck(raw, make(stale))).toBe('leaseLost')
      }
      expect(await sendAck(raw, complete(third))).toBe('applied')
    })

    // A store may take a fast path for a job with no history and zero retention. That path must still check the token.
    it('rejects the token of a claim that was released unstarted, with any retention', async () => {
      const raw = await harness().raw()
      for (const retentionMs of [null, 60_000, 0]) {
        for (const claims of [[], [claimOf({ queues: ['none'] })]]) {
          const { id } = await put(raw)
          const first = await claimOne(raw)
          expect(await sendAck(raw, { ...release(first), started: false } as Ack)).toBe('applied')
          const second = await claimOne(raw)
          const acks = [{ ...complete(first), retentionMs }]
          const { ackResults } = await raw.call('job.ackAndClaim', { acks, claims, resend: false })
          expect([retentionMs, claims.length, ackResults]).toEqual([retentionMs, claims.length, ['leaseLost']])
          expect((await stored(raw, id)).state).toBe('running')
          expect(await sendAck(raw, { ...complete(second), retentionMs })).toBe('applied')
        }
      }
    })

    it('issues a higher epoch even after the clock goes back', async () => {
      const raw = await harness().raw()
      await put(raw)
      const first = await claimOne(raw, { workerId: 'same' })
      expect(await sendAck(raw, release(first))).toBe('applied')
      await harness().advance(-3_600_000)
      // The time at which the job became ready is now an hour in the future.
      const second = await claimOne(raw, { workerId: 'same' })
      expect(Number(second.token.split(':')[0])).toBeGreaterThan(Number(first.token.split(':')[0]))
      expect(await sendAck(raw, complete(first))).toBe('leaseLost')
      expect(await sendAck(raw, complete(second))).toBe('applied')
    })

    // Guarantees: L3.
    it('dead-letters a job whose lease expires on every one of its attempts', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const { id } = await put(raw, { maxAttempts: 3, maxCrashes: 100 })
      for (let attempt = 1; attempt <= 3; attempt += 1) {
        expect(await claimOne(raw, { workerId: `w-${attempt}`, leaseMs: LEASE_MS })).toMatchObject({ id, attempt })
        expect(await expireAndReap(hf)).toBe(1)
      }
      expect(await stored(raw, id)).toMatchObject({
        state: 'dlq',
        attempts: 3,
        dlqCode: 'MAX_ATTEMPTS_EXCEEDED',
        lastFailure: { code: 'LEASE_EXPIRED' },
      })
      await harness().advance(86_400_000)
      expect(await claim(raw, { limit: 10 })).toEqual([])
      expect((await history(raw, id)).map(({ workerId, outcome }) => [workerId, outcome])).toEqual([
        ['w-1', 'crashed'],
        ['w-2', 'crashed'],
        ['w-3', 'crashed'],
      ])
    })

    it('dead-letters a job after maxCrashes, regardless of remaining attempts', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const { id } = await put(raw, { maxAttempts: 1_000, maxCrashes: 3 })
      for (let attempt = 1; attempt <= 3; attempt += 1) {
        await claimOne(raw, { leaseMs: LEASE_MS })
        expect(await expireAndReap(hf)).toBe(1)
      }
      expect(await stored(raw, id)).toMatchObject({ state: 'dlq', attempts: 3, crashes: 3, dlqCode: 'CRASH_LOOP' })
      expect(await claim(raw, { limit: 10 })).toEqual([])
    })

    it("counts no attempt or crash when a live worker's lease expires, but does if the worker restarted", async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const { id } = await put(raw, { maxAttempts: 2, maxCrashes: 2 })
      for (let round = 1; round <= 3; round += 1) {
        await announce(raw, [heartbeatOf('w', { upMs: 3_600_000, leaseMs: LEASE_MS })])
        expect(await claimOne(raw, { workerId: 'w', leaseMs: LEASE_MS })).toMatchObject({ id, attempt: 1, crashes: 0 })
        await harness().advance(LEASE_MS + 1_000)
        await announce(raw, [heartbeatOf('w', { upMs: 3_600_000, leaseMs: LEASE_MS })])
        expect((await hf.maintain()).reaped).toBe(1)
        expect(await stored(raw, id)).toMatchObject({ state: 'queued', attempts: 0, crashes: 0 })
      }
      await claimOne(raw, { workerId: 'w', leaseMs: LEASE_MS })
      await harness().advance(LEASE_MS + 1_000)
      await announce(raw, [heartbeatOf('w', { upMs: 1_000, leaseMs: LEASE_MS })])
      expect((await hf.maintain()).reaped).toBe(1)
      expect(await stored(raw, id)).toMatchObject({ state: 'queued', attempts: 1, crashes: 1 })
    })

    // Guarantees: F15.
    it('emits one dead event from a live worker for a job that crashed or missed its deadline', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const handlers = [handle(defineJob('task', { queue: 'other' }), () => {})]
      const reported: unknown[] = []
      for (const id of ['one', 'two']) {
        const worker = await harness().worker(hf, { id, handlers, reap: 50, poll: 50 })
        worker.on('dead', ({ jobId, type, state, dlqCode, failure }) =>
          reported.push([jobId, type, state, dlqCode, failure?.code]),
        )
      }
      const { id } = await put(raw, { maxCrashes: 1 })
      await claimOne(raw, { workerId: 'gone', leaseMs: LEASE_MS })
      await harness().advance(LEASE_MS + 1)
      await eventually(() => reported.length > 0, 'the dead event for the crash')
      expect(reported).toEqual([[id, 'task', 'dlq', 'CRASH_LOOP', 'LEASE_EXPIRED']])
      await hf.pause('other')
      const late = await hf.enqueue('task', 1, { queue: 'other', deadline: new Date(harness().now() + 60_000) })
      await harness().advance(60_001)
      await hf.resume('other')
      await eventually(() => reported.length > 1, 'the dead event for the deadline')
      expect(reported.slice(1)).toEqual([[late.id, 'task', 'dlq', 'DEADLINE_EXCEEDED', 'DEADLINE_EXCEEDED']])
    })

    // Guarantees: F15.
    it("emits dead events on the client's worker for jobs that maintain() dead-letters", async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const worker = await harness().worker(hf, { handlers: [handle(defineJob('task', { queue: 'other' }), () => {})] })
      const reported = eventsOf(worker, 'dead')
      const { id } = await put(raw, { maxCrashes: 1 })
      await claimOne(raw, { workerId: 'gone', leaseMs: LEASE_MS })
      const late = await put(raw, { deadlineAt: harness().now() + LEASE_MS })
      await harness().advance(LEASE_MS + 1)
      expect(await hf.maintain()).toMatchObject({ reaped: 1, deadlined: 1 })
      await eventually(() => reported.length > 1, 'both dead events')
      expect(reported.map(({ jobId }) => jobId).sort()).toEqual([id, late.id].sort())
    })

    // Guarantees: L4.
    it('recovers each expired job once with several concurrent reapers', async () => {
      const raw = await harness().raw()
      const clients = await Promise.all(Array.from({ length: 4 }, () => harness().connect()))
      for (let n = 0; n < 150; n += 1) await put(raw)
      const leases = await claim(raw, { limit: 150, leaseMs: LEASE_MS })
      expect(leases).toHaveLength(150)
      await harness().advance(LEASE_MS + 1)
      const reaped = await Promise.all(clients.map((client) => client.maintain()))
      expect(reaped.reduce((sum, each) => sum + each.reaped, 0)).toBe(150)
      for (const { id } of leases.slice(0, 20)) {
        expect(await stored(raw, id)).toMatchObject({ state: 'queued', attempts: 1, crashes: 1 })
        expect(await history(raw, id)).toHaveLength(1)
      }
      expect((await clients[0]?.stats())?.counts).toMatchObject({ queued: 150, running: 0 })
      expect(await claim(raw, { limit: 1_000 })).toHaveLength(150)
    })

    it('ignores a stale reaper decision', async () => {
      const [one, two] = [await harness().raw(), await harness().raw()]
      await put(one)
      const lease = await claimOne(one, { leaseMs: LEASE_MS })
      await harness().advance(LEASE_MS + 1)
      const decide = { decisions: [requeue(lease)], limit: 10 }
      const replies = await Promise.all([one.call('lease.reap', decide), two.call('lease.reap', decide)])
      expect(replies.map(({ ackResults }) => ackResults[0]).sort()).toEqual(['applied', 'leaseLost'])
      const again = await claimOne(two, { workerId: 'b' })
      const before = await picture(two, again.id)
      expect((await one.call('lease.reap', decide)).ackResults).toEqual(['leaseLost'])
      expect(await picture(two, again.id)).toEqual(before)
    })
  })
}
