/** Enqueues jobs, queue by queue. Enqueues are idempotent by job id, so a partly failed call can be resent. */
import { HoldfastError } from '../../../core/errors.ts'
import type { JobDefinition, JobId, JobState } from '../../../core/job.ts'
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
type Result = EnqueueResult | { readonly outcome: 'unread'; readonly id: JobId } | null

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
  const list = context.queues.listFor(queue)
  const reply = textOf(await context.session.run('job_add', queue, [id.slice(slash + 1), packDefinition(job)], list))
  if (!reply.startsWith('q')) return enqueueMany(context, { jobs: [job] })
  if (list === null && reply.includes('w')) context.queues.ready(queue)
  if (reply.includes('n')) await context.registry.onFirstJob(queue)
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
  const results: Result[] = jobs.map(() => null)
  const calls = groupByQueue(jobs, ({ id }) => id).flatMap(({ queue, items }) => {
    const storing: Promise<void>[] = []
    const ordered = items.filter(({ item }) => item.keyHash !== undefined)
    const others = ordered.length === 0 ? items : items.filter(({ item }) => item.keyHash === undefined)
    const parts = partsOf(others, resend)
    if (others.some(({ item }) => hasDebounce(item)))
      storing.push(storeOneByOne(context, queue, parts, { jobs, results }))
    else for (const chunk of parts) storing.push(store(context, queue, { chunk, jobs, results }))
    if (ordered.length > 0)
      storing.push(storeInOrder(context, queue, { chunk: ordered.map((each) => packed(each, resend)), jobs, results }))
    return storing
  })
  await awaitAll(calls)
  return { results: results.every(isFinal) ? results : await withExistingJobs(context, results, jobs) }
}

interface Storing {
  readonly chunk: readonly Packed[]
  readonly jobs: readonly JobDefinition[]
  readonly results: Result[]
}

/** Runs the enqueue script. If any job has dependencies, it first registers the queue so that polling finds it. */
async function send(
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
  const hasKeys = jobs.some(({ deduplication }) => deduplication !== undefined)
  if (dependencies === null && hasKeys) return session.enqueueWithKeys(queue, args, wakeKey)
  if (dependencies === null)
    return session.run(session.isTopic(queue) ? 'topic_enqueue' : 'job_enqueue', queue, args, wakeKey)
  const registering = registry.registerDependencies(queue)
  if (registering !== null) await registering
  return session.enqueueWithDependencies(queue, [...args, ...dependencies], hasKeys)
}

const jobsOf = ({ chunk, jobs }: Storing): readonly JobDefinition[] =>
  chunk.map(({ index }) => jobs[index] as JobDefinition)

/** A loop, because `flatMap` took a tenth of the time of a bulk enqueue. */
function argumentsOf(chunk: readonly Packed[]): readonly RedisArgument[] {
  const args: RedisArgument[] = []
  for (const { local, spec, body } of chunk) args.push(local, spec, body)
  return args
}

/** Stores one batch. Results for jobs that already existed are filled in later, because their states must be read. */
async function store(context: EnqueueContext, queue: string, storing: Storing): Promise<void> {
  const { session, registry, queues } = context
  if (session.isTopic(queue)) return misplace(context, storing, true)
  const registering = registry.register(queue)
  if (registering !== null) await registering
  const args = argumentsOf(storing.chunk)
  const stored = jobsOf(storing)
  const list = stored.some(hasDependencies) ? null : queues.listFor(queue)
  let reply: readonly RedisReply[]
  try {
    reply = listOf(await send(context, queue, { jobs: stored, args, wakeKey: list }))
  } catch (error) {
    if (replyWordOf(error) !== 'HOLDFAST_TOPIC') throw error
    session.markTopic(queue)
    return misplace(context, storing, true)
  }
  readStored(reply, queue, storing)
  const flags = textOf(reply[2])
  if (list === null && flags.includes('w')) queues.ready(queue)
  if (flags.includes('n')) await registry.onFirstJob(queue)
}

/** Stores one batch after the other, because the last input of a debounce key must be applied last. */
async function storeOneByOne(
  context: EnqueueContext,
  queue: string,
  parts: Iterable<readonly Packed[]>,
  request: Omit<Storing, 'chunk'>,
): Promise<void> {
  for (const chunk of parts) await store(context, queue, { ...request, chunk })
}

/** Stores the jobs of a topic one batch at a time, to preserve their order. */
async function storeInOrder(context: EnqueueContext, queue: string, all: Storing): Promise<void> {
  const { session, queues } = context
  const { jobs, results } = all
  for (const chunk of chunksOf(all.chunk, BATCH.enqueueJobs, bytesOf)) {
    if (!(await session.detectTopic(queue))) return misplace(context, all, false)
    const orders = chunk.flatMap(({ index }) => {
      const { keyHash = 0, replayOf = null } = jobs[index] ?? {}
      const source = replayOf === null ? null : localId(replayOf)
      return [keyHash, source?.queue === queue ? source.local : '']
    })
    const args = argumentsOf(chunk)
    const stored = jobsOf({ ...all, chunk })
    const reply = listOf(await send(context, queue, { jobs: stored, args: [...args, ...orders], wakeKey: null }))
    readStored(reply, queue, { chunk, jobs, results })
    if (textOf(reply[2]).includes('w')) queues.ready(queue)
  }
}

