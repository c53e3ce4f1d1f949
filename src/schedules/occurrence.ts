/** The job of a tick. Its id is made of schedule and tick, so that whoever makes it a second time finds the first. */
import { createHash } from 'node:crypto'
import type { JobDefinition } from '../core/job.ts'
import { withOrigin } from '../core/origin.ts'
import { ulidOf } from '../core/random.ts'
import type { Plan } from './schedule.ts'

export interface Occurrence {
  readonly scheduleId: string
  /** The tick. */
  readonly at: number
  /** By the store's clock. */
  readonly now: number
  /** What tells it from the job of the same tick; absent: it is that job. */
  readonly mark?: string
}

export function occurrenceOf({ job, jitterMs, deadlineMs, overlap }: Plan, occurrence: Occurrence): JobDefinition {
  const { scheduleId, at, now, mark = '' } = occurrence
  const hash = createHash('sha256')
    .update(JSON.stringify([scheduleId, at, mark]), 'utf8')
    .digest()
  // Every process finds the same delay.
  const jitter = Math.floor((hash.readUInt32BE(16) / 2 ** 32) * jitterMs)
  const runAt = at + job.delayMs + jitter
  const schedule = { id: scheduleId, at, ...(overlap === 'queue' && { isAwaited: true as const }) }
  return {
    ...job,
    id: `${job.queue}/${ulidOf(at, hash)}`,
    delayMs: 0,
    runAt: runAt > now ? runAt : null,
    deadlineAt: deadlineMs === null ? null : at + deadlineMs,
    metadata: withOrigin(job.metadata, { schedule }),
    replayOf: null,
  }
}
