/** A deletion waits for the earlier messages of its entity. The agent of a deleted chat must not continue that long. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { EntityAddress } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { eachJob } from '../dependencies/relatives.ts'
import { readSequence } from './read-sequence.ts'

export function ignoreMissingJob(error: unknown): undefined {
  if (!isHoldfastError(error) || error.code !== 'JOB_NOT_FOUND') throw error
}

/** Cancels the jobs before `deletion` that run an agent. The dashboard and the CLI have no definition to tell them by. */
export async function cancelAnswers(
  backend: BackendActor,
  client: { cancel(id: JobId): Promise<unknown> },
  address: EntityAddress,
  deletion: JobId,
): Promise<void> {
  const ids = await readSequence(backend, address)
  // The head is cancelled last, or it would release the next answer.
  for await (const { id, metadata } of eachJob(ids.slice(0, Math.max(0, ids.indexOf(deletion))).reverse(), backend)) {
    const { message, task } = originOf(metadata)?.entity ?? {}
    const runsAgent = message === 'answer' ? metadata?.chatTurn : message === 'approval' && task
    if (runsAgent) await client.cancel(id).catch(ignoreMissingJob)
  }
}
