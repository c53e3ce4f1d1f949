/**
 * Reading what users write: names, text and numbers, each checked once with one clear error that names the field and the limit; durations
 * and instants have files of their own. Pure; defaults and limits of the whole system are here.
 */
import { types } from 'node:util'
import { HoldfastError, invalidArgument } from '../errors.ts'
import { insteadOf } from './foreign-names.ts'

export const LIMITS = {
  /** The shortest pause between two looks at a store that has nothing: 0 would keep it, and the process, busy with nothing. */
  pauseMs: 50,
  payloadBytes: 1024 * 1024,
  nameChars: 128,
  idempotencyKeyChars: 512,
  concurrencyKeyBytes: 256,
  metadataBytes: 16 * 1024,
  priority: 2 ** 31 - 1,
  attempts: 10_000,
  /** The longest duration and the latest instant: 8.64e15 ms is where `Date` ends. */
  durationMs: 100 * 365 * 86_400_000,
  concurrency: 10_000,
  prefetch: 1_000,
  listLimit: 500,
  keepLogs: 1_000,
  enqueueBatch: 10_000,
  keepCount: 1_000_000,
  /** Of each limit of a queue. */
  queuePolicy: 1_000_000,
  /** The longest period of a rate. */
  ratePeriodMs: 30 * 86_400_000,
} as const

export const DEFAULTS = {
  queue: 'default',
  namespace: 'default',
  concurrency: 6,
  leaseMs: 30_000,
  /** Of a worker that takes a topic: what stands behind a job there waits until the lease of a worker that died has run out. */
  topicLeaseMs: 10_000,
  /** How long a main loop may stand still before its leases are given up. */
  maxBlockedMs: 60_000,
  attempts: 7,
  retryBaseMs: 2_000,
  retryCapMs: 900_000,
  retryJitter: 0.2,
  maxCrashes: 3,
  keepCompletedMs: 7 * 86_400_000,
  keepCancelledMs: 7 * 86_400_000,
  pollMs: 1_000,
  reapMs: 5_000,
  /** Of a worker that takes a topic: with its lease and a little for the rest that makes less than 15 s. */
  topicReapMs: 2_500,
  maintainMs: 60_000,
  killGraceMs: 2_000,
  /** What a thread or process gets to end when it is ended by force, before its slot counts as lost. */
  lostAfterMs: 1_000,
  /** What a process that was heard of before gets to take its next job. It does at once, unless a handler has left it busy or deaf. */
  takeDeadlineMs: 5_000,
  /** A worker says this often that it is there; */
  heartbeatMs: 5_000,
  /** … counts as gone when it has not for so long, by the store's clock; */
  workerLiveMs: 15_000,
  /** … wins no partition of a topic when it has not for so long, a beat being lost now and then; */
  ownerSilentMs: 9_500,
  /** … and is forgotten after this. */
  workerForgetMs: 300_000,
  workerListMax: 1_000,
  /** How long jobs wait for a worker that knows their type; */
  unknownTypeMs: 86_400_000,
  /** … which begins anew when nobody has looked for so long: all workers may have been down. */
  unknownTypeGapMs: 600_000,
  callDeadlineMs: 10_000,
  /** Longest that `health()` waits for the store. */
  healthDeadlineMs: 2_000,
  prefetch: 200,
  stopDeadlineMs: 30_000,
  /** Silence of the store after which a worker past its deadline stops without it. */
  stopSilenceMs: 400,
  closeDeadlineMs: 5_000,
  listLimit: 100,
  keepLogs: 100,
} as const

const NAME = /^[A-Za-z0-9_.-]+$/

