/**
 * Drops expired daily partitions of the archive without blocking workers.
 *
 * 1. Records with an idempotency key are deleted in batches, along with their keys and counts.
 * 2. The remaining records are counted under a lock that allows reads, and the table is dropped.
 * 3. If the count times out, all records are deleted in batches instead.
 *
 * Each run has a time limit, and the next run continues where it stopped.
 */
import type { Clock } from '../../../core/clock.ts'
import { type HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import type { Warn } from '../../../core/telemetry.ts'
import type { Database, Prepared } from '../connection/database.ts'
import { sqlStateOf } from '../connection/errors.ts'
import { inSchema } from '../statement.ts'

export interface ExpiryLimits {
  /** The number of records deleted per statement. */
  readonly batch: number
  /** The time limit for all batches of one run. */
  readonly spendMs: number
  /** The timeout for the count. It is shorter than `lock_timeout`, so that blocked writers do not fail. */
  readonly countMs: number
}

const TERMS: ExpiryLimits = { batch: 2_000, spendMs: 1_000, countMs: 1_500 }
/** The number of records scanned per record of a batch, because few records may have a key. */
const SCAN_FACTOR = 10
/** The smallest batch. If this many records still time out, the batch size is not the cause. */
const BATCH_MIN = 50
/** A warning is logged after this many runs without progress. */
const IDLE_RUNS_MAX = 10

const once = (text: string): Prepared => ({ name: 'expired-partitions', text, isOnce: true })

/** A session that waits for a table lock blocks all sessions behind it, so the wait must be short. */
const SHORT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '100ms'"
/**
 * Waiting for the count's lock blocks no readers and holds no other locks, so it can take longer. The deletes trigger
 * autovacuum, which yields only to a session that has waited for one second.
 */
const COUNT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '1500ms'"
/** Forces each batch to use the id index, regardless of the planner's estimates. */
const BY_INDEX = 'SET LOCAL enable_seqscan = off; SET LOCAL enable_sort = off'

export interface MaintenanceParts {
  readonly db: Database
  readonly schema: string
  readonly clock: Pick<Clock, 'monotonic'>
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

export class ExpiredPartitions {
  private readonly terms: ExpiryLimits
  private readonly known = new Map<number, DayProgress>()

  constructor(
    private readonly parts: MaintenanceParts,
    terms: Partial<ExpiryLimits> = {},
  ) {
    this.terms = { ...TERMS, ...terms }
  }

  /**
   * Processes the expired `days` and returns the number of records removed. A role that does not own the tables deletes
   * only records with keys, so an owner that runs once a day only has to drop the table.
   */
  async run(days: readonly number[], isOwner: boolean): Promise<number> {
    for (const day of this.known.keys()) if (!days.includes(day)) this.known.delete(day)
    const { clock } = this.parts
    const until = clock.monotonic() + this.terms.spendMs
    let deleted = 0
    for (const day of [...days].sort((a, b) => a - b)) {
      if (clock.monotonic() >= until) break
      deleted += await this.work(this.dayOf(day), isOwner, until)
    }
    return deleted
  }

  private dayOf(day: number): DayProgress {
    const { batch } = this.terms
    const fresh = { day, after: '', isScanned: false, isFirstScan: true, deletesAll: false, batch, idleRuns: 0 }
    const known = this.known.get(day) ?? fresh
    this.known.set(day, known)
    return known
  }

  private async work(day: DayProgress, isOwner: boolean, until: number): Promise<number> {
    const { after, isFirstScan } = day
    const { deleted, problem } = await this.scan(day, until)
    if (!isOwner) return deleted
    let cause = problem
    if (day.isScanned) {
      const dropped = await this.tried(this.drop(day))
      if (typeof dropped === 'number') {
        this.known.delete(day.day)
        return deleted + dropped
      }
      cause = dropped
      // If a lock blocked the drop, only the drop is retried. If keys remain or the count timed out, the scan restarts.
      if (cause === null || isTimeout(cause)) Object.assign(day, { after: '', isScanned: false, isFirstScan: false })
      if (cause !== null && isTimeout(cause)) day.deletesAll = true
    }
    const hasMoved = deleted > 0 || (isFirstScan && day.after > after)
    day.idleRuns = hasMoved ? 0 : day.idleRuns + 1
    if (day.idleRuns === IDLE_RUNS_MAX) this.warnOfNoProgress(day, cause)
    return deleted
  }

  /** Deletes at least one batch, and continues until the scan is complete or the time is up. */
  private async scan(day: DayProgress, until: number): Promise<{ deleted: number; problem: HoldfastError | null }> {
    let deleted = 0
    while (!day.isScanned) {
      const result = await this.tried(this.removeBatch(day))
      if (isHoldfastError(result)) {
        if (isTimeout(result)) day.batch = Math.max(BATCH_MIN, day.batch >> 2)
        return { deleted, problem: result }
      }
      deleted += result.deleted
      day.batch = Math.min(this.terms.batch, day.batch * 2)
      if (result.last === null) day.isScanned = true
      else day.after = result.last
      if (this.parts.clock.monotonic() >= until) break
    }
    return { deleted, problem: null }
  }

  /**
   * Deletes records with their keys and counts in one statement. It goes through `archive`, because other roles have
   * privileges only on the parent table.
   */
  private removeBatch({
    day,
    after,
    batch,
    deletesAll,
  }: DayProgress): Promise<{ deleted: number; last: string | null }> {
    const text = `WITH seen AS MATERIALIZED (
      SELECT walk.place, walk.id FROM (
        SELECT old.ctid AS place, old.id, old.idempotency_key FROM holdfast.archive AS old
        WHERE old.expiry_day = ${day} AND old.id > $1::text ORDER BY old.id LIMIT $3::bigint
      ) AS walk ${deletesAll ? '' : 'WHERE walk.idempotency_key IS NOT NULL'} ORDER BY walk.id LIMIT $2::bigint
    ),
    gone AS (
      DELETE FROM holdfast.archive AS archive WHERE archive.expiry_day = ${day} AND archive.ctid = ANY (ARRAY(
        SELECT old.ctid FROM holdfast.archive AS old WHERE old.expiry_day = ${day}
          AND old.ctid = ANY (ARRAY(SELECT place FROM seen)) FOR UPDATE SKIP LOCKED
      ))
      RETURNING archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
    ),
    counted AS (
      INSERT INTO holdfast.counter (ns, lane, state, jobs) SELECT ns, lane, state, -count(*) FROM gone GROUP BY 1, 2, 3
    ),
    unkeyed AS (
      DELETE FROM holdfast.key AS key USING gone WHERE key.ns = ANY (ARRAY[gone.ns]) AND key.lane = gone.lane
        AND key.key = gone.idempotency_key AND key.id = gone.id
    )
    SELECT (SELECT count(*) FROM gone) AS deleted, CASE WHEN (SELECT count(*) FROM seen) = $2::bigint THEN (SELECT max(id) FROM seen)
      ELSE (SELECT old.id FROM holdfast.archive AS old WHERE old.expiry_day = ${day} AND old.id > $1::text
        ORDER BY old.id OFFSET $3::bigint - 1 LIMIT 1) END AS last`
    return this.transaction(async (query) => {
      await query(once(`${SHORT_LOCK_TIMEOUT}; ${BY_INDEX}`), [])
      const { rows } = await query(this.statement(text), [after, batch, batch * SCAN_FACTOR])
      return (
        (rows as readonly { readonly deleted: number; readonly last: string | null }[])[0] ?? { deleted: 0, last: null }
      )
    })
  }

  /**
   * Drops the partition and returns its number of records, or returns null if some records still have keys. The count
   * blocks writes but not reads. The drop locks `archive` before the partition, like every other statement, and fails
   * if another session, such as a long transaction, holds a conflicting lock.
   */
  private drop({ day, deletesAll }: DayProgress): Promise<number | null> {
    const table = `holdfast.archive_d${day}`
    // After all records were deleted, a sequential scan would read their dead rows. An index scan skips those marked
    // dead.
    const [plan, where] = deletesAll ? [BY_INDEX, "WHERE id > ''"] : ['SET LOCAL enable_seqscan = on', '']
    const count = `WITH found AS MATERIALIZED (
      SELECT ns, lane, state, count(*) AS jobs, count(idempotency_key) AS keyed FROM ${table} ${where} GROUP BY ns, lane, state
    ),
    counted AS (
      INSERT INTO holdfast.counter (ns, lane, state, jobs)
      SELECT ns, lane, state, -jobs FROM found WHERE NOT EXISTS (SELECT FROM found AS any_lane WHERE any_lane.keyed > 0)
    )
    SELECT coalesce(sum(jobs), 0)::bigint AS jobs, coalesce(sum(keyed), 0)::bigint AS keyed FROM found`
    return this.transaction(async (query) => {
      await query(once(`${COUNT_LOCK_TIMEOUT}; ${plan}`), [])
      await query(this.statement(`LOCK TABLE ${table} IN SHARE ROW EXCLUSIVE MODE`), [])
      await query(once(`${SHORT_LOCK_TIMEOUT}; SET LOCAL statement_timeout = ${this.terms.countMs}`), [])
      const { rows } = await query(this.statement(count), [])
      const [found] = rows as readonly { readonly jobs: number; readonly keyed: number }[]
      if (found === undefined || found.keyed > 0) return null
      await query(once('SET LOCAL statement_timeout TO DEFAULT'), [])
      await query(this.statement(`DROP TABLE ${table}`), [])
      return found.jobs
    })
  }

  /** Does not retry after a conflict, because each try blocks other sessions. */
  private transaction<T>(run: (query: Database['query']) => Promise<T>): Promise<T> {
    return this.parts.db.transaction(run, { isRepeated: false })
  }

  private statement(text: string): Prepared {
    return once(inSchema(text, this.parts.schema))
  }

  private async tried<T>(work: Promise<T>): Promise<T | HoldfastError> {
    try {
      return await work
    } catch (error) {
      if (isHoldfastError(error)) return error
      throw error
    }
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
