/** Enqueues jobs, queue by queue. Enqueues are idempotent by job id, so a partly failed call can be resent. */

import { HoldfastError } from '../../../core/errors.ts'
import type { JobDefinition, JobId, JobState } from '../../../core/job.ts'
import { EnqueueCode, EnqueueFlag } from '../../../lua/key-map/codes.ts'
import type { EnqueueResult, Reply, Request } from '../../protocol/index.ts'
import { awaitAll } from '../combined-call.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { packRule } from '../deduplication/keys.ts'
import { dependencyArguments, hasDependencies, hasParents, STATES } from '../dependencies/dependencies.ts'
import type { QueueListener } from '../notify/wake.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, meaningOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, localId, type QueueGroup, type RedisSession } from '../session.ts'
import { packDefinition, packSpec } from './definition.ts'

export interface EnqueueContext {
  readonly session: RedisSession
  readonly registry: QueueRegistry
  /** Reads job states by id, for results about jobs that already existed. */
  readonly statesOf: (ids: readonly string[]) => Promise<readonly (JobState | null)[]>
  readonly queues: QueueListener
}

/** The state of an existing job may still have to be read: the job itself (null), or the owner of its key (`unread`). */
type PendingResult = EnqueueResult | { readonly outcome: 'unread'; readonly id: JobId } | null

export function enqueue(context: EnqueueContext, request: Request<'job.enqueue'>): Promise<Reply<'job.enqueue'>> {
  const [job] = request.jobs
  const isSingle = job !== undefined && request.jobs.length === 1 && job.deduplication === undefined
  return isSingle ? enqueueOne(context, job) : enqueueMany(context, request)
}

/** A single plain job uses a script with half the work, which dominates the latency of one awaited enqueue. */
async function enqueueOne(context: EnqueueContext, job: JobDefinition): Promise<Reply<'job.enqueue'>> {
  const { id, queue } = job
  const slash = queue.length
  if (job.keyHash !== undefined || hasDependencies(job) || context.session.isTopic(queue))
    return enqueueMany(context, { jobs: [job] })
  if (packSpec(job) !== '' || id[slash] !== '/' || !id.startsWith(queue)) return enqueueMany(context, { jobs: [job] })
  const registering = context.registry.register(queue)
  if (registering !== null) await registering
  const wakeKey = context.queues.listFor(queue)
  const reply = textOf(await context.session.run('job_add', queue, [id.slice(slash + 1), packDefinition(job)], wakeKey))
  // A job that was not queued already exists or needs the general script.
  if (!reply.startsWith(EnqueueCode.QUEUED)) return enqueueMany(context, { jobs: [job] })
  if (wakeKey === null && reply.includes(EnqueueFlag.WAKE_WORKER)) context.queues.ready(queue)
  if (reply.includes(EnqueueFlag.FIRST_JOB)) await context.registry.onFirstJob(queue)
  return { results: [{ outcome: 'created', id, state: 'queued' }] }
}

async function enqueueMany(
  context: EnqueueContext,
  { jobs, resend = true }: Request<'job.enqueue'>,
): Promise<Reply<'job.enqueue'>> {
  for (const { id, queue } of jobs) {
    if (localId(id)?.queue !== queue)
      throw new HoldfastError('INTERNAL', `the id ${id} does not belong to queue ${queue}`, {
        details: { outcome: 'refused' },
      })
  }
  const results: PendingResult[] = jobs.map(() => null)
  const calls = groupByQueue(jobs, ({ id }) => id).flatMap(({ queue, items }) => {
    const writes: Promise<void>[] = []
    const topicJobs = items.filter(({ item }) => item.keyHash !== undefined)
    const queueJobs = topicJobs.length === 0 ? items : items.filter(({ item }) => item.keyHash === undefined)
    const chunks = splitIntoChunks(queueJobs, resend)
    if (queueJobs.some(({ item }) => hasDebounce(item)))
      writes.push(storeSequentially(context, queue, chunks, { jobs, results }))
    else for (const chunk of chunks) writes.push(storeBatch(context, queue, { chunk, jobs, results }))
    if (topicJobs.length > 0)
      writes.push(
        storeTopicJobs(context, queue, { chunk: topicJobs.map((each) => packJob(each, resend)), jobs, results }),
      )
    return writes
  })
  await awaitAll(calls)
  return { results: results.every(isFinal) ? results : await withExistingJobs(context, results, jobs) }
}

