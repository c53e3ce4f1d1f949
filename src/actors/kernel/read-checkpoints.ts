/** What jobs have done, as the store keeps it. */
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import type { BackendActor } from './backend-actor.ts'

/** All records of a job, by number; none for one that is not there. */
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
