/** Finds the groups of sub-jobs that unfinished callers are waiting for. It reads every unfinished job that has run. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readSteps } from '../../actors/kernel/store-reads.ts'
import type { Reply, StoredJob } from '../../backends/protocol/index.ts'
import type { JobState } from '../../core/job.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { type Group, SUB_JOBS_SIGNAL_PREFIX, storedCalls } from '../../rules/steps/sub-jobs.ts'

/** A caller is not always suspended: it may run another step, or be about to run again. */
const CALLER_STATES: readonly JobState[] = ['running', 'queued', 'retry_wait', 'scheduled']
const PAGE_SIZE = 100

function mayWaitForSubJobs({ state, awaits = [], leaseEpoch }: StoredJob): boolean {
  if (state === 'scheduled' && awaits.length > 0) return awaits.some((name) => name.startsWith(SUB_JOBS_SIGNAL_PREFIX))
  return leaseEpoch !== null
}

async function openGroupsOf({ id }: StoredJob, backend: BackendActor): Promise<readonly Group[]> {
  const checkpoints = await readSteps(id, backend)
  try {
    const ended = new Set(checkpoints.map(headOf).flatMap(({ name, outcome }) => (outcome === 'open' ? [] : [name])))
    const open = checkpoints.filter((checkpoint) => !ended.has(headOf(checkpoint).name))
    return storedCalls(id, open).flatMap(({ group }) => (group.size === 0 ? [] : [group]))
  } catch {
    // A replay's inherited results may need the codec of another service. Every later check would fail here too.
    return []
  }
}

/** Yields the groups for one page of jobs at a time. */
export async function* waitingGroups(backend: BackendActor): AsyncGenerator<readonly Group[]> {
  const query = { queue: null, type: null, states: CALLER_STATES, limit: PAGE_SIZE }
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...query, cursor })
    const groups = await Promise.all(page.jobs.filter(mayWaitForSubJobs).map((job) => openGroupsOf(job, backend)))
    yield groups.flat()
    cursor = page.cursor
  } while (cursor !== null)
}
