/**
 * The defaults and limits of the whole system, and validators for names, text and numbers. Each validator throws an
 * error that names the field and the limit. Durations and instants are parsed in `../time/`.
 */
import { types } from 'node:util'
import { HoldfastError, invalidArgument } from '../errors.ts'
import { unknownOptionHint } from './foreign-names.ts'
import { withoutBraces } from './hash-tag.ts'

export const LIMITS = {
  /** The shortest poll interval. With 0, an idle worker would keep the store and the process busy. */
  pauseMs: 50,
  payloadBytes: 16 * 1024 * 1024,
  /** A value that arrives over HTTP. */
  bodyBytes: 1024 * 1024,
  nameChars: 128,
  idempotencyKeyChars: 512,
  concurrencyKeyBytes: 256,
  labelChars: 200,
  metadataBytes: 16 * 1024,
  priority: 2 ** 31 - 1,
  attempts: 10_000,
  /** The longest duration: 100 years. */
  durationMs: 100 * 365 * 86_400_000,
  concurrency: 10_000,
  prefetch: 1_000,
  listLimit: 500,
  keepLogs: 1_000,
  enqueueBatch: 10_000,
  /** The pending timers of one entity. */
  entityTimers: 1_000,
  /** The running promises of one machine. */
  entityTasks: 1_000,
  /** The messages that one handler of an entity sends. */
  entitySends: 1_000,
  keepCount: 1_000_000,
  /** The maximum value of each limit in a queue policy. */
  queuePolicy: 1_000_000,
  /** The longest period of a rate limit. */
  ratePeriodMs: 30 * 86_400_000,
} as const

export const DEFAULTS = {
  queue: 'default',
  namespace: 'default',
  concurrency: 6,
  leaseMs: 30_000,
  /**
   * The lease of a topic worker. It is short because a crashed worker blocks its partitions until the lease expires.
   */
  topicLeaseMs: 10_000,
  /** How long the event loop may be blocked before the worker stops renewing its leases. */
  maxBlockedMs: 60_000,
  attempts: 7,
  retryBaseMs: 2_000,
  retryCapMs: 900_000,
  retryJitter: 0.2,
  maxCrashes: 3,
  keepCompletedMs: 7 * 86_400_000,
  cancelledRetentionMs: 7 * 86_400_000,
  pollMs: 1_000,
  reapMs: 5_000,
  /** The reap interval of a topic worker. With `topicLeaseMs`, it keeps recovery from a crash under 15 s. */
  topicReapMs: 2_500,
  maintainMs: 60_000,
  killGraceMs: 2_000,
  /** How long a killed thread or process has to exit before its slot counts as lost. */
  lostAfterMs: 1_000,
  /**
   * How long a previously responsive handler process has to accept its next job. It accepts immediately unless a
   * handler left it busy or unresponsive.
   */
  takeDeadlineMs: 5_000,
  /** The interval between worker heartbeats. */
  heartbeatMs: 5_000,
  /** A worker counts as dead after this long without a heartbeat, measured on the store's clock. */
  workerLiveMs: 15_000,
  /** A worker loses its topic partitions after this long without a heartbeat. This tolerates one late heartbeat. */
  ownerSilentMs: 9_500,
  /** A worker is removed from the registry after this long without a heartbeat. */
  workerForgetMs: 300_000,
  workerListMax: 1_000,
  /** How long jobs wait for a worker that has a handler for their type. */
  unknownTypeMs: 86_400_000,
  /** The `unknownTypeMs` wait restarts after this long without a check, because all workers may have been down. */
  unknownTypeGapMs: 600_000,
  /** The timeout of one store call. */
  callDeadlineMs: 10_000,
  /** The longest time that `health()` waits for the store. */
  healthDeadlineMs: 2_000,
  prefetch: 200,
  stopDeadlineMs: 30_000,
  /** After its stop deadline, a worker gives up on a store that has not responded for this long. */
  stopSilenceMs: 400,
  /** The wait before the next try for a job or queue that the store skipped as unavailable. */
  unavailableRetryMs: 200,
  closeDeadlineMs: 5_000,
  listLimit: 100,
  /** The number of log lines that are retained per job. */
  keepLogs: 100,
} as const

