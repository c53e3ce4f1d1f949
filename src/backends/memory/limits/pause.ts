/** Pauses of queues and keys in the memory store. A timed pause ends without a write: readers ignore it afterwards. */
import type { Pause, PauseChange } from '../../protocol/index.ts'

const NEVER = Number.POSITIVE_INFINITY

/** Returns null if there is no pause or it has ended. */
export const pauseAt = (pause: Pause | null, now: number): Pause | null =>
  pause === null || (pause.until ?? NEVER) <= now ? null : pause

export function pauseAfter(stored: Pause | null, { paused, pause }: PauseChange, now: number): Pause | null {
  const before = pauseAt(stored, now)
  if (paused === undefined) return before
  if (!paused) return null
  const { by = null, reason = null, forMs = NEVER, onlyIfLonger = false } = pause ?? {}
  const until = now + forMs
  // @guard memory-pause-only-if-longer
  if (onlyIfLonger && before !== null && until <= (before.until ?? NEVER)) return before
  return { by, reason, since: before?.since ?? now, ...(until !== NEVER && { until }) }
}
