/**
 * Keeps the first id as the address of a job that was redriven. A redrive, a resume with the same keys, a restart
 * and a closure are called the successors of their source. Calls that act on the work follow successors, and no other
 * replay.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { isOwnReplay, type StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { isSuccessor } from '../../core/origin.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { addressTrigger } from '../../rules/steps/sub-jobs.ts'
import { readWithTriggers } from '../dependencies/relatives.ts'
import { isFailed } from '../dependencies/replay-chain.ts'
import { BATCH_SIZE } from './list-pages.ts'
import { readRecord } from './replay-links.ts'

type Job = Pick<StoredJob, 'id' | 'state'>

/** `state` is null once the job has been deleted. */
export interface Successor {
  readonly id: JobId
  readonly state: Job['state'] | null
}

/** Returns the successors of each failed job that has any, oldest first. Other states cost no store call. */
export async function readSuccessors(
  jobs: readonly Job[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, readonly Successor[]>> {
  const successors = new Map<JobId, readonly Successor[]>()
  const failedIds = jobs.flatMap(({ id, state }) => (isFailed(state) ? id : []))
  for (const ids of batchesOf(failedIds, BATCH_SIZE)) {
    const { replays } = await backend.ask('job.replays', { ids })
    const replayed = ids
      .map((id, index) => ({ source: id, replayIds: replays[index]?.filter(isOwnReplay) ?? [] }))
      .filter(({ replayIds }) => replayIds.length > 0)
    const involved = new Set(replayed.flatMap(({ source, replayIds }) => [source, ...replayIds]))
    const records = new Map((await readWithTriggers([...involved], backend)).map((job) => [job.id, job]))
    for (const { source, replayIds } of replayed) {
      const found = replayIds.flatMap((id): Successor[] => {
        const replay = records.get(id)
        if (replay !== undefined) return isSuccessor(replay) ? [{ id, state: replay.state }] : []
        // Only the pin shows what kind of replay a deleted job was.
        return records.get(source)?.children?.ids.includes(addressTrigger(id)) ? [{ id, state: null }] : []
      })
      if (found.length > 0) successors.set(source, found)
    }
  }
  return successors
}

/** Follows the newest successors of each job, as far as they are stored. A job without one stands for itself. */
export async function followSuccessors(jobs: readonly Job[], backend: BackendActor): Promise<readonly Job[]> {
  const successors = await readSuccessors(jobs, backend)
  const nextBySource = new Map<JobId, Job>()
  for (const [source, found] of successors) {
    const { id, state } = found.at(-1) as Successor
    if (state !== null) nextBySource.set(source, { id, state })
  }
  if (nextBySource.size === 0) return jobs
  const latest = await followSuccessors([...nextBySource.values()], backend)
  const latestBySource = new Map([...nextBySource.keys()].map((source, index) => [source, latest[index]]))
  return jobs.map((job) => latestBySource.get(job.id) ?? job)
}

/** Follows a successor back to the job that was enqueued. Returns null if a job on the way is no longer stored. */
export async function readFirstJob(job: StoredJob, backend: BackendActor): Promise<StoredJob | null> {
  if (job.replayOf === null || !isSuccessor(job)) return job
  const source = await readRecord(job.replayOf, backend)
  return source && readFirstJob(source, backend)
}

/** True if the first job has an idempotency key. The key then leads to the latest successor through this job. */
export async function carriesKey(job: StoredJob | null, backend: BackendActor): Promise<boolean> {
  return job !== null && (await readFirstJob(job, backend))?.idempotencyKey != null
}
