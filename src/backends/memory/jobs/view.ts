/**
 * Converts rows of the memory store to protocol replies: claimed jobs, job records, attempts and counts. Nothing here
 * changes a row.
 */

import type { AttemptRecord } from '../../../core/job.ts'
import { replayedField } from '../../../core/replayed.ts'
import {
  type ClaimedJob,
  type ExpiredLease,
  type JobSteps,
  type LogQuery,
  type QueueStats,
  type Reply,
  type Request,
  type StepQuery,
  type StoredJob,
  type StoredLogLine,
  withOmittedValue,
} from '../../protocol/index.ts'
import { sequenceBefore } from '../../shared/cursor.ts'
import { dueField } from '../../shared/due-counts.ts'
import { activePause } from '../../shared/key-flow.ts'
import { typesByQueue } from '../../shared/listed-types.ts'
import { trimHistory } from '../../shared/retention.ts'
import { TopicRow } from '../topics/topic.ts'
import { isBefore } from './deferred-types.ts'
import { zeroCounts } from './job-index.ts'
import type { Queue } from './queue.ts'
import type { JobRow } from './row.ts'
import { firstOf } from './row-heap.ts'

/** Readers get their own copy, as they do from every other store. */
const deepCopy = <T>(value: T): T => (value === null ? value : structuredClone(value))

/**
 * Returns the attempts in order. The running or successful attempt is not in the history, so it is built from the row.
 */
export function attemptsOf(row: JobRow | undefined): readonly AttemptRecord[] {
  if (row === undefined) return []
  const { view } = row
  const pastAttempts = trimHistory(deepCopy(view.history) ?? [], view.leftOut)
  if (row.state !== 'running' && row.state !== 'completed') return pastAttempts
  const lastAttempt: AttemptRecord = {
    attempt: view.attempts,
    outcome: row.state === 'running' ? 'running' : 'succeeded',
    workerId: view.workerId ?? '',
    leaseEpoch: view.leaseEpoch,
    startedAt: view.startedAt ?? row.updatedAt,
    finishedAt: view.finishedAt,
    durationMs: view.durationMs,
    failure: null,
  }
  return [...pastAttempts, lastAttempt]
}

export function readStates(
  jobs: ReadonlyMap<string, JobRow>,
  { ids, withProgress, withOutputs }: Request<'job.states'>,
): Reply<'job.states'> {
  const states = ids.map((id) => jobs.get(id)?.state ?? null)
  return {
    states,
    ...(withProgress === true && { progress: ids.map((id) => jobs.get(id)?.view.progress ?? null) }),
    ...(withOutputs === true && { outputs: ids.map((id) => jobs.get(id)?.view.output ?? null) }),
  }
}

export function toClaimedJob(row: JobRow, now: number): ClaimedJob {
  const { definition, run } = row
  return {
    id: definition.id,
    type: definition.type,
    queue: definition.queue,
    payload: definition.payload,
    token: run.token ?? '',
    attempt: run.attempts,
    maxAttempts: run.maxAttempts,
    maxAttemptsFixed: definition.maxAttemptsFixed,
    crashes: run.crashes,
    maxCrashes: definition.maxCrashes,
    retry: run.retry,
    timeoutMs: definition.timeoutMs,
    deadlineAt: definition.deadlineAt,
    deadlineInMs: definition.deadlineAt === null ? null : definition.deadlineAt - now,
    metadata: deepCopy(definition.metadata),
    traceId: definition.traceId,
    keepResultMs: definition.keepResultMs,
    waitedMs: Math.max(0, (run.startedAt ?? now) - row.runAt),
    ...(definition.concurrencyKey !== null && { concurrencyKey: definition.concurrencyKey }),
    ...(definition.sequence !== undefined && { sequence: definition.sequence, createdAt: row.createdAt }),
    ...(run.steps !== null && { resumed: true }),
    ...(run.progress !== null && { hasProgress: true }),
  }
}

