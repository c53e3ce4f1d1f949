/** Classifies the errors of models and tools. */
import { types } from 'node:util'
import { isHoldfastError } from '../../core/errors.ts'
import { snoozeScopeOf, toFailure } from '../../core/failure.ts'

const CAUSES_MAX = 5
const CONTROL_CODES = /^(?:BAD_STEP|BAD_EMIT|LEASE_LOST|SUSPENDED|SHUTTING_DOWN|CLOSED|OVERLOADED|STORE_.*)$/

const wrappers = new WeakSet<object>()

/** Providers report errors in a stream as plain objects. */
export function asError(thrown: unknown): Error {
  if (thrown instanceof Error || types.isNativeError(thrown)) return thrown
  const wrapper = new Error(toFailure(thrown).message, { cause: thrown })
  wrappers.add(wrapper)
  return wrapper
}

/**
 * Undoes `asError`, because the SDK decides by the provider's own object whether to retry. A final error stays wrapped,
 * so that the SDK does not retry it.
 */
export function asProviderSent(thrown: unknown): unknown {
  const error = Object(thrown)
  return wrappers.has(error) && !error.permanent ? error.cause : thrown
}

/** Returns the error and its causes. The SDK's RetryError has its cause in `lastError`. */
export function causesOf(thrown: unknown): readonly Readonly<Record<string, unknown>>[] {
  const causes = []
  for (let next = thrown; next && causes.length < CAUSES_MAX; next = Object(next).lastError ?? Object(next).cause)
    causes.push(Object(next))
  return causes
}

const markedErrors = new WeakSet<object>()

export function markControlError(error: Error): Error {
  markedErrors.add(error)
  return error
}

/** Finds an error that is addressed to the worker, and so is not a result of a tool. */
export function findControlError(thrown: unknown): Error | undefined {
  const found = causesOf(thrown).find(
    (error) =>
      markedErrors.has(error) ||
      snoozeScopeOf(error) !== undefined ||
      error.name === 'RetryAfter' ||
      (isHoldfastError(error) && (CONTROL_CODES.test(error.code) || 'permanent' in error)),
  )
  return found && asError(found)
}

/** The SDK wraps a final error if it follows a retry. */
export const findFinalError = (thrown: unknown): Error | undefined =>
  causesOf(thrown).find(({ permanent }) => permanent === true) as Error | undefined

/** Marks the error of an invalid argument as permanent, because a retry would repeat it. */
export function checkArguments<T>(parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    throw Object.assign(asError(error), { permanent: true })
  }
}
