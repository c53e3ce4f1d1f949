/**
 * A replay in a topic takes the position of its source. That is safe while it waits for the replays of its parents,
 * because they keep the order of the original graph. If another job holds a parent's unique key, the replay waits for
 * that job instead. It can be further back in the partition, so the replay and its descendants go to the end.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { EnqueueResult, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { ParentsContext } from './parents.ts'
import { eachJob, readJobs } from './relatives.ts'
import { type Job, ReplayDeadlocks } from './replay-deadlocks.ts'

/** Adjusts positions while a graph is stored in stages. Call `apply` before each stage, and `record` after it. */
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
    context: ParentsContext,
  ): Promise<void> {
    const holderIdOf = ({ id }: JobDefinition): JobId => results.get(id)?.id ?? id
    const dropped = jobs.filter((job) => job.replayOf !== null && holderIdOf(job) !== job.id)
    if (dropped.length === 0) return
    const holders = await readJobs(dropped.map(holderIdOf), context.backend)
    const deadlocks = new ReplayDeadlocks(this.#graph, context)
    for (const replay of dropped) {
      const holder = holders.get(holderIdOf(replay))
      if (holder === undefined || !canBeBlocked(holder, replay)) continue
      // This rejects only if the holder was enqueued after `placeReplays` checked the key.
      if ((await deadlocks.jobsToMove(replay, { holder })).length > 0) this.#displaced.add(replay.id)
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
 * Checks replays before any of them is stored, and rejects with INVALID_STATE if a partition is deadlocked. An earlier
 * call may have moved the replay of a parent to the end. The descendants of that replay then go to the end too.
 */
export async function placeReplays(
  replays: readonly JobDefinition[],
  context: ParentsContext & { readonly warn: Warn },
): Promise<readonly JobDefinition[]> {
  const planned = new Map(replays.map((job) => [job.id, job]))
  const parentIds = new Set(replays.flatMap(({ after }) => after?.parents ?? []))
  const deadlocks = new ReplayDeadlocks(replays, context)
  const displaced = new Set<JobId>()
  for (const replay of replays) {
    const hasChildren = parentIds.has(replay.id) || (replay.children?.length ?? 0) > 0
    const holder = hasChildren ? await keyHolderOf(replay, context.backend) : undefined
    if (holder !== undefined) {
      // Only checks for a deadlock. `ReplayPositions` moves the jobs once the store has deduplicated the replay.
      if (canBeBlocked(holder, replay)) await deadlocks.jobsToMove(replay, { holder })
      if (!standsIn(holder, replay)) await deadlocks.warnOfWaiter(replay, holder.id, context.warn)
      // Only the root has no parents. If the root is deduplicated, none of its descendants is stored.
      if (replay.after === undefined) break
    } else if (!displaced.has(replay.id)) {
      const parents = await parentsBehind(replay, planned, context.backend)
      if (parents.length > 0) for (const { id } of await deadlocks.jobsToMove(replay, { parents })) displaced.add(id)
    }
  }
  return replays.map((replay) => (displaced.has(replay.id) ? atEnd(replay) : replay))
}

/** Warns if a topic job still waits for a replay that the store has dropped for the job `holderId`. */
export async function warnOfDroppedReplay(
  replay: JobDefinition,
  holderId: JobId,
  context: ParentsContext & { readonly warn: Warn },
): Promise<void> {
  if (holderId === replay.id || replay.children === undefined) return
  const holder = (await readJobs([holderId], context.backend)).get(holderId)
  if (holder === undefined || !standsIn(holder, replay))
    await new ReplayDeadlocks([replay], context).warnOfWaiter(replay, holderId, context.warn)
}

/** True if `holder` is a replay of the same job and can start. It then releases the jobs that wait for `replay`. */
const standsIn = (holder: StoredJob, replay: JobDefinition): boolean =>
  holder.replayOf === replay.replayOf && !canBeBlocked(holder, replay)

const atEnd = ({ position: _position, ...job }: JobDefinition): JobDefinition => job

/** Returns the unfinished parents of a replay that are further back in the same topic. */
async function parentsBehind(
  { queue, position, after }: JobDefinition,
  planned: ReadonlyMap<JobId, JobDefinition>,
  backend: BackendActor,
): Promise<readonly Job[]> {
  if (position === undefined || after === undefined) return []
  const ids = after.parents.filter((id) => queueOf(id) === queue)
  const parents: Job[] = ids.flatMap((id) => planned.get(id) ?? [])
  const stored = ids.filter((id) => !planned.has(id))
  for await (const parent of eachJob(stored, backend)) if (!isTerminal(parent.state)) parents.push(parent)
  return parents.filter((parent) => (parent.position ?? position) > position)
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
