/**
 * The error class of the public API and its table of codes. The types and `docs/reference/errors.md` are derived from the table.
 * Driver and platform errors reach the user only as the `cause` of a `HoldfastError`.
 */
import { types } from 'node:util'
import { shareIdentity } from './error-identity.ts'
import type { Unset } from './options/unset.ts'

export type ErrorCategory = 'caller' | 'conflict' | 'lost' | 'unavailable' | 'handler' | 'internal'

interface ErrorRule {
  readonly category: ErrorCategory
  readonly retryable: boolean
  readonly meaning: string
}

const rule = (category: ErrorCategory, retryable: boolean, meaning: string) => ({ category, retryable, meaning })

/** Maps each code that the API throws to its `category`, `retryable` and `meaning`. See `docs/reference/errors.md`. */
export const ERROR_CODES = {
  INVALID_ARGUMENT: rule('caller', false, 'An option or argument is invalid. `details.field` names it.'),
  INVALID_URL: rule('caller', false, 'The store URL has an unknown scheme or is malformed.'),
  INVALID_DURATION: rule(
    'caller',
    false,
    'A duration is neither a number of milliseconds nor text such as `30s` or `5 minutes`.',
  ),
  INVALID_INSTANT: rule('caller', false, 'A time is not a Date, a zoned ISO string or epoch milliseconds.'),
  INVALID_NAME: rule('caller', false, 'A queue, job type or namespace has an invalid length or character.'),
  INVALID_PAYLOAD: rule('caller', false, 'A value cannot be serialized. `details.path` locates the invalid part.'),
  PAYLOAD_TOO_LARGE: rule('caller', false, 'The encoded value is larger than the limit.'),
  VALIDATION_FAILED: rule('caller', false, 'The input does not match the schema of the job definition.'),
  DUPLICATE_HANDLER: rule('caller', false, 'Two handlers were registered for the same job type and queue.'),
  HANDLER_MODULE_INVALID: rule(
    'caller',
    false,
    'A handler module is missing, fails to load or does not export a default function.',
  ),
  UNSUPPORTED: rule('caller', false, 'The store does not support this operation. See `hf.capabilities`.'),
  CAPABILITY_MISSING: rule('caller', false, 'The store lacks a capability that was passed to `require`.'),
  DEPENDENCY_MISSING: rule(
    'caller',
    false,
    'A package that the store or handler threads need is missing or incompatible, or a bundle lacks the `holdfast/worker` entry point.',
  ),
  TIMERS_REPLACED: rule(
    'caller',
    false,
    'Fake timers, such as `vi.useFakeTimers()`, were installed before Holdfast was imported.',
  ),
  ENQUEUE_RATE_EXCEEDED: rule(
    'unavailable',
    true,
    'The enqueue rate limit of the queue was reached and nothing was stored. Retry after `details.retryAfterMs`.',
  ),
  LIMIT_TIMEOUT: rule(
    'unavailable',
    true,
    'The wait of `hf.take()` would exceed its timeout, and nothing was taken. Retry after `details.retryAfterMs`.',
  ),
  FORBIDDEN: rule('caller', false, 'The dashboard user is not authorized for this view or action.'),
  JOB_NOT_FOUND: rule('caller', false, 'No job has this id.'),
  SCHEDULE_NOT_FOUND: rule('caller', false, 'No schedule has this id.'),
  INVALID_STATE: rule(
    'conflict',
    false,
    'The operation is not allowed in the current state of the job, or `list` was called with an unknown state.',
  ),
  IDEMPOTENCY_KEY_CONFLICT: rule(
    'conflict',
    false,
    'A job of another type, or another type of message to the entity, holds the idempotency key. `details.jobId` names it.',
  ),
  JOB_DEAD: rule('handler', false, 'Thrown by `result()`: the job was dead-lettered.'),
  JOB_CANCELLED: rule(
    'handler',
    false,
    'Thrown by `result()`: the job was cancelled. Also the abort reason when cancellation is requested.',
  ),
  RESULT_NOT_KEPT: rule('caller', false, 'A job or its output is needed, but is not stored.'),
  RESULT_TIMEOUT: rule('unavailable', true, 'The timeout of `result()` or `actor.waitFor()` has passed.'),
  LEASE_LOST: rule('lost', false, 'The attempt lost its lease, so the store rejects its writes.'),
  BAD_STEP: rule(
    'caller',
    false,
    'A handler uses a step incorrectly. `details.reason` is `name` (invalid, or contains the current time), `name_taken`, `nested`, `unawaited`, `kind` (an earlier run used the name for another kind of call), `too_many` or `too_large` (checkpoints), `inputs` (sub-jobs have changed), `entity` (changed in a step), `agent` or `patch`.',
  ),
  BAD_EMIT: rule(
    'caller',
    false,
    'A value of `ctx.emit` cannot be serialized or exceeds a size limit. The job is dead-lettered.',
  ),
  STEP_FAILED: rule('handler', false, 'A step with a retry policy has failed for good. `cause` is its last failure.'),
  INVOKE_FAILED: rule('handler', false, 'A sub-job was dead-lettered, cancelled or removed. `cause` is its failure.'),
  ASK_CYCLE: rule(
    'handler',
    false,
    '`ctx.ask` would wait for an entity that waits for the calling job. The message has no effect.',
  ),
  ENTITY_MISMATCH: rule(
    'conflict',
    false,
    'The stored state of an entity has a newer version than its definition, cannot be migrated, or does not match the schema.',
  ),
  UNKNOWN_MESSAGE_TYPE: rule('handler', true, 'The worker has no handler for this message type of the entity.'),
  SIGNALS_FULL: rule('unavailable', true, 'The job has reached its limit of unconsumed signals.'),
  SUSPENDED: rule('handler', true, 'Abort reason: the job was suspended to sleep or wait, and resumes later.'),
  TIMEOUT: rule('handler', true, 'Abort reason: the attempt or step exceeded its timeout.'),
  DEADLINE_EXCEEDED: rule('handler', false, 'Abort reason: the deadline of the job has passed.'),
  SHUTTING_DOWN: rule('unavailable', true, 'Abort reason: the worker is stopping and releases the job.'),
  STORE_UNAVAILABLE: rule('unavailable', true, 'The store cannot be reached or cannot be opened.'),
  STORE_TIMEOUT: rule('unavailable', true, 'The store did not respond in time. The call may have been applied.'),
  STORE_BUSY: rule(
    'unavailable',
    true,
    'The call timed out waiting for a lock and changed nothing. The message explains how to find the lock holder.',
  ),
  STORE_FULL: rule('unavailable', true, 'The store is out of space. The call wrote nothing.'),
  STORE_READONLY: rule('unavailable', false, 'The store is read-only.'),
  STORE_CORRUPT: rule('internal', false, 'The store contains damaged data, or data that Holdfast did not write.'),
  VALUE_UNREADABLE: rule(
    'caller',
    false,
    'This process lacks the codec, key or blob store of a stored value, or the value was modified, or its blob is missing. See `details.reason`.',
  ),
  BLOB_UNAVAILABLE: rule('unavailable', true, 'The blob store failed or is too slow. The call changed nothing.'),
  STORE_SCHEMA_TOO_NEW: rule('caller', false, 'A newer release migrated the store. Upgrade Holdfast to write to it.'),
  STORE_MOVED: rule('caller', false, '`holdfast move` has closed the store to writes. Connect to the new store.'),
  STORE_DENIED: rule('caller', false, 'The store rejected the credentials, or denied access to a command or key.'),
  OVERLOADED: rule('unavailable', true, 'An internal buffer of this process is full. Retry later.'),
  CLOSED: rule('caller', false, 'The client or worker was closed.'),
  INTERNAL: rule('internal', false, 'An internal invariant was violated. Please report this bug.'),
} as const satisfies Record<string, ErrorRule>

