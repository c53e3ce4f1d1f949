/**
 * Reads a server's version, identity and settings. This is the first query on each connection and needs no privileges.
 */
import type { Capabilities } from '../../capabilities.ts'
import { unsupported } from '../../shared/connection-errors.ts'
import type { HostDurability } from '../../shared/host-durability.ts'
import {
  HAS_CONFIGURED_KEEP_ALIVE,
  needsConnectionCheck,
  OWN_HAS_CONFIGURED_KEEP_ALIVE,
  SET_SESSION_KEEP_ALIVE,
} from './keep-alive.ts'
import { HAS_CONFIGURED_SEND_TIMEOUT, setSendTimeout, supportsSendTimeout } from './send-timeout.ts'

export interface ServerFacts {
  readonly version: string
  readonly role: string
  readonly encoding: string
  readonly synchronousCommit: string
  readonly isFsync: boolean
  readonly isFullPageWrites: boolean
  readonly hasSynchronousStandbys: boolean
  /** Neon runs with `fsync` off, because a commit waits for its storage service instead of the local disk. */
  readonly isNeon: boolean
  readonly defaultIsolation: string
  /** `plan_cache_mode`, which shows whether Holdfast's session settings took effect. */
  readonly planCacheMode: string
}

export interface ServerReport {
  readonly versionNumber: number
  readonly isStandby: boolean
  /** Whether the session has received Holdfast's settings, so that no other client shares it. */
  readonly isOwnSession: boolean
  readonly supportsSendTimeout: boolean
  readonly needsConnectionCheck: boolean
  /** Whether an operator has set the send timeout. Undefined if the report did not read `pg_settings`. */
  readonly hasConfiguredSendTimeout: boolean | undefined
  /** The same for any of the server's keep-alive settings. */
  readonly hasConfiguredKeepAlive: boolean | undefined
  /** Changes after a failover, a restart or a timeline switch. */
  readonly identity: string
  /** Changes after a failover or a recovery to an earlier time, but not after a restart. */
  readonly history: string
  readonly facts: ServerFacts
}

const OLDEST_VERSION = 130_000

const SETTINGS = `current_setting('server_version') AS version,
  current_setting('server_version_num') AS version_number,
  current_setting('server_encoding') AS encoding,
  current_setting('synchronous_commit') AS synchronous_commit,
  current_setting('fsync') AS fsync,
  current_setting('full_page_writes') AS full_page_writes,
  current_setting('synchronous_standby_names') AS synchronous_standby_names,
  current_setting('default_transaction_isolation') AS default_isolation,
  current_setting('plan_cache_mode') AS plan_cache_mode,
  current_setting('neon.tenant_id', true) AS neon_tenant,
  current_user::text AS role,
  pg_is_in_recovery() AS is_standby,
  extract(epoch FROM pg_postmaster_start_time())::text AS started_at`

/**
 * When one server process crashes, all except the postmaster restart, and unflushed commits may be lost. The start time
 * does not change, but PostgreSQL 15 and later reset their statistics, which reveals the crash.
 */
const REPORT = `SELECT ${SETTINGS},
  (SELECT system_identifier::text FROM pg_catalog.pg_control_system()) AS system_id,
  CASE WHEN pg_is_in_recovery() THEN '' ELSE left(pg_walfile_name(pg_current_wal_lsn()), 8) END AS timeline,
  CASE WHEN current_setting('server_version_num')::int4 >= 150000
    THEN (SELECT stats_reset::text FROM pg_catalog.pg_stat_bgwriter) END AS statistics_since`

/** The fallback for managed services that restrict these functions. A failover still changes the start time. */
const SHORT_REPORT = `SELECT ${SETTINGS}, '' AS system_id, '' AS timeline, '' AS statistics_since`

/**
 * Checks that Holdfast's settings have reached the session. A pooler that has dropped them may share the session with
 * other clients. The value of a setting proves nothing, because the role or the database may have the same default.
 *
 * An own session then compresses large values with LZ4, unless the server lacks it or an administrator has chosen a
 * method. A column option would need a table lock, and its dump would fail to restore on a server without LZ4.
 * The session also gets a send timeout and keep-alives, under the same conditions.
 */
