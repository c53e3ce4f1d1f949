/**
 * Drops expired daily partitions of the archive without blocking workers.
 *
 * 1. Records with an idempotency key are deleted in batches, along with their keys and counts.
 * 2. The remaining records are counted under a lock that allows reads, and the table is dropped.
 * 3. If the count times out, all records are deleted in batches instead.
 *
 * Each run has a time limit, and the next run continues where it stopped.
 */
import type { Clock, Timers } from '../../../core/clock.ts'
import { type HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import type { Warn } from '../../../core/telemetry.ts'
import type { Database } from '../connection/database.ts'
import { sqlStateOf } from '../connection/errors.ts'
import { ArchiveLock } from './archive-lock.ts'
import { resultOrError, SHORT_LOCK_TIMEOUT, USE_INDEXES, unprepared } from './statements.ts'

export interface ExpiryLimits {
  /** The number of records deleted per statement. */
  readonly batch: number
  /** The time limit for all batches of one run. */
  readonly spendMs: number
  /** The timeout for the count. It is shorter than `lock_timeout`, so that blocked writers do not fail. */
  readonly countMs: number
}

const DEFAULT_LIMITS: ExpiryLimits = { batch: 2_000, spendMs: 1_000, countMs: 1_500 }
/** The number of records scanned per record of a batch, because few records may have a key. */
const SCAN_FACTOR = 10
/** The smallest batch. If this many records still time out, the batch size is not the cause. */
const BATCH_MIN = 50
/** A warning is logged after this many runs without progress. */
const IDLE_RUNS_MAX = 10

/**
 * Waiting for the count's lock blocks no readers and holds no other locks, so it can take longer. The deletes trigger
 * autovacuum, which yields only to a session that has waited for one second.
 */
const COUNT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '1500ms'"

export interface MaintenanceParts {
  readonly db: Database
  readonly schema: string
  readonly clock: Pick<Clock, 'monotonic'>
  readonly timers: Timers
  readonly warn: Warn
}

/** The progress on one partition, carried between runs. */
interface DayProgress {
  readonly day: number
  /** The last id scanned. Resuming here avoids rescanning dead rows that have not been vacuumed. */
  after: string
  /** Whether the scan has reached the end of the partition. */
  isScanned: boolean
  /** Whether this is the first scan. Later scans only find rows that other sessions had locked. */
  isFirstScan: boolean
  /** Whether the count timed out, so that records without a key are deleted in batches too. */
  deletesAll: boolean
  batch: number
  idleRuns: number
}

interface BatchResult {
  readonly deleted: number
  /** The last id scanned, or null at the end of the partition. */
  readonly last: string | null
}

export class ExpiredPartitions {
  private readonly limits: ExpiryLimits
  private readonly lock: ArchiveLock
  private readonly progressByDay = new Map<number, DayProgress>()

  constructor(
    private readonly parts: MaintenanceParts,
    limits: Partial<ExpiryLimits> = {},
  ) {
    this.limits = { ...DEFAULT_LIMITS, ...limits }
    this.lock = new ArchiveLock(parts.db, parts.schema, parts.timers)
  }

  /**
   * Processes the expired `days` and returns the number of records removed. A role that does not own the tables deletes
   * only records with keys, so an owner that runs once a day only has to drop the table.
   */
  async run(days: readonly number[], isOwner: boolean): Promise<number> {
    for (const day of this.progressByDay.keys()) if (!days.includes(day)) this.progressByDay.delete(day)
    const { clock } = this.parts
    const deadline = clock.monotonic() + this.limits.spendMs
    let deleted = 0
    for (const day of [...days].sort((a, b) => a - b)) {
      if (clock.monotonic() >= deadline) break
      deleted += await this.expireDay(this.progressOf(day), isOwner, deadline)
    }
    return deleted
  }

  private progressOf(day: number): DayProgress {
    const { batch } = this.limits
    const initial = { day, after: '', isScanned: false, isFirstScan: true, deletesAll: false, batch, idleRuns: 0 }
    const progress = this.progressByDay.get(day) ?? initial
    this.progressByDay.set(day, progress)
    return progress
  }

  private async expireDay(day: DayProgress, isOwner: boolean, deadline: number): Promise<number> {
    const { after, isFirstScan } = day
    const { deleted, problem } = await this.scan(day, deadline)
    if (!isOwner) return deleted
    let cause = problem
    if (day.isScanned) {
      const dropped = await resultOrError(this.drop(day))
      if (typeof dropped === 'number') {
        this.progressByDay.delete(day.day)
        return deleted + dropped
      }
      cause = dropped
      // If a lock blocked the drop, only the drop is retried. If keys remain or the count timed out, the scan restarts.
      if (cause === null || isTimeout(cause)) Object.assign(day, { after: '', isScanned: false, isFirstScan: false })
      if (cause !== null && isTimeout(cause)) day.deletesAll = true
    }
    const madeProgress = deleted > 0 || (isFirstScan && day.after > after)
    day.idleRuns = madeProgress ? 0 : day.idleRuns + 1
    if (day.idleRuns === IDLE_RUNS_MAX) this.warnOfNoProgress(day, cause)
    return deleted
  }

  /** Deletes at least one batch, and continues until the scan is complete or the time is up. */
  private async scan(day: DayProgress, deadline: number): Promise<{ deleted: number; problem: HoldfastError | null }> {
    let deleted = 0
    while (!day.isScanned) {
      const result = await resultOrError(this.removeBatch(day))
      if (isHoldfastError(result)) {
        if (isTimeout(result)) day.batch = Math.max(BATCH_MIN, Math.floor(day.batch / 4))
        return { deleted, problem: result }
      }
      deleted += result.deleted
      day.batch = Math.min(this.limits.batch, day.batch * 2)
      if (result.last === null) day.isScanned = true
      else day.after = result.last
      if (this.parts.clock.monotonic() >= deadline) break
    }
    return { deleted, problem: null }
  }

  /**
   * Deletes records with their keys and counts in one statement. It goes through `archive`, because other roles have
   * privileges only on the parent table. `$1` is the last id scanned, `$2` the batch size and `$3` the most rows to scan.
   */
  private removeBatch({ day, after, batch, deletesAll }: DayProgress): Promise<BatchResult> {
    const text = `WITH batch AS MATERIALIZED (
      SELECT scanned.row_id, scanned.id FROM (
        SELECT stored.ctid AS row_id, stored.id, stored.idempotency_key FROM holdfast.archive AS stored
        WHERE stored.expiry_day = ${day} AND stored.id > $1::text ORDER BY stored.id LIMIT $3::bigint
      ) AS scanned ${deletesAll ? '' : 'WHERE scanned.idempotency_key IS NOT NULL'} ORDER BY scanned.id LIMIT $2::bigint
    ),
    deleted AS (
      DELETE FROM holdfast.archive AS archive WHERE archive.expiry_day = ${day} AND archive.ctid = ANY (ARRAY(
        SELECT stored.ctid FROM holdfast.archive AS stored WHERE stored.expiry_day = ${day}
          AND stored.ctid = ANY (ARRAY(SELECT row_id FROM batch)) FOR UPDATE SKIP LOCKED
      ))
      RETURNING archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key
    ),
    counter_changes AS (
      INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
      SELECT namespace_id, queue, state, -count(*) FROM deleted GROUP BY 1, 2, 3
    ),
    freed_keys AS (
      DELETE FROM holdfast.key AS key USING deleted WHERE key.namespace_id = ANY (ARRAY[deleted.namespace_id])
      AND key.queue = deleted.queue
        AND key.key = deleted.idempotency_key AND key.id = deleted.id
    )
    SELECT (SELECT count(*) FROM deleted) AS deleted, CASE WHEN (SELECT count(*) FROM batch) = $2::bigint THEN (SELECT max(id) FROM batch)
      ELSE (SELECT stored.id FROM holdfast.archive AS stored WHERE stored.expiry_day = ${day} AND stored.id > $1::text
        ORDER BY stored.id OFFSET $3::bigint - 1 LIMIT 1) END AS last`
    return this.transaction(async (query) => {
      await query(unprepared(`${SHORT_LOCK_TIMEOUT}; ${USE_INDEXES}`), [])
      const { rows } = await query(unprepared(text, this.parts.schema), [after, batch, batch * SCAN_FACTOR])
      return (rows as readonly BatchResult[])[0] ?? { deleted: 0, last: null }
    })
  }

  /**
   * Drops the partition and returns its number of records, or returns null if some records still have keys. The count
   * blocks writes but not reads. The drop locks `archive` before the partition, like every other statement, and fails
   * if another session, such as a long transaction, holds a conflicting lock. It also fails during a dump.
   */
  private async drop({ day, deletesAll }: DayProgress): Promise<number | null> {
    await this.lock.checkAvailable()
    await this.lock.checkNoDump((statement, values) => this.parts.db.query(statement, values))
    const table = `holdfast.archive_d${day}`
    // After all records were deleted, a sequential scan would read their dead rows. An index scan skips those marked
    // dead.
    const [plan, where] = deletesAll ? [USE_INDEXES, "WHERE id > ''"] : ['SET LOCAL enable_seqscan = on', '']
    const count = `WITH totals AS MATERIALIZED (
      SELECT namespace_id, queue, state, count(*) AS jobs, count(idempotency_key) AS keyed FROM ${table} ${where}
      GROUP BY namespace_id, queue, state
    ),
    counter_changes AS (
      INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
      SELECT namespace_id, queue, state, -jobs FROM totals
      WHERE NOT EXISTS (SELECT FROM totals AS queue_totals WHERE queue_totals.keyed > 0)
    )
    SELECT coalesce(sum(jobs), 0)::bigint AS jobs, coalesce(sum(keyed), 0)::bigint AS keyed FROM totals`
    return this.transaction(async (query) => {
      await query(unprepared(`${COUNT_LOCK_TIMEOUT}; ${plan}`), [])
      await query(unprepared(`LOCK TABLE ${table} IN SHARE ROW EXCLUSIVE MODE`, this.parts.schema), [])
      await query(unprepared(`${SHORT_LOCK_TIMEOUT}; SET LOCAL statement_timeout = ${this.limits.countMs}`), [])
      const { rows } = await query(unprepared(count, this.parts.schema), [])
      const [totals] = rows as readonly { readonly jobs: number; readonly keyed: number }[]
      if (totals === undefined || totals.keyed > 0) return null
      await query(unprepared('SET LOCAL statement_timeout TO DEFAULT'), [])
      await query(unprepared(`DROP TABLE ${table}`, this.parts.schema), [])
      // A dump may have started during the count.
      // @guard postgres-partition-drop-rechecks-dump
      await this.lock.checkNoDump(query)
      return totals.jobs
    })
  }

  /** Does not retry after a conflict, because each try blocks other sessions. */
  private transaction<T>(run: (query: Database['query']) => Promise<T>): Promise<T> {
    return this.parts.db.transaction(run, { isRepeated: false })
  }

  private warnOfNoProgress({ day }: DayProgress, cause: HoldfastError | null): void {
    const { server } = this.parts.db.facts
    const reason = cause?.message ?? 'another session has locked some of its rows'
    const description = `still has the expired partition archive_d${day}: ${IDLE_RUNS_MAX} maintenance runs made no progress`
    const message = `PostgreSQL at ${server} ${description}; check for long-running transactions (${reason})`
    this.parts.warn({ code: 'OLD_DAY', server }, message)
  }
}

/** Whether the statement timed out on the server or the client, as opposed to failing to get a lock. */
const isTimeout = (error: HoldfastError): boolean =>
  sqlStateOf(error) === '57014' || error.details.timeoutMs !== undefined
