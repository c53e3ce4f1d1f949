/** Enqueues jobs, queue by queue. Enqueues are idempotent by job id, so a partly failed call can be resent. */

import { HoldfastError } from '../../../core/errors.ts'
import type { JobDefinition, JobId, JobState } from '../../../core/job.ts'
import { EnqueueCode, EnqueueFlag } from '../../../lua/key-map/codes.ts'
import { Sender } from '../../../lua/key-map/records.ts'
import type { Variant } from '../../../lua/loader.ts'
import type { EnqueueResult, JobKind, Reply, Request } from '../../protocol/index.ts'
import { conflictWith, type TypedJob } from '../../shared/key-holder.ts'
import { asUnknownOutcome, awaitAll, isNotDone, withPartialResults } from '../../shared/partial-outcome.ts'
import { isArchivedDefinition, withInput } from '../archive/parts.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { PrefixedBytes, RedisArgument, RedisReply } from '../connection/servers.ts'
import { packRule } from '../deduplication/keys.ts'
import { dependencyArguments, hasDependencies, hasParents, STATES } from '../dependencies/dependencies.ts'
import type { QueueListener } from '../notify/wake.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { bufferOf, decodeLetter, listOf, numberOf, optionalText, textOf } from '../reply.ts'
import { holdArgument } from '../sequences/sequences.ts'
import { BATCH, chunksOf, type QueueGroup, type RedisSession, splitJobId } from '../session.ts'
import { packDefinition, packSpec, unpackClaimed } from './definition.ts'

export interface EnqueueContext {
  readonly session: RedisSession
  readonly registry: QueueRegistry
  /** Reads job states by id, for results about jobs that already existed. */
  readonly statesOf: (ids: readonly string[]) => Promise<readonly (JobState | null)[]>
  readonly queues: QueueListener
}

/**
 * An enqueue result, or a placeholder until the state of an existing job has been read. Null means that the job's own
 * id already exists. `unread` means that the job `id` already holds its key.
 */
type PendingResult =
  EnqueueResult | { readonly outcome: 'unread'; readonly id: JobId; readonly heldBy?: JobKind } | null

/** A `SendOrder` with a number for each job of the request, because the numbers of an outbox have gaps. */
interface Numbering {
  readonly sender: string
  readonly numbers: readonly number[]
}

export function enqueue(context: EnqueueContext, request: Request<'job.enqueue'>): Promise<Reply<'job.enqueue'>> {
  const { jobs, order } = request
  if (order !== undefined) {
    const numbers = jobs.map((_job, index) => order.firstNumber + index)
    return enqueueMany(context, request, { sender: order.sender, numbers })
  }
  const [job] = jobs
  const isSingle = job !== undefined && jobs.length === 1 && job.deduplication === undefined && !hasSequence(job)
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
  if (registering === null && reply.includes(EnqueueFlag.FIRST_JOB)) await context.registry.onFirstJob(queue)
  return { results: [{ outcome: 'created', id, state: 'queued' }] }
}

export async function enqueueMany(
  context: EnqueueContext,
  { jobs, resend = true }: Request<'job.enqueue'>,
  numbering: Numbering | null = null,
): Promise<Reply<'job.enqueue'>> {
  const results: PendingResult[] = jobs.map(() => null)
  const calls = groupJobs(jobs).flatMap(({ queue, items }) => {
    const writer = new QueueWriter(context, queue, results, numbering)
    const topicJobs = items.filter(({ item }) => item.keyHash !== undefined)
    const queueJobs = topicJobs.length === 0 ? items : items.filter(({ item }) => item.keyHash === undefined)
    const chunks = splitIntoChunks(queueJobs, resend)
    const isOrdered = numbering !== null || queueJobs.some(({ item }) => hasDebounce(item) || hasSequence(item))
    const writes = isOrdered
      ? [writer.storeSequentially(chunks, (chunk) => writer.store(chunk))]
      : Array.from(chunks, (chunk) => writer.store(chunk))
    if (topicJobs.length > 0) writes.push(writer.storeInTopic(topicJobs.map((each) => packJob(each, resend))))
    return writes
  })
  try {
    await awaitAll(calls)
  } catch (error) {
    throw withPartialResults(
      error,
      results.map((result) => (isFinal(result) ? result : null)),
    )
  }
  if (results.every(isFinal)) return { results }
  try {
    return { results: await withExistingJobs(context, results, jobs) }
  } catch (error) {
    // The other jobs of the request are already stored.
    throw isNotDone(error) ? asUnknownOutcome(error) : error
  }
}