export const sessionSetup = (
  sendMs: number,
  mayCheckSupport: boolean,
): string => `is_own_session, has_configured_send_timeout, has_configured_keep_alive,
  CASE WHEN is_own_session AND NOT has_configured_keep_alive THEN ${SET_SESSION_KEEP_ALIVE} END AS keep_alive,
  CASE WHEN is_own_session AND NOT has_configured_send_timeout AND ${supportsSendTimeout(mayCheckSupport)}
    THEN ${setSendTimeout(sendMs, 'session')} END AS send_timeout,
  CASE WHEN is_own_session AND may_use_lz4 THEN set_config('default_toast_compression', 'lz4', false) END AS compression
  FROM (
    SELECT bool_or(name = 'plan_cache_mode' AND source IN ('client', 'session')) AS is_own_session,
      ${HAS_CONFIGURED_SEND_TIMEOUT} AS has_configured_send_timeout,
      ${OWN_HAS_CONFIGURED_KEEP_ALIVE} AS has_configured_keep_alive,
      bool_or(name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals)) AS may_use_lz4
    FROM pg_catalog.pg_settings
  ) AS settings`

/** Takes the place of `sessionSetup` for a session that Holdfast must not change. */
export const SESSION_CHECK = `has_configured_send_timeout, has_configured_keep_alive
  FROM (
    SELECT ${HAS_CONFIGURED_SEND_TIMEOUT} AS has_configured_send_timeout,
      ${HAS_CONFIGURED_KEEP_ALIVE} AS has_configured_keep_alive
    FROM pg_catalog.pg_settings
  ) AS settings`

/** The queries to try in turn, until the server permits one. Including `sessionSql` saves a round trip. */
export const reportQueries = (sessionSql: string | null, mayCheckSupport: boolean): readonly string[] =>
  [REPORT, SHORT_REPORT]
    .map((report) => `${report}, ${supportsSendTimeout(mayCheckSupport)} AS supports_send_timeout`)
    .map((report) => `${report}, ${needsConnectionCheck(mayCheckSupport)} AS needs_connection_check`)
    .flatMap((report) => (sessionSql === null ? [report] : [`${report}, ${sessionSql}`, report]))

/** Parses the row of a report. Non-text columns are already decoded by `exchange.ts`. */
export function readReport(row: unknown): ServerReport {
  const fields = (typeof row === 'object' && row !== null ? row : {}) as Readonly<Record<string, unknown>>
  const text = (name: string): string => String(fields[name] ?? '')
  return {
    versionNumber: Number(text('version_number')),
    isStandby: fields.is_standby === true,
    isOwnSession: fields.is_own_session === true,
    supportsSendTimeout: fields.supports_send_timeout === true,
    needsConnectionCheck: fields.needs_connection_check === true,
    hasConfiguredSendTimeout: fields.has_configured_send_timeout as boolean | undefined,
    hasConfiguredKeepAlive: fields.has_configured_keep_alive as boolean | undefined,
    identity: ['system_id', 'timeline', 'started_at', 'statistics_since'].map(text).join(' '),
    history: ['system_id', 'timeline'].map(text).join(' '),
    facts: {
      version: text('version').replace(/ .*/, ''),
      role: text('role'),
      encoding: text('encoding'),
      synchronousCommit: text('synchronous_commit'),
      isFsync: text('fsync') === 'on',
      isFullPageWrites: text('full_page_writes') === 'on',
      hasSynchronousStandbys: text('synchronous_standby_names') !== '',
      isNeon: text('neon_tenant') !== '',
      defaultIsolation: text('default_isolation'),
      planCacheMode: text('plan_cache_mode'),
    },
  }
}

/**
 * Throws UNSUPPORTED if the server is too old or has the wrong encoding. Neither a retry nor other arguments can help.
 */
export function checkServer({ versionNumber, facts }: ServerReport, server: string): void {
  if (!(versionNumber >= OLDEST_VERSION)) {
    const message = `PostgreSQL at ${server} has version ${facts.version || 'unknown'}; Holdfast needs 13 or later`
    throw unsupported('SERVER_VERSION', message, server)
  }
  if (facts.encoding !== 'UTF8') {
    const message = `PostgreSQL at ${server}: the database has encoding ${facts.encoding}; create one with ENCODING 'UTF8'`
    throw unsupported('ENCODING', message, server)
  }
}

/** Values of `synchronous_commit` that wait for a standby to flush the commit. */
const REPLICATING: ReadonlySet<string> = new Set(['on', 'remote_apply'])

/**
 * Returns the durability level of an acknowledged commit on this server. A declared level replaces the derived one,
 * unless commits are asynchronous: no host can save a commit that the server has not written yet.
 */
export function durabilityOf(facts: ServerFacts, declared?: HostDurability): Capabilities['durability'] {
  if (facts.synchronousCommit === 'off') return 'everysec'
  if (declared !== undefined) return declared
  if (facts.isNeon) return 'power'
  if (!facts.isFsync) return 'process'
  if (facts.hasSynchronousStandbys && REPLICATING.has(facts.synchronousCommit)) return 'replicated'
  // Without full-page writes, a power failure can tear a page and make flushed data unreadable.
  return facts.isFullPageWrites ? 'power' : 'always'
}
