/** Evaluates a schedule: decides which due ticks become jobs, which are dropped, and when the next tick is. Pure. */
import type { JobId } from '../core/job.ts'
import type { CatchUp, Plan, Progress, Schedule } from './schedule.ts'
import { countTicks, tickAfter, tickUntil } from './tick.ts'

export interface EvaluationInput {
  /** The current time on the store's clock. */
  readonly now: number
  /** True if an earlier job of the schedule must finish first. */
  readonly isBusy: boolean
  /** The maximum number of ticks to fire now. With 0, due ticks are postponed. */
  readonly ticksMax: number
}

export interface Evaluation {
  /** The ticks to enqueue a job for, in order. */
  readonly ticks: readonly number[]
  readonly progress: Progress
}

/** The maximum number of consecutive late ticks that `catchUp: 'all'` fires. */
export const CATCH_UP_MAX = 1_000
/** The limit on counting the cron ticks that one evaluation drops. */
const COUNT_MAX = 1_000
/** A tick counts as missed if it is more than `most` late, or more than `least` late with the next tick already due. */
const LATE_MS = { least: 3_000, most: 60_000 }

export const isDue = ({ progress: { isPaused, nextAt } }: Schedule, now: number): boolean =>
  !isPaused && nextAt !== null && nextAt <= now

/** Returns null if no tick is due. */
export function evaluate(schedule: Schedule, { now, isBusy, ticksMax }: EvaluationInput): Evaluation | null {
  const { plan, progress } = schedule
  const { nextAt } = progress
  if (nextAt === null || !isDue(schedule, now)) return null
  if (ticksMax === 0 || (isBusy && plan.overlap === 'queue'))
    return { ticks: [], progress: { ...progress, isHeld: true } }
  const due = { plan, progress: { ...progress, isHeld: false }, first: nextAt, now }
  if (isBusy && plan.overlap === 'skip') return dropTicks(due, 'skipped')
  switch (catchUpOf(due, progress.isHeld)) {
    case 'none':
      return dropTicks(due, 'missed')
    case 'last':
      return fireLast(due)
    default:
      return fireEach(due, plan.overlap === 'allow' ? ticksMax : 1)
  }
}

interface Due extends Schedule {
  readonly first: number
  readonly now: number
}

/** Chooses the catch-up mode. Ticks that are late but not missed all fire, unless their jobs must not overlap. */
function catchUpOf({ plan, first, now }: Due, wasBlocked: boolean): CatchUp {
  const { overlap, catchUp } = plan
  const isMissed = wasBlocked || isMissedAt(plan, first, now)
  if (!isMissed && overlap === 'allow') return 'all'
  if (!isMissed && catchUp === 'none') return 'last'
  // The jobs would overlap if all ticks fired together.
  return overlap === 'skip' && catchUp === 'all' ? 'last' : catchUp
}

function isMissedAt(plan: Plan, first: number, now: number): boolean {
  const lateMs = now - first
  if (lateMs <= LATE_MS.least) return false
  return lateMs > LATE_MS.most || lateMs > (tickAfter(plan, first) ?? now) - first
}

function dropTicks({ plan, progress, first, now }: Due, counter: 'skipped' | 'missed'): Evaluation {
  const last = tickUntil(plan, now, first)
  const count = countTicks(plan, [first, last], COUNT_MAX)
  const nextAt = tickAfter(plan, now)
  const counted = { [counter]: progress[counter] + count, ...(counter === 'skipped' && { lastSkippedAt: last }) }
  return { ticks: [], progress: { ...progress, nextAt, caughtUp: 0, ...counted } }
}

function fireLast(due: Due): Evaluation {
  const { plan, first, now } = due
  const last = tickUntil(plan, now, first)
  const { progress } = dropTicks(due, 'missed')
  return { ticks: [last], progress: { ...progress, missed: progress.missed - 1 } }
}

function fireEach(due: Due, most: number): Evaluation {
  const { plan, progress, first, now } = due
  const left = CATCH_UP_MAX - progress.caughtUp
  if (left <= 0) return dropTicks(due, 'missed')
  const ticks: number[] = []
  let nextAt: number | null = first
  for (; nextAt !== null && nextAt <= now && ticks.length < Math.min(left, most); nextAt = tickAfter(plan, nextAt))
    ticks.push(nextAt)
  const isLate = nextAt !== null && nextAt <= now
  return { ticks, progress: { ...progress, nextAt, caughtUp: isLate ? progress.caughtUp + ticks.length : 0 } }
}

/** Returns the progress after jobs were enqueued for ticks. `at` is the last of those ticks. */
export function fired(
  { overlap }: Plan,
  progress: Progress,
  { at, ids }: { readonly at: number; readonly ids: readonly JobId[] },
): Progress {
  const running = overlap === 'allow' ? [] : [...progress.running, ...ids]
  return { ...progress, lastAt: at, lastJobId: ids.at(-1) ?? null, running }
}
