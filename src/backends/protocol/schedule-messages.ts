/**
 * The messages about schedules. `src/schedules/` settles what a schedule means and when it ticks; a store keeps its record unread, and
 * replaces it only for somebody who has seen the latest one: of all processes that find a tick due, one enqueues its job.
 */
import type { JobDefinition, Payload } from '../../core/job.ts'

export interface ScheduleRecord {
  /** Made by whoever writes it, and never used twice. */
  readonly revision: string
  /** When somebody has to look at it next, on the store's clock; null: nobody has to. */
  readonly lookAt: number | null
  readonly body: Payload
}

export interface StoredSchedule extends ScheduleRecord {
  readonly id: string
}

export interface ScheduleChange {
  readonly id: string
  /** The revision that it was made from; null: there is none of this id. */
  readonly from: string | null
  /** null: it is removed. */
  readonly to: ScheduleRecord | null
  /**
   * Enqueued in the same step, or for sure after it, whoever crashes: once each, also where the change is sent again. Their ids may be taken
   * by the very same jobs, which stand then.
   */
  readonly jobs?: readonly JobDefinition[]
  /** The ticks that this change skips, for a schedule with `overlap: 'skip'`. Only metrics read it; stores ignore it. */
  readonly skipped?: { readonly queue: string; readonly type: string; readonly count: number }
}

/**
 * `applied`: also when this very change was applied before. `conflict`: somebody else changed it; nothing was written.
 * `refused`: a queue takes none of these jobs for now; nothing was written. A store that writes in two steps takes them later instead.
 */
export type ScheduleOutcome = 'applied' | 'conflict' | 'refused'

export interface ScheduleQuery {
  /** Only these; absent: all. */
  readonly ids?: readonly string[]
  /** Only those whose `lookAt` has come, the earliest first; else by id. */
  readonly due: boolean
  /** By id: from the one that follows this. */
  readonly after: string | null
  readonly limit: number
}

export interface ScheduleProtocol {
  /** Each change by itself. */
  'schedule.change': {
    request: { readonly changes: readonly ScheduleChange[] }
    reply: { readonly outcomes: readonly ScheduleOutcome[] }
  }
  'schedule.list': {
    request: ScheduleQuery
    reply: {
      readonly schedules: readonly StoredSchedule[]
      readonly nowMs: number
      /** Until the first `lookAt` of all that are there, 0 when it has come; null: none. */
      readonly nextInMs: number | null
    }
  }
}
