/**
 * Tests fair queues. Stores may order the keys of a round differently, so the tests assert shares over a window, with a
 * tolerance of one turn per key.
 */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'
import {
  changeKeys,
  claimUpTo,
  completeAll,
  countByKey,
  fill,
  HOUR,
  idsOf,
  KEYLESS,
  keyOf,
  listKeys,
  maintain,
  perHour,
  QUEUE,
  setPolicy,
  startAll,
} from '../../support/keys.ts'
import {
  claim,
  claimOf,
  claimOne,
  claimResultOf,
  release,
  requeue,
  retryIn,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

/** Checks that the jobs are shared by weight, give or take one turn per key. */
function expectShares(jobs: readonly ClaimedJob[], weights: Readonly<Record<string, number>>): void {
  const counts = countByKey(jobs)
  const rounds = jobs.length / Object.values(weights).reduce((sum, weight) => sum + weight, 0)
  expect(Object.keys(counts).sort()).toEqual(Object.keys(weights).sort())
  for (const [key, weight] of Object.entries(weights))
    expect(Math.abs((counts[key] ?? 0) - rounds * weight), JSON.stringify(counts)).toBeLessThanOrEqual(weight)
}

async function claimExactly(raw: Backend, total: number, limit = total): Promise<readonly ClaimedJob[]> {
  const { jobs } = await claimUpTo(raw, total, { limit })
  expect(jobs).toHaveLength(total)
  return jobs
}

export function fairSuite({ harness }: SuiteContext): void {
  async function fairQueue(): Promise<Backend> {
    const raw = await harness().raw()
    await setPolicy(raw, { fair: true })
    return raw
  }

  describe('fair queue', () => {
    it.each([1, 3, 80])('shares the starts by weight, with claims of %i', async (limit) => {
      const raw = await fairQueue()
      await changeKeys(raw, { key: 'big', weight: 4 }, { key: 'medium', weight: 2 })
      await fill(raw, { small: 60, [KEYLESS]: 60, medium: 60, big: 60 })
      expectShares(await claimExactly(raw, 80, limit), { big: 4, medium: 2, small: 1, [KEYLESS]: 1 })
    })

    // Guarantees: Q10.
    it('shares the starts across workers that claim one job at a time', async () => {
      const raw = await fairQueue()
      const workers = [raw, await harness().raw(), await harness().raw()]
      await changeKeys(raw, { key: 'a', weight: 3 })
      await fill(raw, { a: 50, b: 50, c: 50 })
      const jobs: ClaimedJob[] = []
      for (let round = 0; round < 20; round += 1)
        for (const [n, worker] of workers.entries()) jobs.push(await claimOne(worker, { workerId: `w${n}` }))
      expectShares(jobs, { a: 3, b: 1, c: 1 })
    })

    it('gives each job to one of several concurrent claims, and keeps the shares', async () => {
      const raw = await fairQueue()
      const workers = [raw, await harness().raw(), await harness().raw(), await harness().raw()]
      await fill(raw, { a: 60, b: 60, c: 60 })
      const jobs: ClaimedJob[] = []
      while (jobs.length < 90) {
        const claims = workers.map((worker, n) => claim(worker, { workerId: `w${n}`, limit: 2 }))
        jobs.push(...(await Promise.all(claims)).flat())
      }
      expect(new Set(idsOf(jobs)).size).toBe(jobs.length)
      expectShares(jobs, { a: 1, b: 1, c: 1 })
    })

    it('fills a claim from the remaining keys when the others have no jobs left', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 30, b: 2 })
      const { jobs, more } = await claimResultOf(raw, { limit: 20 })
      expect(countByKey(jobs)).toEqual({ a: 18, b: 2 })
      expect(more).toBe(true)
      const rest = await claimUpTo(raw, 100)
      expect(countByKey(rest.jobs)).toEqual({ a: 12 })
      expect(rest.throttled).toBeUndefined()
    })

    it('orders the jobs within a key by priority, and ignores priority between keys', async () => {
      const raw = await fairQueue()
      await fill(raw, { urgent: 10 }, { priority: 100 })
      const low = await fill(raw, { a: 2 }, { priority: -1 })
      const normal = await fill(raw, { a: 2 })
      const high = await fill(raw, { a: 2 }, { priority: 5, type: 'other' })
      const jobs = await claimExactly(raw, 14, 1)
      expect(idsOf(jobs.filter((job) => keyOf(job) === 'a'))).toEqual([...high, ...normal, ...low])
    })

    // Guarantees: Q10.
    it('serves a new key within one round, and gives it no extra turns', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 200, b: 200, c: 200 })
      await claimExactly(raw, 100)
      await fill(raw, { late: 50 })
      const jobs = await claimExactly(raw, 24, 1)
      expect(jobs.slice(0, 4).map(keyOf)).toContain('late')
      expectShares(jobs, { a: 1, b: 1, c: 1, late: 1 })
    })

    it('does not let a key that keeps running out of jobs starve the others', async () => {
      const raw = await fairQueue()
      await fill(raw, { backlog: 30, trickle: 1 })
      const jobs: ClaimedJob[] = []
      while (jobs.length < 20) {
        const job = await claimOne(raw)
        jobs.push(job)
        if (keyOf(job) === 'trickle') await fill(raw, { trickle: 1 })
      }
      expectShares(jobs, { backlog: 1, trickle: 1 })
    })

    it('applies a new weight to a key that is already waiting', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 80, b: 80 })
      await claimExactly(raw, 10)
      await changeKeys(raw, { key: 'b', weight: 4 })
      expectShares(await claimExactly(raw, 50, 5), { a: 1, b: 4 })
      await changeKeys(raw, { key: 'b', weight: null })
      expectShares((await claimExactly(raw, 35, 5)).slice(5), { a: 1, b: 1 })
    })

    // Guarantees: Q11.
    it('turns on with a backlog, and restores the original order when turned off', async () => {
      const raw = await harness().raw()
      const ids = await fill(raw, { a: 2_500, b: 20, [KEYLESS]: 20 })
      await setPolicy(raw, { fair: true })
      const first = await claimExactly(raw, 30)
      expectShares(first, { a: 1, b: 1, [KEYLESS]: 1 })
      await setPolicy(raw, { fair: false })
      expect((await raw.call('queue.policy', { changes: [] })).policies).toEqual([])
      const urgent = await fill(raw, { c: 1 }, { priority: 1 })
      const started = new Set(idsOf(first))
      const expected = [...urgent, ...ids.filter((id) => !started.has(id))]
      expect(idsOf(await claimExactly(raw, 100))).toEqual(expected.slice(0, 100))
      await setPolicy(raw, { fair: true })
      expectShares(await claimExactly(raw, 15), { a: 1, b: 1, [KEYLESS]: 1 })
      expect((await raw.call('queue.stats', { queues: [QUEUE] })).queues[0]?.counts.queued).toBe(2_541 - 145)
    })

    // Guarantees: Q11.
    it('loses no job when it is turned off', async () => {
      const raw = await fairQueue()
      const ids = await fill(raw, { a: 20, b: 20, [KEYLESS]: 20 })
      await setPolicy(raw, { fair: false })
      expect(idsOf((await claimUpTo(raw, 100, { limit: 7 })).jobs)).toEqual(ids)
    })

    it('finishes indexing through claims if the caller sends the change only once', async () => {
      const raw = await harness().raw()
      await fill(raw, { a: 10_500, b: 1 })
      await raw.call('queue.policy', { changes: [{ queue: QUEUE, fair: true }] })
      expect(countByKey(await claimExactly(raw, 60, 1))).toEqual({ a: 59, b: 1 })
    })

    it('indexes jobs that earlier claims deferred for their key or type', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { maxPerKey: 1 })
      await fill(raw, { a: 21 })
      await fill(raw, { b: 20, c: 20 }, { type: 'other' })
      expect(await startAll(raw, { types: ['task'] })).toEqual({ a: 1 })
      await setPolicy(raw, { maxPerKey: null, fair: true })
      expectShares(await claimExactly(raw, 30), { a: 1, b: 1, c: 1 })
    })

    it('gives delayed, retried, released, reaped and promoted jobs the turn of their key', async () => {
      const raw = await fairQueue()
      await fill(raw, { retried: 1, released: 1, reaped: 1 })
      const { jobs } = await claimUpTo(raw, 3, { leaseMs: HOUR })
      const leaseOf = (key: string) => jobs.find((job) => keyOf(job) === key) as ClaimedJob
      await fill(raw, { backlog: 100 })
      await fill(raw, { delayed: 1 }, { delayMs: HOUR })
      const promoted = await fill(raw, { promoted: 1 }, { delayMs: 9 * HOUR })
      await sendAck(raw, retryIn(leaseOf('retried'), HOUR))
      const early = await claimUpTo(raw, 5, { leaseMs: 9 * HOUR })
      expect(countByKey(early.jobs)).toEqual({ backlog: 5 })
      await harness().advance(HOUR + 1)
      await sendAck(raw, release(leaseOf('released')))
      await raw.call('lease.reap', { decisions: [requeue(leaseOf('reaped'))], limit: 10 })
      await raw.call('job.promote', { ids: promoted })
      const counts = countByKey(await claimExactly(raw, 7))
      expect(counts).toEqual({ backlog: 2, delayed: 1, retried: 1, released: 1, reaped: 1, promoted: 1 })
    })

    it('reports when the next delayed job is due', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 1 }, { delayMs: HOUR })
      const { jobs, dueInMs } = await claimUpTo(raw, 1)
      expect(jobs).toEqual([])
      expect(dueInMs).toBeGreaterThan(HOUR - 60_000)
      expect(dueInMs).toBeLessThanOrEqual(HOUR)
    })

    it('is fair for workers that handle different types', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 30, b: 30 }, { type: 'mail' })
      await fill(raw, { a: 30, b: 30 }, { type: 'image' })
      const [mail, image]: [ClaimedJob[], ClaimedJob[]] = [[], []]
      for (let round = 0; round < 20; round += 1) {
        mail.push(...(await claimUpTo(raw, 1, { types: ['mail'] })).jobs)
        image.push(...(await claimUpTo(raw, 1, { types: ['image'] })).jobs)
      }
      expect(mail.map(({ type }) => type)).toEqual(Array(20).fill('mail'))
      expect(image.map(({ type }) => type)).toEqual(Array(20).fill('image'))
      expectShares([...mail, ...image], { a: 1, b: 1 })
    })

    it('gives a key one share however many types it has', async () => {
      const raw = await fairQueue()
      for (const type of ['x', 'y', 'z']) await fill(raw, { many: 15 }, { type })
      await fill(raw, { one: 45 }, { type: 'x' })
      const { jobs } = await claimUpTo(raw, 40, { limit: 1, types: ['x', 'y', 'z'] })
      expectShares(jobs, { many: 1, one: 1 })
    })

    it('skips jobs of other types, and keeps them fair for the worker that handles them', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 20, b: 20, c: 20 }, { type: 'other' })
      await fill(raw, { a: 2, d: 2 })
      const own = await claimUpTo(raw, 50, { types: ['task'] })
      expect(countByKey(own.jobs)).toEqual({ a: 2, d: 2 })
      expect(own.throttled).toBeUndefined()
      const { jobs } = await claimUpTo(raw, 30, { types: ['other'], limit: 4 })
      expect(jobs).toHaveLength(30)
      expectShares(jobs, { a: 1, b: 1, c: 1 })
    })

    it('dead-letters indexed jobs of a type that no worker handles', async () => {
      const raw = await fairQueue()
      const [id = ''] = await fill(raw, { a: 1 }, { type: 'unknown' })
      expect(await startAll(raw, { types: ['task'] })).toEqual({})
      const unknown = [{ queue: QUEUE, type: 'unknown' }]
      expect(await maintain(raw)).toMatchObject({ deferred: unknown })
      const types = { known: [], unknown, maxReportGapMs: 9 * HOUR, deadAfterMs: HOUR }
      await raw.call('store.maintain', { limit: 100, deadRetentionMs: null, types })
      await harness().advance(HOUR + 1)
      await raw.call('store.maintain', { limit: 100, deadRetentionMs: null, types })
      expect(await stored(raw, id)).toMatchObject({ state: 'dlq', dlqCode: 'UNKNOWN_JOB_TYPE' })
      expect(await listKeys(raw)).toEqual([])
    })

    it('counts, lists, cancels, removes and expires indexed jobs', async () => {
      const raw = await fairQueue()
      const cancelled = await fill(raw, { a: 1, onlyCancelled: 1 })
      const removed = await fill(raw, { a: 1, onlyRemoved: 1 })
      const expired = await fill(raw, { a: 1, onlyExpired: 1 }, { deadlineAt: harness().now() + HOUR })
      const kept = await fill(raw, { a: 2 })
      const [stats] = (await raw.call('queue.stats', { queues: [QUEUE] })).queues
      expect(stats).toMatchObject({ counts: { queued: 8 }, oldestReadyMs: expect.any(Number) })
      const query = { queue: QUEUE, states: ['queued'], type: null, limit: 20, cursor: null } as const
      expect((await raw.call('job.list', query)).jobs).toHaveLength(8)
      await raw.call('job.cancel', { ids: cancelled, force: false, retentionMs: 0 })
      await raw.call('job.remove', { ids: removed })
      await harness().advance(HOUR + 1)
      expect(idsOf((await claimUpTo(raw, 20)).jobs)).toEqual(kept)
      for (const id of expired) expect(await stored(raw, id)).toMatchObject({ dlqCode: 'DEADLINE_EXCEEDED' })
      expect(await listKeys(raw)).toMatchObject([{ key: 'a', waiting: 0, running: 2 }])
    })

    it('purges indexed jobs, and serves their keys again afterwards', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 700, b: 700, [KEYLESS]: 5 })
      const hf = await harness().connect()
      expect(await hf.purge(QUEUE, { state: 'queued' })).toBe(1_405)
      expect(await listKeys(raw)).toEqual([])
      await fill(raw, { b: 2 })
      expect(await startAll(raw)).toEqual({ b: 2 })
    })

    it('returns the same jobs for a resent claim', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 5, b: 5 })
      const request = { acks: [], claims: [claimOf({ limit: 4 })] }
      const [first] = (await raw.call('job.ackAndClaim', { ...request, resend: false })).claimResults
      const [second] = (await raw.call('job.ackAndClaim', { ...request, resend: true })).claimResults
      expect(first?.jobs).toHaveLength(4)
      expect(second?.jobs.map(({ token }) => token)).toEqual(first?.jobs.map(({ token }) => token))
      expect(await startAll(raw)).toEqual({ a: 3, b: 3 })
    })

    it('reports no queue position, because the order depends on the other keys', async () => {
      const raw = await fairQueue()
      const ids = await fill(raw, { a: 2, [KEYLESS]: 2 })
      expect((await raw.call('job.position', { ids, limit: 100 })).positions).toEqual([null, null, null, null])
    })

    it('shares the capacity that the queue limits leave', async () => {
      const raw = await fairQueue()
      await setPolicy(raw, { maxInFlight: 1, rate: perHour(30) })
      await changeKeys(raw, { key: 'b', weight: 2 })
      await fill(raw, { a: 40, b: 40 })
      const started: ClaimedJob[] = []
      for (let { jobs } = await claimUpTo(raw, 5); jobs.length > 0; { jobs } = await claimUpTo(raw, 5)) {
        expect(jobs).toHaveLength(1)
        started.push(...jobs)
        await completeAll(raw, jobs)
      }
      expect(started).toHaveLength(30)
      expectShares(started, { a: 1, b: 2 })
    })

    it('gives a key no extra turns for the time that it was paused', async () => {
      const raw = await fairQueue()
      await fill(raw, { a: 80, b: 80 })
      await changeKeys(raw, { key: 'a', paused: true })
      expect(countByKey(await claimExactly(raw, 40))).toEqual({ b: 40 })
      await changeKeys(raw, { key: 'a', paused: false })
      expectShares(await claimExactly(raw, 20, 1), { a: 1, b: 1 })
    })
  })
}
