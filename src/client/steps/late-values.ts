/**
 * Lets a resumed job receive a signal or event that arrived after its wait had timed out. Once later work has finished,
 * the job has acted on the timeout, and so the timeout stays.
 */
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import { headOf, headText, isReceipts, type StepHead } from '../../rules/steps/checkpoint.ts'
import { isCallbackName } from '../../rules/steps/markers.ts'

/** An unfinished `invoke` counts too, because its sub-jobs may have finished steps. */
const isProgress = (head: StepHead): boolean => !isReceipts(head) && (head.outcome === 'done' || head.kind === 'invoke')

/** Replaces the checkpoints of each wait that timed out after the last progress with one start that has expired. */
export function reopenTimedOutWaits(checkpoints: readonly StoredCheckpoint[]): readonly StoredCheckpoint[] {
  const heads = checkpoints.map(headOf)
  const latest = heads.slice(heads.findLastIndex(isProgress) + 1)
  const timedOut = new Set(latest.flatMap(({ name, outcome }) => (outcome === 'timed_out' ? name : [])))
  const reopened = new Set<string>()
  return checkpoints.flatMap((checkpoint) => {
    const { until: _until, ...head } = headOf(checkpoint)
    if (reopened.has(head.name)) return []
    // The URL of a callback has expired with its wait.
    if (!timedOut.has(head.name) || head.outcome !== 'open' || isCallbackName(head.signal ?? '')) return checkpoint
    reopened.add(head.name)
    // `lost` keeps the wait from being reported as pending, because the replay may take another path.
    return { ...checkpoint, head: headText({ ...head, spanMs: 0, lost: true, isReopened: true }) }
  })
}
