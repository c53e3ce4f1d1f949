/**
 * Row types of the job tables, and their conversion to protocol types. A column with a value that Holdfast would not
 * have written causes a STORE_CORRUPT error that names the job and the column.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { AttemptOutcome, AttemptRecord, Failure, JobState, Payload, RetryPolicy } from '../../../core/job.ts'
import { JOB_STATES } from '../../../core/job.ts'
import { compactBytes } from '../../../core/values/byte-views.ts'
import type { ClaimedJob, FieldsWith, StoredJob } from '../../protocol/index.ts'
import { partitionOfQueue } from '../topics/partition-queue.ts'
import { isLabel } from './deferred-types.ts'
import { OPTIONS } from './option-columns.ts'

/** A row of the fragment `claim_columns`. Claims return arrays, which are faster than objects. */
export type ClaimRow = readonly [
  seq: number,
  id: string,
  type: string,
  queue: string,
  payload: unknown,
  attempts: number,
  crashes: number,
  leaseEpoch: number,
  token: string | null,
  runAt: number,
  /** The sum of `HAS_HISTORY` and `HAS_PROGRESS`, as far as they apply. */
  flags: number,
  concurrencyKey: string | null,
  /** When the job was created. Null unless it is in a sequence. */
  sequencedAt: number | null,
  /** The `OPTIONS`. If the job is already leased, the store's time follows them. */
  ...rest: unknown[],
]

/** The job has rows in other tables, such as attempts, logs or checkpoints. */
const HAS_HISTORY = 1
const HAS_PROGRESS = 2

/** The positions of the columns in a `ClaimRow`. */
export const CLAIM_COLUMN = { seq: 0, id: 1, type: 2, payload: 4, attempts: 5, leaseEpoch: 7, token: 8 } as const
const FIRST_OPTION_COLUMN = 13
const OPTION_COLUMN = Object.fromEntries(OPTIONS.map(({ name }, index) => [name, FIRST_OPTION_COLUMN + index])) as {
  readonly [Name in FieldsWith<{ sql: { option: string } }>]: number
}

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
  readonly sequence: string | null
  /** The signal names of the job's latest suspension, as JSON. They remain after the job has resumed. */
  readonly awaits: string | null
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
  text.length === BYTES_MARK.length ? '' : compactBytes(Buffer.from(text.slice(BYTES_MARK.length), 'hex'))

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
export function readClaimed(row: ClaimRow, { token, attempt, now }: ClaimLease): ClaimedJob {
  const [, id, type, queue, payload, , crashes, , , runAt, flags, concurrencyKey, sequencedAt] = row
  const deadlineAt = row[OPTION_COLUMN.deadlineAt] as number | null
  const job: ClaimedJob & { concurrencyKey?: string; sequence?: string; createdAt?: number; hasProgress?: true } = {
    id,
    type,
    queue,
    payload: readPayload(payload, id, 'payload'),
    token,
    attempt,
    maxAttempts: row[OPTION_COLUMN.maxAttempts] as number,
    maxAttemptsFixed: row[OPTION_COLUMN.maxAttemptsFixed] === 1,
    crashes,
    maxCrashes: row[OPTION_COLUMN.maxCrashes] as number,
    retry: readObject<RetryPolicy>(row[OPTION_COLUMN.retry] as string | null, id, 'retry'),
    timeoutMs: row[OPTION_COLUMN.timeoutMs] as number | null,
    deadlineAt,
    deadlineInMs: deadlineAt === null ? null : deadlineAt - now,
    metadata: readObject<Record<string, unknown>>(row[OPTION_COLUMN.metadata] as string | null, id, 'metadata'),
    traceId: row[OPTION_COLUMN.traceId] as string | null,
    keepResultMs: row[OPTION_COLUMN.keepResultMs] as number | null,
    waitedMs: Math.max(0, now - runAt),
  }
  if (concurrencyKey !== null) job.concurrencyKey = concurrencyKey
  const sequence = row[OPTION_COLUMN.sequence] as string | null
  if (sequence !== null) job.sequence = sequence
  if (sequencedAt !== null) job.createdAt = sequencedAt
  if ((flags & HAS_PROGRESS) !== 0) job.hasProgress = true
  return (flags & HAS_HISTORY) !== 0 ? { ...job, resumed: true } : job
}

/** Decodes a row whose lease is already written. Throws if the row is corrupt. */
export function readLeased(row: ClaimRow): ClaimedJob {
  const token = row[CLAIM_COLUMN.token] ?? ''
  return readClaimed(row, { token, attempt: row[CLAIM_COLUMN.attempts], now: row.at(-1) as number })
}

export function readJob(row: JobRow): StoredJob {
  const { id } = row
  const awaits = row.state === 'scheduled' ? readObject<readonly string[]>(row.awaits, id, 'awaits') : null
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
    // An archived job can have the type label of a deferred job in this column.
    concurrencyKey: row.concurrency_key !== null && isLabel(row.concurrency_key) ? null : row.concurrency_key,
    metadata: readObject<Record<string, unknown>>(row.metadata, id, 'metadata'),
    traceId: row.trace_id,
    replayOf: row.replay_of,
    partition: row.partition_queue === null ? null : partitionOfQueue(row.partition_queue),
    ...(row.key_hash !== null && { keyHash: row.key_hash, position: row.position ?? row.seq }),
    ...(row.deduplication !== null && readDeduplication(row)),
    ...(row.sequence !== null && { sequence: row.sequence }),
    ...(awaits !== null && awaits.length > 0 && { awaits }),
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
