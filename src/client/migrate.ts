/** `migrate()` upgrades a store's schema to this version as a separate deployment step, or returns the SQL for it. */
import { migrateStore, planStore } from '../backends/migrate.ts'
import { systemClock } from '../core/clock.ts'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { DEFAULTS, parseFlag, parseName, parseText, refuseUnknown } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { systemRandom } from '../core/random.ts'
import { createLogger, type Warn } from '../core/telemetry.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import { connect } from './client.ts'

export interface MigrateOptions {
  /** Returns the SQL without changing the store. Default false. */
  readonly dryRun?: boolean | Unset
  /** The name of a PostgreSQL role. The migration grants this role exactly the privileges that it needs to run jobs. */
  readonly role?: string | Unset
  /** The namespace, as in `connect()`. Default `default`. */
  readonly namespace?: string | Unset
  /** Timeout for the migration after connecting, including any wait for another migrating process. Default 10 min. */
  readonly deadline?: Duration | Unset
  /**
   * Applies a breaking migration even if processes of an earlier release may be connected. Their calls then fail.
   * Default false.
   */
  readonly force?: boolean | Unset
}

/** The result of `migrate()`. */
export interface Migrated {
  /** The backend: `memory`, `sqlite`, `postgres` or `redis`. */
  readonly store: string
  /** The current schema version, or null if the store has none. */
  readonly schemaVersion: number | null
  /**
   * The migrations that were applied, in order. In a dry run, the list contains the migrations that would be applied.
   * It is empty for backends that migrate automatically when the store is opened.
   */
  readonly migrations: readonly string[]
  /** In a dry run, the SQL that would be executed. Otherwise null. */
  readonly sql: string | null
}

const OPTIONS = new Set(['dryRun', 'role', 'namespace', 'deadline', 'force'])
const DEADLINE_MS = 600_000
const ROLE_CHARS_MAX = 63

/**
 * Migrates a store to the schema of this release, and creates the store if it does not exist. Rejects with the same
 * errors as `connect()`.
 */
export async function migrate(url: string, options: MigrateOptions = {}): Promise<Migrated> {
  if (typeof url !== 'string') throw invalidArgument('url', 'expected the URL of a store')
  refuseUnknown(options, OPTIONS, 'migrate')
  const dryRun = parseFlag(options.dryRun, 'dryRun')
  const logger = createLogger()
  const request = {
    url,
    role: options.role === undefined ? undefined : parseText(options.role, 'role', ROLE_CHARS_MAX),
    namespace: options.namespace === undefined ? DEFAULTS.namespace : parseName(options.namespace, 'namespace'),
    openDeadlineMs: DEFAULTS.callDeadlineMs,
    timeoutMs: options.deadline === undefined ? DEADLINE_MS : parseDuration(options.deadline, 'deadline'),
    isForced: parseFlag(options.force, 'force'),
    clock: systemClock,
    random: systemRandom,
    warn: (...warning: Parameters<Warn>) => logger.warn(...warning),
  }
  if (dryRun) return planStore(request)
  return (await migrateStore(request)) ?? migrateByOpening(url, request.namespace)
}

/** Handles stores that migrate automatically when they are opened. */
async function migrateByOpening(url: string, namespace: string): Promise<Migrated> {
  const client = await connect(url, { namespace })
  try {
    const { store } = await client.health()
    if (!store.ok) throw new HoldfastError('STORE_UNAVAILABLE', store.error ?? 'the store is unavailable')
    const { schemaVersion } = store.details
    const version = typeof schemaVersion === 'number' ? schemaVersion : null
    return { store: store.name, schemaVersion: version, migrations: [], sql: null }
  } finally {
    await client.close()
  }
}
