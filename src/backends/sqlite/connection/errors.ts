/**
 * Converts SQLite and file system errors to HoldfastError. `details.outcome` says whether anything may have been
 * written, and the driver's error is exposed only as the `cause`. Also serializes errors for transfer to the client.
 */

import { type ErrorCode, HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import { isError } from '../../../core/values/type-checks.ts'
import type { FailedCallOutcome } from '../../backend.ts'
import { storeMoved } from '../../mover.ts'

/** The stage at which an error occurred. Only a failed COMMIT has an unknown outcome. */
export type Stage = 'open' | 'begin' | 'run' | 'commit'

const codeOf = (error: unknown): string =>
  typeof error === 'object' && error !== null && 'code' in error && typeof error.code === 'string' ? error.code : ''

const textOf = (error: unknown): string => (isError(error) ? error.message : String(error))

/** Returns true if another connection holds the requested lock. */
export function isBusy(error: unknown): boolean {
  const code = codeOf(error)
  return code === 'STORE_BUSY' || code.startsWith('SQLITE_BUSY') || code.startsWith('SQLITE_LOCKED')
}

/** The message of the triggers in `move/guards.ts`. A trigger cannot choose its error code. */
export const CLOSED_BY_MOVE = '`holdfast move` has closed this store to writes'

const LOCKED = "is locked by another program or a long transaction ('lsof' shows which processes have the file open)"

/**
 * Maps SQLite result codes and errno names to error codes. The first matching prefix wins. See
 * https://www.sqlite.org/rescode.html
 */
const RULES: readonly (readonly [prefix: string, code: ErrorCode, problem: string])[] = [
  ['SQLITE_BUSY', 'STORE_BUSY', LOCKED],
  ['SQLITE_LOCKED', 'STORE_BUSY', LOCKED],
  ['SQLITE_FULL', 'STORE_FULL', 'has no space left'],
  ['ENOSPC', 'STORE_FULL', 'has no space left'],
  ['SQLITE_READONLY', 'STORE_READONLY', 'cannot be written'],
  ['SQLITE_PERM', 'STORE_READONLY', 'is not writable'],
  ['SQLITE_AUTH', 'STORE_READONLY', 'is not writable'],
  ['EACCES', 'STORE_READONLY', 'cannot be opened for writing'],
  ['EPERM', 'STORE_READONLY', 'cannot be opened for writing'],
  ['EROFS', 'STORE_READONLY', 'is on a read-only file system'],
  ['SQLITE_NOTADB', 'STORE_CORRUPT', 'is not a SQLite database'],
  ['SQLITE_CORRUPT', 'STORE_CORRUPT', 'is corrupt'],
  ['SQLITE_FORMAT', 'STORE_CORRUPT', 'is corrupt'],
  ['SQLITE_CANTOPEN', 'STORE_UNAVAILABLE', 'cannot be opened'],
  ['SQLITE_IOERR', 'STORE_UNAVAILABLE', 'cannot be read or written'],
  ['SQLITE_PROTOCOL', 'STORE_UNAVAILABLE', 'cannot be locked'],
  ['SQLITE_NOMEM', 'STORE_UNAVAILABLE', 'ran out of memory'],
  ['SQLITE_TOOBIG', 'PAYLOAD_TOO_LARGE', 'cannot store a value of this size'],
  ['E', 'STORE_UNAVAILABLE', 'cannot be accessed'],
]

function outcomeOf(code: ErrorCode, driverCode: string, stage: Stage): FailedCallOutcome {
  // A commit that hit an I/O error may or may not be in the WAL. After a full disk or a busy lock it is rolled back.
  if (stage === 'commit' && code !== 'STORE_FULL' && code !== 'STORE_BUSY') return 'unknown'
  if (code === 'STORE_BUSY' || code === 'STORE_FULL') return 'notDone'
  return driverCode.startsWith('SQLITE_IOERR') || code === 'STORE_UNAVAILABLE' ? 'notDone' : 'refused'
}

/** Converts an error that occurred at `stage` while using the file at `path`. */
export function storeError(error: unknown, path: string, stage: Stage): HoldfastError {
  if (isHoldfastError(error)) return withOutcome(error, 'refused')
  if (textOf(error).includes(CLOSED_BY_MOVE)) return storeMoved()
  const driverCode = codeOf(error)
  const rule = RULES.find(([prefix]) => driverCode.startsWith(prefix))
  if (rule === undefined) {
    const outcome = stage === 'commit' ? 'unknown' : 'refused'
    return new HoldfastError('INTERNAL', `the SQLite store failed: ${textOf(error)}`, {
      details: { path, outcome, driverCode },
      cause: error,
    })
  }
  const [, code, problem] = rule
  return new HoldfastError(code, `the SQLite store ${path} ${problem}: ${textOf(error)}`, {
    details: { path, outcome: outcomeOf(code, driverCode, stage), driverCode },
    cause: error,
  })
}

function withOutcome(error: HoldfastError, outcome: FailedCallOutcome): HoldfastError {
  if ('outcome' in error.details) return error
  return new HoldfastError(error.code, error.message, { details: { ...error.details, outcome }, cause: error.cause })
}

/** An error as plain data that can be sent to another thread or process. */
export interface WireError {
  readonly code: ErrorCode
  readonly message: string
  readonly details: Readonly<Record<string, unknown>>
  readonly cause: string | null
}

export function toWire(error: HoldfastError): WireError {
  const cause = error.cause === undefined ? null : `${codeOf(error.cause)} ${textOf(error.cause)}`.trim()
  return { code: error.code, message: error.message, details: error.details, cause }
}

export function fromWire({ code, message, details, cause }: WireError): HoldfastError {
  return new HoldfastError(code, message, cause === null ? { details } : { details, cause: new Error(cause) })
}
