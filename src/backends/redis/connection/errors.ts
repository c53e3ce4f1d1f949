/**
 * Converts Redis, driver and network errors to HoldfastError. `details.outcome` says whether the command may have run,
 * `details.reply` is the server's error prefix, and `details.server` is the address. Errors never include command
 * arguments or passwords.
 */

import { type ErrorCode, HoldfastError } from '../../../core/errors.ts'
import { isError } from '../../../core/values/type-checks.ts'
import { ScriptError } from '../../../lua/key-map/codes.ts'
import type { FailedCallOutcome } from '../../backend.ts'
import { storeMoved } from '../../mover.ts'
import { type CertificateProblem, certificateProblem } from '../../shared/connection-errors.ts'

interface ReplyRule {
  readonly code: ErrorCode
  readonly outcome: FailedCallOutcome
  /** The explanation and the fix. It follows "Redis at HOST" in the message. */
  readonly advice: string
}

const rule = (code: ErrorCode, outcome: FailedCallOutcome, advice: string): ReplyRule => ({ code, outcome, advice })

const unavailable = (advice: string): ReplyRule => rule('STORE_UNAVAILABLE', 'notDone', advice)

/** Rules by error prefix. The server or a Holdfast script returns each of these errors before it changes anything. */
const REPLIES: Readonly<Record<string, ReplyRule>> = {
  READONLY: unavailable('is a replica, not a primary; reconnecting to find the primary'),
  MASTERDOWN: unavailable('is a replica that lost its primary; wait for the failover'),
  LOADING: unavailable('is loading its dataset; try again when it has finished'),
  NOREPLICAS: unavailable('has fewer healthy replicas than min-replicas-to-write; check the replicas'),
  CLUSTERDOWN: unavailable('reports that the Cluster is down; check its nodes and slots'),
  TRYAGAIN: unavailable('is migrating these keys to another node; try again'),
  BUSY: unavailable('is running a long script; wait, or stop it with SCRIPT KILL'),
  MISCONF: unavailable('cannot save to disk and refuses writes; check its disk and its log'),
  UNBLOCKED: unavailable('interrupted a blocking command because its role changed'),
  MOVED: unavailable('redirected the key to another Cluster node; use a redis+cluster:// URL'),
  ASK: unavailable('is migrating the key to another Cluster node; use a redis+cluster:// URL'),
  NOSCRIPT: unavailable('does not have the script in its cache'),
  OOM: rule(
    'STORE_FULL',
    'notDone',
    'is at maxmemory; finished jobs use memory until their retention ends, so delete them (holdfast purge QUEUE --state completed) and lower keepCompleted, or raise maxmemory',
  ),
  NOAUTH: rule('STORE_DENIED', 'refused', 'requires authentication; add the user and password to the URL'),
  DENIED: rule('STORE_DENIED', 'refused', 'is in protected mode; set a password or bind it to this network'),
  WRONGPASS: rule('STORE_DENIED', 'refused', 'rejected the user or password; check the URL'),
  NOPERM: rule('STORE_DENIED', 'refused', 'denies this user access to the command or key; grant it with ACL SETUSER'),
  WRONGTYPE: rule(
    'STORE_CORRUPT',
    'refused',
    'has a Holdfast key of the wrong type; check for other programs that write to it',
  ),
  HOLDFAST_DAMAGED: rule('STORE_CORRUPT', 'refused', 'has a corrupt Holdfast key; check for other writers'),
  HOLDFAST_TOPIC: rule('INVALID_ARGUMENT', 'refused', 'has a topic with this queue name'),
  [ScriptError.HAS_DEPENDENCIES]: unavailable('has jobs with dependencies in this queue; try again'),
  HOLDFAST_ARGUMENTS: rule('INTERNAL', 'refused', 'received invalid script arguments'),
  CROSSSLOT: rule('INTERNAL', 'refused', 'received keys from different Cluster slots'),
}

const TOO_MANY_CLIENTS = unavailable('has reached its connection limit; raise maxclients or close clients')
/**
 * A stream's counter is missing, or another program wrote to the stream. The call's first event fails, so nothing is
 * stored.
 */
const ID_TAKEN = rule(
  'STORE_CORRUPT',
  'refused',
  'has stream events beyond the last offset that Holdfast recorded; see docs/operations/redis.md',
)
const FAILED = rule('INTERNAL', 'unknown', 'could not run the command')
/** Unlike NOPERM, this error can occur in the middle of a script. */
const DENIED_IN_SCRIPT = rule(
  'STORE_DENIED',
  'unknown',
  'denies this user a command that a script needs; see the list in docs/operations/redis.md',
)

/** Returns the prefix of an error reply, or `ERR` if it has none. */
function errorPrefixOf(message: string): string {
  return /^([A-Z_]+)\b/.exec(message)?.[1] ?? 'ERR'
}

