/** Reads the parents and children of a job. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readInParts, WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { childrenAfter } from '../../actors/kernel/store-reads.ts'
import { CHILDREN_MAX, type StoredJob } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { BEFORE_HOOK_TRIGGERS } from '../../core/hooks.ts'
import type { JobDetail, JobId, JobRelative } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { TRIGGER_PREFIX } from '../../core/trigger.ts'
import { batchesOf } from '../../core/values/chunks.ts'

const BATCH_SIZE = 20

/** Yields the jobs that exist, in order, and holds only one batch of them in memory. */
export async function* eachJob(
  ids: readonly JobId[],
  backend: BackendActor,
  page: { readonly childrenAfter?: JobId } = {},
): AsyncGenerator<StoredJob> {
  for (const batch of batchesOf(ids, BATCH_SIZE))
    for await (const { jobs } of readInParts(batch, backend, page)) yield* jobs.filter((job) => job !== null)
}

/**
 * Yields the jobs that exist, without their values. Each comes with the ids of all its triggers: follow-up tasks that
 * are stored as children.
 */
export async function* eachWithTriggers(
  ids: readonly JobId[],
  backend: BackendActor,
): AsyncGenerator<readonly [StoredJob, readonly string[]]> {
  for (const batch of batchesOf(ids, BATCH_SIZE)) {
    const { jobs } = await backend.ask('job.get', { ids: batch, ...WITHOUT_VALUES, childrenAfter: TRIGGER_PREFIX })
    for (const job of jobs.filter((each) => each !== null)) {
      let page = job.children?.ids ?? []
      const triggers = [...page]
      while (page.length >= CHILDREN_MAX) {
        page = await childrenAfter(job.id, page.at(-1) ?? '', backend)
        triggers.push(...page)
      }
      yield [job, triggers]
    }
  }
}

/**
 * Reads jobs in one call, without their values. Their `children` list the triggers of hooks and of callers above. A
 * damaged job is left out like a missing one, because it cannot run or be resumed.
 */
export async function readWithTriggers(ids: readonly JobId[], backend: BackendActor): Promise<readonly StoredJob[]> {
  if (ids.length === 0) return []
  try {
    const { jobs } = await backend.ask('job.get', { ids, ...WITHOUT_VALUES, childrenAfter: BEFORE_HOOK_TRIGGERS })
    return jobs.filter((job) => job !== null)
  } catch (error) {
    if ((error as HoldfastError).code !== 'STORE_CORRUPT') throw error
    return ids.length === 1 ? [] : (await Promise.all(ids.map((id) => readWithTriggers([id], backend)))).flat()
  }
}

export async function readJobs(ids: readonly JobId[], backend: BackendActor): Promise<ReadonlyMap<JobId, StoredJob>> {
  const jobsById = new Map<JobId, StoredJob>()
  for await (const job of eachJob(ids, backend)) jobsById.set(job.id, job)
  return jobsById
}

/** Returns the `parents` and `children` fields of `hf.get()`. A field is omitted if the job has no such relatives. */
export async function relativesOf(
  job: StoredJob,
  backend: Pick<BackendActor, 'ask'>,
): Promise<Pick<JobDetail, 'parents' | 'children'>> {
  const parents = originOf(job.metadata)?.parents ?? []
  const children = job.children?.ids ?? []
  if (parents.length + children.length === 0) return {}
  const { states } = await backend.ask('job.states', { ids: [...parents, ...children] })
  const relative = (id: JobId, position: number): JobRelative => ({ id, state: states[position] ?? null })
  return {
    ...(parents.length > 0 && { parents: parents.map(relative) }),
    ...(job.children !== undefined && {
      children: {
        count: job.children.count,
        first: children.map((id, index) => relative(id, parents.length + index)),
      },
    }),
  }
}
