/** Pure functions that resolve the retention settings of a queue and limit a job's attempt history. */

import type { AttemptRecord } from '../../core/job.ts'
import type { DeadRetention, OwnerAges, RetentionCounts, StateCounts } from '../protocol/index.ts'
import { SET_BACK_MS } from './cursor.ts'

/** Returns the retention period for the queue's dead-lettered jobs. Null means forever. */
export function deadRetentionIn(
  { deadRetentionMs, deadRetentionMsByQueue }: DeadRetention,
  queue: string,
): number | null {
  if (deadRetentionMsByQueue === undefined || !Object.hasOwn(deadRetentionMsByQueue, queue)) return deadRetentionMs
  return deadRetentionMsByQueue[queue] ?? null
}

/** How a job finishes without its worker. `cancelCall` is a cancellation by `job.cancel`. */
export type UnattendedFinish = 'dead' | 'cancelled' | 'cancelCall'

/** Raises an age to that of the job's owner. Null means forever. `owner_retention.lua` has the same rule. */
export function atLeastOwnerAge(
  owner: OwnerAges | undefined,
  finish: UnattendedFinish,
  ageMs: number | null,
): number | null {
  // With `keepCancelled: 0`, the caller expects that the job's idempotency key is free afterwards.
  if (owner === undefined || (finish === 'cancelCall' && !owner.isCancelledSet)) return ageMs
  const ownerMs = finish === 'dead' ? owner.deadMs : owner.cancelledMs
  return ownerMs === null || ageMs === null ? null : Math.max(ownerMs, ageMs)
}

export interface QueueCounts extends StateCounts {
  /** The only job types that may be deleted. Default: every type. */
  readonly types?: readonly string[] | undefined
}

/** Returns the queue's maximum job count for each terminal state, or null if there is no limit. */
export function countsIn(counts: RetentionCounts | undefined, queue: string): QueueCounts | null {
  if (counts === undefined) return null
  const { all, queues, types = {} } = counts
  const limits = Object.hasOwn(queues, queue) ? (queues[queue] ?? null) : all
  return limits !== null && Object.hasOwn(types, queue) ? { ...limits, types: types[queue] } : limits
}

/**
 * Returns the time by which a retention count orders a job. A job that finished while the store's clock was far ahead
 * counts as the oldest, or it would displace every newer job. `archive_trim` and `queue_trim.lua` have the same rule.
 */
export const finishOrder = (finishedAt: number, now: number): number =>
  finishedAt > now + SET_BACK_MS ? 0 : finishedAt

/** Returns the queue of a job id, which is the part before the slash. */
export const queueOf = (id: string): string => id.slice(0, id.indexOf('/'))

// Limits a job's attempt history in the same way on every store: the first and the newest attempts are retained, and
// those in between are only counted.

export const FIRST_ATTEMPTS = 10
export const NEWEST_ATTEMPTS = 50

/**
 * Returns the finished attempts to show, in order. `prunedCount` is the number of attempts after the first ones that are
 * no longer stored. A stored `history` can have every attempt, and so exceed the limits.
 */
export function trimHistory(history: readonly AttemptRecord[], prunedCount = 0): readonly AttemptRecord[] {
  const surplus = Math.max(0, history.length - FIRST_ATTEMPTS - NEWEST_ATTEMPTS)
  const omittedBefore = prunedCount + surplus
  const afterGap = history[FIRST_ATTEMPTS + surplus]
  if (omittedBefore === 0 || afterGap === undefined) return history
  const newest = history.slice(FIRST_ATTEMPTS + surplus + 1)
  return [...history.slice(0, FIRST_ATTEMPTS), { ...afterGap, omittedBefore }, ...newest]
}
