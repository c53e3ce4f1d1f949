/** Reads jobs, and their attempts, outputs and queue positions. Nothing here writes to Redis. */

import type { AttemptRecord, JobId, JobState, Payload } from '../../../core/job.ts'
import { ReadDetail, StateCode } from '../../../lua/key-map/codes.ts'
import { Key, Meta } from '../../../lua/key-map/keys.ts'
import { Entry, RunState, ValueKind } from '../../../lua/key-map/records.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import { NEWEST_ATTEMPTS, trimHistory } from '../../shared/retention.ts'
import { findValues, withArchived } from '../archive/lookup.ts'
import { type Values, withInput } from '../archive/parts.ts'
import type { RedisReply } from '../connection/servers.ts'
import {
  bufferOf,
  hasMissingEntry,
  listOf,
  numberOf,
  optionalNumber,
  optionalText,
  storedValue,
  textOf,
} from '../reply.ts'
import { BATCH, mapInBatches, type RedisSession, splitJobId } from '../session.ts'
import { metadataOf, NEVER, unpackDefinition } from './definition.ts'
import { parseAttempts, parseFailure, parseRun, type Run, readTerms } from './record.ts'

/** A job and its attempts, read atomically. */
export interface JobView {
  readonly job: StoredJob
  readonly sequence: number
  readonly attempts: readonly AttemptRecord[]
  /** Whether the job's queue has dependencies. It is set only when values are read. */
  readonly hasDependencies: boolean
}

const TERMINAL_STATES: Readonly<Record<string, JobState>> = {
  [RunState.COMPLETED]: 'completed',
  [RunState.CANCELLED]: 'cancelled',
  [RunState.DEAD]: 'dlq',
}

/** `waitingState` is the `StateCode` that applies unless the job is running or finished. */
function stateOf(run: Run | null, waitingState: string, dueAt: number | null): JobState {
  if (run !== null) {
    if (run.state === RunState.RUNNING || run.state === RunState.CANCELLING) return 'running'
    const terminal = TERMINAL_STATES[run.state]
    if (terminal !== undefined) return terminal
  }
  if (waitingState === StateCode.SCHEDULED) return dueAt === NEVER ? 'waiting' : 'scheduled'
  return waitingState === StateCode.RETRYING ? 'retry_wait' : 'queued'
}

/** An entry in `Key.placements` starts with the generation letter and the partition number in hexadecimal. */
const partitionOf = (placement: string | null): number | null =>
  placement === null ? null : Number.parseInt(placement.slice(1, 3), 16)

/**
 * A placement is `<partition 3><position 14><sequence 14><run time 13>`, 44 characters in all. If a started job was
 * moved to the front of its partition, its original position follows those.
 */
const positionOf = (placement: string): number =>
  Number(placement.length > 44 ? placement.slice(44, 58) : placement.slice(3, 17))

interface JobIdentity {
  readonly id: string
  readonly queue: string
  /** The job's entry in `Key.placements`, or null if it is not in a topic. */
  readonly placement: string | null
}

/** Positions in a row of the reply. */
const COLUMN = { definition: 0, run: 1, failure: 5, output: 7, progress: 8, history: 9, ringCount: 10, omitted: 13 }

/** Returns the row as `job_read.lua` would return it if the job were not archived. */
export function mergeArchived(reply: RedisReply, values: Values, kinds: string, bytesMax = Infinity): RedisReply {
  const row = [...listOf(reply)]
  const wanted = (name: string): Buffer | undefined => (kinds.includes(name.charAt(0)) ? values.get(name) : undefined)
  const [input, output] = [ValueKind.INPUT, ValueKind.OUTPUT].map(wanted).map((value) => {
    if (value === undefined || value.length <= bytesMax) return value
    row[COLUMN.omitted] = 1
    return undefined
  })
  const ringCounter = `${ValueKind.ATTEMPTS}#`
  const attempts = [...values.keys()].filter((name) => name.startsWith(ValueKind.ATTEMPTS) && name !== ringCounter)
  row[COLUMN.definition] = withInput(bufferOf(row[COLUMN.definition]), input)
  row[COLUMN.failure] = wanted(ValueKind.FAILURE) ?? null
  row[COLUMN.output] = output ?? null
  row[COLUMN.progress] = wanted(ValueKind.PROGRESS) ?? null
  row[COLUMN.history] = Buffer.concat(attempts.flatMap((name) => wanted(name) ?? []))
  row[COLUMN.ringCount] = wanted(ringCounter) ?? 0
  return row
}