const NAME = /^[A-Za-z0-9_.-]+$/

/** Validates a queue or namespace name: 1 to 128 characters of `A-Z a-z 0-9 _ . -`. Throws INVALID_NAME. */
export function parseName(value: unknown, field: string): string {
  if (typeof value === 'string' && value.length <= LIMITS.nameChars && NAME.test(value)) return value
  throw new HoldfastError(
    'INVALID_NAME',
    `${field}: expected text of 1 to ${LIMITS.nameChars} characters of A-Z a-z 0-9 _ . -; got ${show(value)}`,
    { details: { field, limit: LIMITS.nameChars } },
  )
}

/** Returns the stored name of a queue. Throws INVALID_NAME. */
export const parseQueueName = (value: unknown, field: string): string => parseName(withoutBraces(value), field)

// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is refused here
const UNSAFE_TEXT = /[\u0000-\u001f\u007f-\u009f\ud800-\udfff]/u

/** A job type: 1 to 128 printable characters without control characters or lone surrogates. */
export function parseJobType(value: unknown, field = 'type'): string {
  if (isText(value, LIMITS.nameChars)) return value
  throw new HoldfastError(
    'INVALID_NAME',
    `${field}: expected text of 1 to ${LIMITS.nameChars} printable characters; got ${show(value)}`,
    { details: { field, limit: LIMITS.nameChars } },
  )
}

/** Returns true for text that every store accepts as a key or trace id: 1 to `limit` printable characters. */
export const isText = (value: unknown, limit: number): value is string =>
  typeof value === 'string' && value.length > 0 && value.length <= limit && !UNSAFE_TEXT.test(value)

export function parseText(value: unknown, field: string, limit: number): string {
  if (isText(value, limit)) return value
  throw invalidArgument(field, `expected text of 1 to ${limit} printable characters; got ${show(value)}`, { limit })
}

/** Like `parseText`, but also limits the text to `limit` bytes of UTF-8. */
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

const formatNames = (known: ReadonlySet<string>): string => [...known].sort().join(', ')

/** Throws unless `options` is an object with only known keys, so that a misspelled option is never silently ignored. */
export function refuseUnknown(options: unknown, known: ReadonlySet<string>, field: string): void {
  if (typeof options !== 'object' || options === null)
    throw invalidArgument(field, `expected an object; valid options: ${formatNames(known)}`)
  refuseUnknownKeys(Object.keys(options), known, field)
}

export function refuseUnknownKeys(keys: Iterable<string>, known: ReadonlySet<string>, field: string): void {
  for (const key of keys) {
    if (known.has(key)) continue
    throw invalidArgument(
      `${field}.${key}`,
      `unknown option; ${unknownOptionHint(key, known, field)}valid options: ${formatNames(known)}`,
    )
  }
}

/** Parses an optional boolean, which defaults to false. Throws INVALID_ARGUMENT naming `field`. */
export function parseFlag(value: unknown, field: string): boolean {
  if (value === undefined || typeof value === 'boolean') return value === true
  throw invalidArgument(field, `expected true or false; got ${show(value)}`)
}

/** Formats a value briefly for an error message. It never includes a whole payload. */
export function show(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value)
  if (value === null || value === undefined || typeof value === 'number' || typeof value === 'boolean')
    return String(value)
  if (typeof value === 'bigint') return `${value}n`
  if (types.isDate(value)) return Number.isNaN(value.getTime()) ? 'an invalid Date' : value.toISOString()
  if (Array.isArray(value)) return 'an array'
  if (types.isPromise(value)) return 'a promise (missing await?)'
  return typeof value === 'function' ? 'a function' : `a value of type ${typeof value}`
}

export function parseChoice<T extends string>(value: T, field: string, allowed: readonly T[]): T {
  if (allowed.includes(value)) return value
  throw invalidArgument(field, `expected one of ${allowed.join(', ')}; got ${show(value)}`)
}
