/** Stores moved jobs and their live output, with the rows that other tables have for them. */
import { isTerminal } from '../../../core/job.ts'
import { PARTITIONS_MAX } from '../../../partitions/partition.ts'
import type { MovedJob, MoveRecords } from '../../protocol/index.ts'
import { NEVER_MS, NO_PARENTS } from '../deduplication/deduplicate.ts'
import { FINISHED, RESOLVED } from '../dependencies/parent.ts'
import { NO_KEY } from '../jobs/deferred-types.ts'
import { OPTIONS } from '../jobs/option-columns.ts'
import { writeObject } from '../jobs/row.ts'
import { groupBy, type Row } from '../plan.ts'
import { type History, historyOf, insertHistories, toArchiveColumns } from './job-history.ts'
import { FIRST_PARTITION_QUEUE, type ImportedQueues } from './queues.ts'
import { findJobs, type Writer } from './tables.ts'

interface Numbered {
  readonly job: MovedJob
  readonly seq: number
  readonly history: History
}

export async function importJobs(db: Writer, records: readonly MovedJob[], queues: ImportedQueues): Promise<void> {
  const seqs = await db.numberJobs(records.map(({ position = 0 }) => position))
  const isPostgres = db.dialect === 'postgres'
  const jobs = records.map((job, index) => ({ job, seq: seqs[index] ?? 0, history: historyOf(job, isPostgres) }))
  const unfinished = jobs.filter(({ job }) => !isTerminal(job.state))
  const finished = jobs.filter(({ job }) => isTerminal(job.state))
  await db.insert(
    'job',
    unfinished.map((each) => unfinishedRow(each, queues.get(each.job.queue)?.fair === true)),
  )
  await db.insert(
    'archive',
    finished.map((each) => Object.assign(archiveRow(each), isPostgres && toArchiveColumns(each.history))),
  )
  await insertHistories(db, isPostgres ? unfinished : jobs)
  await db.insert('child', records.flatMap(childRows))
  await db.insert(
    'parent',
    unfinished.flatMap(({ job }) => (job.hasChildren ? { id: job.id } : [])),
  )
  await db.insert('parent', finished.filter(({ job }) => job.hasChildren).map(pinnedRow))
  if (isPostgres) await insertPostgresRows(db, jobs)
  else await db.insert('sequence_hold', finished.flatMap(sequenceRows))
}

function commonRow({ job, seq, history }: Numbered): Row {
  const { partition, deduplication, followUpOf } = job
  const firstQueue = FIRST_PARTITION_QUEUE - (job.isInOldPartition ? PARTITIONS_MAX : 0)
  const row: Record<string, unknown> = {
    seq,
    id: job.id,
    queue: job.queue,
    state: job.state,
    type: job.type,
    priority: job.priority,
    created_at: job.createdAt,
    updated_at: job.updatedAt,
    run_at: job.runAt,
    attempts: job.attempts,
    crashes: job.crashes,
    idempotency_key: job.idempotencyKey,
    concurrency_key: job.concurrencyKey,
    replay_of: job.replayOf,
    lease_epoch: job.leaseEpoch ?? 0,
    worker_id: job.workerId,
    started_at: job.startedAt,
    cancel_requested: Number(job.cancelRequested),
    last_failure: writeObject(job.lastFailure),
    has_history: Number(job.lastChunk !== undefined || Object.values(history).some((rows) => rows.length > 0)),
    payload: job.payload,
    progress: job.progress,
    trimmed_attempts: job.history?.find(({ omittedBefore }) => omittedBefore)?.omittedBefore,
    partition_queue: partition === null ? null : firstQueue + partition,
    position: job.position ?? job.frontRank,
    key_hash: job.keyHash,
    deduplication: deduplication && writeObject({ ...deduplication, followUpOf }),
  }
  for (const { name, param, type } of OPTIONS) {
    const value = job[name as keyof MovedJob] ?? null
    if (type === 'json') row[param] = writeObject(value as object | null)
    else row[param] = type === 'boolean' ? Number(value) : value
  }
  return row
}

