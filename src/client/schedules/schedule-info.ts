/** A schedule as `hf.schedules()` shows it. */

import { decodeValue } from '../../backends/codec.ts'
import type { JobId } from '../../core/job.ts'
import type { LaneAlias } from '../../core/lane-aliases.ts'
import type { CatchUp, Overlap, Schedule } from '../../schedules/schedule.ts'
import { tickAfter } from '../../schedules/tick.ts'

/** Times in epoch milliseconds. */
export interface ScheduleInfo extends LaneAlias {
  readonly id: string
  readonly type: string
  /** Of its jobs. */
  readonly queue: string
  readonly input: unknown
  /** null: it ticks by `everyMs`. */
  readonly cron: string | null
  readonly timeZone: string | null
  readonly everyMs: number | null
  readonly startAt: number | null
  readonly endAt: number | null
  readonly overlap: Overlap
  readonly catchUp: CatchUp
  readonly jitterMs: number
  readonly isPaused: boolean
  /** The next tick; null: none follows, or it is paused. One that has come waits for a run to end, or for a worker. */
  readonly nextAt: number | null
  /** The next ticks, as many as were asked for. */
  readonly next: readonly number[]
  readonly lastAt: number | null
  readonly lastJobId: JobId | null
  /** Ticks passed over because a job of the schedule had not ended. */
  readonly skipped: number
  /** The last tick that was skipped, or null. */
  readonly lastSkippedAt: number | null
  /** Ticks that nobody fired in time, and no job was made for. */
  readonly missed: number
}

export function infoOf(id: string, { plan, progress }: Schedule, count: number): ScheduleInfo {
  const { rule, startAt, endAt, overlap, catchUp, jitterMs, job } = plan
  const { isPaused, lastAt, lastJobId, skipped, lastSkippedAt = null, missed } = progress
  const nextAt = isPaused ? null : progress.nextAt
  const next: number[] = []
  for (let at = nextAt; at !== null && next.length < count; at = next.length < count ? tickAfter(plan, at) : null)
    next.push(at)
  return {
    ...{ id, type: job.type, queue: job.queue, lane: job.queue, input: decodeValue(job.payload) },
    ...('cron' in rule ? { ...rule, everyMs: null } : { cron: null, timeZone: null, everyMs: rule.everyMs }),
    ...{ startAt, endAt, overlap, catchUp, jitterMs, isPaused, nextAt, next, lastAt, lastJobId, skipped, missed },
    lastSkippedAt,
  }
}
