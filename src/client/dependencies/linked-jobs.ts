/** The batched reads from which the dashboard builds the graph around a job. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { CHILDREN_MAX } from '../../backends/protocol/index.ts'
import { BEFORE_HOOK_TRIGGERS, findDueHook, hookNameFor } from '../../core/hooks.ts'
import type { JobId, JobState } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { isTrigger } from '../../core/trigger.ts'
import type { LinkedJob } from '../../dashboard/server/data-source.ts'
import { readHookStatus } from '../../explain/hook-status.ts'
import { isJobId } from '../jobs/job-id.ts'
import { toRecord } from '../jobs/job-record.ts'
import { eachJob } from './relatives.ts'

/** Each read is short, so that a large group does not delay the claims and acks of workers. */
const STATES_PER_READ = 1_000

export async function readLinkedJobs(
  ids: readonly JobId[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, LinkedJob>> {
  const jobs = new Map<JobId, LinkedJob>()
  for await (const job of eachJob(ids.filter(isJobId), backend)) {
    const parentIds = originOf(job.metadata)?.parents ?? []
    jobs.set(job.id, { ...toRecord(job), parentIds, hookJob: null, children: job.children ?? { count: 0, ids: [] } })
  }
  // Only the triggers of a job show its late hooks. They are read in batches, because most failed jobs have no hook.
  const failedIds = [...jobs.values()].filter(({ state }) => hookNameFor(state) !== null).map(({ id }) => id)
  for await (const job of eachJob(failedIds, backend, { childrenAfter: BEFORE_HOOK_TRIGGERS })) {
    const linked = jobs.get(job.id)
    if (linked !== undefined && findDueHook(job) !== null)
      jobs.set(job.id, { ...linked, hookJob: await readHookStatus(job, backend) })
  }
  return jobs
}

export async function readStates(ids: readonly JobId[], backend: BackendActor): Promise<readonly (JobState | null)[]> {
  const states: (JobState | null)[] = []
  for (let from = 0; from < ids.length; from += STATES_PER_READ)
    states.push(...(await backend.ask('job.states', { ids: ids.slice(from, from + STATES_PER_READ) })).states)
  return states
}

export async function readChildIds(id: JobId, limit: number, backend: BackendActor): Promise<readonly JobId[]> {
  const ids: JobId[] = []
  while (ids.length < limit) {
    const { jobs } = await backend.ask('job.get', { ids: [id], childrenAfter: ids.at(-1) ?? '' })
    const page = (jobs[0]?.children?.ids ?? []).filter((child) => !isTrigger(child))
    ids.push(...page)
    if (page.length < CHILDREN_MAX) break
  }
  return ids.slice(0, limit)
}
