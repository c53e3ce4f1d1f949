/**
 * Detects deadlocks between a replay and its waiters. A waiter is a topic job that keeps its position until a failed
 * ancestor has been replayed, so it blocks the jobs behind it. The replay may need one of those jobs to finish first.
 *
 * Only a proven deadlock is rejected. The check follows dependencies and one step along a partition, because no store
 * call lists the jobs that are ahead of a job. Any other waiter of a dropped replay causes a warning.
 */
import { childrenOf } from '../../actors/kernel/store-reads.ts'
import type { Dependency, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { partitionOf } from '../../partitions/partition.ts'
import type { ParentsContext } from './parents.ts'
import { eachJob } from './relatives.ts'

/** A stored job, or a replay that is about to be stored. */
export type Job = StoredJob | JobDefinition

/** The jobs that must finish first: the holder of the replay's unique key, or parents further back in the topic. */
type Needs = { readonly holder: StoredJob } | { readonly parents: readonly Job[] }

type Placement = Pick<Job, 'id' | 'queue' | 'keyHash' | 'position'>
type PartitionName = (job: Placement) => string

export class ReplayDeadlocks {
  readonly #planned: ReadonlyMap<JobId, JobDefinition>
  readonly #children = new Map<JobId, JobDefinition[]>()
  readonly #context: ParentsContext

  constructor(graph: readonly JobDefinition[], context: ParentsContext) {
    this.#planned = new Map(graph.map((job) => [job.id, job]))
    this.#context = context
    for (const job of graph)
      for (const parent of job.after?.parents ?? []) {
        const siblings = this.#children.get(parent) ?? []
        this.#children.set(parent, siblings)
        siblings.push(job)
      }
  }

  /**
   * Returns the replays that go to the end of their partitions, so that they cannot block the needed jobs. They keep
   * their positions if the end is behind one of their own waiters. Rejects if neither place avoids a deadlock.
   */
  async jobsToMove(replay: JobDefinition, needs: Needs): Promise<readonly JobDefinition[]> {
    const holder = 'holder' in needs ? needs.holder : null
    const needed = 'holder' in needs ? [needs.holder] : needs.parents
    const family = this.#withDescendants([replay])
    // A deduplicated replay is not stored. If it is the root, which has no `after`, neither are its descendants.
    const movable = holder === null ? family : replay.after === undefined ? [] : family.slice(1)
    const familyIds = new Set(family.map(({ id }) => id))
    const waitersOf = async (jobs: readonly JobDefinition[]): Promise<readonly Placement[]> =>
      (await this.#waitersOf(jobs)).filter(({ id }) => !familyIds.has(id))
    const waiters = await waitersOf(family)
    if (waiters.length === 0) return movable

    const partition = await this.#partitionNames()
    const blocker = await this.#findBlocker(needed, waiters, partition)
    if (blocker !== undefined) throw this.#error(replay, holder, blocker)
    for (const name of new Set(waiters.map(partition))) {
      const isHere = (job: Placement): boolean => partition(job) === name
      const waiter = (await waitersOf(this.#withDescendants(movable.filter(isHere)))).find(isHere)
      if (waiter === undefined) continue
      if ((await this.#findBlocker(needed, movable, partition)) === undefined) return []
      throw this.#error(replay, holder, waiter)
    }
    return movable
  }

  /** Warns if a topic job waits for a replay that is dropped because another job holds its key. */
  async warnOfWaiter(replay: JobDefinition, holderId: JobId, warn: Warn): Promise<void> {
    const waiters = await this.#waitersOf(this.#withDescendants([replay]))
    const waiter = waiters.find(({ id }) => !this.#planned.has(id))
    if (waiter === undefined) return
    warn(
      { code: 'REPLAY_BLOCKED', job_id: replay.replayOf, holder_id: holderId, waiting_job_id: waiter.id },
      'a job was not replayed because another job holds its unique key, and a topic job blocks its partition while it waits for that replay. Replay the job again when the holder has finished. If the holder cannot start, cancel it first',
    )
  }

  #withDescendants(jobs: readonly JobDefinition[]): readonly JobDefinition[] {
    const found = new Set(jobs)
    for (const { id } of found) for (const child of this.#children.get(id) ?? []) found.add(child)
    return [...found]
  }

  /** Returns the topic jobs that wait, directly or through their parents, until one of `replays` has completed. */
  async #waitersOf(replays: readonly JobDefinition[]): Promise<readonly Placement[]> {
    const { backend } = this.#context
    const waiters: Placement[] = []
    const planned = new Set(replays)
    const stored = new Set<JobId>()
    // A replay inherits the children of its source. The set grows while it is iterated.
    for (const { children = [] } of planned)
      for (const id of children) {
        const join = this.#planned.get(id)
        if (join === undefined) stored.add(id)
        if (join?.after?.onFailure !== 'wait' || planned.has(join)) continue
        for (const job of this.#withDescendants([join])) {
          planned.add(job)
          waiters.push(job)
        }
      }
    const seen = new Set<JobId>()
    for (let level = await this.#waitingForSources([...stored], [...planned]); level.length > 0; ) {
      const next = new Set<JobId>()
      for await (const job of eachJob(level, backend)) {
        seen.add(job.id)
        if (job.state !== 'waiting') continue
        waiters.push(placementOf(job))
        for (const child of await childrenOf(job, backend)) next.add(child)
      }
      level = [...next].filter((id) => !seen.has(id))
    }
    return waiters.filter(({ position }) => position !== undefined)
  }

  /** Returns the jobs among `ids` that still wait for a job that one of `replays` resolves. */
  async #waitingForSources(ids: readonly JobId[], replays: readonly JobDefinition[]): Promise<readonly JobId[]> {
    const { backend, dependencyResolver } = this.#context
    const blocking = async (children: readonly JobId[]): Promise<readonly Dependency[]> => {
      const found: Dependency[] = []
      for await (const { id, blockingParents = [] } of eachJob(children, backend))
        for (const parent of blockingParents) found.push({ parent, child: id })
      return found
    }
    const dependencies = await blocking(ids)
    if (dependencies.length === 0) return []
    const sources = new Set<JobId>()
    for (let level = replays.flatMap(sourceInSameQueue); level.length > 0; ) {
      for (const id of level) sources.add(id)
      const next: JobId[] = []
      for await (const job of eachJob(level, backend)) next.push(...sourceInSameQueue(job))
      level = next.filter((id) => !sources.has(id))
    }
    const isOnSource = ({ parent }: Dependency): boolean => sources.has(parent)
    const pending = dependencies.filter(isOnSource)
    // A child may be waiting only because it has not been notified yet that its parent has finished.
    await dependencyResolver.deliver(pending)
    return childIds((await blocking(childIds(pending))).filter(isOnSource))
  }

  /** Returns a job among `blockers` that blocks the partition for one of `jobs` or for an unfinished ancestor. */
  async #findBlocker(
    jobs: readonly Job[],
    blockers: readonly Placement[],
    partition: PartitionName,
  ): Promise<Placement | undefined> {
    const firstBlockers = new Map<string, Placement>()
    for (const job of blockers) {
      const first = firstBlockers.get(partition(job))
      if (job.position !== undefined && positionOf(job) < positionOf(first)) firstBlockers.set(partition(job), job)
    }
    const seen = new Set<JobId>()
    const pending = [...jobs]
    for (let job = pending.pop(); job !== undefined; job = pending.pop()) {
      // A job that has started remains the head of its partition.
      if ('state' in job && (isTerminal(job.state) || job.startedAt !== null)) continue
      const blocker = firstBlockers.get(partition(job))
      if (blocker !== undefined && positionOf(blocker) <= positionOf(job)) return blocker
      const parents = ('state' in job ? job.blockingParents : job.after?.parents) ?? []
      const ids = parents.filter((id) => !seen.has(id))
      for (const id of ids) seen.add(id)
      pending.push(...ids.flatMap((id) => this.#planned.get(id) ?? []))
      const stored = ids.filter((id) => !this.#planned.has(id))
      for await (const parent of eachJob(stored, this.#context.backend)) pending.push(parent)
    }
    return undefined
  }

  /** During a repartition, two jobs get the same name only if they share a partition under both partition counts. */
  async #partitionNames(): Promise<PartitionName> {
    const { topics } = await this.#context.backend.ask('topic.describe', { changes: [], backlogs: [] })
    const byName = new Map(topics.map((topic) => [topic.topic, topic]))
    return ({ id, queue, keyHash }) => {
      const topic = byName.get(queue)
      if (topic === undefined || keyHash === undefined) return id
      return [queue, partitionOf(keyHash, topic.partitions), partitionOf(keyHash, topic.partitionsBefore ?? 1)].join(
        '/',
      )
    }
  }

  #error(replay: JobDefinition, holder: StoredJob | null, waiter: Placement): HoldfastError {
    // A job that is not stored yet is named by its source.
    const waitingJobId = this.#planned.get(waiter.id)?.replayOf ?? waiter.id
    const needed = holder === null ? 'its parent' : `job ${holder.id}, which holds its unique key,`
    const obstacle = holder?.id ?? waitingJobId
    const message =
      `cannot replay ${replay.replayOf}: ${needed} must finish first, but topic job ${waitingJobId} blocks its ` +
      `partition until this replay has run. Cancel ${obstacle} and repeat this call. ` +
      `Then replay ${obstacle} if you still need it`
    return new HoldfastError('INVALID_STATE', message, {
      details: { jobId: replay.replayOf, waitingJobId, ...(holder !== null && { holderId: holder.id }) },
    })
  }
}

/** Drops the input and output, which can be large. */
const placementOf = ({ payload: _payload, output: _output, ...job }: StoredJob): Placement => job

/** A replay without a position goes to the end. */
const positionOf = (job: Placement | undefined): number => job?.position ?? Number.POSITIVE_INFINITY

/** A replay in another queue does not resolve its source. */
const sourceInSameQueue = ({ replayOf, queue }: Job): JobId[] =>
  replayOf !== null && queueOf(replayOf) === queue ? [replayOf] : []

const childIds = (dependencies: readonly Dependency[]): JobId[] => [...new Set(dependencies.map(({ child }) => child))]
