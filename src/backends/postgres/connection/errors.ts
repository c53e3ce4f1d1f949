/**
 * Converts errors from the server, a pooler, the driver or the network into HoldfastError. `details.outcome` says
 * whether the operation may have been applied, `details.sqlState` is the server's code, and `details.server` is its
 * address. The result never includes values, the server's detail line or passwords.
 */

import { type ErrorCode, HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import { isError } from '../../../core/values/type-checks.ts'
import type { FailedCallOutcome } from '../../backend.ts'
import { storeMoved } from '../../mover.ts'
import { type CertificateProblem, certificateProblem } from '../../shared/connection-errors.ts'

/**
 * When the error occurred.
 * - `connect`: before anything was sent.
 * - `statement`: during a statement in autocommit mode.
 * - `transaction`: before COMMIT, so the work is rolled back.
 * - `commit`: during COMMIT, or during the statements that were sent together with it.
 */
export type Stage = 'connect' | 'statement' | 'transaction' | 'commit'

/** An error and how to handle it. */
export interface ClassifiedError {
  readonly error: HoldfastError
  /** The connection is unusable or leads to the wrong server, and must be discarded. */
  readonly isDiscarded: boolean
  /** The error is a transient conflict. Nothing was applied, so an immediate retry is safe. */
  readonly isConflict: boolean
  /** Named prepared statements do not work, because a pooler gives each transaction a different connection. */
  readonly isUnnamedOnly: boolean
  /** The server may have crashed and lost commits that it had not flushed. */
  readonly isCrash: boolean
}

type FailureKind = 'rolledBack' | 'conflict' | 'disconnect' | 'failover'

interface StateRule {
  readonly code: ErrorCode
  /**
   * - `rolledBack`: the statement was rolled back.
   * - `conflict`: it was rolled back and is worth retrying.
   * - `disconnect`: the connection was closed.
   * - `failover`: another server should be tried.
   */
  readonly kind: FailureKind
  /** The part of the message that follows "PostgreSQL at SERVER": the problem and its fix. */
  readonly advice: string
}

const rule = (code: ErrorCode, kind: FailureKind, advice: string): StateRule => ({ code, kind, advice })

const NOT_MIGRATED = rule(
  'UNSUPPORTED',
  'rolledBack',
  "does not have this release's tables in the store's schema; run 'holdfast migrate' as a role that may create them",
)
const DENIED =
  "rejected the connection; check the user, password and pg_hba.conf, and whether the server requires TLS ('sslmode=verify-full')"
const CONFLICT = 'aborted the statement because of a conflict with another transaction'

/**
 * Rules by SQLSTATE, with its two-character class as the fallback.
 * https://www.postgresql.org/docs/current/errcodes-appendix.html
 */
const RULES_BY_SQLSTATE: Readonly<Record<string, StateRule>> = {
  '08': rule('STORE_UNAVAILABLE', 'disconnect', 'closed the connection'),
  '25006': rule(
    'STORE_UNAVAILABLE',
    'failover',
    'is read-only: it is a standby, or default_transaction_read_only is on',
  ),
  '25P03': rule('STORE_UNAVAILABLE', 'disconnect', 'terminated a transaction that was idle for too long'),
  '25P04': rule('STORE_UNAVAILABLE', 'disconnect', 'terminated a transaction because of transaction_timeout'),
  '26000': rule('STORE_BUSY', 'conflict', 'could not find a prepared statement'),
  '28': rule('STORE_DENIED', 'rolledBack', DENIED),
  '3D000': rule('INVALID_URL', 'rolledBack', 'has no such database'),
  '3F000': NOT_MIGRATED,
  '40001': rule('STORE_BUSY', 'conflict', CONFLICT),
  '40P01': rule('STORE_BUSY', 'conflict', CONFLICT),
  '40003': rule('STORE_UNAVAILABLE', 'disconnect', 'could not determine whether the statement completed'),
  '42501': rule(
    'STORE_DENIED',
    'rolledBack',
    "denied permission to the role; 'holdfast migrate --dry-run --role NAME' shows the grants",
  ),
  '42703': NOT_MIGRATED,
  '42P01': NOT_MIGRATED,
  '42P05': rule('STORE_BUSY', 'conflict', 'already has a prepared statement with this name'),
  '53100': rule('STORE_FULL', 'rolledBack', 'has no disk space left; free some space'),
  '53200': rule('STORE_UNAVAILABLE', 'rolledBack', 'ran out of memory'),
  '53300': rule('STORE_UNAVAILABLE', 'failover', 'has too many connections; raise max_connections or use a pooler'),
  '53': rule('STORE_UNAVAILABLE', 'rolledBack', 'reached a configured resource limit'),
  '55P03': rule(
    'STORE_BUSY',
    'conflict',
    'timed out waiting for a lock; check pg_stat_activity for a session that is idle in a transaction or is altering these tables',
  ),
  '55006': rule('STORE_BUSY', 'conflict', CONFLICT),
  '57014': rule('STORE_BUSY', 'conflict', 'cancelled the statement because of statement_timeout or a cancel request'),
  '57P03': rule('STORE_UNAVAILABLE', 'failover', 'is starting up or shutting down; try again shortly'),
  '57': rule(
    'STORE_UNAVAILABLE',
    'disconnect',
    'closed the connection because of a shutdown, a restart or an administrator command',
  ),
  '58': rule('STORE_UNAVAILABLE', 'rolledBack', 'cannot read or write its files; check its disk and its log'),
  XX001: rule('STORE_CORRUPT', 'rolledBack', 'has corrupt data; check its disk and its log'),
  XX002: rule('STORE_CORRUPT', 'rolledBack', 'has a corrupt index; REINDEX it, and check its disk and its log'),
}

/** The SQLSTATE of `reject_closed`. */
const CLOSED_BY_MOVE = 'HF001'
const STALE_PLAN = rule('STORE_BUSY', 'conflict', 'has a cached plan for tables that have since changed')
/**
 * The unique index that allows one started job per partition. Two claims violate it if a late commit made them see
 * different heads. On retry, the losing claim sees the started job.
 */
const STARTED_JOB_INDEX = 'job_started'
const HEAD_CONFLICT = rule('STORE_BUSY', 'conflict', 'already has a started job in this topic partition')
const DEFAULT_RULE = rule('INTERNAL', 'rolledBack', 'could not run the statement')

/**
 * Hosted poolers (Supavisor, Neon's proxy) use one code for all their errors, so the message text is matched instead.
 */
const POOLER_CODE = 'XX000'
const POOLER_RULES: readonly (readonly [pattern: RegExp, meaning: StateRule])[] = [
  [
    /not (?:be )?found|not specified|not allowed|allow_?list|is required|invalid format/i,
    rule(
      'STORE_DENIED',
      'rolledBack',
      'is behind a pooler that rejected the connection; check the host, user and project',
    ),
  ],
  [
    /\bmax\b|check ?out|compute node|permit|circuit breaker|too many/i,
    rule('STORE_UNAVAILABLE', 'failover', 'is behind a pooler that has no connection available'),
  ],
]
/** Any other pooler error may have interrupted a statement. */
const POOLER_DISCONNECT = rule('STORE_UNAVAILABLE', 'disconnect', 'is behind a pooler that lost the connection')

const CRASH_CODES: ReadonlySet<string> = new Set(['57P02', '57P03'])
/** Codes for a prepared statement name that is unknown or already used by another client. */
const PREPARED_NAME_CODES: ReadonlySet<string> = new Set(['26000', '42P05'])
/** Error classes with which the server may also PANIC or close the connection during a commit. */
const MAY_DISCONNECT = /^(?:53|58|XX)/
/** Messages of this class quote the input, which may be a payload. */
const QUOTES_VALUES = /^22/

/**
 * The fields used from a driver error. It is detected by shape, because the application's pool may come from another
 * copy of pg.
 */
interface ServerError extends Error {
  readonly code: string
  readonly severity: string
  readonly routine?: string
  /** The violated constraint or unique index. */
  readonly constraint?: string
}

/** Node codes such as EPIPE look like a SQLSTATE, but only server errors have a `severity`. */
function isServerError(error: unknown): error is ServerError {
  if (!isError(error) || !('code' in error) || !('severity' in error)) return false
  return typeof error.code === 'string' && /^[0-9A-Z]{5}$/.test(error.code)
}

const toError = (error: unknown): Error => (isError(error) ? error : new Error(String(error)))

/** Returns the SQLSTATE of a server error, even if it was converted to a HoldfastError. */
export function sqlStateOf(error: unknown): string | undefined {
  if (isServerError(error)) return error.code
  if (!isHoldfastError(error)) return undefined
  return typeof error.details.sqlState === 'string' ? error.details.sqlState : undefined
}

/**
 * Copies only the name and message. The driver's error references rows, parameters and the connection, which must not
 * be logged.
 */
function sanitized(error: Error): Error {
  const cause = new Error(safeMessage(error))
  cause.name = error.name
  return cause
}

/** Returns a message that is safe to log. When all addresses of a host fail, Node's error has only a code. */
function safeMessage(error: Error): string {
  const code = 'code' in error ? String(error.code) : ''
  if (isServerError(error) && QUOTES_VALUES.test(code)) return `${error.routine ?? 'a value was rejected'}`
  return error.message || code || error.name
}

/** PostgreSQL's errors always name the failing routine. A pooler's errors do not. */
const isFromPooler = ({ code, routine }: ServerError): boolean => code === POOLER_CODE && routine === undefined

function findRule(error: ServerError): StateRule {
  // The cached plan predates a migration. A new connection plans the statement again.
  if (error.code === '0A000' && error.routine === 'RevalidateCachedQuery') return STALE_PLAN
  // @guard postgres-detects-partition-conflict
  if (error.constraint === STARTED_JOB_INDEX) return HEAD_CONFLICT
  if (isFromPooler(error))
    return POOLER_RULES.find(([pattern]) => pattern.test(error.message))?.[1] ?? POOLER_DISCONNECT
  return RULES_BY_SQLSTATE[error.code] ?? RULES_BY_SQLSTATE[error.code.slice(0, 2)] ?? DEFAULT_RULE
}

function outcomeOf({ kind, code }: StateRule, error: ServerError, stage: Stage): FailedCallOutcome {
  const isFatal = MAY_DISCONNECT.test(error.code) && error.severity !== 'ERROR' && !isFromPooler(error)
  const isDisconnected = kind === 'disconnect' || isFatal
  if (isDisconnected && (stage === 'statement' || stage === 'commit')) return 'unknown'
  const isTransient = isDisconnected || kind !== 'rolledBack' || code === 'STORE_FULL' || code === 'STORE_UNAVAILABLE'
  return isTransient ? 'notDone' : 'refused'
}

function classifyServerError(error: ServerError, server: string, stage: Stage): ClassifiedError {
  const stateRule = findRule(error)
  const isConflict = stateRule.kind === 'conflict'
  const outcome = isConflict ? 'notDone' : outcomeOf(stateRule, error, stage)
  const message = `PostgreSQL at ${server} ${stateRule.advice} (${safeMessage(error)}, ${error.code})`
  const details = { outcome, server, sqlState: error.code, ...(stateRule === NOT_MIGRATED && { code: 'NOT_MIGRATED' }) }
  const needsNewConnection =
    stateRule.kind === 'disconnect' || stateRule.kind === 'failover' || stateRule === STALE_PLAN
  return {
    error: new HoldfastError(stateRule.code, message, { details, cause: sanitized(error) }),
    isDiscarded: needsNewConnection || error.severity !== 'ERROR',
    isConflict,
    isUnnamedOnly: PREPARED_NAME_CODES.has(error.code),
    isCrash: CRASH_CODES.has(error.code),
  }
}

/** Driver errors that are raised before anything is sent. */
const NOT_SENT = /not queryable|Cannot use a pool after|timeout exceeded when trying to connect/

/** Classifies any error from a connection attempt, a statement or a COMMIT. */
export function classifyError(thrown: unknown, server: string, stage: Stage): ClassifiedError {
  const defaults = { isDiscarded: true, isConflict: false, isUnnamedOnly: false, isCrash: false }
  if (isHoldfastError(thrown)) return { ...defaults, error: thrown }
  if (sqlStateOf(thrown) === CLOSED_BY_MOVE) return { ...defaults, isDiscarded: false, error: storeMoved() }
  if (isServerError(thrown)) return classifyServerError(thrown, server, stage)
  const error = toError(thrown)
  if (stage === 'connect') return { ...defaults, error: cannotConnect(server, error) }
  const isNotApplied = stage === 'transaction' || NOT_SENT.test(error.message)
  // @guard postgres-lost-reply-is-unknown
  return { ...defaults, error: connectionLost(server, error, isNotApplied ? 'notDone' : 'unknown') }
}

function connectionLost(server: string, error: Error, outcome: FailedCallOutcome): HoldfastError {
  const subject =
    outcome === 'unknown' ? 'was lost while a statement was in flight' : 'was lost before anything was committed'
  const message = `PostgreSQL at ${server}: the connection ${subject} (${safeMessage(error)})`
  return new HoldfastError('STORE_UNAVAILABLE', message, { details: { outcome, server }, cause: sanitized(error) })
}

/** Builds the error for a failed connection attempt. Nothing was sent, so the operation was not applied. */
function cannotConnect(server: string, error: Error): HoldfastError {
  if (error.message.includes('after calling end on the pool')) return closed(server)
  if (/client password must be|server requires a password/i.test(error.message))
    return new HoldfastError('STORE_DENIED', `PostgreSQL at ${server} requires a password; add it to the URL`, {
      details: { outcome: 'refused', server },
    })
  const { code, advice } = tlsProblem(error)
  return new HoldfastError(code, `PostgreSQL at ${server} cannot be reached: ${safeMessage(error)}${advice}`, {
    details: { outcome: code === 'STORE_DENIED' ? 'refused' : 'notDone', server },
    cause: sanitized(error),
  })
}

const CERTIFICATE_ADVICE: Readonly<Record<CertificateProblem, string>> = {
  name: '; its certificate is for another host name: connect to that host, or set sslmode=verify-ca and sslrootcert=FILE',
  date: '; its certificate is expired or not yet valid: renew it, or check the system clock',
  authority: '; its certificate is signed by an unknown authority: pass the CA certificate with sslrootcert=FILE',
}

/** Certificate errors and missing TLS support are permanent. Other connection errors may be transient. */
function tlsProblem(error: Error): { readonly code: ErrorCode; readonly advice: string } {
  const problem = certificateProblem(error)
  if (problem !== null) return { code: 'STORE_DENIED', advice: CERTIFICATE_ADVICE[problem] }
  if (error.message.includes('does not support SSL'))
    return {
      code: 'STORE_DENIED',
      advice: '; it does not support TLS: set sslmode=disable, or set ssl = on in the server configuration',
    }
  return { code: 'STORE_UNAVAILABLE', advice: '' }
}

/** The error for a statement that got no reply. The stage determines whether it may have been applied. */
export function timedOut(server: string, timeoutMs: number, stage: Stage): HoldfastError {
  const mayHaveApplied = stage === 'statement' || stage === 'commit'
  const message = `PostgreSQL at ${server} did not answer within ${Math.round(timeoutMs)} ms; the connection was dropped`
  return new HoldfastError(mayHaveApplied ? 'STORE_TIMEOUT' : 'STORE_UNAVAILABLE', message, {
    // @guard postgres-late-reply-is-unknown
    details: { outcome: mayHaveApplied ? 'unknown' : 'notDone', server, timeoutMs },
  })
}

export function noConnection(server: string, waitMs: number): HoldfastError {
  const message = `PostgreSQL at ${server}: could not get a connection within ${Math.round(waitMs)} ms`
  return new HoldfastError('STORE_UNAVAILABLE', message, { details: { outcome: 'notDone', server } })
}

/** The error for a connection to a standby, which is read-only. */
export function isStandby(server: string): HoldfastError {
  const message = `PostgreSQL at ${server} is a standby, not a primary; the connection was dropped so that the next attempt can find the primary`
  return new HoldfastError('STORE_UNAVAILABLE', message, { details: { outcome: 'notDone', server } })
}

/** The error for a COMMIT that returned ROLLBACK, which happens if a statement in the transaction had failed. */
export function rolledBack(server: string): HoldfastError {
  const message = `PostgreSQL at ${server} rolled the transaction back instead of committing it`
  return new HoldfastError('INTERNAL', message, { details: { outcome: 'notDone', server } })
}

export function closed(server: string): HoldfastError {
  return new HoldfastError('CLOSED', `the connections to PostgreSQL at ${server} were closed`, {
    details: { outcome: 'notDone', server },
  })
}

/** Whether retrying cannot help, because the credentials, version or settings are wrong. */
export function isFinal(error: unknown): error is HoldfastError {
  return isHoldfastError(error) && !error.retryable
}

/** The error for a server or pooler that rejects the `options` of the URL, or null if `error` has another cause. */
export function optionsRejected(error: unknown, server: string): HoldfastError | null {
  // 42601: not a valid command-line argument. 55P02: the setting cannot be changed for one session.
  if (!isServerError(error) || !(isStartupRefused(error) || ['42601', '55P02'].includes(error.code))) return null
  const message = `PostgreSQL at ${server} rejected the URL parameter 'options' (${error.message}). Correct or remove it. If a pooler does not accept options, use ALTER ROLE … SET instead.`
  return new HoldfastError('INVALID_URL', message, { details: { outcome: 'refused', server, sqlState: error.code } })
}

/** Whether a pooler, or a server that is too old, rejected the settings in the startup packet. */
export function isStartupRefused(error: unknown): boolean {
  if (!isServerError(error)) return false
  if (error.code === '08P01') return /startup parameter/i.test(error.message)
  return error.code === '0A000' || error.code === '42704' || error.code === '22023'
}
