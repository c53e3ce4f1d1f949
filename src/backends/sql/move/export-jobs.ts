/** Reads jobs as the records of a move, with a few queries for each page. */
import type { MovedJob } from '../../protocol/index.ts'
import { parseWaits } from '../dependencies/release.ts'
import { readJob } from '../jobs/row.ts'
import { type HistoryOwner, historyFields, readHistories } from './job-history.ts'
import { jobPages, type ListedJob } from './job-pages.ts'
import { indexById, queryList, type Reader } from './tables.ts'

interface Retention {
  readonly keep_until?: number | null
  readonly output_until?: number | null
}

interface FullRow extends HistoryOwner, Retention {
  readonly own_key?: string | null
  readonly resolved_by?: string | null
}

interface ParentRow extends Retention {
  readonly id: string
  /** Null unless the job is pinned. */
  readonly state: string | null
  readonly has_children: number
}

export async function* exportJobs(db: Reader): AsyncGenerator<readonly MovedJob[]> {
  const topics = await db.query<{ queue: string; first_partition_queue: number }>(
    'SELECT queue, first_partition_queue FROM holdfast.topic WHERE namespace_id = :ns',
  )
  const firstQueues = new Map(topics.map((topic) => [topic.queue, topic.first_partition_queue]))
  const hasParents = (await db.query('SELECT 1 FROM holdfast.parent WHERE namespace_id = :ns LIMIT 1')).length > 0
  for await (const page of jobPages(db)) {
    const rows = await readRows(db, page)
    const historyOf = await readHistories(db, rows)
    const relationsOf = await readRelations(db, rows, hasParents)
    yield rows.map((row) =>
      Object.assign(ownFields(row, firstQueues.get(row.queue)), historyFields(row, historyOf(row)), relationsOf(row)),
    )
  }
}

async function readRows(db: Reader, page: readonly ListedJob[]): Promise<readonly FullRow[]> {
  const inPage = `seq BETWEEN ${page[0]?.seq} AND ${page.at(-1)?.seq}`
  const unfinished = await db.query<FullRow>(
    `SELECT *, NULL AS finished_at, NULL AS dlq_code, NULL AS output FROM holdfast.job
    WHERE namespace_id + 0 = :ns AND ${inPage}`,
  )
  // SQLite must use its primary key, and PostgreSQL its index by queue.
  const archived = await queryList<FullRow>(
    db,
    `SELECT * FROM holdfast.archive ${db.dialect === 'sqlite' ? 'NOT INDEXED' : ''}
    WHERE namespace_id = :ns AND queue IN (:list) AND ${inPage}`,
    page.flatMap(({ archived_in }) => archived_in ?? []),
  )
  return [...unfinished, ...archived].sort((a, b) => a.seq - b.seq)
}

const NO_LEASE = { leaseExpiresAt: undefined }

function ownFields(row: FullRow, firstPartitionQueue = 0): MovedJob {
  const { state, position, partition_queue, resolved_by: resolvedBy = null } = row
  const job: MovedJob = readJob(row)
  const isOld = row.finished_at === null && partition_queue !== null && partition_queue < firstPartitionQueue
  return Object.assign(job, NO_LEASE, {
    concurrencyKey: job.concurrencyKey ?? row.own_key ?? null,
    ...(state === 'scheduled' && row.awaits !== null && { isSuspended: true }),
    ...(state === 'waiting' && position !== null && position < 0 && { frontRank: position }),
    ...(isOld && { isInOldPartition: true }),
    ...(resolvedBy !== null && { resolvedBy }),
  } satisfies Partial<MovedJob>)
}

/** Reads the rows of other tables that refer to these jobs, and returns the function that gives a job's fields. */
async function readRelations(
  db: Reader,
  rows: readonly FullRow[],
  hasParents: boolean,
): Promise<(row: FullRow) => Partial<MovedJob>> {
  const find = async <Found extends { id: string }>(text: string, applies: (row: FullRow) => boolean) =>
    indexById(
      await queryList<Found>(
        db,
        text,
        rows.filter(applies).map(({ id }) => id),
      ),
    )
  const parents = await find<ParentRow>(
    `SELECT id, state, keep_until, output_until,
      (SELECT 1 FROM holdfast.dependency WHERE namespace_id = :ns AND parent = job.id LIMIT 1) AS has_children
    FROM holdfast.parent AS job WHERE namespace_id = :ns AND id IN (:list)`,
    () => hasParents,
  )
  const children = await find<{ id: string; waits: string }>(
    'SELECT id, waits FROM holdfast.child WHERE namespace_id = :ns AND id IN (:list)',
    ({ state }) => state === 'waiting',
  )
  const holders = await find(
    `SELECT held_by AS id FROM holdfast.${db.dialect === 'sqlite' ? 'sequence_hold' : 'sequence'}
    WHERE namespace_id = :ns AND held_by IN (:list)`,
    ({ state, sequence }) => state === 'dlq' && sequence !== null,
  )
  const lastChunks = await readLastChunks(db, rows)
  return (row) => {
    const parent = parents.get(row.id)
    const { parents: blockers, onFailure, delayMs } = parseWaits(children.get(row.id)?.waits ?? null, row.id)
    const lastChunk = lastChunks.get(row.seq)
    return {
      ...retentionFields(row, row.finished_at !== null && parent?.state ? parent : row),
      ...(parent?.has_children === 1 && { hasChildren: true }),
      ...(blockers.length > 0 && { waits: { parents: blockers.toSorted(), onFailure, delayMs } }),
      ...(blockers.length > 0 && delayMs !== null && { runAt: row.created_at + delayMs }),
      ...(holders.has(row.id) && { holdsSequence: true }),
      ...(lastChunk !== undefined && { lastChunk }),
    }
  }
}

function retentionFields({ output }: FullRow, retention: Retention): Partial<MovedJob> {
  const { keep_until: keepUntil = null, output_until: outputUntil = null } = retention
  const expiresEarlier = output !== null && outputUntil !== null && (keepUntil === null || outputUntil < keepUntil)
  return { ...(keepUntil !== null && { keepUntil }), ...(expiresEarlier && { outputUntil }) }
}

async function readLastChunks(db: Reader, rows: readonly FullRow[]): Promise<ReadonlyMap<number, number>> {
  const createdAt = new Map(rows.filter(({ has_history }) => has_history !== 0).map((row) => [row.seq, row.created_at]))
  // On SQLite, chunks can remain from a deleted job that had the same `seq`.
  const owner = db.dialect === 'sqlite' ? 'job_seq, job_created_at' : 'job_seq'
  const found = await queryList<{ job_seq: number; job_created_at?: number; last: number }>(
    db,
    `SELECT ${owner}, max(last_number) AS last FROM holdfast.job_chunk WHERE job_seq IN (:list) GROUP BY ${owner}`,
    [...createdAt.keys()],
  )
  const current = found.filter(({ job_seq, job_created_at: at }) => at === undefined || at === createdAt.get(job_seq))
  return new Map(current.map(({ job_seq, last }) => [job_seq, last]))
}