/** Reports jobs as sent to the wrong kind of queue. A resent job that is already stored keeps its normal result. */
async function misplace({ statesOf }: EnqueueContext, storing: Storing, isTopic: boolean): Promise<void> {
  const { chunk, jobs, results } = storing
  const ids = chunk.map(({ index }) => jobs[index]?.id ?? '')
  const states = await statesOf(ids)
  chunk.forEach(({ index }, place) => {
    if (states[place] === null) results[index] = { outcome: 'misplaced', id: ids[place] ?? '', isTopic }
  })
}

function stateOf(letter: string, job: JobDefinition | undefined): JobState {
  if (letter === 'q') return 'queued'
  return letter === 'f' || (job !== undefined && hasParents(job)) ? 'waiting' : 'scheduled'
}

function readStored(reply: readonly RedisReply[], queue: string, { chunk, jobs, results }: Storing): void {
  const letters = textOf(reply[0])
  const owners = listOf(reply[1])
  const states = reply[4] === undefined ? null : textOf(reply[4])
  let owner = 0
  chunk.forEach(({ index }, place) => {
    const id = jobs[index]?.id ?? ''
    const letter = letters[place]
    if (letter === 'h') results[index] = { outcome: 'created', id, state: 'waiting', isStoredWithParents: true }
    else if (letter === 'q' || letter === 's' || letter === 'f')
      results[index] = { outcome: 'created', id, state: stateOf(letter, jobs[index]) }
    else if (letter === 'd') {
      const ownerId = `${queue}/${textOf(owners[owner])}`
      results[index] =
        states === null
          ? { outcome: 'unread', id: ownerId }
          : { outcome: 'deduplicated', id: ownerId, state: meaningOf(STATES, states[owner]) ?? 'completed' }
      owner += 1
    } else if (letter === 'm') results[index] = { outcome: 'misplaced', id, isTopic: false }
    else if (letter === 'r') results[index] = { outcome: 'refused', id, retryAfterMs: numberOf(reply[3]) }
  })
}

const isFinal = (result: Result): result is EnqueueResult => result !== null && result.outcome !== 'unread'

/** Fills in the results of jobs that already existed. A job that is gone by now is reported as completed. */
async function withExistingJobs(
  { statesOf }: EnqueueContext,
  results: readonly Result[],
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

interface Packed {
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

const bytesOf = ({ body, dependencies, isDebounced }: Packed): number =>
  (typeof body === 'number' ? 8 : body.length) + dependencies * DEPENDENCY_BYTES + (isDebounced ? DEBOUNCE_BYTES : 0)

type Items = QueueGroup<JobDefinition>['items']

const hasDebounce = ({ deduplication }: JobDefinition): boolean => deduplication?.kind === 'debounce'

const packed = ({ item, local, index }: Items[number], mayBeResent: boolean): Packed => ({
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
class Part {
  readonly jobs: Packed[] = []
  bytes = 0

  add(jobs: readonly Packed[], bytes: number): void {
    this.jobs.push(...jobs)
    this.bytes += bytes
  }

  hasRoom(count: number, bytes: number): boolean {
    return this.jobs.length + count <= BATCH.enqueueJobs && this.bytes + bytes <= BATCH.bytes
  }
}

function* partsOf(items: Items, mayBeResent: boolean): Generator<readonly Packed[]> {
  const places = new Map<JobId, number>()
  if (items.some(({ item }) => item.children !== undefined))
    items.forEach(({ item }, place) => {
      places.set(item.id, place)
    })
  let [part, graph, reach] = [new Part(), new Part(), 0]
  for (const [place, each] of items.entries()) {
    const job = packed(each, mayBeResent)
    const bytes = bytesOf(job)
    if (part.jobs.length > 0 && !part.hasRoom(graph.jobs.length + 1, graph.bytes + bytes)) {
      yield part.jobs
      part = new Part()
    }
    if (places.size === 0) {
      part.jobs.push(job)
      part.bytes += bytes
      continue
    }
    // A graph that is too large for one call is split where the call is full.
    if (!graph.hasRoom(1, bytes)) {
      if (graph.jobs.length > 0) yield graph.jobs
      graph = new Part()
    }
    graph.add([job], bytes)
    for (const child of each.item.children ?? []) reach = Math.max(reach, places.get(child) ?? 0)
    if (place < reach) continue
    part.add(graph.jobs, graph.bytes)
    graph = new Part()
  }
  part.add(graph.jobs, graph.bytes)
  if (part.jobs.length > 0) yield part.jobs
}
