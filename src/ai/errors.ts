/** Classifies the errors of models and tools. */
import { types } from 'node:util'
import { isHoldfastError } from '../core/errors.ts'
import { snoozeScopeOf, toFailure } from '../core/failure.ts'
import { RateLimited } from '../core/snooze.ts'

const CAUSES_MAX = 5
const CONTROL_CODES = /^(?:BAD_STEP|BAD_EMIT|LEASE_LOST|SUSPENDED|SHUTTING_DOWN|CLOSED|OVERLOADED|STORE_.*)$/

/** Providers report errors in a stream as plain objects. */
export const asError = (thrown: unknown): Error =>
  thrown instanceof Error || types.isNativeError(thrown)
    ? thrown
    : new Error(toFailure(thrown).message, { cause: thrown })

/** Returns the error and its causes. The SDK's RetryError has its cause in `lastError`. */
function causesOf(thrown: unknown): readonly Readonly<Record<string, unknown>>[] {
  const causes = []
  for (let next = thrown; next && causes.length < CAUSES_MAX; next = Object(next).lastError ?? Object(next).cause)
    causes.push(Object(next))
  return causes
}

/** Finds an error that is addressed to the worker, and so is not a result of a tool. */
export function findControlError(thrown: unknown): Error | undefined {
  const found = causesOf(thrown).find(
    (error) =>
      snoozeScopeOf(error) !== undefined ||
      error.name === 'RetryAfter' ||
      (isHoldfastError(error) && (CONTROL_CODES.test(error.code) || 'permanent' in error)),
  )
  return found && asError(found)
}

/** Converts a 429 to RateLimited. Other errors keep their class, by which the SDK decides whether to retry. */
export function toModelError(thrown: unknown): Error {
  const causes = causesOf(thrown)
  if (snoozeScopeOf(thrown) !== undefined || !causes.some(({ statusCode }) => statusCode === 429))
    return asError(thrown)
  const entries = causes.flatMap(({ responseHeaders }) => Object.entries(Object(responseHeaders)))
  const headers = new Map(entries.map(([name, value]) => [name.toLowerCase(), String(value)]))
  const retryAfter = headers.get('retry-after')
  const delayMs = [Number(headers.get('retry-after-ms')), 1_000 * Number(retryAfter)].find(Number.isFinite)
  return new RateLimited(delayMs === undefined ? retryAfter : Math.ceil(delayMs), { cause: thrown })
}

/** Marks the error of an invalid argument as permanent, because a retry would repeat it. */
export function checkArguments<T>(parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    throw Object.assign(asError(error), { permanent: true })
  }
}
