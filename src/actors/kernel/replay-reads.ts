/** Reads the replays of dead letters. A store lists them beside the job, because a finished job never changes. */
import { isOwnReplay, type StoredJob, WITH_CALLER } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { isClosure } from '../../core/origin.ts'
import { sharedReplayId } from '../../core/replay-id.ts'
import type { BackendActor } from './backend-actor.ts'
import { WITHOUT_VALUES } from './job-reads.ts'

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
  const cancelled = await findCancelled(jobs, replays, backend)
  return jobs.map((job) =>
    replays.has(job.id) ? { ...job, replayed: true, ...(cancelled.has(job.id) && { cancelled: true }) } : job,
  )
}

/** Returns the dead letters that `cancel` has closed. Such a job lists its closure, and then the closing mark. */
export async function findCancelled(
  jobs: readonly StoredJob[],
  replays: ReadonlyMap<JobId, readonly JobId[]>,
  backend: BackendActor,
): Promise<ReadonlySet<JobId>> {
  const closed = jobs.filter((job) => {
    const listed = replays.get(job.id) ?? []
    return listed.lastIndexOf(WITH_CALLER) > 0 && listed[0] === sharedReplayId(job)
  })
  if (closed.length === 0) return new Set()
  // A sub-job has the same list if it was replayed by itself before its caller restarted.
  const shared = await backend.ask('job.get', { ids: closed.map(sharedReplayId), ...WITHOUT_VALUES })
  return new Set(
    closed.flatMap(({ id }, index) => {
      const replay = shared.jobs[index]
      return replay == null || isClosure(replay) ? id : []
    }),
  )
}

/** A dead letter can have a replay that it does not list. Such a replay has the shared id. */
export const newestReplayId = (
  job: Parameters<typeof sharedReplayId>[0],
  replays: ReadonlyMap<JobId, readonly JobId[]> | null,
): JobId => replays?.get(job.id)?.findLast(isOwnReplay) ?? sharedReplayId(job)