/** Groups the jobs by queue. Throws INTERNAL if the id of a job names a different queue. */
function groupJobs(jobs: readonly JobDefinition[]): readonly QueueGroup<JobDefinition>[] {
  const groups = new Map<string, Items>()
  jobs.forEach((item, index) => {
    const name = splitJobId(item.id)
    if (name === null || name.queue !== item.queue)
      throw new HoldfastError('INTERNAL', `the id ${item.id} does not belong to queue ${item.queue}`, {
        details: { outcome: 'refused' },
      })
    const entry = { item, idInQueue: name.idInQueue, index }
    const items = groups.get(item.queue)
    if (items === undefined) groups.set(item.queue, [entry])
    else items.push(entry)
  })
  return Array.from(groups, ([queue, items]) => ({ queue, items }))
}

/** Stores the jobs of one queue, and fills in their part of the request's `results`. */
class QueueWriter {
  constructor(
    private readonly context: EnqueueContext,
    private readonly queue: string,
    private readonly results: PendingResult[],
    private readonly numbering: Numbering | null,
  ) {}

  async store(chunk: readonly PackedJob[]): Promise<void> {
    const { queue } = this
    const { session, registry, queues } = this.context
    if (session.isTopic(queue)) return this.reportMisplaced(chunk, true)
    const registering = registry.register(queue)
    if (registering !== null) await registering
    const wakeKey = chunk.some(({ job }) => hasDependencies(job)) ? null : queues.listFor(queue)
    let flags: string
    try {
      flags = this.readReply(chunk, await this.runScript(chunk, [], wakeKey))
    } catch (error) {
      if (replyWordOf(error) !== 'HOLDFAST_TOPIC') throw error
      session.markTopic(queue)
      return this.reportMisplaced(chunk, true)
    }
    if (wakeKey === null && flags.includes(EnqueueFlag.WAKE_WORKER)) queues.ready(queue)
    if (registering === null && flags.includes(EnqueueFlag.FIRST_JOB)) await registry.onFirstJob(queue)
  }

  /**
   * Stores one batch after the other, because topics, sequences and debounce keys depend on the order. A numbered
   * request stops at its first refusal: a later job would move the receipt past the refused ones.
   */
  async storeSequentially(
    chunks: Iterable<readonly PackedJob[]>,
    store: (chunk: readonly PackedJob[]) => Promise<void>,
  ): Promise<void> {
    let refusal: PendingResult | undefined
    let hasStored = false
    for (const chunk of chunks) {
      if (refusal) {
        for (const { index, job } of chunk) this.results[index] = { ...refusal, id: job.id }
        continue
      }
      await store(chunk).catch((error: unknown) => {
        throw hasStored && isNotDone(error) ? asUnknownOutcome(error) : error
      })
      hasStored = true
      if (this.numbering !== null)
        refusal = chunk.map(({ index }) => this.results[index]).find((result) => result?.outcome === 'refused')
    }
  }

