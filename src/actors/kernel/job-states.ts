/** Reads the states of any number of jobs, in batches. */

import type { JobId, JobState } from '../../core/job.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import type { BackendActor } from './backend-actor.ts'

const BATCH_SIZE = 500

/** The state of a job that does not exist is null. */
export async function readStates(
  ids: readonly JobId[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, JobState | null>> {
  const found = new Map<JobId, JobState | null>()
  for (const some of chunksOf([...new Set(ids)], () => 1, { size: BATCH_SIZE })) {
    const { states } = await backend.ask('job.states', { ids: some })
    some.forEach((id, index) => {
      found.set(id, states[index] ?? null)
    })
  }
  return found
}
