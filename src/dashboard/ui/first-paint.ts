/** Defers work that the first paint does not need, such as rows below the fold and the navigation badges. */
import { signal } from '@preact/signals'

/**
 * Stops deferring after this time. The first paint may never come if the store is slow, the tab is hidden or the URL
 * has no screen.
 */
const MAX_DEFER_MS = 1_000

export const isBeforeFirstPaint = signal(true)

const stopDeferring = (): void => {
  isBeforeFirstPaint.value = false
}

setTimeout(stopDeferring, MAX_DEFER_MS)

export function onFirstResponse(): void {
  if (isBeforeFirstPaint.peek()) requestAnimationFrame(() => setTimeout(stopDeferring))
}