  async storeInTopic(jobs: readonly PackedJob[]): Promise<void> {
    if (!(await this.context.session.detectTopic(this.queue))) return this.reportMisplaced(jobs, false)
    await this.storeSequentially(chunksOf(jobs, BATCH.enqueueJobs, estimateBytes), async (chunk) => {
      // Per job, topic_enqueue.lua takes the hash of its ordering key and the position of a replay.
      const topicArguments = chunk.flatMap(({ job }) => [job.keyHash ?? 0, job.position ?? ''])
      const [, ...hexNumbers] = this.readReply(chunk, await this.runScript(chunk, topicArguments, null)).split(',')
      const partitions = hexNumbers.map((hex) => Number.parseInt(hex, 16))
      this.context.queues.partitionsReady(this.queue, partitions)
    })
  }

  /** If any job has dependencies, this first registers the queue so that polling finds it. */
  private async runScript(
    chunk: readonly PackedJob[],
    topicArguments: readonly RedisArgument[],
    wakeKey: string | null,
  ): Promise<RedisReply> {
    const { queue } = this
    const { session, registry } = this.context
    // A loop, because `flatMap` took a tenth of the time of a bulk enqueue.
    const args: RedisArgument[] = []
    for (const { idInQueue, spec, body } of chunk) args.push(idInQueue, spec, body)
    args.push(...topicArguments)
    const jobs = chunk.map(({ job }) => job)
    let variant: Variant = { deduplication: jobs.some(({ deduplication }) => deduplication !== undefined) }
    if (this.numbering !== null || jobs.some(hasSequence)) {
      // send_order.lua decodes these arguments.
      const { sender = '', numbers = [] } = this.numbering ?? {}
      for (const { index, job } of chunk) args.push(numbers[index] ?? '', job.sequence ?? '', holdArgument(job))
      args.push(sender)
      variant = { ...variant, ordered: sender.startsWith(Sender.RELAY_PREFIX) ? 'relay' : 'client' }
    }
    const dependencies = jobs.some(hasDependencies) ? dependencyArguments(jobs) : null
    if (dependencies === null) return session.enqueue(queue, variant, args, wakeKey)
    const registering = registry.registerDependencies(queue)
    if (registering !== null) await registering
    return session.enqueue(queue, { ...variant, dependencies: 'enqueue' }, [...args, ...dependencies], null)
  }

  /** Reports jobs as sent to the wrong kind of queue. A resent job that is already stored keeps its normal result. */
  private async reportMisplaced(chunk: readonly PackedJob[], isTopic: boolean): Promise<void> {
    const states = await this.context.statesOf(chunk.map(({ job }) => job.id))
    for (const [position, { index, job }] of chunk.entries())
      if (states[position] === null) this.results[index] = { outcome: 'misplaced', id: job.id, isTopic }
  }

  /** Fills in the results from the reply, which job_enqueue.lua describes. Returns the reply's flags. */
  private readReply(chunk: readonly PackedJob[], reply: RedisReply): string {
    const [codeText, ownerIds, flags, retryAfterMs, ownerStates, holderPairs] = listOf(reply)
    const codes = textOf(codeText)
    const states = optionalText(ownerStates)
    const owners = listOf(ownerIds)
    const holders = holderPairs === undefined ? null : readHolders(holderPairs)
    let ownerPosition = 0
    const duplicateOf = (job: JobDefinition, position: number): PendingResult => {
      const idInQueue = textOf(owners[position])
      const id = `${this.queue}/${idInQueue}`
      // A throttle key outlives its job, so a resent job can meet its own key.
      if (id === job.id) return null
      const holder = job.idempotencyKey === null ? undefined : holders?.get(idInQueue)
      const conflict = holder && conflictWith(job, holder)
      if (states === null) return { outcome: 'unread', id, ...conflict }
      return { outcome: 'deduplicated', id, state: decodeLetter(STATES, states[position]) ?? 'completed', ...conflict }
    }
    chunk.forEach(({ index, job }, position) => {
      const code = codes[position]
      this.results[index] =
        code === EnqueueCode.DEDUPLICATED ? duplicateOf(job, ownerPosition++) : resultOf(job, code, retryAfterMs)
    })
    return textOf(flags)
  }
}

