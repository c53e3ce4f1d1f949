/**
 * A failed model call stores nothing at first, so that the job's retry repeats it. Once the handler continues after an
 * error of `generateText`, the error becomes the call's checkpoint, so that later runs take the same path.
 */
import { snoozeScopeOf, toFailure } from '../../core/failure.ts'
import { RateLimited } from '../../core/snooze.ts'

export interface StoredError {
  readonly name: string
  readonly message: string
  readonly statusCode: number | undefined
  readonly isRetryable: boolean
  /** The keys of the symbols by which the SDK's `isInstance` recognizes its errors. */
  readonly markers: readonly string[]
  readonly rateLimit?: { readonly delay: RateLimited['delay'] }
}

/** A model call that has not been repeated yet. A retry, or the fallback of a stream, takes over its step. */
export interface FailedCall {
  readonly request: string
  readonly step: string
  /** Undefined if the SDK throws the error to its caller, which may then handle it. */
  readonly swallowed: Error | undefined
  /** The errors of the tries so far. If `isStored`, the errors that this run has yet to replay. */
  errors: readonly StoredError[]
  isStored: boolean
}

export const markersOf = (error: Error): readonly string[] =>
  Object.getOwnPropertySymbols(error)
    .flatMap((symbol) => Symbol.keyFor(symbol) ?? [])
    .filter((key) => key.startsWith('vercel.ai.'))

export const symbolsOf = (markers: readonly string[]): object =>
  Object.fromEntries(markers.map((key) => [Symbol.for(key), true]))

export function toStoredError(error: Error): StoredError {
  const { statusCode, isRetryable, delay } = Object(error)
  return {
    name: error.name,
    message: toFailure(error).message,
    statusCode: typeof statusCode === 'number' ? statusCode : undefined,
    isRetryable: isRetryable === true,
    markers: markersOf(error),
    ...(error.name === 'RateLimited' && snoozeScopeOf(error) !== undefined && { rateLimit: { delay } }),
  }
}

export function restoreError({ message, markers, rateLimit, ...fields }: StoredError): Error {
  if (rateLimit !== undefined) return Object.assign(new RateLimited(rateLimit.delay), { message })
  // With this header, the SDK replays its retries without a backoff.
  return Object.assign(new Error(message), fields, symbolsOf(markers), { responseHeaders: { 'retry-after-ms': '0' } })
}
