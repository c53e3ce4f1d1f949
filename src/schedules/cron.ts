/**
 * Cron expressions: which ones there are, and the ticks of one in a time zone, computed by croner. Times are epoch
 * milliseconds; no clock is read.
 */
import { Cron, CronDate } from 'croner'
import { invalidArgument } from '../core/errors.ts'
import { show } from '../core/options/config.ts'
import { normalizeCron } from './cron-dialect.ts'

export interface CronRule {
  readonly cron: string
  readonly timeZone: string
}

/** With these many fields the last is a year. */
const WITH_YEAR = 7
/** All dates that ever come come within this time: a leap day falls on each day of the week once in 28 years. */
const YEARS = { first: 2_000, last: 2_030 }

/** Returns the expression as it is stored. Throws INVALID_ARGUMENT, also when no date ever matches. */
export function parseCron(value: unknown): string {
  const text = normalizeCron(value)
  if (!ticksEver(text)) throw invalidArgument('cron', `no date ever matches ${show(text)}`)
  return text
}

function ticksEver(text: string): boolean {
  if (text.startsWith('@')) return true
  const count = text.split(' ').length
  // A search without an end in sight takes a tenth of a second (2026-12-22).
  const bounded = `${count === 5 ? '0 ' : ''}${text} ${YEARS.first}-${YEARS.last}`
  const cron = new Cron(count === WITH_YEAR ? text : bounded, { utcOffset: 0 })
  return cron.nextRun(new Date(Date.UTC(YEARS.first - 1, 11, 31))) !== null
}

/** A zone of the IANA database, such as `Europe/Berlin`. Throws INVALID_ARGUMENT. */
export function parseTimeZone(value: unknown): string {
  // Some releases of Node take offsets as well, which others on the same store would not know.
  if (typeof value === 'string' && /^[A-Za-z]/.test(value) && isZone(value)) return value
  throw invalidArgument('timeZone', `expected a time zone such as 'Europe/Berlin' or 'UTC'; got ${show(value)}`)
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
 * A time of day that the clocks skip comes when they have gone on, one that comes twice counts once; what ticks by `*` or a step goes on in
 * real time. So lists such as `0 2,14 * * *` are times of day too.
 */
const compile = ({ cron, timeZone }: CronRule): Cron =>
  new Cron(cron, { timezone: timeZone, fixedTimeRule: 'no-wildcard' })

/** The first tick after an instant; null: none follows. */
export const cronAfter = (rule: CronRule, at: number): number | null =>
  compile(rule).nextRun(new Date(at))?.getTime() ?? null

/** The last tick before an instant; null: there was none. */
export const cronBefore = (rule: CronRule, at: number): number | null =>
  compile(rule).previousRuns(1, new Date(at))[0]?.getTime() ?? null

/**
 * How many ticks lie between two of them, `max` standing for so many or more. By the offset of the zone at the second: a tenth of the work, and a
 * change of clocks between them moves ticks but makes none.
 */
export function cronBetween(
  { cron, timeZone }: CronRule,
  [first, last]: readonly [number, number],
  max: number,
): number {
  const counter = new Cron(cron, { utcOffset: offsetAt(last, timeZone) })
  let at = first
  for (let count = 0; count < max; count += 1) {
    at = counter.nextRun(new Date(at))?.getTime() ?? last
    if (at >= last) return count
  }
  return max
}

/** In minutes. */
function offsetAt(at: number, timeZone: string): number {
  const local = new CronDate(new Date(at), timeZone)
  const { year, month, day, hour, minute, second } = local
  return Math.round((Date.UTC(year, month, day, hour, minute, second) - at) / 60_000)
}