/** Returns the holders of idempotency keys by their id in the queue. A job that a full server has deleted is missing. */
function readHolders(pairs: RedisReply): ReadonlyMap<string, TypedJob> {
  const holders = new Map<string, TypedJob>()
  for (const [id, reply] of listOf(pairs).map(listOf)) {
    const head = bufferOf(reply)
    const { type, options } = unpackClaimed(isArchivedDefinition(head) ? withInput(head) : head)
    holders.set(textOf(id), { type, metadata: options.metadata ?? null })
  }
  return holders
}

/** Returns null for a job whose id already exists. */
function resultOf(job: JobDefinition, code: string | undefined, retryAfterMs: RedisReply | undefined): PendingResult {
  const { id } = job
  if (code === EnqueueCode.QUEUED) return { outcome: 'created', id, state: 'queued' }
  if (code === EnqueueCode.SCHEDULED)
    return { outcome: 'created', id, state: hasParents(job) ? 'waiting' : 'scheduled' }
  if (code === EnqueueCode.FOLLOW_UP) return { outcome: 'created', id, state: 'waiting' }
  if (code === EnqueueCode.STORED_WITH_PARENTS)
    return { outcome: 'created', id, state: 'waiting', isStoredWithParents: true }
  if (code === EnqueueCode.NOT_A_TOPIC) return { outcome: 'misplaced', id, isTopic: false }
  return code === EnqueueCode.RATE_LIMITED ? { outcome: 'refused', id, retryAfterMs: numberOf(retryAfterMs) } : null
}

const isFinal = (result: PendingResult): result is EnqueueResult => result !== null && result.outcome !== 'unread'

/** Fills in the results of jobs that already existed. A job that is gone by now is reported as completed. */
async function withExistingJobs(
  { statesOf }: EnqueueContext,
  results: readonly PendingResult[],
  jobs: readonly JobDefinition[],
): Promise<readonly EnqueueResult[]> {
  const idAt = (index: number): JobId => results[index]?.id ?? jobs[index]?.id ?? ''
  const states = await statesOf(results.flatMap((result, index) => (isFinal(result) ? [] : idAt(index))))
  let next = 0
  return results.map((result, index) => {
    if (isFinal(result)) return result
    return {
      ...result,
      outcome: result === null ? 'created' : 'deduplicated',
      id: idAt(index),
      state: states[next++] ?? 'completed',
    }
  })
}

// Encodes the jobs of one queue and splits them into batches, between graphs where possible. A graph that one script
// stores keeps its dependencies inline, which needs no extra entries and no polling. Each batch is yielded as soon as
// it is full, so that the server works on it while the next one is encoded.

interface PackedJob {
  readonly job: JobDefinition
  readonly index: number
  readonly idInQueue: string
  readonly spec: string
  readonly body: string | PrefixedBytes
}

/** The cost of one parent or child id, expressed in bytes of payload. */
const DEPENDENCY_BYTES = 100

/** A debounced job takes about 15 commands of its own, so a batch has at most about 100 of them. */
const DEBOUNCE_BYTES = 5_000

function estimateBytes({ job, body }: PackedJob): number {
  const dependencyCount = (job.after?.parents.length ?? 0) + (job.children?.length ?? 0)
  return body.length + dependencyCount * DEPENDENCY_BYTES + (hasDebounce(job) ? DEBOUNCE_BYTES : 0)
}

type Items = QueueGroup<JobDefinition>['items']

const hasSequence = ({ sequence }: JobDefinition): boolean => sequence !== undefined
const hasDebounce = ({ deduplication }: JobDefinition): boolean => deduplication?.kind === 'debounce'

const packJob = ({ item, idInQueue, index }: Items[number], mayBeResent: boolean): PackedJob => ({
  job: item,
  index,
  idInQueue,
  spec:
    item.deduplication === undefined
      ? packSpec(item)
      : packRule(item.type, item.deduplication, mayBeResent, packSpec(item)),
  body: packDefinition(item),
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
