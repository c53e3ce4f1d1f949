/** New jobs from ended ones: the one that is replayed and, where that is wanted, those that were cancelled because it failed. */
import { childrenOf } from '../actors/kernel/children.ts'
import { encodeValue } from '../backends/codec.ts'
import type { StoredJob } from '../backends/protocol/index.ts'
import type { ReplayOptions } from '../contract/job-requests.ts'
import type { Clock } from '../core/clock.ts'
import { parseName } from '../core/config.ts'
import { parseRunAt } from '../core/instant.ts'
import { isCancelledWithParent, type JobDefinition, type JobId } from '../core/job.ts'
import { originOf, replayMetadata } from '../core/origin.ts'
import { BatchRoom } from './batch.ts'
import type { EnqueueManyContext } from './enqueue-many.ts'
import { readJobs } from './relatives.ts'

export interface ReplayContext extends Pick<EnqueueManyContext, 'backend'> {
  readonly clock: Clock
  readonly definition: Pick<EnqueueManyContext['definition'], 'ulid' | 'payloadBytesMax'>
}

/** The replay of `source` first. */
export async function replaysFrom(
  source: StoredJob,
  options: ReplayOptions,
  context: ReplayContext,
): Promise<readonly [JobDefinition, ...JobDefinition[]]> {
  const first = replayed(source, options, context)
  const children = await childrenOf(source, context.backend)
  if (children.length === 0) return [first]
  // Whoever waits for the source reads the output of this one, which therefore has to stay as long.
  if (options.children !== true) return [{ ...first, children }]
  const room = new BatchRoom(context.definition.payloadBytesMax)
  const origins = await originsOf(source, context)
  const replayOf = new Map<JobId, JobDefinition>(origins.map((id) => [id, first]))
  const sources: StoredJob[] = []
  for (let next = children; next.length > 0; ) {
    const lost = [...(await readJobs(next, context.backend)).values()].filter(isCancelledWithParent)
    const fresh = lost.filter(({ id }) => !replayOf.has(id))
    for (const job of fresh) {
      room.take(job.payload)
      replayOf.set(job.id, replayed(job, {}, context))
    }
    sources.push(...fresh)
    next = [...new Set((await Promise.all(fresh.map((job) => childrenOf(job, context.backend)))).flat())]
  }
  const others = await parentsLeft(sources, replayOf, context)
  // Those that are replaced wait for nothing any more; noted here too, they would be replayed again with this one.
  const kept = { ...first, children: children.filter((id) => !replayOf.has(id)) }
  return [kept, ...sources.map((job) => behindReplays(job, replayOf, others))]
}

/** The job and all that it is a replay of: whoever waited for one of them waits for the new one. */
async function originsOf(job: StoredJob, { backend }: ReplayContext): Promise<readonly JobId[]> {
  const ids = [job.id]
  for (let origin = job.replayOf; origin !== null; ) {
    ids.push(origin)
    origin = (await backend.ask('job.get', { ids: [origin] })).jobs[0]?.replayOf ?? null
  }
  return ids
}

/** Parents that are not replayed and still there. */
async function parentsLeft(
  jobs: readonly StoredJob[],
  replays: ReadonlyMap<JobId, JobDefinition>,
  { backend }: ReplayContext,
): Promise<ReadonlySet<JobId>> {
  const ids = [...new Set(jobs.flatMap(({ metadata }) => originOf(metadata)?.parents ?? []))]
  const others = ids.filter((id) => !replays.has(id))
  if (others.length === 0) return new Set()
  const { states } = await backend.ask('job.states', { ids: others })
  return new Set(others.filter((_, index) => states[index] !== null))
}

function behindReplays(
  job: StoredJob,
  replays: ReadonlyMap<JobId, JobDefinition>,
  others: ReadonlySet<JobId>,
): JobDefinition {
  const parents = (originOf(job.metadata)?.parents ?? []).flatMap(
    (id) => replays.get(id)?.id ?? (others.has(id) ? [id] : []),
  )
  return { ...(replays.get(job.id) as JobDefinition), after: { parents, onFailure: 'cancel' } }
}

function replayed(source: StoredJob, options: ReplayOptions, { definition, clock }: ReplayContext): JobDefinition {
  const lane = options.queue === undefined ? source.lane : parseName(options.queue, 'queue')
  // Elsewhere it is an ordinary job, which a topic does not take.
  const { keyHash } = lane === source.lane ? source : {}
  const isPast = source.deadlineAt !== null && source.deadlineAt <= clock.now()
  return {
    id: `${lane}/${definition.ulid()}`,
    type: source.type,
    lane,
    payload: 'input' in options ? encodeValue(options.input, 'input', definition.payloadBytesMax) : source.payload,
    priority: source.priority,
    runAt: options.runAt === undefined ? null : parseRunAt(options.runAt, 'runAt', clock.now()),
    delayMs: 0,
    // A deadline that has passed would end the new job before it could start.
    deadlineAt: isPast ? null : source.deadlineAt,
    timeoutMs: source.timeoutMs,
    maxAttempts: source.maxAttempts,
    maxAttemptsFixed: source.maxAttemptsFixed,
    retry: source.maxAttemptsFixed ? source.retry : null,
    maxCrashes: source.maxCrashes,
    idempotencyKey: null,
    concurrencyKey: source.concurrencyKey,
    metadata: replayMetadata(source.metadata, clock.now()),
    traceId: source.traceId,
    keepResultMs: source.keepResultMs,
    replayOf: source.id,
    ...(keyHash !== undefined && { keyHash }),
  }
}
