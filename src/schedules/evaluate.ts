/** What follows when somebody looks at a schedule: which ticks become jobs now, which are passed over, and when the next one comes. Pure. */
import type { JobId } from '../core/job.ts'
import type { CatchUp, Plan, Progress, Schedule } from './schedule.ts'
import { countTicks, tickAfter, tickUntil } from './tick.ts'

export interface Situation {
  /** By the store's clock. */
  readonly now: number
  /** A job lives that has to end first. */
  readonly isBusy: boolean
  /** The most ticks that may become jobs at once; 0: none can, so what is due waits. */
  readonly ticksMax: number
}

export interface Step {
  /** Each becomes a job, in this order. */
  readonly ticks: readonly number[]
  readonly progress: Progress
}

/** Ticks that `catchUp: 'all'` fires late, one after the other. */
export const CATCH_UP_MAX = 1_000
/** So many ticks of a cron expression that are passed over at once are counted. */
const COUNT_MAX = 1_000
/** A tick that is later than this, and than the time to the next, was missed: nobody was there to fire it. */
const LATE_MS = { least: 3_000, most: 60_000 }

export const isDue = ({ progress: { isPaused, nextAt } }: Schedule, now: number): boolean =>
  !isPaused && nextAt !== null && nextAt <= now

/** null: nothing is due. */
export function look(schedule: Schedule, { now, isBusy, ticksMax }: Situation): Step | null {
  const { plan, progress } = schedule
  const { nextAt } = progress
  if (nextAt === null || !isDue(schedule, now)) return null
  if (ticksMax === 0 || (isBusy && plan.overlap === 'queue'))
    return { ticks: [], progress: { ...progress, isHeld: true } }
  const due = { plan, progress: { ...progress, isHeld: false }, first: nextAt, now }
  if (isBusy && plan.overlap === 'skip') return passOver(due, 'skipped')
  switch (catchUpOf(due, progress.isHeld)) {
    case 'none':
      return passOver(due, 'missed')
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

/** Ticks that are only late all count, unless they would overlap. */
function catchUpOf({ plan, first, now }: Due, wasHeld: boolean): CatchUp {
  const { overlap, catchUp } = plan
  const isMissed = wasHeld || isMissedAt(plan, first, now)
  if (!isMissed && overlap === 'allow') return 'all'
  if (!isMissed && catchUp === 'none') return 'last'
  // Together they would overlap.
  return overlap === 'skip' && catchUp === 'all' ? 'last' : catchUp
}

function isMissedAt(plan: Plan, first: number, now: number): boolean {
  const lateMs = now - first
  if (lateMs <= LATE_MS.least) return false
  return lateMs > LATE_MS.most || lateMs > (tickAfter(plan, first) ?? now) - first
}

function passOver({ plan, progress, first, now }: Due, counter: 'skipped' | 'missed'): Step {
  const last = tickUntil(plan, now, first)
  const count = countTicks(plan, [first, last], COUNT_MAX)
  const nextAt = tickAfter(plan, now)
  const counted = { [counter]: progress[counter] + count, ...(counter === 'skipped' && { lastSkippedAt: last }) }
  return { ticks: [], progress: { ...progress, nextAt, caughtUp: 0, ...counted } }
}

function fireLast(due: Due): Step {
  const { plan, first, now } = due
  const last = tickUntil(plan, now, first)
  const { progress } = passOver(due, 'missed')
  return { ticks: [last], progress: { ...progress, missed: progress.missed - 1 } }
}

function fireEach(due: Due, most: number): Step {
  const { plan, progress, first, now } = due
  const left = CATCH_UP_MAX - progress.caughtUp
  if (left <= 0) return passOver(due, 'missed')
  const ticks: number[] = []
  let nextAt: number | null = first
  for (; nextAt !== null && nextAt <= now && ticks.length < Math.min(left, most); nextAt = tickAfter(plan, nextAt))
    ticks.push(nextAt)
  const isLate = nextAt !== null && nextAt <= now
  return { ticks, progress: { ...progress, nextAt, caughtUp: isLate ? progress.caughtUp + ticks.length : 0 } }
}

/** After jobs were made for ticks, the last of which was `at`. */
export function fired(
  { overlap }: Plan,
  progress: Progress,
  { at, ids }: { readonly at: number; readonly ids: readonly JobId[] },
): Progress {
  const running = overlap === 'allow' ? [] : [...progress.running, ...ids]
  return { ...progress, lastAt: at, lastJobId: ids.at(-1) ?? null, running }
}
