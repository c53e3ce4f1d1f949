/** Computes the ticks of a schedule from a cron expression or a fixed interval. All times are epoch milliseconds. */
import { type CronRule, cronAfter, cronBefore, cronBetween } from './cron.ts'

export interface EveryRule {
  readonly everyMs: number
  /** Ticks fall at multiples of `everyMs` from this instant. */
  readonly from: number
}

export interface Timing {
  readonly rule: CronRule | EveryRule
  /** No tick comes before this instant. If null, the schedule starts when it is registered. */
  readonly startAt: number | null
  /** The schedule does not fire after this time. */
  readonly endAt: number | null
}

/** Returns the first tick after `at`, or null if there is none. */
export function tickAfter({ rule, startAt, endAt }: Timing, at: number): number | null {
  const from = startAt === null ? at : Math.max(at, startAt - 1)
  const next = 'cron' in rule ? cronAfter(rule, from) : everyAfter(rule, from)
  return next === null || (endAt !== null && next > endAt) ? null : next
}

const everyAfter = ({ everyMs, from }: EveryRule, at: number): number =>
  from + (Math.floor((at - from) / everyMs) + 1) * everyMs

/** Returns the last tick at or before `at`. `first` is a known tick that is not after `at`. */
export function tickUntil({ rule, endAt }: Timing, at: number, first: number): number {
  const until = endAt === null ? at : Math.min(at, endAt)
  const last = 'cron' in rule ? (cronBefore(rule, until + 1) ?? first) : everyAfter(rule, until) - rule.everyMs
  return Math.max(first, last)
}

/** Counts the ticks from `first` to `last` inclusive. For a cron expression, the count is capped at `max` + 2. */
export function countTicks({ rule }: Timing, [first, last]: readonly [number, number], max: number): number {
  if (last <= first) return 1
  return 'cron' in rule ? cronBetween(rule, [first, last], max) + 2 : Math.round((last - first) / rule.everyMs) + 1
}
