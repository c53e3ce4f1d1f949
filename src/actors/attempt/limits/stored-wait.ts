/** Reads the wait for a named limit with which a run has ended. It needs only the heads of the job's checkpoints. */
import type { JobSteps } from '../../../backends/protocol/index.ts'
import type { JobId } from '../../../core/job.ts'
import { headOf, type StepHead } from '../../../rules/steps/checkpoint.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'

/** Returns undefined unless the job's last wait is that of the run with `leaseEpoch`. */
export async function readStoredWait(
  backend: BackendActor,
  id: JobId,
  leaseEpoch: number | null,
): Promise<StepHead | undefined> {
  let wait: StepHead | undefined
  for (let after: number | undefined = 0; after !== undefined; ) {
    const [page]: readonly (JobSteps | null)[] = (
      await backend.ask('job.steps', { queries: [{ id, after }], headsOnly: true })
    ).jobs
    wait = page?.steps.map(headOf).findLast(({ limitWait }) => limitWait) ?? wait
    after = page?.more ? page.steps.at(-1)?.number : undefined
  }
  return wait?.leaseEpoch === leaseEpoch ? wait : undefined
}
