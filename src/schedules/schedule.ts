/** A schedule as it is stored: what its owner said, and how far it is. Stores keep it unread. */

import { isDeepStrictEqual } from 'node:util'
import { decodeValue, encodeValue } from '../backends/codec.ts'
import type { ScheduleRecord, StoredSchedule } from '../backends/protocol/index.ts'
import { HoldfastError } from '../core/errors.ts'
import type { JobDefinition, JobId } from '../core/job.ts'
import { fromStored, type StoredWithLane, toStored } from '../core/lane-aliases.ts'
import type { Timing } from './tick.ts'

/** Of a tick that comes while the run before lives: runs beside it, is passed over, or waits for its end. */
export type Overlap = 'allow' | 'skip' | 'queue'
/** Of ticks that nobody could fire in time: the last one runs, none, or each. */
export type CatchUp = 'last' | 'none' | 'all'

/** What every job of the schedule has in common. */
export type JobTemplate = Omit<JobDefinition, 'id' | 'runAt' | 'deadlineAt' | 'replayOf'>

export interface Plan extends Timing {
  readonly overlap: Overlap
  readonly catchUp: CatchUp
  readonly jitterMs: number
  /** After the tick. */
  readonly deadlineMs: number | null
  readonly job: JobTemplate
}

export interface Progress {
  /** The first tick that nobody has dealt with; null: none follows. */
  readonly nextAt: number | null
  readonly isPaused: boolean
  /** A tick has come and waits, for a run to end or for its queue to take jobs. */
  readonly isHeld: boolean
  readonly lastAt: number | null
  readonly lastJobId: JobId | null
  /** Jobs that have to end before the next tick fires. */
  readonly running: readonly JobId[]
  /** Ticks passed over because a run lived. */
  readonly skipped: number
  /** The last tick that was skipped. Absent if there is none, or if an earlier release skipped it. */
  readonly lastSkippedAt?: number
  /** Ticks given up since nobody could fire them in time. */
  readonly missed: number
  /** Ticks in a row that were fired late. */
  readonly caughtUp: number
}

export interface Schedule {
  readonly plan: Plan
  readonly progress: Progress
}

interface StoredBody {
  readonly form: number
  readonly plan: Omit<Plan, 'job'> & { readonly job: StoredWithLane<JobTemplate> }
  readonly progress: Progress
}

export const BEGINNING: Progress = {
  nextAt: null,
  isPaused: false,
  isHeld: false,
  lastAt: null,
  lastJobId: null,
  running: [],
  skipped: 0,
  missed: 0,
  caughtUp: 0,
}

/** Raised when an earlier release could not read the schedule as it was meant. */
const FORM = 1
/** How long a tick that waits is left alone. Whoever ends what it waits for looks at once. */
const HELD_MS = 5_000

/** `now`: by the store's clock. */
export function toRecord({ plan, progress }: Schedule, revision: string, now: number): ScheduleRecord {
  const { nextAt, isPaused, isHeld } = progress
  const lookAt = isPaused || nextAt === null ? null : isHeld ? now + HELD_MS : nextAt
  return { revision, lookAt, body: encode({ form: FORM, plan: { ...plan, job: toStored(plan.job) }, progress }) }
}

/** Whatever its input is, it was allowed when it came. */
const encode = (value: unknown): ScheduleRecord['body'] => encodeValue(value, 'schedule', Number.MAX_SAFE_INTEGER)

/** Throws UNSUPPORTED for one of a later release. */
export function readRecord({ id, body }: Pick<StoredSchedule, 'id' | 'body'>): Schedule {
  const { form, plan, progress } = decodeValue(body) as StoredBody
  if (form === FORM) return { plan: { ...plan, job: fromStored(plan.job) }, progress }
  throw new HoldfastError('UNSUPPORTED', `schedule ${id} was made by a later release, which has to run it`)
}

/** Whether both say the same, however they came here. */
export const isSamePart = (one: unknown, other: unknown): boolean =>
  isDeepStrictEqual(decodeValue(encode(one)), decodeValue(encode(other)))
