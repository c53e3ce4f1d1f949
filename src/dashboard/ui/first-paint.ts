/** Defers work that the first paint does not need, such as rows below the fold and the navigation badges. */
import { signal } from '@preact/signals'

/**
 * Stops deferring after this time. The first paint may never come if the store is slow, the tab is hidden or the URL
 * has no screen.
 */
const AT_MOST_MS = 1_000

export const isOpening = signal(true)

const end = (): void => {
  isOpening.value = false
}

setTimeout(end, AT_MOST_MS)

export function onFirstResponse(): void {
  if (isOpening.peek()) requestAnimationFrame(() => setTimeout(end))
}
