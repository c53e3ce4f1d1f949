/**
 * Removes dead rows from the `job` table when vacuum cannot. A long-lived snapshot in another session retains every row
 * deleted since, and each claim has to skip them all. TRUNCATE ignores snapshots, so the few live rows are copied out,
 * the table is truncated, and the rows are reinserted. This happens only after a slow claim, if the table is far larger
 * than its live rows and can be locked quickly. The `batch_lease` table is then rewritten in the same way.
 */
import type { Clock } from '../../../core/clock.ts'
import { isHoldfastError } from '../../../core/errors.ts'
import type { Database } from '../connection/database.ts'
import { resultOrError, SHORT_LOCK_TIMEOUT, unprepared } from './statements.ts'

/** A claim this slow triggers a check. Without dead rows, a claim takes 1 to 2 ms. */
const SLOW_CLAIM_MS = 10
/**
 * The delay between checks is shortest after a sweep, and doubles with each check that does not sweep. It grows
 * gradually, because a busy table that is too small at one check needs a sweep a moment later.
 */
const CHECK_DELAY_MIN_MS = 1_000
const CHECK_DELAY_MAX_MS = 10_000
/** Smaller tables are never swept. This is about 12,000 dead rows. */
const BYTES_MIN = 4 * 1024 * 1024
/** The minimum ratio of table size to live data. */
const BLOAT_RATIO_MIN = 4
/** The most live data to copy while the table is locked. */
const LIVE_ROWS_MAX = 20_000
const LIVE_BYTES_MAX = 16 * 1024 * 1024
/** Above this estimate, the table is not measured. It has a margin, because the estimate comes from a sample. */
const ESTIMATED_LIVE_ROWS_MAX = 2 * LIVE_ROWS_MAX
const SAMPLE_BYTES = 1024 * 1024

/** The sweep reads the whole table, so a sequential scan is the right plan. */
const ALLOW_SEQUENTIAL_SCAN = 'SET LOCAL enable_seqscan = on'

/**
 * Estimates the live rows from random pages. The server's own estimate (`n_live_tup`) is unusable here: it drifts
 * upwards with each sweep, because other sessions report their inserts and deletes late.
 */
const INSPECT = `SELECT size, has_table_privilege('holdfast.job'::regclass, 'TRUNCATE') AS is_permitted,
  CASE WHEN size < ${BYTES_MIN} THEN 0 ELSE (
    SELECT count(*) * size / ${SAMPLE_BYTES} FROM holdfast.job TABLESAMPLE SYSTEM (100.0 * ${SAMPLE_BYTES} / size)
  ) END AS estimated_live
FROM pg_relation_size('holdfast.job'::regclass) AS size`
/**
 * Measures stored sizes without reading TOASTed values. 200 bytes is the estimate for a row's other columns. The scan
 * stops once there are too many live rows for a sweep, because reading a large backlog would slow down the claims.
 */
const MEASURE = `SELECT pg_relation_size('holdfast.job'::regclass) AS size, count(*) AS live, coalesce(sum(
  200 + coalesce(pg_column_size(payload), 0) + coalesce(pg_column_size(payload_bytes), 0) + coalesce(pg_column_size(progress), 0)
  + coalesce(pg_column_size(progress_bytes), 0) + coalesce(pg_column_size(metadata), 0)
  + coalesce(pg_column_size(last_failure), 0)
), 0)::bigint AS bytes FROM (SELECT * FROM holdfast.job LIMIT ${LIVE_ROWS_MAX + 1}) AS job`

/**
 * The rewrite moves every row, so the addresses in the batches are wrong. An ack that finds no address looks its job up
 * by id, but an ack that finds a wrong address must spill the lease.
 */
const FORGET_ADDRESSES = `UPDATE holdfast.batch_lease SET tids = '{}'
WHERE (ns, token) IN (SELECT ns, token FROM holdfast.batch_lease FOR UPDATE SKIP LOCKED)`

type Table = 'job' | 'batch_lease'

