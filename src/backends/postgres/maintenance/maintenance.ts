/**
 * Periodic table maintenance: creates upcoming daily partitions of the archive, drops expired ones, compacts counters
 * and deletes orphaned log lines. Only the tables' owner creates and drops partitions. A record without a daily
 * partition goes to `archive_rest` and is deleted row by row. Job processing does not wait for this work, and a failed
 * step is retried in the next run.
 */
import { isHoldfastError } from '../../../core/errors.ts'
import type { Database, Prepared } from '../connection/database.ts'
import { inSchema, quoted } from '../statement.ts'
import { ExpiredPartitions, type MaintenanceParts } from './expired-partitions.ts'
import { isLarge, REST_STATE, type RestState, Undated } from './undated-partition.ts'

/** How many days ahead to create partitions. It exceeds the default retention of seven days for completed jobs. */
const DAYS_AHEAD = 9
/**
 * The minimum for today's records. It applies while `archive_rest` is large, when creating a partition blocks other
 * sessions.
 */
const DAYS_NEEDED = 7
/** Records with a longer retention stay in `archive_rest`. */
const DAYS_AHEAD_MAX = 400
/** A session that waits for a table lock blocks all sessions behind it, so the wait must be short. */
const LOCK = once("SET LOCAL lock_timeout = '100ms'")

const INSPECT = `SELECT floor(extract(epoch FROM clock_timestamp()) / 86400)::integer AS today,
  pg_has_role(archive.relowner, 'USAGE') AS is_owner,
  ARRAY(SELECT substr(day.relname, 10)::integer FROM pg_catalog.pg_inherits AS part
    JOIN pg_catalog.pg_class AS day ON day.oid = part.inhrelid
    WHERE part.inhparent = archive.oid AND day.relname ~ '^archive_d[0-9]+$')::text AS days,
  (SELECT (max(kept.keep_until) / 86400000)::integer FROM holdfast.namespace
    CROSS JOIN LATERAL (SELECT rest.keep_until FROM holdfast.archive_rest AS rest
      WHERE rest.ns = namespace.ns AND rest.keep_until IS NOT NULL ORDER BY rest.keep_until DESC LIMIT 1) AS kept
  ) AS last_rest,
  ${REST_STATE}
FROM pg_catalog.pg_class AS archive WHERE archive.oid = $1::text::regclass`

const COMPACT_COUNTERS = `WITH old AS (DELETE FROM holdfast.counter RETURNING ns, lane, state, jobs)
INSERT INTO holdfast.counter (ns, lane, state, jobs)
SELECT ns, lane, state, sum(jobs) FROM old GROUP BY ns, lane, state HAVING sum(jobs) <> 0`

/**
 * Deletes log lines that were inserted just as their job finished. The scan is cheap, because unfinished jobs have few
 * lines.
 */
const DELETE_ORPHANED_LOGS = `DELETE FROM holdfast.job_log AS log
WHERE NOT EXISTS (SELECT FROM holdfast.job AS job WHERE job.seq = ANY (ARRAY[log.job_seq]))`

function once(text: string): Prepared {
  return { name: 'maintenance', text, isOnce: true }
}

interface PartitionState extends RestState {
  readonly today: number
  readonly is_owner: boolean
  readonly days: string
  readonly last_rest: number | null
}

export class Maintenance {
  private readonly db: Database
  private readonly schema: string
  private readonly expiredPartitions: ExpiredPartitions
  private readonly undated: Undated

  constructor(parts: MaintenanceParts) {
    this.db = parts.db
    this.schema = parts.schema
    this.expiredPartitions = new ExpiredPartitions(parts)
    this.undated = new Undated(parts.db, parts.schema, parts.clock)
  }

  /** Returns the number of records removed from expired partitions. */
  async run(): Promise<number> {
    await this.tried(this.db.query(this.statement(COMPACT_COUNTERS), []))
    await this.tried(this.db.query(this.statement(DELETE_ORPHANED_LOGS), []))
    const state = await this.inspect()
    if (state === null) return 0
    const days = daysOf(state)
    if (state.is_owner) {
      await this.tried(this.undated.run(state))
      await this.makeDays(state, days)
    }
    return this.expiredPartitions.run(
      days.filter((day) => day < state.today),
      state.is_owner,
    )
  }

  /** Creates the partitions that jobs finishing today may need. */
  async prepare(): Promise<void> {
    const state = await this.inspect()
    if (state?.is_owner !== true) return
    await this.tried(this.undated.prepare(state))
    await this.makeDays(state, daysOf(state))
  }

  private async inspect(): Promise<PartitionState | null> {
    const archive = `${quoted(this.schema)}.archive`
    const result = await this.tried(this.db.query(this.statement(INSPECT), [archive]))
    return (result?.rows[0] as PartitionState | undefined) ?? null
  }

  private async makeDays(state: PartitionState, days: readonly number[]): Promise<void> {
    const { today, last_rest } = state
    const daysAhead = isLarge(state) ? DAYS_NEEDED : DAYS_AHEAD
    const known = new Set(days)
    const requiredDays = Array.from({ length: daysAhead + 1 }, (_, index) => today + index)
    // A longer retention is in use. Existing records stay in `archive_rest`, and the following days get partitions.
    if (last_rest !== null && last_rest > today + DAYS_AHEAD && last_rest < today + DAYS_AHEAD_MAX)
      requiredDays.push(last_rest + 1, last_rest + 2)
    for (const day of requiredDays) if (!known.has(day)) await this.tried(this.make(day))
  }

  private make(day: number): Promise<void> {
    const text = `CREATE TABLE IF NOT EXISTS holdfast.archive_d${day} PARTITION OF holdfast.archive FOR VALUES FROM (${day}) TO (${day + 1})`
    return this.db.transaction(async (query) => {
      await query(LOCK, [])
      await query(this.statement(text), [])
    })
  }

  private statement(text: string): Prepared {
    return once(inSchema(text, this.schema))
  }

  /** Returns null if the work fails with a HoldfastError. */
  private async tried<T>(work: Promise<T>): Promise<T | null> {
    try {
      return await work
    } catch (error) {
      if (isHoldfastError(error)) return null
      throw error
    }
  }
}

const daysOf = ({ days }: PartitionState): readonly number[] =>
  days
    .replace(/[{}]/g, '')
    .split(',')
    .filter((day) => day !== '')
    .map(Number)