export function decodeJob({ id, queue, placement }: JobIdentity, reply: readonly RedisReply[]): JobView {
  const [definition, runReply, waitingState, dueTime, lease, failure, terms, output, progress] = reply
  const [history, laterAttemptCount, dependencies, followedReply, omitted, awaitedReply] = reply.slice(COLUMN.history)
  const runText = optionalText(runReply)
  const run = runText === null ? null : parseRun(runText)
  const dueAt = optionalNumber(dueTime)
  const state = stateOf(run, textOf(waitingState), dueAt)
  const failureText = optionalText(failure)
  const stored = unpackDefinition(bufferOf(definition))
  const retryTerms = readTerms(terms)
  const { options } = stored
  const followedId = optionalText(followedReply)
  const awaitedNames = state === 'scheduled' ? optionalText(awaitedReply) : null
  // A blocked job has the due time NEVER, so use the definition's.
  const runAt = run?.runAt ?? (dueAt === NEVER ? null : dueAt) ?? stored.runAt
  const job: StoredJob = {
    id,
    type: stored.type,
    queue,
    state,
    priority: stored.priority,
    createdAt: stored.createdAt,
    updatedAt: run?.updatedAt ?? stored.createdAt,
    runAt: runAt === NEVER ? stored.createdAt : runAt,
    deadlineAt: stored.deadlineAt,
    timeoutMs: options.timeoutMs ?? null,
    attempts: run?.attempts ?? 0,
    maxAttempts: retryTerms?.maxAttempts ?? stored.maxAttempts,
    maxAttemptsFixed: options.maxAttemptsFixed ?? false,
    crashes: run?.crashes ?? 0,
    maxCrashes: stored.maxCrashes,
    retry: retryTerms?.retry ?? options.retry ?? null,
    idempotencyKey: options.idempotencyKey ?? null,
    concurrencyKey: options.concurrencyKey ?? null,
    metadata: metadataOf(options, queue),
    traceId: options.traceId ?? null,
    replayOf: options.replayOf ?? null,
    partition: partitionOf(placement),
    ...(options.keyHash !== undefined && { keyHash: options.keyHash }),
    ...(placement !== null && { position: positionOf(placement) }),
    ...(options.deduplication !== undefined && { deduplication: options.deduplication }),
    ...(options.sequence !== undefined && { sequence: options.sequence }),
    ...(followedId !== null && { followUpOf: `${queue}/${followedId}` }),
    ...(awaitedNames ? { awaits: parseAwaitedNames(awaitedNames) } : null),
    workerId: run?.workerId ?? null,
    leaseEpoch: run?.leaseEpoch ?? null,
    leaseExpiresAt: state === 'running' ? optionalNumber(lease) : null,
    startedAt: run?.startedAt ?? null,
    finishedAt: run?.finishDetails ? run.updatedAt : null,
    cancelRequested: run?.state === RunState.CANCELLING || run?.finishDetails?.cancelRequested === true,
    lastFailure: failureText === null ? null : parseFailure(failureText),
    dlqCode: run?.finishDetails?.dlqCode ?? null,
    keepResultMs: options.keepResultMs ?? null,
    payload: stored.payload,
    output: run?.finishDetails?.isOutputUndefined === true ? '' : storedValue(output),
    progress: storedValue(progress),
    ...(omitted === 1 && { hasOmittedValues: true }),
  }
  return {
    job,
    sequence: stored.sequence,
    hasDependencies: dependencies === 1,
    attempts: withCurrentAttempt(job, run, decodePastAttempts(textOf(history), numberOf(laterAttemptCount))),
  }
}

/** Each name is JSON, and follows a line feed. */
const parseAwaitedNames = (lines: string): readonly string[] =>
  lines
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line) as string)

