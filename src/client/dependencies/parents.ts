/**
 * Prepares jobs with parents for enqueueing. Dependencies are stored before the job, so that it cannot miss a parent
 * finishing.
 */

import type { DependencyResolver } from '../../actors/features/dependencies/dependency-resolver.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { Dependency, ParentStatus } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobDefinition, type JobId, type ParentPolicy } from '../../core/job.ts'
import { isSuccessor, type JobOrigin, withOrigin } from '../../core/origin.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { addressTrigger } from '../../rules/steps/sub-jobs.ts'
import { followSuccessors } from '../jobs/first-id.ts'
import { isJobId } from '../jobs/job-id.ts'

export interface ParentsContext {
  readonly namespace: string
  readonly backend: BackendActor
  readonly dependencyResolver: DependencyResolver
}

/** Maximum number of dependencies per store call. */
const DEPENDENCY_BATCH = 1_000

/** Throws if `after` contains an entry name. Names are valid only in `enqueueMany`. */
export function requireIds({ after }: JobDefinition): void {
  const name = after?.parents.find((parent) => !isJobId(parent))
  if (name !== undefined)
    throw invalidArgument(
      'after',
      `'${name}' is not a job id. Names can only refer to entries of the same enqueueMany call`,
    )
}

/** Records the ids of all parents in the job's metadata, for `ctx.parents()`. */
export function withParents(job: JobDefinition): JobDefinition {
  if (job.after === undefined) return job
  const { parents, onFailure } = job.after
  const origin: JobOrigin = onFailure === 'run' ? { parents, acceptsFailedParents: true } : { parents }
  return { ...job, metadata: withOrigin(job.metadata, origin) }
}

/**
 * Registers the jobs with the parents that `matches` selects. Returns the jobs with only the parents that they must
 * still wait for. Rejects with JOB_NOT_FOUND if a parent does not exist, before any job is stored.
 */
export async function registerWithParents(
  jobs: readonly JobDefinition[],
  context: ParentsContext,
  matches: (parent: JobId) => boolean = () => true,
): Promise<readonly JobDefinition[]> {
  const { backend, namespace } = context
  const dependencies = dependenciesOf(jobs).filter(({ parent }) => matches(parent))
  if (dependencies.length === 0) return jobs
  const statuses = await createDependencies(dependencies, backend)
  const missing = dependencies.flatMap(({ parent }, index) => ((statuses[index] ?? null) === null ? [parent] : []))
  if (missing.length > 0) throw parentNotFound([...new Set(missing)], namespace)
  const statusOf = new Map(dependencies.map(({ parent }, index) => [parent, statuses[index] ?? null]))
  const redrives = await findRedrives(statusOf, backend)
  if (redrives.size === 0) return jobs.map((job) => withoutSatisfiedParents(job, statusOf))
  const redirect = (job: JobDefinition): JobDefinition => {
    if (job.after?.parents.some((parent) => redrives.has(parent)) !== true) return job
    const parents = [...new Set(job.after.parents.map((parent) => redrives.get(parent) ?? parent))]
    return withParents({ ...job, after: { ...job.after, parents } })
  }
  const redriveIds = new Set(redrives.values())
  return registerWithParents(jobs.map(redirect), context, (parent) => redriveIds.has(parent) || matches(parent))
}

/** A failed parent stands for its redrive, or `after: ctx.jobId` would cancel the child at once. */
async function findRedrives(
  statusOf: ReadonlyMap<JobId, ParentStatus | null>,
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, JobId>> {
  const parents = [...statusOf].flatMap(([id, status]) =>
    status === null || status.isResolvedByReplay ? [] : { id, state: status.state },
  )
  const latest = await followSuccessors(parents, backend)
  return new Map(
    parents.flatMap(({ id }, index) => {
      const job = latest[index]
      return job === undefined || job.id === id ? [] : [[id, job.id] as const]
    }),
  )
}

/** Stores the dependencies and returns the status of each parent, or null for a parent that does not exist. */
export async function createDependencies(
  dependencies: readonly Dependency[],
  backend: BackendActor,
): Promise<readonly (ParentStatus | null)[]> {
  const statuses: (ParentStatus | null)[] = []
  for (const batch of batchesOf(dependencies, DEPENDENCY_BATCH))
    statuses.push(...(await backend.ask('dependency.create', { dependencies: batch })).parents)
  return statuses
}

/** Pins the sources of the successors among these jobs. Call it before the enqueue, so that no purge comes between. */
export async function pinSources(jobs: readonly JobDefinition[], backend: BackendActor): Promise<void> {
  const pins = jobs.flatMap((job) =>
    job.replayOf !== null && isSuccessor(job) ? { parent: job.replayOf, child: addressTrigger(job.id) } : [],
  )
  await createDependencies(pins, backend)
}

function withoutSatisfiedParents(job: JobDefinition, statusOf: ReadonlyMap<JobId, ParentStatus | null>): JobDefinition {
  const { after, ...others } = job
  if (after === undefined) return job
  const parents = after.parents.filter((parent) => !isSatisfied(statusOf.get(parent), after.onFailure))
  return parents.length === 0 ? others : { ...others, after: { ...after, parents } }
}

/** True if the job no longer has to wait for this parent. */
const isSatisfied = (status: ParentStatus | null | undefined, onFailure: ParentPolicy): boolean =>
  status !== null &&
  status !== undefined &&
  isTerminal(status.state) &&
  (status.state === 'completed' || status.isResolvedByReplay || onFailure === 'run')

export function dependenciesOf(jobs: readonly JobDefinition[]): readonly Dependency[] {
  const dependencies: Dependency[] = []
  for (const { id, after } of jobs) for (const parent of after?.parents ?? []) dependencies.push({ parent, child: id })
  return dependencies
}

function parentNotFound(missing: readonly JobId[], namespace: string): HoldfastError {
  const [first] = missing
  const more = missing.length > 1 ? ` (and ${missing.length - 1} more are missing)` : ''
  const problem = `after: no job has the id ${first} in the namespace ${namespace}${more}. If the parent finished and was not retained (keepCompleted: 0), enqueue both jobs in one enqueueMany call`
  return new HoldfastError('JOB_NOT_FOUND', problem, { details: { field: 'after', jobId: first, missing, namespace } })
}