/** The jobs of one script call (`chunk`). Each has its index in the request's `jobs` and `results`. */
interface Batch {
  readonly chunk: readonly PackedJob[]
  readonly jobs: readonly JobDefinition[]
  readonly results: PendingResult[]
}

/** Runs the enqueue script. If any job has dependencies, it first registers the queue so that polling finds it. */
async function runEnqueueScript(
  { session, registry }: EnqueueContext,
  queue: string,
  {
    jobs,
    args,
    wakeKey,
  }: {
    readonly jobs: readonly JobDefinition[]
    readonly args: readonly RedisArgument[]
    readonly wakeKey: string | null
  },
): Promise<RedisReply> {
  const dependencies = jobs.some(hasDependencies) ? dependencyArguments(jobs) : null
  const hasDeduplication = jobs.some(({ deduplication }) => deduplication !== undefined)
  if (dependencies === null && hasDeduplication) return session.enqueueWithKeys(queue, args, wakeKey)
  if (dependencies === null)
    return session.run(session.isTopic(queue) ? 'topic_enqueue' : 'job_enqueue', queue, args, wakeKey)
  const registering = registry.registerDependencies(queue)
  if (registering !== null) await registering
  return session.enqueueWithDependencies(queue, [...args, ...dependencies], hasDeduplication)
}

const chunkJobs = ({ chunk, jobs }: Batch): readonly JobDefinition[] =>
  chunk.map(({ index }) => jobs[index] as JobDefinition)

/** A loop, because `flatMap` took a tenth of the time of a bulk enqueue. */
function chunkArguments(chunk: readonly PackedJob[]): readonly RedisArgument[] {
  const args: RedisArgument[] = []
  for (const { local, spec, body } of chunk) args.push(local, spec, body)
  return args
}

/** Stores one batch. Results for jobs that already existed are filled in later, because their states must be read. */
async function storeBatch(context: EnqueueContext, queue: string, batch: Batch): Promise<void> {
  const { session, registry, queues } = context
  if (session.isTopic(queue)) return reportMisplaced(context, batch, { isTopic: true })
  const registering = registry.register(queue)
  if (registering !== null) await registering
  const args = chunkArguments(batch.chunk)
  const batchJobs = chunkJobs(batch)
  const wakeKey = batchJobs.some(hasDependencies) ? null : queues.listFor(queue)
  let reply: readonly RedisReply[]
  try {
    reply = listOf(await runEnqueueScript(context, queue, { jobs: batchJobs, args, wakeKey }))
  } catch (error) {
    if (replyWordOf(error) !== 'HOLDFAST_TOPIC') throw error
    session.markTopic(queue)
    return reportMisplaced(context, batch, { isTopic: true })
  }
  readEnqueueReply(reply, queue, batch)
  const flags = textOf(reply[2])
  if (wakeKey === null && flags.includes(EnqueueFlag.WAKE_WORKER)) queues.ready(queue)
  if (flags.includes(EnqueueFlag.FIRST_JOB)) await registry.onFirstJob(queue)
}

/** Stores one batch after the other, because the last input of a debounce key must be applied last. */
async function storeSequentially(
  context: EnqueueContext,
  queue: string,
  chunks: Iterable<readonly PackedJob[]>,
  request: Omit<Batch, 'chunk'>,
): Promise<void> {
  for (const chunk of chunks) await storeBatch(context, queue, { ...request, chunk })
}

