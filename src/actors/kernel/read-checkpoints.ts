/** Reads a job's step checkpoints from the store, page by page. */
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import type { BackendActor } from './backend-actor.ts'

/** Returns all checkpoints of a job, ordered by number. The list is empty if the job does not exist. */
export async function readSteps(id: JobId, backend: BackendActor): Promise<readonly StoredCheckpoint[]> {
  const steps: StoredCheckpoint[] = []
  for (let more = true; more; ) {
    const { jobs } = await backend.ask('job.steps', { queries: [{ id, after: steps.at(-1)?.number ?? 0 }] })
    const [page] = jobs
    steps.push(...(page?.steps ?? []))
    more = page?.more === true
  }
  return steps
}