/** The ready jobs of a fair queue are parked, as by an enqueue. The first claims find their keys with a scan. */
function unfinishedRow(numbered: Numbered, isFair: boolean): Row {
  const { job } = numbered
  const isInTopic = job.partition !== null
  const takesTurns = isFair && job.state === 'queued'
  return Object.assign(commonRow(numbered), {
    parked: Number(isInTopic || takesTurns),
    concurrency_key: isInTopic ? null : (job.concurrencyKey ?? (takesTurns ? NO_KEY : null)),
    own_key: isInTopic ? job.concurrencyKey : null,
    has_dependencies: (job.waits ?? job.hasChildren ?? job.deduplication ?? job.sequence) === undefined ? null : 1,
    signals: job.signals?.count,
    awaits: job.isSuspended && writeObject(job.awaits ?? []),
  })
}

function archiveRow(numbered: Numbered): Row {
  const { job } = numbered
  return Object.assign(commonRow(numbered), {
    finished_at: job.finishedAt,
    duration_ms: job.state === 'completed' ? job.history?.at(-1)?.durationMs : null,
    dlq_code: job.dlqCode,
    output: job.output,
    resolved_by: job.resolvedBy,
    keep_until: job.hasChildren ? null : job.keepUntil,
    output_until: job.hasChildren ? null : job.outputUntil,
  })
}

/** A child polls its parents at once, because the source may have lost a notification. */
function childRows({ id, queue, waits, followUpOf, updatedAt }: MovedJob): readonly Row[] {
  if (waits !== undefined) return [{ id, queue, polls: 0, poll_at: updatedAt, waits: writeObject(waits) }]
  return followUpOf === undefined ? [] : [{ id, queue, polls: 0, poll_at: NEVER_MS, waits: NO_PARENTS }]
}

const pinnedRow = ({ job, seq }: Numbered): Row => ({
  seq,
  id: job.id,
  queue: job.queue,
  state: job.state,
  outcome_version: job.resolvedBy === undefined ? FINISHED : RESOLVED,
  finished_at: job.finishedAt,
  keep_until: job.keepUntil,
  output_until: job.outputUntil,
  check_at: job.outputUntil ?? job.keepUntil,
})

function sequenceRows({ job: { id, queue, sequence: key, state, holdsSequence }, seq }: Numbered): readonly Row[] {
  const isHead = holdsSequence || (key !== undefined && state !== 'waiting' && !isTerminal(state))
  return isHead ? [{ queue, key, head_seq: seq, held_by: holdsSequence && id }] : []
}

async function insertPostgresRows(db: Writer, jobs: readonly Numbered[]): Promise<void> {
  const records = jobs.map(({ job }) => job)
  const keys = records.flatMap(({ id, queue, idempotencyKey: key }) => (key === null ? [] : { queue, key, id }))
  const emitters = jobs.flatMap(({ job, seq }) => (job.lastChunk ? { job_seq: seq, id: job.id, check_at: 0 } : []))
  const finished = records.filter(({ state }) => isTerminal(state))
  const groups = [...groupBy(finished, ({ queue, state }) => `${state} ${queue}`).values()]
  const counts = groups.map((group) => ({ queue: group[0]?.queue, state: group[0]?.state, jobs: group.length }))
  await db.insert('sequence', jobs.flatMap(sequenceRows))
  await db.insert('key', keys)
  await db.insert('job_emitter', emitters)
  await db.insert('counter', counts)
}

export async function importChunks(db: Writer, chunks: readonly MoveRecords['chunk'][]): Promise<void> {
  const jobs = await findJobs(
    db,
    chunks.map(({ id }) => id),
  )
  const rows = chunks.map(({ id, end, data }) => ({
    job_seq: jobs.get(id)?.seq,
    job_created_at: jobs.get(id)?.created_at,
    last_number: end,
    is_text: Number(typeof data === 'string'),
    data: typeof data === 'string' ? Buffer.from(data) : data,
  }))
  await db.insert('job_chunk', rows)
}
