/**
 * Row types of the job tables, and their conversion to protocol types. A column with a value that Holdfast would not
 * have written causes a STORE_CORRUPT error that names the job and the column.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { AttemptOutcome, AttemptRecord, Failure, JobState, Payload, RetryPolicy } from '../../../core/job.ts'
import { JOB_STATES } from '../../../core/job.ts'
import type { ClaimedJob, StoredJob } from '../../protocol/index.ts'
import { partitionOfQueue } from '../topics/partition-queue.ts'
import { isLabel } from './deferred-types.ts'

/**
 * The columns of `ready_list`, in order. `lease_held`, `job_claim` and `job_ack_and_claim` start with the same ones.
 */
export type ClaimRow = readonly [
  seq: number,
  id: string,
  type: string,
  queue: string,
  payload: unknown,
  attempts: number,
  maxAttempts: number,
  maxAttemptsFixed: number,
  crashes: number,
  maxCrashes: number,
  retry: string | null,
  timeoutMs: number | null,
  deadlineAt: number | null,
  metadata: string | null,
  traceId: string | null,
  keepResultMs: number | null,
  leaseEpoch: number,
  token: string | null,
  runAt: number,
  /** 1 if the job has rows in other tables, such as attempts, logs or checkpoints. */
  has_history: number,
  concurrencyKey: string | null,
]

/** A job row of `lease_held`, `job_claim` or `job_ack_and_claim`: the claim columns followed by the store's time. */
export type TimedRow = readonly [...ClaimRow, now: number]

/** The positions of the columns that are read by index. Claims return arrays, which are faster than objects. */
export const CLAIM_COLUMN = {
  id: 1,
  attempts: 5,
  metadata: 13,
  traceId: 14,
  keepResultMs: 15,
  token: 17,
  runAt: 18,
  has_history: 19,
  concurrencyKey: 20,
  now: 21,
} as const

export interface JobRow {
  readonly seq: number
  readonly id: string
  readonly type: string
  readonly queue: string
  readonly payload: unknown
  readonly attempts: number
  readonly max_attempts: number
  readonly max_attempts_fixed: number
  readonly crashes: number
  readonly max_crashes: number
  readonly retry: string | null
  readonly timeout_ms: number | null
  readonly deadline_at: number | null
  readonly metadata: string | null
  readonly trace_id: string | null
  readonly keep_result_ms: number | null
  readonly lease_epoch: number
  readonly state: string
  readonly priority: number
  readonly created_at: number
  readonly updated_at: number
  readonly run_at: number
  readonly idempotency_key: string | null
  readonly concurrency_key: string | null
  readonly replay_of: string | null
  readonly worker_id: string | null
  readonly lease_expires_at: number | null
  readonly started_at: number | null
  readonly finished_at: number | null
  readonly cancel_requested: number
  readonly last_failure: string | null
  readonly dlq_code: string | null
  readonly progress: unknown
  readonly output: unknown
  /** The job's partition queue. Null unless the job belongs to a topic. */
  readonly partition_queue: number | null
  /** The job's position in its partition queue. Null means that the position is `seq`. */
  readonly position: number | null
  readonly key_hash: number | null
  readonly deduplication: string | null
}

export interface AttemptRow {
  readonly attempt: number
  readonly outcome: string
  readonly worker_id: string
  readonly lease_epoch: number
  readonly started_at: number
  readonly finished_at: number
  readonly duration_ms: number | null
  readonly failure: string | null
}

const OUTCOMES: readonly string[] = ['failed', 'crashed', 'cancelled', 'released'] satisfies AttemptOutcome[]
const STATES: readonly string[] = JOB_STATES

/** Parses a JSON column that must contain an object or be null. */
export function readObject<T extends object>(text: string | null, id: string, column: string): T | null {
  if (text === null) return null
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (cause) {
    throw corrupt(`${column} of a job`, { id, column }, cause)
  }
  if (typeof value !== 'object' || value === null) throw corrupt(`${column} of a job`, { id, column })
  return value as T
}

export function readState(text: string, id: string): JobState {
  if (!STATES.includes(text)) throw corrupt('state of a job', { id, column: 'state', found: text })
  return text as JobState
}

/** The prefix of hex-encoded bytes, for a dialect that transfers values as text. No JSON text starts with it. */
export const BYTES_MARK = '\\x'

export function readPayload(value: unknown, id: string, column: string): Payload {
  if (typeof value === 'string') return value.startsWith(BYTES_MARK) ? readBytes(value) : value
  if (value instanceof Uint8Array) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
  throw corrupt(`${column} of a job`, { id, column })
}

const readBytes = (text: string): Payload =>
  text.length === BYTES_MARK.length ? '' : Uint8Array.from(Buffer.from(text.slice(BYTES_MARK.length), 'hex'))

const readPayloadOrNull = (value: unknown, id: string, column: string): Payload | null =>
  value === null ? null : readPayload(value, id, column)

export const writeObject = (value: object | null): string | null => (value === null ? null : JSON.stringify(value))

/** The lease that a claimed row has or is about to get. */
export interface ClaimLease {
  readonly token: string
  readonly attempt: number
  readonly now: number
}