/** `laterAttemptCount` counts the attempts after the first ten. A stored history can be out of order. */
function decodePastAttempts(history: string, laterAttemptCount: number): readonly AttemptRecord[] {
  if (history === '') return []
  const attempts = parseAttempts(history).sort((a, b) => a.leaseEpoch - b.leaseEpoch)
  return trimHistory(attempts, Math.max(0, laterAttemptCount - NEWEST_ATTEMPTS))
}

/** Returns the attempts in order. The running or successful attempt is derived from the run record. */
function withCurrentAttempt(job: StoredJob, run: Run | null, past: readonly AttemptRecord[]): readonly AttemptRecord[] {
  if (run === null || (job.state !== 'running' && job.state !== 'completed')) return past
  const last: AttemptRecord = {
    attempt: job.attempts,
    outcome: job.state === 'running' ? 'running' : 'succeeded',
    workerId: job.workerId ?? '',
    leaseEpoch: job.leaseEpoch ?? 0,
    startedAt: job.startedAt ?? job.updatedAt,
    finishedAt: job.finishedAt,
    durationMs: run.finishDetails?.durationMs ?? null,
    failure: null,
  }
  return [...past, last]
}

const PLAIN_KINDS = ValueKind.FAILURE + ValueKind.PROGRESS

/** The script's detail letter and the batch size of each kind of read. One history can be as large as many values. */
const READS = {
  values: { letter: ReadDetail.VALUES, count: BATCH.values, kinds: PLAIN_KINDS + ValueKind.INPUT + ValueKind.OUTPUT },
  attempts: { letter: ReadDetail.HISTORY, count: 1, kinds: PLAIN_KINDS + ValueKind.ATTEMPTS },
  plain: { letter: ReadDetail.PLAIN, count: BATCH.reads, kinds: PLAIN_KINDS },
} as const

/**
 * Reads jobs in the order of `ids`, with null for a missing job. Past attempts are included only for `attempts`.
 * `sizeOf` gives a job's size where it is known, to bound each call.
 */
export function readJobs(
  session: RedisSession,
  ids: readonly string[],
  detail: 'values' | 'attempts' | 'plain',
  { sizeOf = () => 0, valueBytesMax }: { sizeOf?: (id: string) => number; valueBytesMax?: number | undefined } = {},
): Promise<readonly (JobView | null)[]> {
  const { letter, count } = READS[detail]
  // The archive does not record the size of a value, so any other limit is applied after the value has been read.
  const { kinds } = READS[valueBytesMax === 0 ? 'plain' : detail]
  return mapInBatches(ids, { idOf: (id) => id, maxItems: count, sizeOf, fallback: null }, async (queue, chunk) => {
    const idsInQueue = chunk.map(({ idInQueue }) => idInQueue)
    const readRows = async (wanted = idsInQueue): Promise<readonly RedisReply[]> => {
      const read: RedisReply[] = []
      while (read.length < wanted.length) {
        const args = [letter, valueBytesMax ?? '', ...wanted.slice(read.length)]
        read.push(...listOf(await session.runOnJobs('job_read', queue, args, hasMissingEntry)))
      }
      return read
    }
    const withValues = (row: RedisReply, index: number): Promise<RedisReply> =>
      withArchived({ session, queue }, idsInQueue[index] ?? '', row, {
        kinds,
        runOf: (each) => each && listOf(each)[COLUMN.run],
        reread: async () => (await readRows(idsInQueue.slice(index, index + 1)))[0] ?? null,
        merge: (each, values) => mergeArchived(each, values, kinds, valueBytesMax),
      })
    let rows = await Promise.all((await readRows()).map(withValues))
    const placements = session.isTopic(queue) ? await readFields(session, queue, Key.placements, chunk) : []
    // A job that was deleted between the two reads must not be returned, because its replay would have no position.
    if (placements.some((placement, index) => placement === null && rows[index] !== null)) {
      const remaining = await readRows()
      rows = rows.map((row, index) => (placements[index] === null && remaining[index] === null ? null : row))
    }
    return chunk.map(({ item: id }, position) => {
      const row = rows[position] ?? null
      return row === null ? null : decodeJob({ id, queue, placement: optionalText(placements[position]) }, listOf(row))
    })
  })
}

