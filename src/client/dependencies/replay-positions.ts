/**
 * A replay in a topic takes the position of its source. That is safe while it waits for the replays of its parents,
 * because they keep the order of the original graph. If another job holds the key of a parent, the replay waits for that
 * job instead. That job can be further back in the partition, so the replay and its descendants go to the end.
 *
 * A job that waits until a failed parent has been replayed cannot be moved behind that replay. If such a job could block
 * the job that the replay needs, the call is rejected.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { childrenOf, readStates } from '../../actors/kernel/store-reads.ts'
import type { EnqueueResult, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import { eachJob, readJobs } from './relatives.ts'

export class ReplayPositions {
  readonly #graph: readonly JobDefinition[]
  /** The replays whose children cannot take the positions of their sources. */
  readonly #displaced = new Set<JobId>()

  constructor(graph: readonly JobDefinition[]) {
    this.#graph = graph
  }

  /** Finds the replays among `jobs` that were dropped for a job that a partition can block. */
  async record(
    jobs: readonly JobDefinition[],
    results: ReadonlyMap<JobId, EnqueueResult>,
    backend: BackendActor,
  ): Promise<void> {
    const holderIdOf = ({ id }: JobDefinition): JobId => results.get(id)?.id ?? id
    const dropped = jobs.filter((job) => job.replayOf !== null && holderIdOf(job) !== job.id)
    if (dropped.length === 0) return
    const holders = await readJobs(dropped.map(holderIdOf), backend)
    for (const replay of dropped) {
      const holder = holders.get(holderIdOf(replay))
      if (holder === undefined || !canBeBlocked(holder, replay)) continue
      // The holder may have been enqueued after `placeReplays` checked the key.
      await requireNoDeadlock(replay, holder, this.#graph, backend)
      this.#displaced.add(replay.id)
    }
  }

  /** Removes the positions of the descendants of displaced replays. `jobs` lists parents before their children. */
  apply(jobs: readonly JobDefinition[]): readonly JobDefinition[] {
    if (this.#displaced.size === 0) return jobs
    return jobs.map((job) => {
      if (job.after?.parents.some((parent) => this.#displaced.has(parent)) !== true) return job
      this.#displaced.add(job.id)
      return atEnd(job)
    })
  }
}

/**
 * Checks replays before any of them is stored, and rejects with INVALID_STATE if they could deadlock a partition. An
 * earlier call may have moved the replay of a parent to the end. The descendants of that replay then go to the end too.
 */
export async function placeReplays(
  replays: readonly JobDefinition[],
  backend: BackendActor,
): Promise<readonly JobDefinition[]> {
  const planned = new Map(replays.map((job) => [job.id, job]))
  const parentIds = new Set(replays.flatMap(({ after }) => after?.parents ?? []))
  const displaced = new Set<JobId>()
  for (const replay of replays) {
    const hasChildren = parentIds.has(replay.id) || (replay.children?.length ?? 0) > 0
    const holder = hasChildren ? await keyHolderOf(replay, backend) : undefined
    if (holder !== undefined && canBeBlocked(holder, replay)) await requireNoDeadlock(replay, holder, replays, backend)
    if (displaced.has(replay.id) || !(await precedesParent(replay, planned, backend))) continue
    await requireNoDeadlock(replay, null, replays, backend)
    for (const { id } of withDescendants(replay, replays)) displaced.add(id)
  }
  return replays.map((replay) => (displaced.has(replay.id) ? atEnd(replay) : replay))
}

const atEnd = ({ position: _position, ...job }: JobDefinition): JobDefinition => job

/** Whether the position of `replay` is ahead of an unfinished parent in the same topic. */
async function precedesParent(
  { queue, position, after }: JobDefinition,
  planned: ReadonlyMap<JobId, JobDefinition>,
  backend: BackendActor,
): Promise<boolean> {
  if (position === undefined || after === undefined) return false
  const isBehind = (job?: JobDefinition | StoredJob): boolean =>
    job?.queue === queue && (job.position ?? position) > position
  if (after.parents.some((id) => isBehind(planned.get(id)))) return true
  const stored = after.parents.filter((id) => !planned.has(id) && queueOf(id) === queue)
  for await (const parent of eachJob(stored, backend)) if (!isTerminal(parent.state) && isBehind(parent)) return true
  return false
}

async function keyHolderOf(replay: JobDefinition, backend: BackendActor): Promise<StoredJob | undefined> {
  const { queue, type, deduplication } = replay
  if (deduplication === undefined) return undefined
  const { ids } = await backend.ask('job.keyHolders', { queue, type, key: deduplication.key })
  const [holder] = (await readJobs(ids.slice(0, 1), backend)).values()
  return holder?.deduplication?.kind === 'throttle' ? undefined : holder
}

/** Whether a topic job that follows the source of `replay` can keep `job` from starting. Both are in one queue. */
function canBeBlocked(job: StoredJob, replay: JobDefinition): boolean {
  if (isTerminal(job.state)) return false
  if (job.position !== undefined) return job.position > (replay.position ?? Number.NEGATIVE_INFINITY)
  return job.state === 'waiting' && job.replayOf !== replay.replayOf
}

/** Returns `replay` and the jobs in `graph` that depend on it through `after`. */
function withDescendants(replay: JobDefinition, graph: readonly JobDefinition[]): ReadonlySet<JobDefinition> {
  const children = new Map<JobId, JobDefinition[]>()
  for (const job of graph)
    for (const parent of job.after?.parents ?? []) {
      const siblings = children.get(parent) ?? []
      children.set(parent, siblings)
      siblings.push(job)
    }
  const found = new Set([replay])
  for (const { id } of found) for (const child of children.get(id) ?? []) found.add(child)
  return found
}

/**
 * Rejects if a topic job that keeps its position waits for `replay`. `holder` is the job that holds the key of the replay,
 * or null if the replay must follow a parent to the end of the topic.
 */
async function requireNoDeadlock(
  replay: JobDefinition,
  holder: StoredJob | null,
  graph: readonly JobDefinition[],
  backend: BackendActor,
): Promise<void> {
  const waitingJobId = await findWaitingTopicJob(replay, graph, backend)
  if (waitingJobId === undefined) return
  const cause =
    holder === null ? 'its parent, which is further back in the topic' : `job ${holder.id}, which holds its unique key`
  const obstacle = holder?.id ?? waitingJobId
  const message =
    `cannot replay ${replay.replayOf}: topic job ${waitingJobId} waits for this replay and can block ${cause}. ` +
    `Cancel ${obstacle} and repeat this call. Then replay ${obstacle} if you still need it`
  throw new HoldfastError('INVALID_STATE', message, {
    details: { jobId: replay.replayOf, waitingJobId, ...(holder !== null && { holderId: holder.id }) },
  })
}

/**
 * Finds a topic job that waits, directly or through its parents, until the source of `replay` or of a descendant has
 * been replayed. A job that is not stored yet is named by its source.
 */
async function findWaitingTopicJob(
  replay: JobDefinition,
  graph: readonly JobDefinition[],
  backend: BackendActor,
): Promise<JobId | undefined> {
  const planned = new Map(graph.map((job) => [job.id, job]))
  // These are the children that the replays inherit from their sources. Both sets grow while they are iterated.
  const inherited = new Set([...withDescendants(replay, graph)].flatMap(({ children = [] }) => children))
  const waiting = new Set<JobId>()
  for (const id of inherited) {
    const join = planned.get(id)
    if (join === undefined) {
      if (await waitsForFailedParent(id, backend)) waiting.add(id)
      continue
    }
    if (join.after?.onFailure !== 'wait') continue
    for (const job of withDescendants(join, graph)) {
      if (job.position !== undefined) return job.replayOf ?? job.id
      for (const child of job.children ?? []) inherited.add(child)
    }
  }
  for (const id of waiting) {
    const job = (await readJobs([id], backend)).get(id)
    if (job?.state !== 'waiting') continue
    if (job.position !== undefined) return id
    for (const child of await childrenOf(job, backend)) waiting.add(child)
  }
  return undefined
}

async function waitsForFailedParent(id: JobId, backend: BackendActor): Promise<boolean> {
  const job = (await readJobs([id], backend)).get(id)
  const parents = await readStates(job?.blockingParents ?? [], backend)
  return [...parents.values()].some((state) => state === 'dlq' || state === 'cancelled')
}
