/**
 * Evaluates a schedule: decides which due ticks become jobs, which are dropped, and when the next tick is. A tick is a
 * time at which the schedule should fire. These functions are pure, and the scheduler stores their results.
 */
import type { JobId } from '../../core/job.ts'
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
/** A tick counts as missed if it is more than `max` late, or more than `min` late with the next tick already due. */
const LATE_MS = { min: 3_000, max: 60_000 }

export const isDue = ({ progress: { isPaused, nextAt } }: Schedule, now: number): boolean =>
  !isPaused && nextAt !== null && nextAt <= now

/** Returns null if no tick is due. */
export function evaluate(schedule: Schedule, { now, isBusy, ticksMax }: EvaluationInput): Evaluation | null {
  const { plan, progress } = schedule
  const { nextAt } = progress
  if (nextAt === null || !isDue(schedule, now)) return null
  if (ticksMax === 0 || (isBusy && plan.overlap === 'queue'))
    return { ticks: [], progress: { ...progress, isHeld: true } }
  const due = { plan, progress: { ...progress, isHeld: false }, firstTick: nextAt, now }
  if (isBusy && plan.overlap === 'skip') return dropTicks(due, 'skipped')
  switch (chooseCatchUp(due, progress.isHeld)) {
    case 'none':
      return dropTicks(due, 'missed')
    case 'last':
      return fireLast(due)
    default:
      return fireEach(due, plan.overlap === 'allow' ? ticksMax : 1)
  }
}

/** A schedule whose ticks from `firstTick` up to `now` are due. */
interface DueTicks extends Schedule {
  readonly firstTick: number
  readonly now: number
}

/** Chooses the catch-up mode. Ticks that are late but not missed all fire, unless their jobs must not overlap. */
function chooseCatchUp({ plan, firstTick, now }: DueTicks, wasBlocked: boolean): CatchUp {
  const { overlap, catchUp } = plan
  const isMissed = wasBlocked || isMissedAt(plan, firstTick, now)
  if (!isMissed && overlap === 'allow') return 'all'
  if (!isMissed && catchUp === 'none') return 'last'
  // The jobs would overlap if all ticks fired together.
  return overlap === 'skip' && catchUp === 'all' ? 'last' : catchUp
}

function isMissedAt(plan: Plan, firstTick: number, now: number): boolean {
  const lateMs = now - firstTick
  if (lateMs <= LATE_MS.min) return false
  return lateMs > LATE_MS.max || lateMs > (tickAfter(plan, firstTick) ?? now) - firstTick
}

function dropTicks({ plan, progress, firstTick, now }: DueTicks, counter: 'skipped' | 'missed'): Evaluation {
  const lastTick = tickUntil(plan, now, firstTick)
  const count = countTicks(plan, [firstTick, lastTick], COUNT_MAX)
  const nextAt = tickAfter(plan, now)
  const counted = { [counter]: progress[counter] + count, ...(counter === 'skipped' && { lastSkippedAt: lastTick }) }
  return { ticks: [], progress: { ...progress, nextAt, caughtUp: 0, ...counted } }
}

function fireLast(due: DueTicks): Evaluation {
  const { plan, firstTick, now } = due
  const lastTick = tickUntil(plan, now, firstTick)
  const { progress } = dropTicks(due, 'missed')
  return { ticks: [lastTick], progress: { ...progress, missed: progress.missed - 1 } }
}

function fireEach(due: DueTicks, ticksMax: number): Evaluation {
  const { plan, progress, firstTick, now } = due
  const catchUpsLeft = CATCH_UP_MAX - progress.caughtUp
  if (catchUpsLeft <= 0) return dropTicks(due, 'missed')
  const ticks: number[] = []
  let nextAt: number | null = firstTick
  while (nextAt !== null && nextAt <= now && ticks.length < Math.min(catchUpsLeft, ticksMax)) {
    ticks.push(nextAt)
    nextAt = tickAfter(plan, nextAt)
  }
  const isLate = nextAt !== null && nextAt <= now
  return { ticks, progress: { ...progress, nextAt, caughtUp: isLate ? progress.caughtUp + ticks.length : 0 } }
}

/** Returns the progress after jobs were enqueued for ticks. `at` is the last of those ticks. */
export function progressAfterFiring(
  { overlap }: Plan,
  progress: Progress,
  { at, ids }: { readonly at: number; readonly ids: readonly JobId[] },
): Progress {
  const running = overlap === 'allow' ? [] : [...progress.running, ...ids]
  return { ...progress, lastAt: at, lastJobId: ids.at(-1) ?? null, running }
}