/** Converts a row to a job record. Lists pass `withValues: false` to omit the payload and output. */
export function toStoredJob(row: JobRow, withValues: boolean): StoredJob {
  const { definition, view } = row
  const { deduplication } = definition
  const isRunning = row.state === 'running'
  const awaits = row.state === 'scheduled' ? view.steps?.awaits : null
  return {
    id: definition.id,
    type: definition.type,
    queue: definition.queue,
    state: row.state,
    priority: definition.priority,
    createdAt: row.createdAt,
    updatedAt: row.updatedAt,
    runAt: row.runAt,
    deadlineAt: definition.deadlineAt,
    timeoutMs: definition.timeoutMs,
    attempts: view.attempts,
    maxAttempts: view.maxAttempts,
    maxAttemptsFixed: definition.maxAttemptsFixed,
    crashes: view.crashes,
    maxCrashes: definition.maxCrashes,
    retry: view.retry,
    idempotencyKey: definition.idempotencyKey,
    concurrencyKey: definition.concurrencyKey,
    metadata: deepCopy(definition.metadata),
    traceId: definition.traceId,
    replayOf: definition.replayOf,
    ...(deduplication !== undefined && { deduplication: { kind: deduplication.kind, key: deduplication.key } }),
    ...(row.state === 'waiting' && view.followUpOf !== null && { followUpOf: view.followUpOf }),
    ...(definition.sequence !== undefined && { sequence: definition.sequence }),
    ...(awaits != null && awaits.length > 0 && { awaits }),
    partition: row instanceof TopicRow ? row.partitionQueue.partition : null,
    ...(definition.keyHash !== undefined && { keyHash: definition.keyHash }),
    ...(row instanceof TopicRow && { position: row.position }),
    workerId: view.workerId,
    leaseEpoch: view.leaseEpoch === 0 ? null : view.leaseEpoch,
    leaseExpiresAt: isRunning ? view.leaseExpiresAt : null,
    startedAt: view.startedAt,
    finishedAt: view.finishedAt,
    cancelRequested: view.cancelRequested,
    lastFailure: deepCopy(view.lastFailure),
    dlqCode: view.dlqCode,
    keepResultMs: definition.keepResultMs,
    payload: withValues ? definition.payload : '',
    output: withValues ? view.output : null,
    progress: view.progress,
  }
}

/** Returns the job's log lines that match the query. */
export function readLogLines(row: JobRow | undefined, { after, limit }: LogQuery): readonly StoredLogLine[] {
  const log = row?.view.log ?? []
  if (after === null) return log.slice(0, limit)
  const isAfter = ({ leaseEpoch, number }: StoredLogLine): boolean =>
    leaseEpoch > after.leaseEpoch || (leaseEpoch === after.leaseEpoch && number > after.number)
  return log.filter(isAfter).slice(0, limit)
}

const NO_STEPS: JobSteps = { steps: [], more: false, signals: [], signalCount: 0 }

export function readSteps(
  jobs: ReadonlyMap<string, JobRow>,
  { queries, headsOnly, firstOnly }: Request<'job.steps'>,
  nowMs: number,
): Reply<'job.steps'> {
  const read = ({ id, after }: StepQuery): JobSteps | null => {
    const row = jobs.get(id)
    if (row === undefined) return null
    const page = row.view.steps?.read(after) ?? NO_STEPS
    if (!headsOnly && !firstOnly) return page
    const listed = firstOnly ? page.steps.slice(0, 1) : page.steps
    const steps = headsOnly ? listed.map((step) => withOmittedValue(step, step.value.length)) : listed
    return { ...page, steps, more: page.more || listed.length < page.steps.length, signals: [] }
  }
  return { jobs: queries.map(read), nowMs }
}

/** Converts a row to an expired lease for the reaper. */
export function toExpiredLease({ definition, run }: JobRow, now: number): ExpiredLease {
  return {
    id: definition.id,
    type: definition.type,
    token: run.token ?? '',
    workerId: run.workerId ?? '',
    attempt: run.attempts,
    maxAttempts: run.maxAttempts,
    crashes: run.crashes,
    maxCrashes: definition.maxCrashes,
    cancelRequested: run.cancelRequested,
    startedAt: run.startedAt ?? now,
    expiredForMs: now - run.leaseExpiresAt,
  }
}

/**
 * Counts the ready jobs ahead of this one, up to `limit`. Returns null if the job has no fixed position: it is not
 * queued, has a concurrency key, was set aside by a claim, or is in a topic or a fair queue.
 */
