/**
 * Builds the job for a schedule tick. Its id is derived from the schedule and the tick, so firing a tick twice enqueues
 * only one job.
 */
import { createHash } from 'node:crypto'
import type { JobDefinition } from '../../core/job.ts'
import { withOrigin } from '../../core/origin.ts'
import { ulidOf } from '../../core/random.ts'
import type { Plan } from './schedule.ts'

export interface Occurrence {
  readonly scheduleId: string
  /** The time of the tick. */
  readonly at: number
  /** The current time on the store's clock. */
  readonly now: number
  /** Distinguishes an extra job from the regular job of the same tick. Absent for the regular job. */
  readonly mark?: string
}

export function occurrenceOf({ job, jitterMs, deadlineMs, overlap }: Plan, occurrence: Occurrence): JobDefinition {
  const { scheduleId, at, now, mark = '' } = occurrence
  const hash = createHash('sha256')
    .update(JSON.stringify([scheduleId, at, mark]), 'utf8')
    .digest()
  // The jitter comes from the hash, so that every process computes the same delay.
  const jitter = Math.floor((hash.readUInt32BE(16) / 2 ** 32) * jitterMs)
  const runAt = at + job.delayMs + jitter
  const schedule = { id: scheduleId, at, ...(overlap === 'queue' && { isAwaited: true as const }) }
  return {
    ...job,
    id: `${job.queue}/${ulidOf(at, hash)}`,
    // A schedule of an earlier release can have a key, which would suppress every later tick.
    idempotencyKey: null,
    delayMs: 0,
    runAt: runAt > now ? runAt : null,
    deadlineAt: deadlineMs === null ? null : at + deadlineMs,
    metadata: withOrigin(job.metadata, { schedule }),
    replayOf: null,
  }
}
