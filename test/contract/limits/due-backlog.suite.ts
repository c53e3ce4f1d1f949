/** Tests the claim order when more jobs become due together than one claim can promote or index. */
import { describe, expect, it } from 'vitest'
import { MOVED_PER_CLAIM_MAX } from '#dist/src/backends/sql/jobs/due.js'
import { claimUpTo, countByKey, fill, HOUR, idsOf, keyOf, perHour, QUEUE, setPolicy } from '../../support/keys.ts'
import { claimResultOf, put } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: L6.

/** More than any store indexes by key in one batch. */
const INDEX_BACKLOG = 2_100

export function dueBacklogSuite({ harness }: SuiteContext): void {
  describe('jobs that become due together', () => {
    it('are claimed by priority, and do not block other queues', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { maxInFlight: 2 })
      const [first] = await fill(raw, { bulk: MOVED_PER_CLAIM_MAX + 1 }, { delayMs: HOUR })
      const [urgent] = await fill(raw, { urgent: 1 }, { delayMs: HOUR, priority: 1 })
      const other = await put(raw, { queue: 'other' })
      await harness().advance(HOUR + 1)
      const result = await claimResultOf(raw, { queues: [QUEUE, 'other'], limit: 3 })
      expect(result.limited).toEqual([QUEUE])
      expect(idsOf(result.jobs).at(-1)).toBe(other.id)
      const rest = result.more ? (await claimUpTo(raw, 2)).jobs : []
      expect(idsOf([...result.jobs.slice(0, -1), ...rest])).toEqual([urgent, first])
    })

    it('give every key of a fair queue its turn in the first round', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { fair: true, rate: perHour(3) })
      await fill(raw, { large: INDEX_BACKLOG, small: 1 }, { delayMs: HOUR })
      await fill(raw, { unimportant: 1 }, { delayMs: HOUR, priority: -1 })
      await harness().advance(HOUR + 1)
      const { jobs } = await claimUpTo(raw, 3, { limit: 1 })
      expect(countByKey(jobs)).toEqual({ large: 1, small: 1, unimportant: 1 })
    })

    it('start at once if the claim ignores the backlog, and later claims still reach every key', async () => {
      const raw = await harness().raw()
      await setPolicy(raw, { fair: true, rate: perHour(1) })
      await fill(raw, { large: INDEX_BACKLOG, small: 1 }, { delayMs: HOUR })
      await harness().advance(HOUR + 1)
      const claim = { limit: 1, ignoresDueBacklogs: true } as const
      expect((await claimResultOf(raw, claim)).jobs.map(keyOf)).toEqual(['large'])
      // The rate limit allows no start, so these claims only work off the backlog.
      expect(await claimUpTo(raw, 1, claim)).toMatchObject({ jobs: [], throttled: [{ reason: 'RATE_EXCEEDED' }] })
      await setPolicy(raw, { rate: null })
      expect(countByKey((await claimResultOf(raw, { ...claim, limit: 2 })).jobs)).toEqual({ large: 1, small: 1 })
    })
  })
}
