/**
 * Finds the groups of sub-jobs that unfinished callers are waiting for, and wakes the callers whose calls the store has
 * lost. It reads every unfinished job that has run, and lets the store skip a backlog of new jobs.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readSteps } from '../../actors/kernel/store-reads.ts'
import type { Reply, StoredCheckpoint, StoredJob } from '../../backends/protocol/index.ts'
import type { JobState } from '../../core/job.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { type Group, SUB_JOBS_SIGNAL_PREFIX, storedCalls } from '../../rules/steps/sub-jobs.ts'

/** A caller is not always suspended: it may run another step, or be about to run again. */
const CALLER_STATES: readonly JobState[] = ['running', 'queued', 'retry_wait', 'scheduled']
const PAGE_SIZE = 100
/** A store may have to pass a large backlog to fill a page. */
const PAGE_MS = 20

interface OpenCalls {
  readonly groups: readonly Group[]
  readonly hasLostCall: boolean
}

function mayWaitForSubJobs({ state, awaits = [], leaseEpoch }: StoredJob): boolean {
  if (state === 'scheduled' && awaits.length > 0) return awaits.some((name) => name.startsWith(SUB_JOBS_SIGNAL_PREFIX))
  return leaseEpoch !== null
}

/** A call waits only after it has stored that its sub-jobs are enqueued, so a failover has lost that checkpoint. */
function awaitsLostCall({ state, awaits = [] }: StoredJob, checkpoints: readonly StoredCheckpoint[]): boolean {
  const enqueued = new Set(checkpoints.map(headOf).flatMap(({ isEnqueued, signal }) => (isEnqueued ? [signal] : [])))
  return state === 'scheduled' && awaits.some((name) => name.startsWith(SUB_JOBS_SIGNAL_PREFIX) && !enqueued.has(name))
}

function readCalls(job: StoredJob, checkpoints: readonly StoredCheckpoint[]): OpenCalls {
  try {
    const ended = new Set(checkpoints.map(headOf).flatMap(({ name, outcome }) => (outcome === 'open' ? [] : [name])))
    const open = checkpoints.filter((checkpoint) => !ended.has(headOf(checkpoint).name))
    const groups = storedCalls(job.id, open).flatMap(({ group }) => (group.size === 0 ? [] : [group]))
    return { groups, hasLostCall: awaitsLostCall(job, checkpoints) }
  } catch {
    // A replay's inherited results may need the codec of another service. Every later check would fail here too.
    return { groups: [], hasLostCall: false }
  }
}

async function checkCaller(job: StoredJob, backend: BackendActor): Promise<OpenCalls> {
  const { id, leaseEpoch } = job
  const { groups, hasLostCall } = readCalls(job, await readSteps(id, backend))
  // The next run repeats the call. With `releasedBy`, a sleep beside the call does not end early.
  if (hasLostCall && leaseEpoch !== null) await backend.ask('job.promote', { ids: [id], releasedBy: [leaseEpoch] })
  return { groups, hasLostCall }
}

/** Yields the groups of each caller, for one page of jobs at a time. A caller whose call was lost may have none. */
export async function* waitingGroups(backend: BackendActor): AsyncGenerator<readonly (readonly Group[])[]> {
  const query = { queue: null, type: null, states: CALLER_STATES, limit: PAGE_SIZE, timeLimitMs: PAGE_MS }
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...query, startedHint: true, cursor })
    const calls = await Promise.all(page.jobs.filter(mayWaitForSubJobs).map((job) => checkCaller(job, backend)))
    yield calls.flatMap(({ groups, hasLostCall }) => (groups.length > 0 || hasLostCall ? [groups] : []))
    cursor = page.cursor
  } while (cursor !== null)
}