/** Stores the jobs of a topic one batch at a time, to preserve their order. */
async function storeTopicJobs(context: EnqueueContext, queue: string, all: Batch): Promise<void> {
  const { session, queues } = context
  const { jobs, results } = all
  for (const chunk of chunksOf(all.chunk, BATCH.enqueueJobs, estimateBytes)) {
    if (!(await session.detectTopic(queue))) return reportMisplaced(context, all, { isTopic: false })
    // Per job, topic_enqueue.lua takes the hash of its ordering key and the position of a replay.
    const topicArguments = chunk.flatMap(({ index }) => {
      const { keyHash = 0, position = '' } = jobs[index] ?? {}
      return [keyHash, position]
    })
    const args = chunkArguments(chunk)
    const batchJobs = chunkJobs({ ...all, chunk })
    const reply = listOf(
      await runEnqueueScript(context, queue, { jobs: batchJobs, args: [...args, ...topicArguments], wakeKey: null }),
    )
    readEnqueueReply(reply, queue, { chunk, jobs, results })
    if (textOf(reply[2]).includes(EnqueueFlag.WAKE_WORKER)) queues.ready(queue)
  }
}

/** Reports jobs as sent to the wrong kind of queue. A resent job that is already stored keeps its normal result. */
async function reportMisplaced(
  { statesOf }: EnqueueContext,
  batch: Batch,
  { isTopic }: { readonly isTopic: boolean },
): Promise<void> {
  const { chunk, jobs, results } = batch
  const ids = chunk.map(({ index }) => jobs[index]?.id ?? '')
  const states = await statesOf(ids)
  chunk.forEach(({ index }, position) => {
    if (states[position] === null) results[index] = { outcome: 'misplaced', id: ids[position] ?? '', isTopic }
  })
}

function createdState(letter: string, job: JobDefinition | undefined): JobState {
  if (letter === EnqueueCode.QUEUED) return 'queued'
  return letter === EnqueueCode.FOLLOW_UP || (job !== undefined && hasParents(job)) ? 'waiting' : 'scheduled'
}

/** Fills in `results` from the reply, which job_enqueue.lua describes. A job whose id exists stays null. */
function readEnqueueReply(reply: readonly RedisReply[], queue: string, { chunk, jobs, results }: Batch): void {
  const [letterText, ownerList, , retryAfterMs, ownerStates] = reply
  const letters = textOf(letterText)
  const owners = listOf(ownerList)
  const states = ownerStates === undefined ? null : textOf(ownerStates)
  let ownerIndex = 0
  chunk.forEach(({ index }, position) => {
    const id = jobs[index]?.id ?? ''
    const letter = letters[position]
    if (letter === EnqueueCode.STORED_WITH_PARENTS)
      results[index] = { outcome: 'created', id, state: 'waiting', isStoredWithParents: true }
    else if (letter === EnqueueCode.QUEUED || letter === EnqueueCode.SCHEDULED || letter === EnqueueCode.FOLLOW_UP)
      results[index] = { outcome: 'created', id, state: createdState(letter, jobs[index]) }
    else if (letter === EnqueueCode.DEDUPLICATED) {
      const ownerId = `${queue}/${textOf(owners[ownerIndex])}`
      results[index] =
        states === null
          ? { outcome: 'unread', id: ownerId }
          : { outcome: 'deduplicated', id: ownerId, state: meaningOf(STATES, states[ownerIndex]) ?? 'completed' }
      ownerIndex += 1
    } else if (letter === EnqueueCode.NOT_A_TOPIC) results[index] = { outcome: 'misplaced', id, isTopic: false }
    else if (letter === EnqueueCode.RATE_LIMITED)
      results[index] = { outcome: 'refused', id, retryAfterMs: numberOf(retryAfterMs) }
  })
}

const isFinal = (result: PendingResult): result is EnqueueResult => result !== null && result.outcome !== 'unread'

