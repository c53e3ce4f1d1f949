/** Reads the replays of dead letters. A store lists them beside the job, because a finished job never changes. */
import { isOwnReplay, type StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { sharedReplayId } from '../../core/replay-id.ts'
import type { BackendActor } from './backend-actor.ts'

type Job = Pick<StoredJob, 'id' | 'state'>

/** The result has only the dead letters that were replayed. Jobs in other states cost no store call. */
export async function readReplays(
  jobs: readonly Job[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, readonly JobId[]>> {
  const ids = jobs.flatMap(({ id, state }) => (state === 'dlq' ? id : []))
  if (ids.length === 0) return new Map()
  const { replays } = await backend.ask('job.replays', { ids })
  return new Map(ids.map((id, index) => [id, replays[index] ?? []] as const).filter(([, listed]) => listed.length > 0))
}

export async function withReplayed(jobs: readonly StoredJob[], backend: BackendActor): Promise<readonly StoredJob[]> {
  const replays = await readReplays(jobs, backend)
  return jobs.map((job) => (replays.has(job.id) ? { ...job, replayed: true } : job))
}

/** A dead letter can have a replay that it does not list. Such a replay has the shared id. */
export const newestReplayId = (
  job: Parameters<typeof sharedReplayId>[0],
  replays: ReadonlyMap<JobId, readonly JobId[]> | null,
): JobId => replays?.get(job.id)?.findLast(isOwnReplay) ?? sharedReplayId(job)