export function queuePositionOf(
  row: JobRow | undefined,
  queues: ReadonlyMap<string, Queue>,
  limit: number,
): number | null {
  if (row?.state !== 'queued' || row.definition.concurrencyKey !== null || row.parkedVersion === row.version)
    return null
  const queue = queues.get(row.definition.queue)
  if (row instanceof TopicRow || queue?.limiter?.isFair === true) return null
  let count = 0
  for (const other of queue?.index.queued() ?? []) {
    if (count >= limit) break
    if (other.parkedVersion !== other.version && isBefore(other, row)) count += 1
  }
  return count
}

/** Returns one page of matching jobs. */
export function listJobs(queues: ReadonlyMap<string, Queue>, query: Request<'job.list'>): Reply<'job.list'> {
  const { states, type, cursor, isOldestFirst = false } = query
  const filter = { states, type, before: sequenceBefore(isOldestFirst ? null : cursor) }
  const after = cursor === null ? 0 : sequenceBefore(cursor)
  const selected = query.queue === null ? [...queues.values()] : [queues.get(query.queue)]
  const exceptTypes = typesByQueue(query.exceptTypes)
  const lists = selected.flatMap((queue) => {
    if (queue === undefined) return []
    const inQueue = { ...filter, exceptTypes: new Set(exceptTypes.get(queue.name)) }
    return isOldestFirst ? queue.index.oldest(inQueue, after) : queue.index.newest(inQueue)
  })
  // One extra row shows whether there is a next page.
  return toPage(firstOf(lists, query.limit + 1, isOldestFirst ? 1 : -1), query)
}

/** Like `listJobs`, for the given rows, which are ordered oldest first. */
export function listRows(rows: readonly JobRow[], query: Request<'job.list'>): Reply<'job.list'> {
  const { states, type, cursor, isOldestFirst } = query
  const bound = sequenceBefore(cursor)
  const matches = rows
    .filter(({ sequence }) => cursor === null || (isOldestFirst ? sequence > bound : sequence < bound))
    .filter(({ state, definition }) => states?.includes(state) !== false && (type === null || definition.type === type))
  return toPage(isOldestFirst ? matches : matches.reverse(), query)
}

function toPage(rows: readonly JobRow[], query: Request<'job.list'>): Reply<'job.list'> {
  const page = rows.slice(0, query.limit)
  const last = page.at(-1)
  return {
    jobs: page.map((row) => toStoredJob(row, false)),
    cursor: last === undefined || rows.length <= query.limit ? null : String(last.sequence),
  }
}

/** Counts the jobs of the memory store by queue and state. A null `selected` selects all queues. */
export function countJobsByQueue(
  selected: readonly string[] | null,
  queues: ReadonlyMap<string, Queue>,
  now: number,
): QueueStats[] {
  return [...new Set(selected ?? queues.keys())].sort().map((name) => {
    const queue = queues.get(name)
    if (queue === undefined) return { queue: name, paused: false, counts: zeroCounts(), oldestReadyMs: null }
    let readyFrom = (queue.topic ?? queue.index).readyFrom()
    const due = { scheduled: 0, retry_wait: 0 }
    for (const row of queue.dueRows(now)) {
      due[row.state === 'retry_wait' ? 'retry_wait' : 'scheduled'] += 1
      const canStart = !(row instanceof TopicRow) || row.partitionQueue.head === row
      if (canStart) readyFrom = Math.min(readyFrom, row.runAt)
    }
    return {
      queue: name,
      paused: activePause(queue.pause, now) !== null,
      counts: queue.index.counts(),
      ...dueField(due),
      ...replayedField(queue.index.replayedCount()),
      oldestReadyMs: Number.isFinite(readyFrom) ? now - readyFrom : null,
    }
  })
}

export function omitLargeValues(job: StoredJob, bytesMax = Number.POSITIVE_INFINITY): StoredJob {
  const payload = job.payload.length > bytesMax ? '' : job.payload
  const output = (job.output?.length ?? 0) > bytesMax ? null : job.output
  return payload === job.payload && output === job.output ? job : { ...job, payload, output, hasOmittedValues: true }
}
