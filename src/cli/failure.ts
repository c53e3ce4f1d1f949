/**
 * Turns any error into one line for standard error, without a stack trace, and an exit code. The code is 2 if the
 * caller can fix the problem and 1 otherwise.
 */
import { type HoldfastError, isHoldfastError } from '../index.ts'
import { type ExitCode, OpenError } from './command.ts'
import { UsageError } from './input/arguments.ts'
import { maskStoreUrl, plain, shorten } from './output/text.ts'

const LINE_CHARS_MAX = 500
/** Transient errors. When one occurs while the store opens, the URL is not at fault. */
const TRANSIENT_CODES = new Set(['STORE_BUSY', 'STORE_TIMEOUT', 'STORE_FULL', 'INTERNAL', 'OVERLOADED'])

export interface ErrorDescription {
  readonly line: string
  readonly code: ExitCode
}

export function describeError(error: unknown): ErrorDescription {
  if (error instanceof OpenError) {
    const { cause } = error
    return { line: formatError(cause), code: isHoldfastError(cause) && isBadUrl(cause) ? 2 : 1 }
  }
  if (error instanceof UsageError) return { line: formatError(error), code: 2 }
  return { line: formatError(error), code: isHoldfastError(error) && isCallerError(error) ? 2 : 1 }
}

/** An unreachable server may come back, but a path to a missing file is the caller's mistake. */
const isBadUrl = ({ code, details }: HoldfastError): boolean =>
  !TRANSIENT_CODES.has(code) && (code !== 'STORE_UNAVAILABLE' || 'path' in details)

/** A read-only store and an invalid field, such as an unknown state, also count as the caller's mistake. */
const isCallerError = ({ category, code, details }: HoldfastError): boolean =>
  category === 'caller' || code === 'STORE_READONLY' || (code === 'INVALID_STATE' && 'field' in details)

function formatError(error: unknown): string {
  const message = error instanceof Error && error.message !== '' ? error.message : String(error)
  const text = isHoldfastError(error) ? `${message} (${error.code})` : message
  return shorten(maskStoreUrl(plain(text)), LINE_CHARS_MAX)
}
