/** Tests when a failed job runs again. */

import { defineJob, handle, RetryAfter, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { retryDelayMs } from '#dist/src/backends/rules.js'
import { systemRandom } from '#dist/src/core/random.js'
import { fc } from '../../support/fast-check.ts'
import { claim, claimOne, complete, put, renew, retryIn, sendAck, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
const failing = handle(task, () => {
  throw new Error('as always')
})

export function retrySuite({ harness }: SuiteContext): void {
  describe('retry', () => {
    // Guarantees: F2.
    it('backs off exponentially up to the cap: 1, 2, 4, 8, 16, 16 seconds', async () => {
      harness().freeze()
      const policy = retry.exponential({ attempts: 8, base: '1s', cap: '16s', jitter: 0 })
      const wanted = [1, 2, 4, 8, 16, 16].map((seconds) => seconds * 1_000)
      expect(wanted.map((_, n) => retryDelayMs(policy, n + 1, systemRandom))).toEqual(wanted)
      const hf = await harness().connect()
      const { id } = await hf.enqueue(task, null, { retry: policy })
      for (const [n, delayMs] of wanted.entries()) {
        expect(await hf.runUntilEmpty({ handlers: [failing] })).toBe(1)
        const job = await hf.get(id)
        const attempts = await hf.attempts(id)
        expect(attempts).toHaveLength(n + 1)
        expect((job?.runAt ?? 0) - (attempts[n]?.finishedAt ?? 0)).toBe(delayMs)
        await harness().advance(delayMs)
      }
    })

    // Guarantees: F2.
    it('keeps jittered delays within the jitter range and under the cap', async () => {
      fc.assert(
        fc.property(
          fc.integer({ min: 1, max: 60_000 }),
          fc.integer({ min: 1, max: 120_000 }),
          fc.double({ min: 0, max: 1, noNaN: true }),
          fc.integer({ min: 1, max: 2_000 }),
          fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
          (base, cap, jitter, failures, next) => {
            const policy = retry.exponential({ base, cap, jitter })
            const exact = Math.min(cap, base * 2 ** Math.min(failures - 1, 1_023))
            const delay = retryDelayMs(policy, failures, { next: () => next, bytes: (n) => new Uint8Array(n) })
            expect(delay).toBeGreaterThanOrEqual(Math.max(0, Math.floor(exact * (1 - jitter))))
            expect(delay).toBeLessThanOrEqual(Math.min(cap, Math.ceil(exact * (1 + jitter))))
          },
        ),
      )
      const hf = await harness().connect()
      const wide = { retry: retry.exponential({ base: '100s', cap: '1h', jitter: 0.2 }) }
      const capped = { retry: retry.exponential({ base: '100s', cap: '100s', jitter: 0.2 }) }
      const jobs = await hf.enqueueMany(
        Array.from({ length: 40 }, (_, n) => ({ job: task, input: n, options: n < 20 ? wide : capped })),
      )
      await hf.runUntilEmpty({ handlers: [failing] })
      const delays = await Promise.all(
        jobs.map(async ({ id }) => ((await hf.get(id))?.runAt ?? 0) - ((await hf.attempts(id))[0]?.finishedAt ?? 0)),
      )
      for (const [n, delay] of delays.entries()) {
        expect(delay).toBeGreaterThanOrEqual(80_000)
        expect(delay).toBeLessThanOrEqual(n < 20 ? 120_000 : 100_000)
      }
      expect(new Set(delays.slice(0, 20)).size).toBeGreaterThan(5)
    })

    // Guarantees: F2.
    it('dead-letters a job that fails maxAttempts times', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(task, null, { maxAttempts: 3, retry: retry.immediate(99) })
      let calls = 0
      const handlers = [
        handle(task, () => {
          calls += 1
          throw new Error(`failure ${calls}`)
        }),
      ]
      expect(await hf.runUntilEmpty({ handlers })).toBe(3)
      await harness().advance(86_400_000)
      expect(await hf.runUntilEmpty({ handlers })).toBe(0)
      expect(calls).toBe(3)
      expect(await hf.get(id)).toMatchObject({
        state: 'dlq',
        attempts: 3,
        maxAttempts: 3,
        dlqCode: 'MAX_ATTEMPTS_EXCEEDED',
        lastFailure: { message: 'failure 3' },
      })
      expect((await hf.attempts(id)).map(({ attempt, failure }) => [attempt, failure?.message])).toEqual([
        [1, 'failure 1'],
        [2, 'failure 2'],
        [3, 'failure 3'],
      ])
    })

    it('allows seven attempts by default', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(task, null)
      let runs = 0
      for (let round = 0; round < 10; round += 1) {
        runs += await hf.runUntilEmpty({ handlers: [failing] })
        await harness().advance(900_001)
      }
      expect(runs).toBe(7)
      expect(await hf.get(id)).toMatchObject({ state: 'dlq', attempts: 7, maxAttempts: 7 })
    })

    // Guarantees: F2.
    it('ends the lease and waits at least the retry delay after a retryable failure', async () => {
      const raw = await harness().raw()
      const { id } = await put(raw)
      const lease = await claimOne(raw)
      const before = Math.floor(harness().now())
      expect(await sendAck(raw, retryIn(lease, 90_000))).toBe('applied')
      const job = await stored(raw, id)
      expect(job).toMatchObject({ state: 'retry_wait', attempts: 1, leaseExpiresAt: null, finishedAt: null })
      expect(job.runAt).toBeGreaterThanOrEqual(before + 90_000)
      expect(job.retry?.kind).toBe('exponential')
      expect(await renew(raw, lease)).toBe('leaseLost')
      expect(await sendAck(raw, complete(lease))).toBe('leaseLost')
      // Resending the ack after a lost reply does not postpone the retry.
      expect(await sendAck(raw, retryIn(lease, 90_000))).toBe('alreadyApplied')
      expect((await stored(raw, id)).runAt).toBe(job.runAt)
    })

    it("uses the delay of RetryAfter instead of the policy's delay", async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(task, null, { retry: retry.fixed(5, '1s') })
      await hf.runUntilEmpty({
        handlers: [
          handle(task, () => {
            throw new RetryAfter('10m')
          }),
        ],
      })
      const job = await hf.get(id)
      expect((job?.runAt ?? 0) - ((await hf.attempts(id))[0]?.finishedAt ?? 0)).toBe(600_000)
      expect(job?.retry).toMatchObject({ kind: 'fixed', baseMs: 1_000 })
    })

    // Guarantees: F2.
    it('hands out a retry when it is due and not before', async () => {
      const raw = await harness().raw()
      const { id } = await put(raw)
      await sendAck(raw, retryIn(await claimOne(raw), 3_600_000))
      expect(await claim(raw)).toEqual([])
      await harness().advance(3_540_000)
      expect(await claim(raw)).toEqual([])
      await harness().advance(60_001)
      expect(await claimOne(raw, { workerId: 'next' })).toMatchObject({ id, attempt: 2 })
    })

    it('orders retries by due time, regardless of their attempt count', async () => {
      const raw = await harness().raw()
      const [slow, fast] = [await put(raw), await put(raw)]
      const leases = await claim(raw, { limit: 2 })
      for (const lease of leases) await sendAck(raw, retryIn(lease, lease.id === slow.id ? 7_200_000 : 3_600_000))
      await harness().advance(3_600_001)
      const again = await claimOne(raw)
      expect(again.id).toBe(fast.id)
      await sendAck(raw, retryIn(again, 1_800_000))
      await harness().advance(1_800_001)
      expect((await claimOne(raw)).id).toBe(fast.id)
      await harness().advance(1_800_001)
      expect((await claimOne(raw)).id).toBe(slow.id)
    })
  })
}
