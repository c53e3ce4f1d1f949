/**
 * `replay({ children: true })`: replays a job and the descendants that were cancelled because it failed.
 *
 * A *join* is a job with several parents. Two rules make it run once, whichever parents are replayed, in any order:
 *
 * 1. The id of a descendant's replay is derived from the descendant. Every caller computes the same id, and the store
 *    accepts only the first job with that id. If that replay fails too, the next id is derived from the failed replay.
 * 2. If a join has a failed parent that this call does not replay, the join waits for its original parents with
 *    `onParentFailure: 'wait'`. The store releases it when a replay of each has completed, so callers need not coordinate.
 */

import { childrenOf, readStates } from '../../actors/kernel/store-reads.ts'
import type { Dependency, EnqueueResult, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { invalidArgument } from '../../core/errors.ts'
import { withHookTrigger } from '../../core/hooks.ts'
import { isCancelledWithParent, type JobDefinition, type JobId } from '../../core/job.ts'
import { originOf, withOrigin } from '../../core/origin.ts'
import { sharedReplayId } from '../../core/replay-id.ts'
import type { Warn } from '../../core/telemetry.ts'
import { BatchSizeGuard } from '../jobs/bulk-limit.ts'
import { type EnqueueManyContext, storeJobs } from '../jobs/enqueue-many.ts'
import { type ReplayContext, replayed } from '../jobs/replay.ts'
import { inheritedSteps } from '../steps/replay-steps.ts'
import type { ResumeContext } from '../subjobs/replay-progress.ts'
import { createDependencies } from './parents.ts'
import { eachJob, readJobs } from './relatives.ts'
import { isFailed } from './replay-chain.ts'
import { retainParents } from './replay-parents.ts'
import { placeReplays } from './replay-positions.ts'

type Context = EnqueueManyContext & ReplayContext & ResumeContext

/** A further round is needed only while parents are still failing, so two are nearly always enough. */
const ROUNDS_MAX = 10

const parentIdsOf = ({ metadata }: Pick<StoredJob, 'metadata'>): readonly JobId[] => originOf(metadata)?.parents ?? []

const awaitsReplays = ({ metadata }: Pick<StoredJob, 'metadata'>): boolean => originOf(metadata)?.awaitsReplays === true

/** Stores `replay`, unless a job with its id exists, and the replays of the descendants of `source`. */
export async function replayWithChildren(
  source: StoredJob,
  replay: JobDefinition,
  context: Context,
  allowMissingParents: boolean,
): Promise<EnqueueResult | undefined> {
  const state = (await readStates([replay.id], context.backend)).get(replay.id) ?? null
  const existing = state === null ? undefined : ({ outcome: 'deduplicated', id: replay.id, state } as const)
  // Children of a failed replay would be cancelled at once. They are replayed together with that replay.
  if (isFailed(state)) return existing
  // If the job resumes from checkpoints, so do its descendants. They may have received signals while waiting.
  const withSteps = async (jobs: readonly JobDefinition[]): Promise<readonly JobDefinition[]> => {
    if (replay.steps === undefined) return jobs
    const all: JobDefinition[] = []
    for (const job of jobs)
      all.push(job.steps ? job : { ...job, ...(await inheritedSteps(sourceOf(job), { resume: true }, context)) })
    return all
  }
  const store = async (jobs: readonly JobDefinition[]): Promise<readonly EnqueueResult[]> => {
    const placed = await withSteps(await placeReplays(jobs, context))
    return storeJobs(await retainParents(placed, context.backend, allowMissingParents), context, replay.id)
  }
  let plan = new ReplayPlan(source, replay, context)
  const jobs = await plan.build()
  const [result] = await store(existing === undefined ? jobs : jobs.slice(1))
  if (existing === undefined && result !== undefined && result.id !== replay.id) {
    // Another job holds the key. Only a replay of the source releases the children that wait for the source, so any
    // other job must not replace it.
    const holder = (await readJobs([result.id], context.backend)).get(result.id)
    if (holder?.replayOf !== source.id) return result
    return replayWithChildren(source, { ...replay, id: holder.id }, context, allowMissingParents)
  }
  for (let round = 1; round < ROUNDS_MAX && (await plan.isOutdated()); round += 1) {
    plan = new ReplayPlan(source, replay, context)
    await store((await plan.build()).slice(1))
  }
  return existing ?? result
}

/** The replay of one job, and the children of that job. */
interface Planned {
  readonly definition: JobDefinition
  readonly children: readonly JobId[]
}

class ReplayPlan {
  readonly #source: StoredJob
  readonly #replay: JobDefinition
  readonly #context: Context
  readonly #sizeGuard: BatchSizeGuard
  /** Maps a job to its replay, which is planned or stored. A failed replay has an entry of its own. */
  readonly #next = new Map<JobId, JobId>()
  /** Maps each failed job that was read to the job that it is a replay of. */
  readonly #failed = new Map<JobId, JobId | null>()
  readonly #children = new Map<JobId, readonly JobId[]>()
  readonly #planned: JobDefinition[] = []
  /** The links from the visited descendants to their parents. A parent past its retention no longer lists its children. */
  readonly #dependencies: Dependency[] = []
  /** The replays of jobs with several parents, planned or stored. */
  readonly #joins: JobId[] = []
  /** Dependencies that retain the replays through which the parents of a waiting join are resolved. */
  readonly #pins: Dependency[] = []

  constructor(source: StoredJob, replay: JobDefinition, context: Context) {
    this.#source = source
    this.#replay = replay
    this.#context = context
    this.#sizeGuard = new BatchSizeGuard(context.definition.payloadBytesMax)
  }

  /** Returns the replay of the source, followed by the replays of descendants that are not stored yet. */
  async build(): Promise<readonly JobDefinition[]> {
    const source = this.#source
    if (isFailed(source.state)) this.#failed.set(source.id, source.replayOf)
    await this.#readFailed(source.replayOf === null ? [] : [source.replayOf])
    const ancestors = source.replayOf === null ? [] : this.#lineage(source.replayOf)
    for (const id of [source.id, ...ancestors]) this.#next.set(id, this.#replay.id)
    this.#children.set(source.id, await childrenOf(source, this.#context.backend))
    for (let level = [source.id]; level.length > 0; ) level = await this.#visitChildren(level)

    const parents = this.#planned.flatMap(parentIdsOf)
    await this.#readFailed([...parents, ...this.#planned.flatMap(({ replayOf }) => replayOf ?? [])])
    const resolvedBy = await this.#completedReplays()
    const descendants = this.#planned.map((job) => this.#withParents(job, resolvedBy))
    await createDependencies(this.#pins, this.#context.backend)
    const children = this.#childrenByReplay(descendants)
    const withChildren = (job: JobDefinition): JobDefinition =>
      withHookTrigger({ ...job, children: children.get(job.id) ?? [] })
    return [withChildren(this.#replay), ...descendants.map(withChildren)]
  }

  /**
   * Whether a concurrent caller stored a join first, before it could see that a parent in this plan had failed. The store
   * cancels such a join, so it needs another replay.
   */
  async isOutdated(): Promise<boolean> {
    const isReplaced = (id: JobId): boolean => this.#failed.has(id) && this.#next.has(id)
    const joins = this.#joins.filter((id) => !this.#next.has(id))
    for await (const job of eachJob(joins, this.#context.backend)) {
      const hasNotStarted = job.state === 'waiting' || isCancelledWithParent(job)
      if (hasNotStarted && !awaitsReplays(job) && parentIdsOf(job).some(isReplaced)) return true
    }
    return false
  }

  /** Plans a replay of each cancelled child of these jobs. Returns the jobs whose children come next. */
  async #visitChildren(parents: readonly JobId[]): Promise<JobId[]> {
    const { backend, dependencyResolver } = this.#context
    const dependencies = parents.flatMap((parent) =>
      (this.#children.get(parent) ?? []).map((child) => ({ parent, child })),
    )
    const ids = [...new Set(dependencies.map(({ child }) => child))].filter((id) => !this.#next.has(id))
    const states = await readStates(ids, backend)
    const missing = dependencies.find(({ parent, child }) => this.#failed.has(parent) && states.get(child) === null)
    if (missing !== undefined) warnOfMissingChild(missing, this.#context.warn)
    // Cancellation spreads asynchronously. A child that has not been notified yet would be missed, and then cancelled.
    await dependencyResolver.deliver(dependencies.filter(({ child }) => states.get(child) === 'waiting'))
    const candidates = ids.filter((id) => states.get(id) === 'cancelled' || states.get(id) === 'waiting')
    const visited: JobId[] = []
    let generation = await this.#read(candidates, isCancelledWithParent)
    while (generation.length > 0) generation = await this.#visit(generation, visited)
    return visited
  }

  /** Plans the replays that do not exist yet. Returns the existing replays that have failed. */
  async #visit(generation: readonly Planned[], visited: JobId[]): Promise<readonly Planned[]> {
    const states = await readStates(
      generation.map(({ definition }) => definition.id),
      this.#context.backend,
    )
    // Version 0.2.0 gave these replays random ids, so they are found only through their parents.
    const bySourceId = new Map(generation.map(({ definition }) => [this.#failed.get(sourceOf(definition)), definition]))
    const failed: JobId[] = []
    for (const { definition, children } of generation) {
      const id = sourceOf(definition)
      const state = states.get(definition.id) ?? null
      const newer = state === null ? bySourceId.get(id) : undefined
      this.#next.set(id, newer === undefined ? definition.id : sourceOf(newer))
      this.#children.set(id, children)
      this.#dependencies.push(...parentIdsOf(definition).map((parent) => ({ parent, child: id })))
      visited.push(id)
      if (state === null && newer === undefined) this.#planned.push(definition)
      if (parentIdsOf(definition).length > 1) this.#joins.push(definition.id)
      if (isFailed(state)) failed.push(definition.id)
    }
    return this.#read(
      failed.filter((id) => !this.#next.has(id)),
      () => true,
    )
  }

  async #read(ids: readonly JobId[], matches: (job: StoredJob) => boolean): Promise<readonly Planned[]> {
    const found: Planned[] = []
    for await (const job of eachJob(ids, this.#context.backend)) {
      if (job.state === 'waiting' && awaitsReplays(job)) this.#requireSameQueue(job.id, job.blockingParents ?? [])
      if (!matches(job)) continue
      this.#sizeGuard.take(job.payload)
      this.#failed.set(job.id, job.replayOf)
      const definition = { ...replayed(job, {}, this.#context), id: sharedReplayId(job) }
      found.push({ definition, children: await childrenOf(job, this.#context.backend) })
    }
    return found
  }

  /** Adds the failed jobs among `ids` to `#failed`, and the failed jobs that they are replays of. */
  async #readFailed(ids: readonly JobId[]): Promise<void> {
    const { backend } = this.#context
    for (let next = ids; next.length > 0; ) {
      const unknown = [...new Set(next)].filter((id) => !this.#failed.has(id))
      const states = await readStates(unknown, backend)
      const failed = unknown.filter((id) => isFailed(states.get(id)))
      for await (const { id, replayOf } of eachJob(failed, backend)) this.#failed.set(id, replayOf)
      next = next.flatMap((id) => this.#failed.get(id) ?? [])
    }
  }

  /** Maps each failed parent that already has a completed replay to that replay. */
  async #completedReplays(): Promise<ReadonlyMap<JobId, JobId>> {
    const dependencies = this.#planned.flatMap((job) =>
      parentIdsOf(job).flatMap((parent) => (this.#failed.has(parent) ? [{ parent, child: sourceOf(job) }] : [])),
    )
    const statuses = await createDependencies(dependencies, this.#context.backend)
    return new Map(
      dependencies.flatMap(({ parent }, index) => {
        const replay = statuses[index]?.resolvedBy
        return replay === undefined ? [] : [[parent, replay] as const]
      }),
    )
  }

  /** Makes a replay wait for the replays of its parents, or for the failed parents themselves (rule 2 above). */
  #withParents(job: JobDefinition, resolvedBy: ReadonlyMap<JobId, JobId>): JobDefinition {
    const before = parentIdsOf(job)
    const isUnresolved = (id: JobId): boolean => this.#failed.has(id) && !resolvedBy.has(id)
    const mustWait = before.some((id) => isUnresolved(id) && this.#replayIdOf(id) === undefined)
    if (mustWait) this.#requireSameQueue(sourceOf(job), before)
    const parents = before.map((id) =>
      mustWait && isUnresolved(id) ? this.#originalOf(id, job.id) : (this.#replayIdOf(id) ?? resolvedBy.get(id) ?? id),
    )
    const metadata = withOrigin(job.metadata, { awaitsReplays: mustWait })
    return { ...job, metadata, after: { parents, onFailure: mustWait ? 'wait' : 'cancel' } }
  }

  /** The oldest failed job that `id` is a replay of. Any completed replay in the same queue resolves that job. */
  #originalOf(id: JobId, child: JobId): JobId {
    const isResolvable = (each: JobId): boolean => this.#failed.has(each) && queueOf(each) === queueOf(id)
    const lineage = this.#lineage(id)
    const end = lineage.findIndex((each) => !isResolvable(each))
    const chain = end < 0 ? lineage : lineage.slice(0, end)
    const replay = this.#replayIdOf(id)
    const sources = replay === this.#replay.id ? this.#lineage(this.#source.id).filter(isResolvable) : []
    for (const parent of new Set([...chain.slice(0, -1), ...sources, ...(replay === undefined ? [] : [replay])]))
      this.#pins.push({ parent, child })
    return chain.at(-1) ?? id
  }

  /** A replay in another queue does not resolve its source, so a join that waits for replays would never start. */
  #requireSameQueue(join: JobId, parents: readonly JobId[]): void {
    const parent = parents.find((id) => this.#replayIdOf(id) === this.#replay.id && queueOf(id) !== this.#replay.queue)
    if (parent === undefined) return
    const problem = `job ${join} has several failed parents, so ${parent} must be replayed in its own queue; pass queue: '${queueOf(parent)}'`
    throw invalidArgument('queue', problem, { jobId: join })
  }

  /** The job, then the job that it is a replay of, and so on while each has failed. */
  #lineage(id: JobId): readonly JobId[] {
    const lineage: JobId[] = []
    for (let next: JobId | null = id; next !== null; next = this.#failed.get(next) ?? null) lineage.push(next)
    return lineage
  }

  /** The replay that replaces this job in the new graph, or undefined if this call does not replay the job. */
  #replayIdOf(id: JobId): JobId | undefined {
    let replay = this.#lineage(id).find((each) => this.#next.has(each))
    while (replay !== undefined && this.#next.has(replay)) replay = this.#next.get(replay)
    return replay
  }

  /**
   * Each replay inherits the children of its source, so that its output is retained for them. Children that name the
   * replay in `after` are left out, because `storeJobs` creates their dependencies.
   */
  #childrenByReplay(descendants: readonly JobDefinition[]): ReadonlyMap<JobId, readonly JobId[]> {
    const sets = new Map<JobId, Set<JobId>>()
    for (const [id, children] of this.#children) {
      const replay = this.#replayIdOf(id) ?? id
      const set = sets.get(replay) ?? new Set()
      for (const child of children) set.add(this.#replayIdOf(child) ?? child)
      sets.set(replay, set)
    }
    for (const { parent, child } of this.#dependencies)
      sets.get(this.#replayIdOf(parent) ?? parent)?.add(this.#replayIdOf(child) ?? child)
    for (const { id, after } of descendants) for (const parent of after?.parents ?? []) sets.get(parent)?.delete(id)
    return new Map([...sets].map(([id, set]) => [id, [...set]]))
  }
}

function warnOfMissingChild({ parent, child }: Dependency, warn: Warn): void {
  warn(
    { code: 'REPLAY_CHILD_MISSING', job_id: parent, child_id: child },
    `the child ${child} of ${parent} is no longer stored, so neither it nor its descendants are replayed. If they were cancelled, enqueue them again, and raise keepCancelled`,
  )
}

const sourceOf = ({ replayOf }: JobDefinition): JobId => replayOf as JobId
