/**
 * Parses durations for all options: milliseconds, text such as `30s` or `1 hour 30 minutes`, ISO 8601 such as `PT5M`,
 * and the duration objects of date libraries.
 */

import { HoldfastError, invalidArgument } from '../errors.ts'
import { LIMITS, show } from '../options/config.ts'
import { unwrapToJson } from './instant.ts'

type Unit =
  | ('ms' | 'msec' | 'msecs' | 'millisecond' | 'milliseconds')
  | ('s' | 'sec' | 'secs' | 'second' | 'seconds')
  | ('m' | 'min' | 'mins' | 'minute' | 'minutes')
  | ('h' | 'hr' | 'hrs' | 'hour' | 'hours')
  | ('d' | 'day' | 'days' | 'w' | 'week' | 'weeks')

type Part = `${number}${Unit}` | `${number} ${Unit}`

/** A number of milliseconds, or text: `250ms`, `30s`, `5 minutes`, `1h30m`, `2 days`, `1w`, or ISO 8601 such as `PT5M`. */
export type Duration = number | Part | `${Part} ${string}` | `${Part}${number}${string}` | `P${string}`

/** The units in the order that they must appear in a text. Months and years are omitted because their length varies. */
const UNITS = [
  { names: 'w|weeks?', ms: 604_800_000 },
  { names: 'd|days?', ms: 86_400_000 },
  { names: 'h|hrs?|hours?', ms: 3_600_000 },
  { names: 'm|mins?|minutes?', ms: 60_000 },
  { names: 's|secs?|seconds?', ms: 1_000 },
  { names: 'ms|msecs?|milliseconds?', ms: 1 },
] as const

const COUNT = String.raw`(\d+(?:\.\d+)?|\.\d+)`
const PARTS = UNITS.map(({ names }) => String.raw`(?:${COUNT}\s*(?:${names})\s*)?`)
const HUMAN_READABLE = new RegExp(String.raw`^\s*${PARTS.join('')}$`, 'i')
const ISO = new RegExp(`^P(?:${COUNT}W)?(?:${COUNT}D)?(?:T(?:${COUNT}H)?(?:${COUNT}M)?(?:${COUNT}S)?)?$`, 'i')
/** A capital M is rejected because some libraries use it for months. */
const CAPITAL_M = /^[\d.\s]+M\s*$/
/** Matches a comma or "and" only between a unit and the next number, so that `1,5h` stays invalid. */
const SEPARATOR = /(?<=[a-z])(?:,\s*(?:and\s+)?|\s+and\s+)(?=\.?\d)/gi
const WITHOUT_UNIT = /^\d{1,16}(?:\.\d{1,16})?$/

/** Returns NaN if the text is not a duration. */
function parseDurationText(text: string): number {
  const match = CAPITAL_M.test(text) ? null : (ISO.exec(text) ?? HUMAN_READABLE.exec(text.replace(SEPARATOR, ' ')))
  const counts = match?.slice(1) ?? []
  if (counts.every((count) => count === undefined)) return Number.NaN
  return counts.reduce((sum, count, index) => sum + Number(count ?? 0) * (UNITS[index]?.ms ?? 0), 0)
}

/** The durations that an option accepts. The defaults are 0 and 100 years. */
interface DurationRange {
  readonly minMs?: number
  readonly maxMs?: number
}

const FULL_RANGE: DurationRange = {}

/**
 * Parses a duration into milliseconds, from 0 to 100 years. If the value is invalid, throws INVALID_DURATION with
 * `field` in the message. If your setting also accepts a word such as `forever`, pass that word as `keyword` so that
 * the error message mentions it.
 */
export function parseDuration(value: unknown, field = 'duration', keyword?: string): number {
  return parseSpan(value, field, FULL_RANGE, keyword)
}

/** Like `parseDuration`, but returns null for a number, and for any text or object that does not spell a duration. */
export function tryParseDurationText(value: unknown, field: string): number | null {
  const text = unwrapToJson(value)
  return typeof text === 'string' && !Number.isNaN(parseDurationText(text)) ? parseDuration(text, field) : null
}

const LIMIT_UNITS = [
  ['year', 365 * 86_400_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['second', 1_000],
] as const

/** Shows a limit in the largest unit that fits, rounded down. */
function showLimit(limitMs: number): string {
  const unit = LIMIT_UNITS.find(([, unitMs]) => limitMs >= unitMs)
  if (unit === undefined) return `${limitMs} ms`
  const count = Math.floor(limitMs / unit[1])
  return `${count} ${unit[0]}${count === 1 ? '' : 's'}`
}

/** Like `parseDuration`, but the error message names a narrower range. The caller enforces that range. */
export function parseSpan(value: unknown, field: string, range: DurationRange, keyword?: string): number {
  const rawValue = unwrapToJson(value)
  const ms = typeof rawValue === 'string' ? parseDurationText(rawValue) : rawValue
  // A positive duration never rounds down to 0, which some options read as "no limit".
  if (typeof ms === 'number' && ms >= 0 && ms <= LIMITS.durationMs) return Math.round(ms) || Math.ceil(ms)
  const { minMs = 0, maxMs: limitMs = LIMITS.durationMs } = range
  const digits = typeof rawValue === 'string' ? rawValue.trim() : ''
  const expected = WITHOUT_UNIT.test(digits)
    ? `a unit, such as '${digits}s' or '${digits}ms'`
    : `a duration from ${showLimit(minMs)} to ${showLimit(limitMs)}, as milliseconds or as text in weeks, days, hours, minutes, seconds or ms such as '30s', '5 minutes' or '1h30m'`
  throw new HoldfastError(
    'INVALID_DURATION',
    `${field}: expected ${expected}${keyword === undefined ? '' : `, or '${keyword}'`}; got ${show(rawValue)}`,
    { details: { field, limitMs } },
  )
}

/** Parses an attempt timeout. Returns null for 0, which means no timeout. Throws INVALID_DURATION naming `field`. */
export const parseTimeout = (value: unknown, field: string): number | null => parseDuration(value, field) || null

const LEASE_MS_MIN = 100

/** Parses a lease duration of at least 100 ms. Throws INVALID_DURATION or INVALID_ARGUMENT naming `field`. */
export function parseLease(value: unknown, field: string): number {
  const leaseMs = parseSpan(value, field, { minMs: LEASE_MS_MIN })
  if (leaseMs >= LEASE_MS_MIN) return leaseMs
  throw invalidArgument(field, `expected at least ${LEASE_MS_MIN} ms`, { min: LEASE_MS_MIN })
}
