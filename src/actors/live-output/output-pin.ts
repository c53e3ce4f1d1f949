/**
 * Retains a finished job until its viewers have read the end of its live output. Viewers store nothing, so the job is
 * pinned for a fixed time with an `output` trigger.
 */
import { triggerId } from '../../core/trigger.ts'
import type { QueueRetention } from '../../definitions/retention.ts'

/** Covers a lost notification, and an EventSource that reconnects after its default delay of 3 to 5 s. */
export const PIN_GRACE_MS = 10_000

export const OUTPUT_TRIGGER = triggerId('output')

/** A limit on the number of jobs can delete a job at any age. */
export function needsPin(retention: QueueRetention): boolean {
  const { completedMs, cancelledMs, deadMs, completedCount, cancelledCount, deadCount } = retention
  return (
    [completedMs, cancelledMs, deadMs].some((ms) => ms !== null && ms < PIN_GRACE_MS) ||
    [completedCount, cancelledCount, deadCount].some((count) => count !== null)
  )
}