/** Fills in the results of jobs that already existed. A job that is gone by now is reported as completed. */
async function withExistingJobs(
  { statesOf }: EnqueueContext,
  results: readonly PendingResult[],
  jobs: readonly JobDefinition[],
): Promise<readonly EnqueueResult[]> {
  const existing = results.map((result, index) => {
    if (result === null) return { outcome: 'created' as const, id: jobs[index]?.id ?? '' }
    return result.outcome === 'unread' ? { outcome: 'deduplicated' as const, id: result.id } : null
  })
  const existingIds = existing.flatMap((each) => each?.id ?? [])
  const states = await statesOf(existingIds)
  let next = 0
  return results.flatMap((result, index) => {
    const each = existing[index]
    if (each === null || each === undefined) return isFinal(result) ? result : []
    next += 1
    return { ...each, state: states[next - 1] ?? 'completed' }
  })
}

// Encodes the jobs of one queue and splits them into batches, between graphs where possible. A graph that one script
// stores keeps its dependencies inline, which needs no extra entries and no polling. Each batch is yielded as soon as
// it is full, so that the server works on it while the next one is encoded.

interface PackedJob {
  readonly index: number
  readonly local: string
  readonly spec: string
  readonly body: RedisArgument
  /** The number of parent and child ids that are sent with the job. */
  readonly dependencies: number
  readonly isDebounced: boolean
}

/** The cost of one parent or child id, expressed in bytes of payload. */
const DEPENDENCY_BYTES = 100

/** A debounced job takes about 15 commands of its own, so a batch has at most about 100 of them. */
const DEBOUNCE_BYTES = 5_000

const estimateBytes = ({ body, dependencies, isDebounced }: PackedJob): number =>
  (typeof body === 'number' ? 8 : body.length) + dependencies * DEPENDENCY_BYTES + (isDebounced ? DEBOUNCE_BYTES : 0)

type Items = QueueGroup<JobDefinition>['items']

const hasDebounce = ({ deduplication }: JobDefinition): boolean => deduplication?.kind === 'debounce'

const packJob = ({ item, local, index }: Items[number], mayBeResent: boolean): PackedJob => ({
  index,
  local,
  spec:
    item.deduplication === undefined
      ? packSpec(item)
      : packRule(item.type, item.deduplication, mayBeResent, packSpec(item)),
  body: packDefinition(item),
  dependencies: (item.after?.parents.length ?? 0) + (item.children?.length ?? 0),
  isDebounced: hasDebounce(item),
})

/** The jobs for one call, and their size. */
class Chunk {
  readonly jobs: PackedJob[] = []
  bytes = 0

  add(jobs: readonly PackedJob[], bytes: number): void {
    this.jobs.push(...jobs)
    this.bytes += bytes
  }

  hasRoom(count: number, bytes: number): boolean {
    return this.jobs.length + count <= BATCH.enqueueJobs && this.bytes + bytes <= BATCH.bytes
  }
}

function* splitIntoChunks(items: Items, mayBeResent: boolean): Generator<readonly PackedJob[]> {
  const positionById = new Map<JobId, number>()
  if (items.some(({ item }) => item.children !== undefined))
    items.forEach(({ item }, position) => {
      positionById.set(item.id, position)
    })
  let [chunk, graph, lastChildPosition] = [new Chunk(), new Chunk(), 0]
  for (const [position, each] of items.entries()) {
    const job = packJob(each, mayBeResent)
    const bytes = estimateBytes(job)
    if (chunk.jobs.length > 0 && !chunk.hasRoom(graph.jobs.length + 1, graph.bytes + bytes)) {
      yield chunk.jobs
      chunk = new Chunk()
    }
    if (positionById.size === 0) {
      chunk.jobs.push(job)
      chunk.bytes += bytes
      continue
    }
    // A graph that is too large for one call is split where the call is full.
    if (!graph.hasRoom(1, bytes)) {
      if (graph.jobs.length > 0) yield graph.jobs
      graph = new Chunk()
    }
    graph.add([job], bytes)
    for (const child of each.item.children ?? [])
      lastChildPosition = Math.max(lastChildPosition, positionById.get(child) ?? 0)
    // The graph is complete once no job in it has a child further on.
    if (position < lastChildPosition) continue
    chunk.add(graph.jobs, graph.bytes)
    graph = new Chunk()
  }
  chunk.add(graph.jobs, graph.bytes)
  if (chunk.jobs.length > 0) yield chunk.jobs
}
