/** Reads jobs and their attempts, and decodes the reply of `job_read.lua`. Reads never write. */
import type { AttemptRecord, JobId, JobState } from '../../../core/job.ts'
import type { Reply, Request, StoredJob } from '../../protocol/index.ts'
import { abridged, NEWEST_ATTEMPTS } from '../../shared/retention.ts'
import type { RedisReply } from '../connection/servers.ts'
import { bufferOf, hasNone, listOf, numberOf, optionalNumber, optionalText, storedValue, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, localId, type RedisSession } from '../session.ts'
import { NEVER, unpackDefinition } from './definition.ts'
import { parseAttempts, parseFailure, parseRun, parseTerms, type Run } from './record.ts'

/** A job and its attempts, read atomically. */
export interface JobView {
  readonly job: StoredJob
  readonly sequence: number
  readonly attempts: readonly AttemptRecord[]
  /** Whether the job's queue has dependencies. It is set only when values are read. */
  readonly hasDependencies: boolean
}

const TERMINAL: Readonly<Record<string, JobState>> = { C: 'completed', K: 'cancelled', D: 'dlq' }

function stateOf(run: Run | null, place: string, placedAt: number | null): JobState {
  if (run !== null) {
    if (run.state === 'R' || run.state === 'X') return 'running'
    const terminal = TERMINAL[run.state]
    if (terminal !== undefined) return terminal
  }
  if (place === 's' && placedAt === NEVER) return 'waiting'
  return place === 's' ? 'scheduled' : place === 'w' ? 'retry_wait' : 'queued'
}

/** The decoded fields of the reply that determine the job's state. */
interface Columns {
  readonly run: Run | null
  readonly state: JobState
  readonly placedAt: number | null
  readonly leaseExpiresAt: number | null
}

/** An entry in `places` starts with the generation letter and the partition number in hexadecimal. */
const partitionOf = (place: string | null): number | null =>
  place === null ? null : Number.parseInt(place.slice(1, 3), 16)

interface Named {
  readonly id: string
  readonly queue: string
  /** The job's entry in `places`, or null if it is not in a topic. */
  readonly place: string | null
}

/** The position in the reply of the job that a follow-up waits for. */
const FOLLOWED = 12

function viewOf({ id, queue, place: topicPlace }: Named, reply: readonly RedisReply[]): JobView {
  const [definition, run, place, placedAt, lease, failure, terms, output, progress, history, behind, dependencies] =
    reply
  const runText = optionalText(run)
  const parsed = runText === null ? null : parseRun(runText)
  const dueAt = optionalNumber(placedAt)
  const columns: Columns = {
    run: parsed,
    state: stateOf(parsed, textOf(place), dueAt),
    placedAt: dueAt,
    leaseExpiresAt: optionalNumber(lease),
  }
  const failureText = optionalText(failure)
  const termsText = optionalText(terms)
  const stored = unpackDefinition(bufferOf(definition))
  const retryTerms = termsText === null ? null : parseTerms(termsText)
  const { options } = stored
  const followed = optionalText(reply[FOLLOWED])
  // The due time of a follow-up is NEVER, and its definition has its run time.
  const runAt = parsed?.runAt ?? (followed === null ? columns.placedAt : null) ?? stored.runAt
  const job: StoredJob = {
    id,
    type: stored.type,
    queue,
    state: columns.state,
    priority: stored.priority,
    createdAt: stored.createdAt,
    updatedAt: parsed?.updatedAt ?? stored.createdAt,
    runAt: runAt === NEVER ? stored.createdAt : runAt,
    deadlineAt: stored.deadlineAt,
    timeoutMs: options.timeoutMs ?? null,
    attempts: parsed?.attempts ?? 0,
    maxAttempts: retryTerms?.maxAttempts ?? stored.maxAttempts,
    maxAttemptsFixed: options.maxAttemptsFixed ?? false,
    crashes: parsed?.crashes ?? 0,
    maxCrashes: stored.maxCrashes,
    retry: retryTerms?.retry ?? options.retry ?? null,
    idempotencyKey: options.idempotencyKey ?? null,
    concurrencyKey: options.concurrencyKey ?? null,
    metadata: options.metadata ?? null,
    traceId: options.traceId ?? null,
    replayOf: options.replayOf ?? null,
    partition: partitionOf(topicPlace),
    ...(options.keyHash !== undefined && { keyHash: options.keyHash }),
    ...(options.deduplication !== undefined && { deduplication: options.deduplication }),
    ...(followed !== null && { followUpOf: `${queue}/${followed}` }),
    workerId: parsed?.workerId ?? null,
    leaseEpoch: parsed?.leaseEpoch ?? null,
    leaseExpiresAt: columns.state === 'running' ? columns.leaseExpiresAt : null,
    startedAt: parsed?.startedAt ?? null,
    finishedAt: parsed?.ending ? parsed.updatedAt : null,
    cancelRequested: parsed?.state === 'X' || parsed?.ending?.cancelRequested === true,
    lastFailure: failureText === null ? null : parseFailure(failureText),
    dlqCode: parsed?.ending?.dlqCode ?? null,
    keepResultMs: options.keepResultMs ?? null,
    payload: stored.payload,
    output: parsed?.ending?.isOutputNothing === true ? '' : storedValue(output),
    progress: storedValue(progress),
  }
  return {
    job,
    sequence: stored.sequence,
    hasDependencies: dependencies === 1,
    attempts: attemptsOf(job, columns, pastOf(textOf(history), numberOf(behind))),
  }
}

