/**
 * The server's TCP keep-alives. A host that vanishes closes no connection, so its sessions and their locks remain until
 * the server probes them, by default after two hours. The client's kernel answers a probe, so a busy process is safe.
 * A value that the operator has set for any of the three settings turns all of this off. So does the operator's
 * `tcp_user_timeout`: once probes are sent, Linux lets it override their count, so a short outage would end a live step.
 */

const NAMES = "('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout')"

/** An aggregate over `pg_settings`, for a session that Holdfast does not change. */
export const HAS_CONFIGURED_KEEP_ALIVE = `bool_or(name IN ${NAMES} AND source <> 'default')`

/** The same for Holdfast's own sessions, where only `SET_SESSION_KEEP_ALIVE` produces the source `session`. */
export const OWN_HAS_CONFIGURED_KEEP_ALIVE = `bool_or(name IN ${NAMES} AND source NOT IN ('default', 'session'))`

/** An expression that frees one of Holdfast's own sessions within a minute of its client's last packet. */
export const SET_SESSION_KEEP_ALIVE = `set_config('tcp_keepalives_idle', '30', false)
  || set_config('tcp_keepalives_interval', '10', false) || set_config('tcp_keepalives_count', '3', false)`

const STEP_SILENCE_MS_MIN = 30_000
const STEP_IDLE_SECONDS = 3
/** Windows ignores the count and always sends ten probes. */
const STEP_INTERVALS = 10
/** Linux rejects larger values, and PostgreSQL then only logs the failure. */
const INTERVAL_SECONDS_MAX = 32_767
const COUNT_MAX = 127

/**
 * Builds the statements that end a step's transaction once its host has been unreachable for the job's lease, or for
 * 30 s if that is longer. An outage can begin just before the first probe, so the probes alone must span that time.
 *
 * They are SET commands, because SELECT and DO take a snapshot, after which the step could not run SET TRANSACTION.
 * `tcp_user_timeout` is left alone, because it would end a live step that is slow to read a large reply.
 */
export function stepKeepAlive(leaseMs: number): readonly string[] {
  const seconds = Math.max(leaseMs, STEP_SILENCE_MS_MIN) / 1000
  const interval = Math.min(Math.ceil(seconds / STEP_INTERVALS), INTERVAL_SECONDS_MAX)
  const count = Math.min(Math.ceil(seconds / interval) + 1, COUNT_MAX)
  return [
    `SET LOCAL tcp_keepalives_idle = ${STEP_IDLE_SECONDS}`,
    `SET LOCAL tcp_keepalives_interval = ${interval}`,
    `SET LOCAL tcp_keepalives_count = ${count}`,
  ]
}

/**
 * A session that runs a statement, or waits for a lock, does not notice that its client has closed the connection. Each
 * timeout on the client's side would leave such a session behind. The check needs PostgreSQL 14, where only Linux
 * accepts it. This expression is true if the server has the setting, and the operator has not turned it on.
 */
export const needsConnectionCheck = (mayCheckSupport: boolean): string =>
  mayCheckSupport
    ? "current_setting('client_connection_check_interval', true) = '0' AND version() LIKE '%linux%'"
    : 'false'

export const STEP_CONNECTION_CHECK = 'SET LOCAL client_connection_check_interval = 1000'
