/** Counts the shutdowns that have interrupted a job since it last made progress. */
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import { INTERRUPTION } from '../../backends/rules.ts'
import type { AttemptRecord } from '../../core/job.ts'
import { headOf, isReceipts } from './checkpoint.ts'

/** This many interruptions dead-letter a job. It must not exceed `NEWEST_ATTEMPTS`, the history that stores retain. */
export const INTERRUPTIONS_MAX = 25

/** The history omits runs that ended in a suspension, so only their checkpoints show that they made progress. */
export function countInterruptions(
  attempts: readonly AttemptRecord[],
  steps: readonly StoredCheckpoint[] = [],
): number {
  const lastStep = steps.findLast((step) => !isReceipts(headOf(step)))
  const progressEpoch = lastStep === undefined ? 0 : headOf(lastStep).leaseEpoch
  let count = 0
  for (const { outcome, failure, leaseEpoch } of attempts) {
    if (outcome === 'released' && failure?.code === INTERRUPTION.code && leaseEpoch > progressEpoch) count += 1
    else if (outcome !== 'running') count = 0
  }
  return count
}
