/** The errors that a handler throws to run its job again later, without failing and without using an attempt. */
import { types } from 'node:util'
import { systemClock } from './clock.ts'
import { shareIdentity } from './error-identity.ts'
import { causeOf, invalidArgument } from './errors.ts'
import type { SnoozeScope } from './job.ts'
import { show } from './options/config.ts'
import type { Unset } from './options/unset.ts'
import { parseDuration } from './time/duration.ts'
import { retryDelay } from './time/retry-delay.ts'

/** The pause after a response that has no usable `Retry-After` header. */
const DEFAULT_PAUSE = '30s'

export const PAUSE_REASON = 'a handler threw RateLimited'
/** Starts the message of a `RateLimited` from `holdfast/ai`. The reason of its pause includes that message. */
export const PROVIDER_LIMIT = 'the provider responded with 429: '

/** Returns the delay in the form that `retryDelay` parses, or null if it is invalid. */
function validDelay(delay: number | string | Date | null | undefined): number | string | null {
  const value = types.isDate(delay) ? delay.toJSON() : (delay ?? null)
  return retryDelay(value, systemClock) === undefined ? null : value
}

/**
 * Throw this from a handler to run the job again after `delay`, which is a duration or a Date. The job does not fail
 * and uses no attempt. Its deadline still applies. An invalid delay throws `INVALID_DURATION`.
 */
export class Snooze extends Error {
  static {
    shareIdentity(Snooze, 'Snooze')
  }

  /** The delay, as a duration or an ISO 8601 time. */
  readonly delay: number | string
  /**
   * Specifies whether the job, its concurrency key or its queue waits. The worker also uses this field to recognize the
   * error when it comes from another copy of the package.
   */
  readonly snoozeScope: SnoozeScope = 'job'

  constructor(
    delay: number | string | Date,
    options: { readonly message?: string | Unset; readonly cause?: unknown } = {},
  ) {
    const parsedDelay = validDelay(delay) ?? parseDuration(delay, 'delay')
    super(options.message ?? `snoozed: ${parsedDelay}`, causeOf(options))
    this.name = 'Snooze'
    this.delay = parsedDelay
  }
}

/**
 * Throw this from a handler when an external service is down or has reached its rate limit. Holdfast pauses the job's
 * concurrency key on all workers, and returns the job to its queue. The job does not fail and uses no attempt. The whole
 * queue is paused if the job has no key, if it is in a topic, or if `scope` is `'queue'`.
 *
 * `retryAfter` is a duration, a Date, or the raw value of a `Retry-After` header (seconds or a date). If `retryAfter`
 * is null or invalid, the pause lasts 30 seconds. If `retryAfter` is zero or in the past, the pause lasts one second.
 */
export class RateLimited extends Error {
  static {
    shareIdentity(RateLimited, 'RateLimited')
  }

  /** The length of the pause, as a duration, a time or a header value. */
  readonly delay: number | string
  /**
   * Specifies whether the job, its concurrency key or its queue waits. The worker also uses this field to recognize the
   * error when it comes from another copy of the package.
   */
  readonly snoozeScope: SnoozeScope

  constructor(
    retryAfter?: number | string | Date | null,
    options: {
      readonly scope?: 'key' | 'queue' | Unset
      readonly message?: string | Unset
      readonly cause?: unknown
    } = {},
  ) {
    const { scope = 'key' } = options
    if (scope !== 'key' && scope !== 'queue')
      throw invalidArgument('scope', `expected 'key' or 'queue', got ${show(scope)}`)
    // The header comes from another service, so an invalid value must not fail the job.
    const delay = validDelay(retryAfter) ?? DEFAULT_PAUSE
    super(options.message ?? `rate limited: retry after ${delay}`, causeOf(options))
    this.name = 'RateLimited'
    this.delay = delay
    this.snoozeScope = scope
  }
}
