/** Jobs that wait for others, on their way to the store: they are noted under those first, so that no end of one is missed. */

import type { DependencyResolver } from '../../actors/dependencies/dependency-resolver.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { refuseWithout } from '../../backends/capabilities.ts'
import type { Link, ParentStatus } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobDefinition, type JobId, type ParentPolicy } from '../../core/job.ts'
import { withOrigin } from '../../core/origin.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { isJobId } from '../jobs/job-id.ts'

export interface ParentsContext {
  readonly namespace: string
  readonly backend: BackendActor
  readonly dependencyResolver: DependencyResolver
}

/** Notes in one call. */
const LINKS_AT_ONCE = 1_000

/** Throws UNSUPPORTED where no job can wait for another. */
export const requireContinuations = ({ backend }: BackendActor): void =>
  refuseWithout('continuations', backend, 'jobs that wait for others')

/** Throws for a name where only ids can be. */
export function requireIds({ after }: JobDefinition): void {
  const name = after?.parents.find((parent) => !isJobId(parent))
  if (name !== undefined)
    throw invalidArgument('after', `'${name}' is no id of a job; names are for the entries of one enqueueMany`)
}

/** The job with the ids of all that it waits for, for `ctx.parents()`. */
export const withParents = (job: JobDefinition): JobDefinition =>
  job.after === undefined ? job : { ...job, metadata: withOrigin(job.metadata, { parents: job.after.parents }) }

/**
 * Notes jobs under those of their parents that `isWanted`; gives them back waiting only for what is still to end. Rejects with
 * JOB_NOT_FOUND when one of these is not there; then none of the jobs was stored.
 */
export async function registerWithParents(
  jobs: readonly JobDefinition[],
  { backend, namespace }: ParentsContext,
  isWanted: (parent: JobId) => boolean = () => true,
): Promise<readonly JobDefinition[]> {
  const links = dependenciesOf(jobs).filter(({ parent }) => isWanted(parent))
  if (links.length === 0) return jobs
  const standings = await makeLinks(links, backend)
  const missing = links.flatMap(({ parent }, index) => ((standings[index] ?? null) === null ? [parent] : []))
  if (missing.length > 0) throw parentNotFound([...new Set(missing)], namespace)
  const standingOf = new Map(links.map(({ parent }, index) => [parent, standings[index] ?? null]))
  return jobs.map((job) => withOpenParents(job, standingOf))
}

/** Links each child to its parent and returns the status of the parents. A parent that does not exist is null. */
export async function makeLinks(
  links: readonly Link[],
  backend: BackendActor,
): Promise<readonly (ParentStatus | null)[]> {
  const standings: (ParentStatus | null)[] = []
  for (const some of chunksOf(links, () => 1, { size: LINKS_AT_ONCE }))
    standings.push(...(await backend.ask('dependency.create', { links: some })).parents)
  return standings
}

function withOpenParents(job: JobDefinition, standingOf: ReadonlyMap<JobId, ParentStatus | null>): JobDefinition {
  const { after, ...others } = job
  if (after === undefined) return job
  const parents = after.parents.filter((parent) => !isOver(standingOf.get(parent), after.onFailure))
  return parents.length === 0 ? others : { ...others, after: { ...after, parents } }
}

/** Whether the job need not wait for it any more. */
const isOver = (standing: ParentStatus | null | undefined, onFailure: ParentPolicy): boolean =>
  standing !== null &&
  standing !== undefined &&
  isTerminal(standing.state) &&
  (standing.state === 'completed' || standing.isResolvedByReplay || onFailure === 'run')

export function dependenciesOf(jobs: readonly JobDefinition[]): readonly Link[] {
  const links: Link[] = []
  for (const { id, after } of jobs) for (const parent of after?.parents ?? []) links.push({ parent, child: id })
  return links
}

function parentNotFound(missing: readonly JobId[], namespace: string): HoldfastError {
  const [first] = missing
  const more = missing.length > 1 ? ` (nor ${missing.length - 1} more)` : ''
  const problem = `after: no job has the id ${first} in the namespace ${namespace}${more}; it may have ended without being kept (keepCompleted: 0): then enqueue both with one enqueueMany`
  return new HoldfastError('JOB_NOT_FOUND', problem, { details: { field: 'after', jobId: first, missing, namespace } })
}
