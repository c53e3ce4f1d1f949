/** How much is kept of the attempts of a job: the first few and the newest in full, of those between how many there were. The same on every store. */
import type { AttemptRecord } from '../../core/job.ts'

export const FIRST_ATTEMPTS = 10
export const NEWEST_ATTEMPTS = 50

/**
 * What is shown of the attempts that have ended, in order. `leftOut`: how many behind the first ones are no longer stored. A process of
 * an older release beside keeps all of its own, so there may be more than are shown.
 */
export function abridged(past: readonly AttemptRecord[], leftOut = 0): readonly AttemptRecord[] {
  const surplus = Math.max(0, past.length - FIRST_ATTEMPTS - NEWEST_ATTEMPTS)
  const omittedBefore = leftOut + surplus
  const next = past[FIRST_ATTEMPTS + surplus]
  if (omittedBefore === 0 || next === undefined) return past
  return [...past.slice(0, FIRST_ATTEMPTS), { ...next, omittedBefore }, ...past.slice(FIRST_ATTEMPTS + surplus + 1)]
}
