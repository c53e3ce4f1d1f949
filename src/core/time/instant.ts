/**
 * Parses points in time: a Date from any realm, an ISO string with a time zone, epoch milliseconds or seconds, and the
 * objects of date libraries (Temporal, Luxon, Day.js, Moment). None of those libraries is imported.
 */
import { types } from 'node:util'
import { HoldfastError } from '../errors.ts'
import { show } from '../options/config.ts'

/** A Date, an ISO 8601 string with a zone, or epoch milliseconds. */
export type Instant = Date | string | number

/** A Temporal, Luxon, Day.js or Moment instant, or any other object whose `toJSON` returns ISO 8601. */
export interface LibraryInstant {
  toJSON(): string | null
}

/**
 * Returns the result of `toJSON` if it is a string, as it is for date libraries. Other values are returned unchanged.
 */
export function unwrapToJson(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || types.isDate(value)) return value
  try {
    const text: unknown = 'toJSON' in value && typeof value.toJSON === 'function' ? value.toJSON() : undefined
    return typeof text === 'string' ? text : value
  } catch {
    // Day.js throws for an invalid date.
    return value
  }
}

const ZONED_ISO = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[+-]\d{2}:?\d{2})$/
/** The bracketed zone name that Temporal appends to the offset. */
const ZONE_NAME = /\[[^\]]*\]$/
const INSTANT_MAX_MS = 8.64e15

/** Rejects dates such as 31 February, which `Date.parse` would silently read as 3 March. */
function isOnCalendar(isoText: string): boolean {
  const day = isoText.slice(0, 10)
  const ms = Date.parse(`${day}T00:00:00Z`)
  return !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(day)
}

function parseIsoText(text: string): number {
  const iso = text.replace(ZONE_NAME, '')
  return ZONED_ISO.test(iso) && isOnCalendar(iso) ? Date.parse(iso) : Number.NaN
}

/**
 * Numbers in this range are epoch seconds between 2001 and 2286, as used by JWTs and other languages. As milliseconds
 * they would fall in early 1970, which is never the intended time of a job.
 */
const isInSeconds = (epoch: number): boolean => epoch >= 1e9 && epoch < 1e10

function toMs(value: unknown): unknown {
  if (types.isDate(value)) return Date.prototype.getTime.call(value)
  const rawValue = unwrapToJson(value)
  if (typeof rawValue === 'string') return parseIsoText(rawValue)
  return typeof rawValue === 'number' && isInSeconds(rawValue) ? rawValue * 1_000 : rawValue
}

/** Parses an instant into epoch milliseconds. Throws INVALID_INSTANT naming `field`. */
export function parseInstant(value: unknown, field: string): number {
  const ms = toMs(value)
  if (typeof ms === 'number' && Math.abs(ms) <= INSTANT_MAX_MS) return Math.round(ms)
  throw new HoldfastError(
    'INVALID_INSTANT',
    `${field}: expected a valid Date, an ISO string with a zone such as '2030-01-31T09:00:00Z', or epoch milliseconds; got ${show(unwrapToJson(value))}`,
    { details: { field } },
  )
}

/**
 * Parses the time at which a job may run. Returns null, meaning now, for a time that is not after `nowMs`: a time in
 * the past would let the job overtake jobs that are already queued. Throws INVALID_INSTANT naming `field`.
 */
export function parseRunAt(value: unknown, field: string, nowMs: number): number | null {
  const ms = parseInstant(value, field)
  return ms > nowMs ? ms : null
}
