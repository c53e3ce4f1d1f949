/**
 * Decides whether a job with live output must be pinned, that is, protected from retention after it finishes. Viewers
 * do not report when they have read the end, so an `output` trigger (see `core/trigger.ts`) pins it for a fixed time.
 */
import { triggerId } from '../../../core/trigger.ts'
import type { QueueRetention } from '../../../definitions/retention.ts'

/** Covers a lost notification, and an EventSource that reconnects after its default delay of 3 to 5 s. */
export const PIN_GRACE_MS = 10_000

export const OUTPUT_TRIGGER = triggerId('output')

/** True if retention could delete the job within `PIN_GRACE_MS`. A count limit can delete a job at any age. */
export function needsPin(retention: QueueRetention): boolean {
  const { completedMs, cancelledMs, deadMs, completedCount, cancelledCount, deadCount } = retention
  return (
    [completedMs, cancelledMs, deadMs].some((ms) => ms !== null && ms < PIN_GRACE_MS) ||
    [completedCount, cancelledCount, deadCount].some((count) => count !== null)
  )
}
