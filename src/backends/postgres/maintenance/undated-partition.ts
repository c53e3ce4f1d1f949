/**
 * Manages `archive_undated`, the partition for records that are retained forever or for less than two days. Earlier
 * versions stored them in `archive_rest`, which PostgreSQL scans under an exclusive lock whenever a partition is
 * created. A large `archive_rest` is therefore validated once without blocking, and its records are then moved in
 * batches. Their `expiry_day`, the partition key, is 0 in `archive_rest` and -1 in `archive_undated`.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Database } from '../connection/database.ts'
import type { ArchiveLock } from './archive-lock.ts'
import { SHORT_LOCK_TIMEOUT, USE_INDEXES, unprepared } from './statements.ts'

/** The state of the partitions, read at the start of a run. */
export interface RestState {
  readonly has_undated: boolean
  /**
   * Whether the constraint that excludes undated records from `archive_rest` is validated. null if it does not exist.
   */
  readonly is_checked: boolean | null
  readonly rest_bytes: number
}

/** The select list for `RestState`. `archive` is the archive table's row in pg_class. */
export const REST_STATE = `EXISTS (SELECT FROM pg_catalog.pg_inherits AS part JOIN pg_catalog.pg_class AS child_table ON child_table.oid = part.inhrelid
    WHERE part.inhparent = archive.oid AND child_table.relname = 'archive_undated') AS has_undated,
  (SELECT checked.convalidated FROM pg_catalog.pg_constraint AS checked
    WHERE checked.conrelid = 'holdfast.archive_rest'::regclass AND checked.conname = 'archive_rest_dated') AS is_checked,
  pg_relation_size('holdfast.archive_rest') AS rest_bytes`

/** The server scans a table of this size in a few milliseconds. */
const SMALL_BYTES = 8 * 1024 * 1024
const BATCH = 1_000
/** The time limit for all batches of one run. */
const RUN_TIME_MAX_MS = 1_000

export const isLarge = ({ rest_bytes }: RestState): boolean => rest_bytes > SMALL_BYTES

export class Undated {
  /** The last id that was moved. */
  private lastMovedId = ''

  constructor(
    private readonly db: Database,
    private readonly schema: string,
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly lock: ArchiveLock,
  ) {}

  /** Creates the partition if that does not require a long scan. */
  async prepare(state: RestState): Promise<void> {
    if (!state.has_undated && (!isLarge(state) || state.is_checked === true)) await this.createPartition()
  }

  /** Creates the partition if it is missing. Otherwise, moves as many batches as fit in one run. */
  async run(state: RestState): Promise<void> {
    if (state.has_undated) {
      if (isLarge(state)) await this.moveRecords()
      return
    }
    if (isLarge(state) && state.is_checked !== true) await this.validateConstraint(state.is_checked === null)
    await this.createPartition()
  }

  /** No undated records are written until the partition exists, so the validated constraint still holds here. */
  private createPartition(): Promise<void> {
    return this.alter([
      'CREATE TABLE IF NOT EXISTS holdfast.archive_undated PARTITION OF holdfast.archive FOR VALUES FROM (-1) TO (0)',
      'CREATE INDEX IF NOT EXISTS archive_undated_keep ON holdfast.archive_undated (namespace_id, keep_until) WHERE keep_until IS NOT NULL',
      'ALTER TABLE holdfast.archive_rest DROP CONSTRAINT IF EXISTS archive_rest_dated',
    ])
  }

  /**
   * Validates the constraint without blocking reads or writes. If the client times out, the server still finishes and
   * commits, and the next run finds the constraint validated.
   */
  private async validateConstraint(isNew: boolean): Promise<void> {
    const table = 'ALTER TABLE holdfast.archive_rest'
    if (isNew) await this.alter([`${table} ADD CONSTRAINT archive_rest_dated CHECK (expiry_day >= 0) NOT VALID`])
    const timeouts = `${SHORT_LOCK_TIMEOUT}; SET LOCAL statement_timeout = '1h'`
    await this.db.query(unprepared(`${timeouts}; ${table} VALIDATE CONSTRAINT archive_rest_dated`, this.schema), [])
  }

  private async alter(texts: readonly string[]): Promise<void> {
    const work = async (query: Database['query']): Promise<void> => {
      await query(unprepared(SHORT_LOCK_TIMEOUT), [])
      for (const text of texts) await query(unprepared(text, this.schema), [])
    }
    await this.lock.checkAvailable()
    await this.db.transaction(work, { isRepeated: false })
  }

  private async moveRecords(): Promise<void> {
    const deadline = this.clock.monotonic() + RUN_TIME_MAX_MS
    do {
      const last = await this.moveBatch()
      this.lastMovedId = last ?? ''
      if (last === null) return
    } while (this.clock.monotonic() < deadline)
  }

  /** Returns the last id moved, or null if there was none. Locked rows are skipped until the next pass. */
  private moveBatch(): Promise<string | null> {
    const text = `WITH batch AS MATERIALIZED (
      SELECT stored.ctid AS row_id, stored.id FROM holdfast.archive AS stored WHERE stored.expiry_day = 0 AND stored.id > $1::text
        AND stored.namespace_id <> ALL (ARRAY(SELECT namespace_id FROM holdfast.namespace WHERE is_closed))
      ORDER BY stored.id LIMIT ${BATCH} FOR UPDATE SKIP LOCKED
    ),
    moved AS (
      UPDATE holdfast.archive AS archive SET expiry_day = -1
      WHERE archive.expiry_day = 0 AND archive.ctid = ANY (ARRAY(SELECT row_id FROM batch))
    )
    SELECT max(id) AS last FROM batch`
    const work = async (query: Database['query']): Promise<string | null> => {
      await query(unprepared(`${SHORT_LOCK_TIMEOUT}; ${USE_INDEXES}`), [])
      const { rows } = await query(unprepared(text, this.schema), [this.lastMovedId])
      return (rows as readonly { readonly last: string | null }[])[0]?.last ?? null
    }
    return this.db.transaction(work, { isRepeated: false })
  }
}