export type ErrorCode = keyof typeof ERROR_CODES

const BRAND = 'holdfast.error/1'

export interface HoldfastErrorOptions {
  /** The field, limit or id that the error concerns. */
  readonly details?: Readonly<Record<string, unknown>> | Unset
  /** The underlying error. */
  readonly cause?: unknown
}

/**
 * The error that every Holdfast API throws. `code` identifies the problem (see `docs/reference/errors.md`) and
 * `category` says what kind of problem it is. `retryable` is true if the same call may succeed later. `details` names
 * the field, limit or id involved.
 */
export class HoldfastError extends Error {
  static {
    shareIdentity(HoldfastError, 'HoldfastError')
  }

  /** Identifies the problem. Codes do not change between releases. */
  readonly code: ErrorCode
  /** The kind of problem, such as `caller` for a mistake in your code or `unavailable` for a store outage. */
  readonly category: ErrorCategory
  /** True if the same call may succeed later. */
  readonly retryable: boolean
  /** Data about the problem, such as the field, limit or id involved. */
  readonly details: Readonly<Record<string, unknown>>
  /** A marker that lets `isHoldfastError()` recognize errors from another copy of the package. */
  readonly brand = BRAND

  constructor(code: ErrorCode, message: string, options: HoldfastErrorOptions = {}) {
    super(message, causeOf(options))
    this.name = 'HoldfastError'
    this.code = code
    this.category = ERROR_CODES[code].category
    this.retryable = ERROR_CODES[code].retryable
    this.details = options.details ?? {}
  }
}