const lockOf = (table: Table): string => `LOCK TABLE holdfast.${table} IN ACCESS EXCLUSIVE MODE`
const rewriteOf = (table: Table): readonly string[] => [
  `CREATE TEMPORARY TABLE holdfast_live ON COMMIT DROP AS SELECT * FROM holdfast.${table}`,
  `TRUNCATE holdfast.${table}`,
  `INSERT INTO holdfast.${table} OVERRIDING SYSTEM VALUE SELECT * FROM pg_temp.holdfast_live`,
]

interface TableState {
  readonly size: number
  readonly is_permitted: boolean
  readonly estimated_live: number
}

interface Measure {
  readonly size: number
  readonly live: number
  readonly bytes: number
}

export class Sweep {
  private checkedAt = Number.NEGATIVE_INFINITY
  private checkDelayMs = CHECK_DELAY_MAX_MS

  constructor(
    private readonly db: Database,
    private readonly schema: string,
    private readonly clock: Pick<Clock, 'monotonic'>,
  ) {}

  /** Records a claim's duration. A slow claim starts a sweep in the background. */
  recordClaimDuration(durationMs: number): void {
    if (durationMs < SLOW_CLAIM_MS) return
    const now = this.clock.monotonic()
    if (now < this.checkedAt + this.checkDelayMs) return
    this.checkedAt = now
    this.checkDelayMs = Math.min(2 * this.checkDelayMs, CHECK_DELAY_MAX_MS)
    this.run().then(
      (hasSwept) => {
        if (hasSwept) this.checkDelayMs = CHECK_DELAY_MIN_MS
      },
      () => {}, // A later slow claim retries.
    )
  }

  /** Returns whether the table was swept. If not, nothing has changed. */
  async run(): Promise<boolean> {
    // TRUNCATE is not MVCC-safe: a transaction with an older snapshot would see an empty table.
    if (this.db.facts.defaultIsolation !== 'read committed') return false
    try {
      const { rows } = await this.db.query(unprepared(INSPECT, this.schema), [])
      const [state] = rows as readonly TableState[]
      if (state === undefined || !state.is_permitted || state.size < BYTES_MIN) return false
      if (state.estimated_live > ESTIMATED_LIVE_ROWS_MAX) return false
      // Measure first, to avoid blocking claims needlessly. This needs its own transaction: two sweeps that each kept
      // the read lock of the measurement would deadlock when they lock the table.
      if (!needsSweep(await this.transaction((query) => this.measure(query)))) return false
      if (!(await this.transaction((query) => this.rewrite(query)))) return false
      // Claims lock the two tables in no fixed order, so one transaction must not lock both exclusively.
      await resultOrError(this.transaction((query) => this.rewriteBatchLeases(query)))
      return true
    } catch (error) {
      if (isHoldfastError(error)) return false
      throw error
    }
  }

  private transaction<T>(work: (query: Database['query']) => Promise<T>): Promise<T> {
    const workWithSettings = async (query: Database['query']): Promise<T> => {
      for (const setting of [SHORT_LOCK_TIMEOUT, ALLOW_SEQUENTIAL_SCAN]) await query(unprepared(setting), [])
      return work(query)
    }
    return this.db.transaction(workWithSettings, { isRepeated: false })
  }

  private async rewrite(query: Database['query']): Promise<boolean> {
    await query(unprepared(lockOf('job'), this.schema), [])
    // Measure again under the lock, when the result cannot change.
    if (!needsSweep(await this.measure(query))) return false
    for (const text of [...rewriteOf('job'), FORGET_ADDRESSES]) await query(unprepared(text, this.schema), [])
    return true
  }

  private async rewriteBatchLeases(query: Database['query']): Promise<void> {
    for (const text of [lockOf('batch_lease'), ...rewriteOf('batch_lease')])
      await query(unprepared(text, this.schema), [])
  }

  private async measure(query: Database['query']): Promise<Measure> {
    const { rows } = await query(unprepared(MEASURE, this.schema), [])
    return (rows as readonly Measure[])[0] ?? { size: 0, live: 0, bytes: 0 }
  }
}

const needsSweep = ({ size, live, bytes }: Measure): boolean =>
  size >= BYTES_MIN && size >= BLOAT_RATIO_MIN * bytes && live <= LIVE_ROWS_MAX && bytes <= LIVE_BYTES_MAX
