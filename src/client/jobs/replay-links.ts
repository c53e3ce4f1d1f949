/** Finds the replays that continue a finished job. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { isOwnReplay, type StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { sharedReplayId } from '../../core/replay-id.ts'

export const readRecord = async (id: JobId, backend: BackendActor): Promise<StoredJob | null> =>
  (await backend.ask('job.get', { ids: [id], ...WITHOUT_VALUES })).jobs[0] ?? null

/** Returns the ids oldest first, including those of replays that are no longer stored. */
export async function readReplayIds(job: StoredJob, backend: BackendActor): Promise<readonly JobId[]> {
  if (!isTerminal(job.state)) return []
  const [ids = []] = (await backend.ask('job.replays', { ids: [job.id] })).replays
  if (ids.some(isOwnReplay)) return ids.filter(isOwnReplay)
  // A stored replay that starts from the beginning can be missing from the list.
  const shared = await readRecord(sharedReplayId(job), backend)
  return shared === null ? [] : [shared.id]
}

/** Follows the newest replay of each job. Returns null if the job at the end is no longer stored. */
export async function readLatestReplay(id: JobId, backend: BackendActor): Promise<StoredJob | null> {
  const job = await readRecord(id, backend)
  const next = job === null ? undefined : (await readReplayIds(job, backend)).at(-1)
  return next === undefined ? job : readLatestReplay(next, backend)
}
