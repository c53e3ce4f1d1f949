/**
 * Reading points in time: a Date of any realm, ISO text with a zone, epoch milliseconds or seconds, and the instants of libraries for dates
 * (Temporal, Luxon, Day.js, Moment), none of which is imported.
 */
import { types } from 'node:util'
import { HoldfastError } from '../errors.ts'
import { show } from '../options/config.ts'

/** A Date, an ISO 8601 string with a zone, or epoch milliseconds. */
export type Instant = Date | string | number

/** An instant of Temporal, Luxon, Day.js or Moment: whatever writes itself as ISO 8601. */
export interface LibraryInstant {
  toJSON(): string | null
}

/** An object that writes itself as text, as those of libraries for dates do in ISO 8601, is that text; all else is itself. */
export function writtenForm(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || types.isDate(value)) return value
  try {
    const text: unknown = 'toJSON' in value && typeof value.toJSON === 'function' ? value.toJSON() : undefined
    return typeof text === 'string' ? text : value
  } catch {
    // Day.js throws where it has no valid date.
    return value
  }
}

const ZONED_ISO = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[+-]\d{2}:?\d{2})$/
/** What Temporal puts behind the offset. */
const ZONE_NAME = /\[[^\]]*\]$/
const INSTANT_MAX_MS = 8.64e15

/** The platform reads 31 February as 3 March; that is somebody's mistake, not an instant. */
function isOnCalendar(isoText: string): boolean {
  const day = isoText.slice(0, 10)
  const ms = Date.parse(`${day}T00:00:00Z`)
  return !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(day)
}

function readText(text: string): number {
  const iso = text.replace(ZONE_NAME, '')
  return ZONED_ISO.test(iso) && isOnCalendar(iso) ? Date.parse(iso) : Number.NaN
}

/**
 * Epoch seconds, as tokens and other languages have them, lie here from 2001 to 2286; as milliseconds these are days of early 1970, which
 * no job can mean.
 */
const isInSeconds = (epoch: number): boolean => epoch >= 1e9 && epoch < 1e10

function toMs(value: unknown): unknown {
  if (types.isDate(value)) return Date.prototype.getTime.call(value)
  const written = writtenForm(value)
  if (typeof written === 'string') return readText(written)
  return typeof written === 'number' && isInSeconds(written) ? written * 1_000 : written
}

/** Epoch milliseconds of an instant. Throws INVALID_INSTANT naming `field`. */
export function parseInstant(value: unknown, field: string): number {
  const ms = toMs(value)
  if (typeof ms === 'number' && Math.abs(ms) <= INSTANT_MAX_MS) return Math.round(ms)
  throw new HoldfastError(
    'INVALID_INSTANT',
    `${field}: expected a valid Date, an ISO string with a zone such as '2030-01-31T09:00:00Z', or epoch milliseconds; got ${show(writtenForm(value))}`,
    { details: { field } },
  )
}

/**
 * When a job may run; null: now, which whatever lies behind `nowMs` means too. A time long ago would put it before what has waited since.
 * Throws INVALID_INSTANT naming `field`.
 */
export function parseRunAt(value: unknown, field: string, nowMs: number): number | null {
  const ms = parseInstant(value, field)
  return ms > nowMs ? ms : null
}