/** The caller limits the number of large outputs. An output of `undefined` is stored as a mark in the run record. */
export function readOutputs(
  session: RedisSession,
  ids: readonly JobId[],
  bytesMax = Number.POSITIVE_INFINITY,
): Promise<readonly (Payload | null)[]> {
  return mapInBatches(ids, { idOf: (id) => id, maxItems: BATCH.reads, fallback: null }, async (queue, chunk) => {
    const outputs = await findValues({ session, queue }, chunk, { role: Key.outputs, kind: ValueKind.OUTPUT })
    return outputs.map(({ value: output, run }) => {
      // A reply is outside the heap until it is decoded.
      if (output !== null && output.length > bytesMax) return null
      const runText = output === null ? optionalText(run) : null
      return runText !== null && parseRun(runText).finishDetails?.isOutputUndefined === true ? '' : storedValue(output)
    })
  })
}

/** Reads the fields of some jobs from one hash of their queue. */
async function readFields(
  session: RedisSession,
  queue: string,
  role: string,
  jobs: readonly { readonly idInQueue: string }[],
): Promise<readonly RedisReply[]> {
  const key = session.keys(queue).key(role)
  return listOf(await session.servers.command('HMGET', key, [key, ...jobs.map(({ idInQueue }) => idInQueue)]))
}

// Finds the queue position of a job. Only the front of the queue is read, so the cost is bounded.

/** The digits of the time and the sequence that precede the id in an entry. */
const PREFIX_CHARS = Entry.SEQUENCE_END
const PLACEHOLDERS_MAX = 10_000

interface RunnableEntry {
  /** Lower ranks are claimed first. */
  readonly rank: number
  /** Time, sequence and id, which sort correctly as a string. */
  readonly entry: string
}

export async function readPositions(
  session: RedisSession,
  { ids, limit }: Request<'job.position'>,
): Promise<Reply<'job.position'>> {
  const views = await readJobs(session, ids, 'plain')
  const isReady = (index: number): boolean =>
    views[index]?.job.state === 'queued' &&
    views[index].job.concurrencyKey === null &&
    views[index].job.partition === null
  return {
    positions: await Promise.all(ids.map((id, index) => (isReady(index) ? queuePosition(session, id, limit) : null))),
  }
}

async function queuePosition(session: RedisSession, id: JobId, limit: number): Promise<number | null> {
  const name = splitJobId(id)
  if (name === null) return null
  // In a fair queue, the position depends on the other keys.
  const meta = session.keys(name.queue).key(Key.meta)
  if (numberOf(await session.servers.command('HEXISTS', meta, [meta, Meta.FAIR_SINCE])) === 1) return null
  const front = await readQueueFront(session, name.queue, limit)
  const position = front.findIndex(({ entry }) => entry.slice(PREFIX_CHARS) === name.idInQueue)
  if (position !== -1) return Math.min(position, limit)
  // A job that was parked for another worker's handler is in neither list.
  return front.length < limit ? null : limit
}

/** Returns at least the first `limit` runnable jobs in claim order, merged from `fifo` and `ready`. */
async function readQueueFront(session: RedisSession, queue: string, limit: number): Promise<readonly RunnableEntry[]> {
  const keys = session.keys(queue)
  const [meta, fifo, ready] = [keys.key(Key.meta), keys.key(Key.fifo), keys.key(Key.ready)]
  // Cancelled jobs leave placeholders in `fifo`.
  const placeholderCount =
    optionalNumber(await session.servers.command('HGET', meta, [meta, Meta.PLACEHOLDER_COUNT])) ?? 0
  const [fifoEntries, readyEntries] = await Promise.all([
    session.servers.command('LRANGE', fifo, [fifo, 0, limit + Math.min(placeholderCount, PLACEHOLDERS_MAX)]),
    session.servers.command('ZRANGE', ready, [ready, 0, limit, 'WITHSCORES']),
  ])
  const waiting = listOf(fifoEntries)
    .map((reply): RunnableEntry => ({ rank: 0, entry: textOf(reply) }))
    .filter(({ entry }) => entry.length > PREFIX_CHARS)
  const scored = listOf(readyEntries)
  for (let index = 0; index + 1 < scored.length; index += 2)
    waiting.push({ rank: numberOf(scored[index + 1]), entry: textOf(scored[index]) })
  return waiting.sort((a, b) => a.rank - b.rank || (a.entry < b.entry ? -1 : 1))
}
