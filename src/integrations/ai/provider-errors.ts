/** Decides what the error of a provider means for the job. */
import { snoozeScopeOf, toFailure } from '../../core/failure.ts'
import { PROVIDER_LIMIT, RateLimited } from '../../core/snooze.ts'
import { asError, causesOf, markControlError } from './errors.ts'

/** The codes and types that no retry can change. In version 6, an error inside a stream has nothing else. */
const FINAL_CODE =
  /^(?:insufficient_quota|billing_.*|request_too_large|context_length_exceeded|(?:invalid_request|authentication|permission|not_found)_error)$/
/** Providers do not always mark these as retryable inside a stream. */
const TRANSIENT_CODE = /^(?:api|server|overloaded|rate_limit)_error$|^rate_limit_exceeded$/
/** OpenAI uses the code of a temporary limit for a request that is larger than the whole limit. */
const NEVER_FITS = /^Request too large\b/

type Causes = ReturnType<typeof causesOf>

function isFinal(causes: Causes): boolean {
  const bodies = causes.flatMap((error) => [error, Object(error.error), Object(Object(error.data).error ?? error.data)])
  const hasCode = (pattern: RegExp): boolean =>
    bodies.some(({ code, type }) => pattern.test(code) || pattern.test(type))
  if (bodies.some(({ message }) => NEVER_FITS.test(message)) || hasCode(/^insufficient_quota$/)) return true
  if (hasCode(TRANSIENT_CODE)) return false
  const classified = causes.find(({ isRetryable }) => typeof isRetryable === 'boolean')
  if (classified === undefined) return hasCode(FINAL_CODE)
  // The provider has accepted a request with the status 200, and its response was damaged on the way.
  return !classified.isRetryable && classified.statusCode !== 200
}

function retryAfterOf(causes: Causes): number | string | undefined {
  const entries = causes.flatMap(({ responseHeaders }) => Object.entries(Object(responseHeaders)))
  const headers = new Map(entries.map(([name, value]) => [name.toLowerCase(), String(value) || undefined]))
  const retryAfter = headers.get('retry-after')
  const delayMs = [Number(headers.get('retry-after-ms')), 1_000 * Number(retryAfter)].find(Number.isFinite)
  if (delayMs !== undefined) return Math.max(0, Math.ceil(delayMs))
  return Number.isNaN(Date.parse(retryAfter ?? '')) ? undefined : retryAfter
}

/**
 * Only a limit that says when it will pass becomes `RateLimited`, because that error pauses other jobs and uses no
 * attempt. Other errors keep their class, by which the SDK decides whether to retry.
 */
export function toModelError(thrown: unknown): Error {
  const [error, causes] = [asError(thrown), causesOf(thrown)]
  if (snoozeScopeOf(error) !== undefined || error.name === 'RetryAfter') return error
  if (isFinal(causes)) {
    Reflect.set(error, 'isRetryable', false)
    Reflect.set(error, 'permanent', true)
    return error
  }
  if (!causes.some(({ statusCode }) => statusCode === 429)) return error
  const delay = retryAfterOf(causes)
  if (delay === undefined) return markControlError(error)
  return new RateLimited(delay, { message: PROVIDER_LIMIT + toFailure(error).message, cause: thrown })
}
