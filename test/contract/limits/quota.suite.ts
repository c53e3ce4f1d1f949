/** Tests that a rate limit keeps a provider's quota, for a queue, for each key, and for one key with an override. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { RateLimit } from '#dist/src/backends/protocol/index.js'
import {
  changeKeys,
  claimUpTo,
  completeAll,
  fill,
  HOUR,
  maintain,
  perHour,
  setPolicy,
  usageOfKey,
} from '../../support/keys.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: Q4, Q12.

type SetRate = (raw: Backend, rate: RateLimit | null) => Promise<unknown>

const DAY = 24 * HOUR
const SCOPES = {
  rate: (raw, rate) => setPolicy(raw, { rate }),
  ratePerKey: (raw, rate) => setPolicy(raw, { ratePerKey: rate }),
  'ratePerKey in a fair queue': (raw, rate) => setPolicy(raw, { ratePerKey: rate, fair: true }),
  override: (raw, rate) => changeKeys(raw, { key: 'a', rate }),
} satisfies Record<string, SetRate>

const perDay = (limit: number): RateLimit => ({ limit, perMs: DAY, burst: limit })

export function quotaSuite({ harness }: SuiteContext): void {
  async function open(set: SetRate, rate: RateLimit, jobs: number) {
    harness().freeze()
    const raw = await harness().raw()
    await set(raw, rate)
    await fill(raw, { a: jobs })
    /** Returns how many jobs start after this time. */
    async function startsAfter(ms: number): Promise<number> {
      await harness().advance(ms)
      await maintain(raw)
      const { jobs } = await claimUpTo(raw, 500)
      await completeAll(raw, jobs)
      return jobs.length
    }
    return { raw, startsAfter }
  }

  describe.each(Object.entries(SCOPES))('the quota of %s', (_, set) => {
    it('starts all jobs at once, and no others until the period has passed', async () => {
      const { startsAfter } = await open(set, perHour(5), 20)
      const starts = []
      for (const ms of [0, HOUR / 2, HOUR / 2 - 1, 0.02 * HOUR]) starts.push(await startsAfter(ms))
      expect(starts).toEqual([5, 0, 0, 5])
    })

    it('frees each start after its own period', async () => {
      const { raw, startsAfter } = await open(set, perHour(5), 2)
      const starts = [await startsAfter(0)]
      await fill(raw, { a: 20 })
      for (const ms of [0.5 * HOUR, 0.52 * HOUR, 0.4 * HOUR, 0.1 * HOUR]) starts.push(await startsAfter(ms))
      expect(starts).toEqual([2, 3, 2, 0, 3])
    })

    it('counts the earlier starts after a change of the numbers, until the limit is removed', async () => {
      const { raw, startsAfter } = await open(set, perDay(10), 20)
      const starts = [await startsAfter(0)]
      for (const rate of [perDay(9), perDay(10), perHour(10, 2), perDay(13), null]) {
        await set(raw, rate)
        starts.push(await startsAfter(1_000))
      }
      expect(starts).toEqual([10, 0, 0, 0, 3, 7])
    })

    it('counts the starts of a short period for all of a longer one', async () => {
      const { raw, startsAfter } = await open(set, perHour(5), 5)
      const starts = [await startsAfter(0)]
      await set(raw, perDay(5))
      starts.push(await startsAfter(12 * HOUR))
      await fill(raw, { a: 9 })
      for (const ms of [0, 13 * HOUR]) starts.push(await startsAfter(ms))
      expect(starts).toEqual([5, 0, 0, 5])
    })

    it('does not count the starts again that had expired when the period grew', async () => {
      const { raw, startsAfter } = await open(set, perHour(5), 5)
      expect([await startsAfter(0), await startsAfter(2 * HOUR)]).toEqual([5, 0])
      await set(raw, perDay(5))
      await fill(raw, { a: 9 })
      expect(await startsAfter(0)).toBe(5)
    })

    it('keeps the count and the reason while a key is paused', async () => {
      const { raw, startsAfter } = await open(set, perHour(5), 9)
      await startsAfter(0)
      await changeKeys(raw, { key: 'a', paused: true, pause: { by: null, reason: 'audit 1:5' } })
      expect(await startsAfter(HOUR / 2)).toBe(0)
      expect(await usageOfKey(raw, 'a')).toMatchObject({ pause: { reason: 'audit 1:5' } })
      await changeKeys(raw, { key: 'a', paused: false })
      expect([await startsAfter(0), await startsAfter(0.52 * HOUR)]).toEqual([0, 4])
    })

    it('does not count the jobs that a worker has no handler for', async () => {
      const { raw, startsAfter } = await open(set, perHour(5), 2)
      await startsAfter(0)
      await harness().advance(HOUR / 2)
      await fill(raw, { a: 9 })
      expect((await claimUpTo(raw, 9, { types: ['another'] })).jobs).toEqual([])
      expect([await startsAfter(0), await startsAfter(0.52 * HOUR)]).toEqual([3, 2])
    })

    it('is a token bucket if the burst exceeds the limit', async () => {
      const { startsAfter } = await open(set, perHour(2, 6), 20)
      const starts = []
      for (const ms of [0, HOUR / 2, HOUR / 2, HOUR]) starts.push(await startsAfter(ms))
      expect(starts).toEqual([6, 1, 1, 2])
    })
  })
}
