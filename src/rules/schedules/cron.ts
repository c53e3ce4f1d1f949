/**
 * Validates cron expressions and computes their ticks in a time zone, using croner. Times are epoch milliseconds. This
 * module never reads the clock.
 */
import { Cron, CronDate } from 'croner'
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import { normalizeCron } from './cron-dialect.ts'

export interface CronRule {
  readonly cron: string
  readonly timeZone: string
}

/** An expression with this many fields ends with a year. */
const FIELDS_WITH_YEAR = 7
/** Every possible date occurs in this range, because a leap day falls on each weekday once in 28 years. */
const YEARS = { first: 2_000, last: 2_030 }

/** Returns the expression as it is stored. Throws INVALID_ARGUMENT, also when no date ever matches. */
export function parseCron(value: unknown): string {
  const text = normalizeCron(value)
  if (!matchesAnyDate(text)) throw invalidArgument('cron', `no date ever matches ${show(text)}`)
  return text
}

function matchesAnyDate(text: string): boolean {
  if (text.startsWith('@')) return true
  const fieldCount = text.split(' ').length
  // Limit the years: an unbounded search that finds nothing takes 100 ms.
  const bounded = `${fieldCount === 5 ? '0 ' : ''}${text} ${YEARS.first}-${YEARS.last}`
  const cron = new Cron(fieldCount === FIELDS_WITH_YEAR ? text : bounded, { utcOffset: 0 })
  return cron.nextRun(new Date(Date.UTC(YEARS.first - 1, 11, 31))) !== null
}

/** Validates an IANA time zone name, such as `Europe/Berlin`. Throws INVALID_ARGUMENT. */
export function parseTimeZone(value: unknown, field = 'timeZone'): string {
  // Reject offsets. Only some Node versions accept them, and other workers on the store may run a version that does
  // not.
  if (typeof value === 'string' && /^[A-Za-z]/.test(value) && isZone(value)) return value
  throw invalidArgument(field, `expected a time zone such as 'Europe/Berlin' or 'UTC'; got ${show(value)}`)
}

function isZone(timeZone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone })
    return true
  } catch {
    return false
  }
}

/**
 * Sets the daylight saving rules. A fixed time of day that is skipped runs after the clock change, and one that occurs
 * twice runs once. Lists such as `0 2,14 * * *` count as fixed times. Expressions with `*` or a step follow elapsed
 * time.
 */
const compile = ({ cron, timeZone }: CronRule): Cron =>
  new Cron(cron, { timezone: timeZone, fixedTimeRule: 'no-wildcard' })

/** Returns the first tick after `at`, or null if there is none. */
export function cronAfter(rule: CronRule, at: number): number | null {
  const next = (cron: Cron, from: number): number | null => cron.nextRun(new Date(from))?.getTime() ?? null
  const [tick, skipped] = [next(compile(rule), at), skippedAtEndOfDay(rule, at, next)]
  return skipped === null ? tick : Math.min(skipped, tick ?? skipped)
}

/** Returns the last tick before `at`, or null if there is none. */
export function cronBefore(rule: CronRule, at: number): number | null {
  const previous = (cron: Cron, from: number): number | null =>
    cron.previousRuns(1, new Date(from))[0]?.getTime() ?? null
  const [tick, skipped] = [previous(compile(rule), at), skippedAtEndOfDay(rule, at, previous)]
  return skipped === null || skipped >= at ? tick : Math.max(skipped, tick ?? skipped)
}

const MINUTE_MS = 60_000
const DAY_MS = 86_400_000

/**
 * croner omits a fixed time if the clock change skips the end of the day, as in America/Nuuk. Returns the time of the
 * clock change if it skips the local time that `search` finds from `at`, and null otherwise.
 */
function skippedAtEndOfDay(
  { cron, timeZone }: CronRule,
  at: number,
  search: (cron: Cron, from: number) => number | null,
): number | null {
  const fields = cron.split(' ')
  const timeFields = fields.slice(0, fields.length === 5 ? 2 : 3)
  if (!timeFields.every((field) => /^[\d,-]+$/.test(field)) || !timeFields.at(-1)?.includes('23')) return null
  const offsetMs = (instant: number): number => offsetAt(instant, timeZone) * MINUTE_MS
  // Local times are represented as if they were UTC.
  const localTime = search(new Cron(cron, { utcOffset: 0 }), at + offsetMs(at))
  if (localTime === null) return null
  const midnight = (Math.floor(localTime / DAY_MS) + 1) * DAY_MS
  const newOffsetMs = offsetMs(midnight + DAY_MS / 2)
  const change = midnight - newOffsetMs
  const skippedMs = offsetMs(change) - offsetMs(change - MINUTE_MS)
  return midnight - localTime <= skippedMs ? change : null
}

/**
 * Counts the ticks strictly between two ticks, up to `max`. It uses the fixed UTC offset at `last`, which is ten times
 * faster than using the time zone. A clock change in between shifts ticks but does not add any.
 */
export function cronBetween(
  { cron, timeZone }: CronRule,
  [first, last]: readonly [number, number],
  max: number,
): number {
  const fixedOffsetCron = new Cron(cron, { utcOffset: offsetAt(last, timeZone) })
  let at = first
  for (let count = 0; count < max; count += 1) {
    at = fixedOffsetCron.nextRun(new Date(at))?.getTime() ?? last
    if (at >= last) return count
  }
  return max
}

/** Returns the UTC offset of the time zone at `at`, in minutes. */
function offsetAt(at: number, timeZone: string): number {
  const local = new CronDate(new Date(at), timeZone)
  const { year, month, day, hour, minute, second } = local
  return Math.round((Date.UTC(year, month, day, hour, minute, second) - at) / 60_000)
}
