/**
 * Limits a job's attempt history in the same way on every store: the first and the newest attempts are retained, and
 * those in between are only counted.
 */
import type { AttemptRecord } from '../../core/job.ts'

export const FIRST_ATTEMPTS = 10
export const NEWEST_ATTEMPTS = 50

/**
 * Returns the finished attempts to show, in order. `leftOut` is the number of attempts after the first ones that are no
 * longer stored. Workers of an older release store every attempt, so `past` may exceed the limits.
 */
export function abridged(past: readonly AttemptRecord[], leftOut = 0): readonly AttemptRecord[] {
  const surplus = Math.max(0, past.length - FIRST_ATTEMPTS - NEWEST_ATTEMPTS)
  const omittedBefore = leftOut + surplus
  const next = past[FIRST_ATTEMPTS + surplus]
  if (omittedBefore === 0 || next === undefined) return past
  return [...past.slice(0, FIRST_ATTEMPTS), { ...next, omittedBefore }, ...past.slice(FIRST_ATTEMPTS + surplus + 1)]
}
