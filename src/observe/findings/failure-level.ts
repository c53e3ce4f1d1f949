/** Tells an unreliable service, whose failures the retries absorb, from an outage. */
import type { SeriesBucket } from '../../backends/protocol/index.ts'
import { outcomeIn, type SeriesNumbers } from '../../core/series.ts'
import { failedCount, finishedCount, sumBuckets } from './series-totals.ts'
import { rarelyRecovers, unrecoveredTries } from './step-retries.ts'

const MINUTE_MS = 60_000
export const FAILING = { withinMs: 10 * MINUTE_MS, attempts: 10, share: 0.5 } as const
/** Four in five jobs must complete. */
const COMPLETED_PER_LOST = 4
/** Fewer dead letters within a short time can be chance. */
const LOST_MIN = { sinceFirst: 3, lately: 10 } as const
/** Failures are rising if the success rate of the attempts has fallen below this share of the hour's. */
const RISING_BELOW = 2 / 3

export interface Attempts {
  readonly total: number
  readonly failed: number
  /** How many of the failures are tries of steps. */
  readonly steps: number
}

export const recentMinutes = (minutes: readonly SeriesBucket[], nowMs: number): readonly SeriesBucket[] =>
  minutes.filter(({ at }) => at >= nowMs - FAILING.withinMs)

export const recentTotals = (minutes: readonly SeriesBucket[], nowMs: number): SeriesNumbers =>
  sumBuckets(recentMinutes(minutes, nowMs))

export function attemptsIn(sum: SeriesNumbers): Attempts {
  // A workflow with many flaky steps always has some tries pending. They count only if most do not recover.
  const steps = rarelyRecovers(sum) ? unrecoveredTries(sum) : 0
  return { total: finishedCount(sum) + outcomeIn(sum, 'failed') + steps, failed: failedCount(sum) + steps, steps }
}

const completedIn = (sum: SeriesNumbers): number => outcomeIn(sum, 'completed')
const successRate = (sum: SeriesNumbers): number => completedIn(sum) / Math.max(1, attemptsIn(sum).total)

/** True if the jobs would mostly have completed, even if `pending` more were dead-lettered. */
const mostlyCompletes = (sum: SeriesNumbers, pending = 0): boolean =>
  completedIn(sum) >= COMPLETED_PER_LOST * (outcomeIn(sum, 'dlq') + pending)

/** True if over a fifth of the jobs were dead-lettered lately, which the earlier completions would hide. */
function losesMany(recent: readonly SeriesBucket[]): boolean {
  const first = recent.findIndex((minute) => outcomeIn(sumBuckets([minute]), 'dlq') > 0)
  const loses = (minutes: readonly SeriesBucket[], atLeast: number): boolean =>
    outcomeIn(sumBuckets(minutes), 'dlq') >= atLeast && !mostlyCompletes(sumBuckets(minutes))
  // The minute of the first dead letter can have many completions from before it.
  return (
    [first, first + 1].some((at) => loses(recent.slice(at), LOST_MIN.sinceFirst)) ||
    [-2, -3].some((at) => loses(recent.slice(at), LOST_MIN.lately))
  )
}

/**
 * True if four in five finished jobs completed, some did in the last two minutes, and the retries are not piling up.
 * `minutes` covers the last hour, and `pending` is the number of jobs that are ready or wait for a retry.
 *
 * Long backoffs keep many retries pending at a steady failure rate, so they are compared with the whole hour. While
 * the failures rise, a healthy past must not hide them: only the last two minutes count, and every retry may be lost.
 */
export function isMild(minutes: readonly SeriesBucket[], pending: number, nowMs: number): boolean {
  const lastTwoMinutes = sumBuckets(minutes.filter(({ at }) => at + MINUTE_MS > nowMs - 2 * MINUTE_MS))
  if (completedIn(lastTwoMinutes) === 0 || !mostlyCompletes(recentTotals(minutes, nowMs))) return false
  const [latest, hour] = [sumBuckets(minutes.slice(-2)), sumBuckets(minutes)]
  if (losesMany(recentMinutes(minutes, nowMs))) return false
  // Failures that have only just begun have no usual rate yet.
  const isRising = minutes.length <= 2 || successRate(latest) < RISING_BELOW * successRate(hour)
  if (isRising) return mostlyCompletes(latest, pending)
  // `latest` shrinks whenever a minute begins, which must not change the level.
  const completedLately = Math.max(completedIn(latest), completedIn(sumBuckets(minutes.slice(-3, -1))))
  return pending < completedLately || COMPLETED_PER_LOST * pending <= completedIn(hour)
}