function ruleOf(message: string): ReplyRule {
  if (message.includes('max number of clients')) return TOO_MANY_CLIENTS
  if (/The user executing the script can't|ACL failure in script/.test(message)) return DENIED_IN_SCRIPT
  if (message.includes('ID specified in XADD')) return ID_TAKEN
  return REPLIES[errorPrefixOf(message)] ?? FAILED
}

/** Copies a driver error without its command arguments, which must not reach a log. */
function withoutArguments(error: Error): Error {
  const cause = new Error(error.message)
  cause.name = error.name
  return cause
}

/** Converts an error reply from the server. */
export function replyError(error: Error, server: string): HoldfastError {
  if (errorPrefixOf(error.message) === ScriptError.MOVED) return storeMoved()
  const { code, outcome, advice } = ruleOf(error.message)
  return new HoldfastError(code, `Redis at ${server} ${advice} (${error.message})`, {
    details: { outcome, server, reply: errorPrefixOf(error.message), said: error.message },
    cause: withoutArguments(error),
  })
}

/** Converts a command's rejection, which is either an error reply or a lost connection. */
export function commandError(error: unknown, server: string): HoldfastError {
  const driverError = isError(error) ? error : new Error(String(error))
  if (driverError.name === 'ReplyError' || driverError.message.includes('max number of clients'))
    return replyError(driverError, server)
  if (driverError.message.includes("isn't writeable")) return notConnected(server, driverError)
  return new HoldfastError(
    'STORE_UNAVAILABLE',
    `Redis at ${server}: the connection was lost while a command was in flight (${driverError.message})`,
    { details: { outcome: 'unknown', server }, cause: withoutArguments(driverError) },
  )
}

export function notConnected(server: string, cause?: unknown): HoldfastError {
  const reason = isError(cause) ? ` (${cause.message})` : ''
  return new HoldfastError('STORE_UNAVAILABLE', `Redis at ${server} is not connected${reason}`, {
    details: { outcome: 'notDone', server },
    cause,
  })
}

/** The server's error reply is often lost when it rejects a connection and closes it. */
export const REJECTED_HINT = '; it may have reached its connection limit (maxclients), or expect TLS (rediss://)'
/**
 * A server without TLS either waits for the rest of the "command", or replies in plain text that the TLS client
 * rejects.
 */
export const NO_TLS_HINT = '; if it does not use TLS, use redis:// instead of rediss://'

const CERTIFICATE_ADVICE: Readonly<Record<CertificateProblem, string>> = {
  name: 'the certificate is for another host name; pass that name with servername=NAME',
  date: 'the certificate is expired or not yet valid; renew it, or check the clock of this machine',
  authority:
    'the certificate authority is not trusted; pass its certificate with ca=FILE (or tls.ca on an ioredis client)',
}

/** Hints by the error code of a failed connection attempt. */
const CONNECT_HINTS: Readonly<Record<string, string>> = {
  EPROTO: NO_TLS_HINT,
  EPIPE: REJECTED_HINT,
  ECONNRESET: REJECTED_HINT,
}

/** Converts a failed connection attempt. No command was sent, so the call is safe to retry. */
export function cannotConnect(server: string, cause: unknown): HoldfastError {
  const driverError = isError(cause) ? cause : new Error(String(cause))
  const error = driverError.message.includes('max number of clients') ? replyError(driverError, server) : driverError
  if (isFinal(error)) return error
  const problem = certificateProblem(error)
  if (problem !== null) return certificateError(server, error, CERTIFICATE_ADVICE[problem])
  // When all addresses of a host name fail, Node's error has a code but no message.
  const driverCode = 'code' in error ? String(error.code) : ''
  const reason = `${error.message || driverCode || error.name}${CONNECT_HINTS[driverCode] ?? ''}`
  const message = error instanceof HoldfastError ? reason : `Redis at ${server} cannot be reached: ${reason}`
  return new HoldfastError('STORE_UNAVAILABLE', message, {
    details: { ...(error instanceof HoldfastError ? error.details : {}), outcome: 'notDone', server },
    cause: withoutArguments(error),
  })
}

function certificateError(server: string, error: Error, advice: string): HoldfastError {
  const message = `could not verify the TLS certificate of Redis at ${server} (${error.message}): ${advice}`
  return new HoldfastError('STORE_DENIED', message, {
    details: { outcome: 'refused', server },
    cause: withoutArguments(error),
  })
}

export function timedOut(server: string, timeoutMs: number, hint = ''): HoldfastError {
  return new HoldfastError(
    'STORE_TIMEOUT',
    `Redis at ${server} did not answer within ${Math.round(timeoutMs)} ms; the connection was dropped${hint}`,
    { details: { outcome: 'unknown', server, timeoutMs } },
  )
}

export function closed(server: string): HoldfastError {
  return new HoldfastError('CLOSED', `the connection to ${server} was closed`, {
    details: { outcome: 'notDone', server },
  })
}

/** Returns the server's error prefix, such as `NOSCRIPT`, from an error that this module created. */
export function replyWordOf(error: unknown): string | undefined {
  if (!(error instanceof HoldfastError)) return undefined
  return typeof error.details.reply === 'string' ? error.details.reply : undefined
}

/** True if retrying cannot help, because the credentials, the version or the settings are wrong. */
export function isFinal(error: unknown): error is HoldfastError {
  return error instanceof HoldfastError && !error.retryable
}