/** `behind` counts the attempts after the first ones. An older release stores its attempts among the first, so sort. */
function pastOf(history: string, behind: number): readonly AttemptRecord[] {
  if (history === '') return []
  const attempts = parseAttempts(history).sort((a, b) => a.leaseEpoch - b.leaseEpoch)
  return abridged(attempts, Math.max(0, behind - NEWEST_ATTEMPTS))
}

/** Returns the attempts in order. The running or successful attempt is derived from the run record. */
function attemptsOf(job: StoredJob, { run }: Columns, past: readonly AttemptRecord[]): readonly AttemptRecord[] {
  if (run === null || (job.state !== 'running' && job.state !== 'completed')) return past
  const last: AttemptRecord = {
    attempt: job.attempts,
    outcome: job.state === 'running' ? 'running' : 'succeeded',
    workerId: job.workerId ?? '',
    leaseEpoch: job.leaseEpoch ?? 0,
    startedAt: job.startedAt ?? job.updatedAt,
    finishedAt: job.finishedAt,
    durationMs: run.ending?.durationMs ?? null,
    failure: null,
  }
  return [...past, last]
}

/** The script's detail letter and the batch size of each kind of read. One history can be as large as many values. */
const READS = {
  values: { letter: '1', count: BATCH.values },
  attempts: { letter: 'h', count: 1 },
  plain: { letter: '0', count: BATCH.reads },
} as const

/**
 * Reads jobs in the order of `ids`, with null for a missing job. Past attempts are included only for `attempts`.
 * `sizeOf` gives a job's size where it is known, to bound each call.
 */
export async function readJobs(
  session: RedisSession,
  ids: readonly string[],
  columns: 'values' | 'attempts' | 'plain',
  sizeOf: (id: string) => number = () => 0,
): Promise<readonly (JobView | null)[]> {
  const views: (JobView | null)[] = ids.map(() => null)
  const calls = groupByQueue(ids, (id) => id).flatMap(({ queue, items }) =>
    chunksOf(items, READS[columns].count, ({ item }) => sizeOf(item)).map(async (chunk) => {
      const locals = chunk.map(({ local }) => local)
      const reply = listOf(await session.runNamed('job_read', queue, [READS[columns].letter, ...locals], hasNone))
      const places = session.isTopic(queue) ? await placesOf(session, queue, locals) : []
      chunk.forEach(({ item, index }, at) => {
        const columns = reply[at]
        const named = { id: item, queue, place: places[at] ?? null }
        views[index] = columns === null || columns === undefined ? null : viewOf(named, listOf(columns))
      })
    }),
  )
  await Promise.all(calls)
  return views
}

async function placesOf(
  session: RedisSession,
  queue: string,
  locals: readonly string[],
): Promise<readonly (string | null)[]> {
  const key = session.keys(queue).key('places')
  return listOf(await session.servers.command('HMGET', key, [key, ...locals])).map(optionalText)
}

// Finds the queue position of a job. Only the front of the queue is read, so the cost is bounded.

/** The digits of the time and the sequence that precede the id in an entry. */
const PREFIX_CHARS = 27
const GAPS_MAX = 10_000

interface Waiting {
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
  return { ahead: await Promise.all(ids.map((id, index) => (isReady(index) ? positionOf(session, id, limit) : null))) }
}

async function positionOf(session: RedisSession, id: JobId, limit: number): Promise<number | null> {
  const name = localId(id)
  if (name === null) return null
  // In a fair queue, the position depends on the other keys.
  const meta = session.keys(name.queue).key('meta')
  if (numberOf(await session.servers.command('HEXISTS', meta, [meta, 'fair'])) === 1) return null
  const head = await headOf(session, name.queue, limit)
  const place = head.findIndex(({ entry }) => entry.slice(PREFIX_CHARS) === name.local)
  return place === -1 ? limit : Math.min(place, limit)
}

/** Returns at least the first `limit` runnable jobs in claim order, merged from `fifo` and `ready`. */
async function headOf(session: RedisSession, queue: string, limit: number): Promise<readonly Waiting[]> {
  const keys = session.keys(queue)
  const [meta, fifo, ready] = [keys.key('meta'), keys.key('fifo'), keys.key('ready')]
  // Cancelled jobs leave placeholders in `fifo`.
  const gaps = optionalNumber(await session.servers.command('HGET', meta, [meta, 'removed'])) ?? 0
  const [plain, ranked] = await Promise.all([
    session.servers.command('LRANGE', fifo, [fifo, 0, limit + Math.min(gaps, GAPS_MAX)]),
    session.servers.command('ZRANGE', ready, [ready, 0, limit, 'WITHSCORES']),
  ])
  const waiting = listOf(plain)
    .map((reply): Waiting => ({ rank: 0, entry: textOf(reply) }))
    .filter(({ entry }) => entry.length > PREFIX_CHARS)
  const scored = listOf(ranked)
  for (let at = 0; at + 1 < scored.length; at += 2)
    waiting.push({ rank: numberOf(scored[at + 1]), entry: textOf(scored[at]) })
  return waiting.sort((a, b) => a.rank - b.rank || (a.entry < b.entry ? -1 : 1))
}
