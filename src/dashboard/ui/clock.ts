/**
 * Tracks the store's clock, which all displayed times use. Every API response carries the store's time, and the
 * browser's clock fills the gaps.
 */
import { signal } from '@preact/signals'

const CLOCK_RESET_MS = 5_000

/** The store's clock minus the browser's clock, or null before the first response. */
let offsetMs: number | null = null

/**
 * The store's time in epoch milliseconds, updated every second for components that show an age. Null until the first
 * response.
 */
export const storeTime = signal<number | null>(null)

export const storeNow = (): number => Date.now() + (offsetMs ?? 0)

/**
 * Updates the clock offset from a response. A slow response underestimates the store's time, so the largest offset
 * wins.
 */
export function syncClock(nowMs: number): void {
  if (!Number.isFinite(nowMs)) return
  const isFirst = offsetMs === null
  const measuredMs = nowMs - Date.now()
  // Accept a smaller offset only if it differs by more than 5 s. That indicates a clock that was set back, not a slow
  // response.
  if (offsetMs === null || measuredMs > offsetMs || measuredMs < offsetMs - CLOCK_RESET_MS) offsetMs = measuredMs
  if (isFirst) storeTime.value = storeNow()
}

setInterval(() => {
  if (offsetMs !== null && !document.hidden) storeTime.value = storeNow()
}, 1_000)