/** Throws if the row is corrupt, so call it before writing the lease. */
export function readClaimed(row: ClaimRow | TimedRow, { token, attempt, now }: ClaimLease): ClaimedJob {
  const [, id, type, queue, payload, , maxAttempts, isFixed, crashes, maxCrashes, retry, timeoutMs, deadlineAt] = row
  const job: ClaimedJob & { concurrencyKey?: string } = {
    id,
    type,
    queue,
    payload: readPayload(payload, id, 'payload'),
    token,
    attempt,
    maxAttempts,
    maxAttemptsFixed: isFixed === 1,
    crashes,
    maxCrashes,
    retry: readObject<RetryPolicy>(retry, id, 'retry'),
    timeoutMs,
    deadlineAt,
    deadlineInMs: deadlineAt === null ? null : deadlineAt - now,
    metadata: readObject<Record<string, unknown>>(row[CLAIM_COLUMN.metadata], id, 'metadata'),
    traceId: row[CLAIM_COLUMN.traceId],
    keepResultMs: row[CLAIM_COLUMN.keepResultMs],
    waitedMs: Math.max(0, now - row[CLAIM_COLUMN.runAt]),
  }
  const concurrencyKey = row[CLAIM_COLUMN.concurrencyKey]
  if (concurrencyKey !== null) job.concurrencyKey = concurrencyKey
  return row[CLAIM_COLUMN.has_history] === 1 ? { ...job, resumed: true } : job
}

/** Decodes a row whose lease is already written. Throws if the row is corrupt. */
export function readLeased(row: TimedRow): ClaimedJob {
  const token = row[CLAIM_COLUMN.token] ?? ''
  return readClaimed(row, { token, attempt: row[CLAIM_COLUMN.attempts], now: row[CLAIM_COLUMN.now] })
}

export function readJob(row: JobRow): StoredJob {
  const { id } = row
  return {
    id,
    type: row.type,
    queue: row.queue,
    state: readState(row.state, id),
    priority: row.priority,
    createdAt: row.created_at,
    updatedAt: row.updated_at,
    runAt: row.run_at,
    deadlineAt: row.deadline_at,
    timeoutMs: row.timeout_ms,
    attempts: row.attempts,
    maxAttempts: row.max_attempts,
    maxAttemptsFixed: row.max_attempts_fixed === 1,
    crashes: row.crashes,
    maxCrashes: row.max_crashes,
    retry: readObject<RetryPolicy>(row.retry, id, 'retry'),
    idempotencyKey: row.idempotency_key,
    // Release 0.1.0 archived deferred jobs with their type label in this column.
    concurrencyKey: row.concurrency_key !== null && isLabel(row.concurrency_key) ? null : row.concurrency_key,
    metadata: readObject<Record<string, unknown>>(row.metadata, id, 'metadata'),
    traceId: row.trace_id,
    replayOf: row.replay_of,
    partition: row.partition_queue === null ? null : partitionOfQueue(row.partition_queue),
    ...(row.key_hash !== null && { keyHash: row.key_hash, position: row.position ?? row.seq }),
    ...(row.deduplication !== null && readDeduplication(row)),
    workerId: row.worker_id,
    leaseEpoch: row.lease_epoch === 0 ? null : row.lease_epoch,
    leaseExpiresAt: row.state === 'running' ? row.lease_expires_at : null,
    startedAt: row.started_at,
    finishedAt: row.finished_at,
    cancelRequested: row.cancel_requested === 1,
    lastFailure: readObject<Failure>(row.last_failure, id, 'last_failure'),
    dlqCode: row.dlq_code,
    keepResultMs: row.keep_result_ms,
    payload: readPayload(row.payload, id, 'payload'),
    output: readPayloadOrNull(row.output, id, 'output'),
    progress: readPayloadOrNull(row.progress, id, 'progress'),
  }
}

/** The JSON in the `deduplication` column. A follow-up also names the job that it waits for. */
export type StoredDeduplication = NonNullable<StoredJob['deduplication']> & Pick<StoredJob, 'followUpOf'>

function readDeduplication({ id, state, deduplication }: JobRow): Pick<StoredJob, 'deduplication' | 'followUpOf'> {
  const stored = readObject<StoredDeduplication>(deduplication, id, 'deduplication')
  if (stored === null) return {}
  const { kind, key, followUpOf } = stored
  return { deduplication: { kind, key }, ...(state === 'waiting' && followUpOf !== undefined && { followUpOf }) }
}

export function readAttempt(row: AttemptRow, id: string): AttemptRecord {
  if (!OUTCOMES.includes(row.outcome)) throw corrupt('outcome of an attempt', { id, found: row.outcome })
  return {
    attempt: row.attempt,
    outcome: row.outcome as AttemptOutcome,
    workerId: row.worker_id,
    leaseEpoch: row.lease_epoch,
    startedAt: row.started_at,
    finishedAt: row.finished_at,
    durationMs: row.duration_ms,
    failure: readObject<Failure>(row.failure, id, 'failure'),
  }
}

/** Creates the error for stored data that Holdfast would not have written. */
export function corrupt(subject: string, details: Readonly<Record<string, unknown>>, cause?: unknown): HoldfastError {
  return new HoldfastError('STORE_CORRUPT', `the store contains a corrupt ${subject}`, {
    details: { ...details, outcome: 'refused' },
    cause,
  })
}

/** A row of `job_find`. */
export interface FoundRow {
  readonly id: string
  readonly state: string
  readonly token: string | null
  readonly cancel_requested: number
}

/**
 * Encodes a value as text. JSON is unchanged, bytes become `BYTES_MARK` plus hex, and '' becomes `BYTES_MARK` alone.
 */
export function valueText(value: Payload): string {
  if (typeof value === 'string') return value === '' ? BYTES_MARK : value
  return BYTES_MARK + Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('hex')
}