/** A queue or namespace: 1 to 128 of `A-Z a-z 0-9 _ . -`. Throws INVALID_NAME naming `field`. */
export function parseName(value: unknown, field: string): string {
  if (typeof value === 'string' && value.length <= LIMITS.nameChars && NAME.test(value)) return value
  throw new HoldfastError(
    'INVALID_NAME',
    `${field}: expected text of 1 to ${LIMITS.nameChars} characters of A-Z a-z 0-9 _ . -; got ${show(value)}`,
    { details: { field, limit: LIMITS.nameChars } },
  )
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is refused here
const UNSAFE_TEXT = /[\u0000-\u001f\u007f-\u009f\ud800-\udfff]/u

/** A job type: 1 to 128 printable characters without control characters or lone surrogates. */
export function parseJobType(value: unknown, field = 'type'): string {
  if (typeof value === 'string' && value.length > 0 && value.length <= LIMITS.nameChars && !UNSAFE_TEXT.test(value)) {
    return value
  }
  throw new HoldfastError(
    'INVALID_NAME',
    `${field}: expected text of 1 to ${LIMITS.nameChars} printable characters; got ${show(value)}`,
    {
      details: { field, limit: LIMITS.nameChars },
    },
  )
}

/** What every store can keep as a key or trace id: 1 to `limit` printable characters. */
export const isText = (value: unknown, limit: number): value is string =>
  typeof value === 'string' && value.length > 0 && value.length <= limit && !UNSAFE_TEXT.test(value)

export function parseText(value: unknown, field: string, limit: number): string {
  if (isText(value, limit)) return value
  throw invalidArgument(field, `expected text of 1 to ${limit} printable characters; got ${show(value)}`, { limit })
}

/** Text as `parseText` takes it, and no longer than `limit` bytes of UTF-8. */
export function parseShortText(value: unknown, field: string, limit: number): string {
  const text = parseText(value, field, limit)
  if (new TextEncoder().encode(text).length <= limit) return text
  throw invalidArgument(field, `expected at most ${limit} bytes of UTF-8; got ${show(value)}`, { limit })
}

/** A whole number between `min` and `max`. Throws INVALID_ARGUMENT naming `field`. */
export function parseInteger(value: unknown, field: string, min: number, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value
  throw invalidArgument(field, `expected a whole number from ${min} to ${max}; got ${show(value)}`, { min, max })
}

/** A number between `min` and `max`. Throws INVALID_ARGUMENT naming `field`. */
export function parseNumber(value: unknown, field: string, min: number, max: number): number {
  if (typeof value === 'number' && value >= min && value <= max) return value
  throw invalidArgument(field, `expected a number from ${min} to ${max}; got ${show(value)}`, { min, max })
}

const namesOf = (known: ReadonlySet<string>): string => [...known].sort().join(', ')

/** Refuses what is no object, and option names that are not known: a misspelt option is an error and not silence. */
export function refuseUnknown(options: unknown, known: ReadonlySet<string>, field: string): void {
  if (typeof options !== 'object' || options === null)
    throw invalidArgument(field, `expected an object; known are ${namesOf(known)}`)
  for (const key of Object.keys(options)) {
    if (known.has(key)) continue
    throw invalidArgument(`${field}.${key}`, `unknown option; ${insteadOf(key, known)}known are ${namesOf(known)}`)
  }
}

/** False when it is not given. Throws INVALID_ARGUMENT naming `field`. */
export function parseFlag(value: unknown, field: string): boolean {
  if (value === undefined || typeof value === 'boolean') return value === true
  throw invalidArgument(field, `expected true or false; got ${show(value)}`)
}

/** A short, safe picture of a value for an error message; never a whole payload. */
export function show(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value)
  if (value === null || value === undefined || typeof value === 'number' || typeof value === 'boolean')
    return String(value)
  if (typeof value === 'bigint') return `${value}n`
  if (types.isDate(value)) return Number.isNaN(value.getTime()) ? 'an invalid Date' : value.toISOString()
  if (Array.isArray(value)) return 'an array'
  if (types.isPromise(value)) return 'a promise, which has to be awaited'
  return typeof value === 'function' ? 'a function' : `a value of type ${typeof value}`
}