/** Returns true if `error` is a HoldfastError, even if it comes from another copy of the package in this process. */
export function isHoldfastError(error: unknown): error is HoldfastError {
  return error instanceof Error && 'brand' in error && error.brand === BRAND
}

/** Throw this from a handler when a retry cannot help. The job is dead-lettered immediately. */
export class PermanentError extends Error {
  static {
    shareIdentity(PermanentError, 'PermanentError')
  }

  /** The code of the failure. Default `PERMANENT_ERROR`. */
  readonly code: string
  /** Marks the error as not retryable. */
  readonly permanent = true

  constructor(message: string, options: { readonly code?: string | Unset; readonly cause?: unknown } = {}) {
    super(message, causeOf(options))
    this.name = 'PermanentError'
    this.code = options.code ?? 'PERMANENT_ERROR'
  }
}

/**
 * Throw this from a handler to retry after `delay` instead of the retry policy's backoff. `delay` is a duration, a
 * Date, or the raw value of a `Retry-After` header (seconds or a date). If `delay` is null, the retry policy chooses
 * the delay. The attempt still counts towards `maxAttempts`. To wait without using an attempt, throw `Snooze` or
 * `RateLimited`. The default `message` is that of `cause`.
 */
export class RetryAfter extends Error {
  static {
    shareIdentity(RetryAfter, 'RetryAfter')
  }

  /** The delay before the retry. An empty string means that the retry policy chooses the delay. */
  readonly delay: number | string

  constructor(
    delay: number | string | Date | null | undefined,
    options: { readonly message?: string | Unset; readonly cause?: unknown } = {},
  ) {
    const text = types.isDate(delay) ? dateText(delay) : (delay ?? '')
    const reason = options.message === undefined ? messageIn(options.cause) : undefined
    super(options.message ?? reason ?? (text === '' ? 'retry later' : `retry after ${String(text)}`), causeOf(options))
    this.name = 'RetryAfter'
    this.delay = text
    // A message such as `VALIDATION_FAILED: …` would otherwise set the code, and with it prevent the retry.
    if (reason !== undefined)
      Object.defineProperty(this, 'code', { value: 'HANDLER_ERROR', writable: true, configurable: true })
  }
}

function messageIn(cause: unknown): string | undefined {
  const message: unknown = typeof cause === 'string' ? cause : Reflect.get(Object(cause), 'message')
  return typeof message === 'string' && message !== '' ? message : undefined
}

/** Returns the options for `Error`, which would create a `cause` property even for an undefined cause. */
export const causeOf = ({ cause }: { readonly cause?: unknown }): { readonly cause: unknown } | undefined =>
  cause === undefined ? undefined : { cause }

const dateText = (date: Date): string => (Number.isNaN(date.getTime()) ? String(date) : date.toISOString())

/** Creates the INVALID_ARGUMENT error for one invalid field. */
export function invalidArgument(
  field: string,
  problem: string,
  details: Readonly<Record<string, unknown>> = {},
): HoldfastError {
  return new HoldfastError('INVALID_ARGUMENT', `${field}: ${problem}`, { details: { field, ...details } })
}

/** Creates the INVALID_ARGUMENT error for an option of `defineJob()`. */
export function invalidJobOption(type: string, field: string, problem: string): HoldfastError {
  return invalidArgument(`defineJob('${type}').${field}`, problem, { field })
}

/** Adds the position of the invalid entry to an error of a bulk call. */
export function withEntryIndex(field: string, index: number, error: unknown): unknown {
  if (!(error instanceof HoldfastError)) return error
  const details = { ...error.details, index }
  return new HoldfastError(error.code, `${field}[${index}]: ${error.message}`, { details, cause: error })
}
