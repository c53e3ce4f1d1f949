/** Until the page has painted its first answer, what is not needed for that waits: rows below the window, and the counts of the frame. */
import { signal } from '@preact/signals'

/** A slow store does not answer, a hidden tab does not paint, and an address without a screen asks nothing. */
const AT_MOST_MS = 1_000

export const isOpening = signal(true)

const end = (): void => {
  isOpening.value = false
}

setTimeout(end, AT_MOST_MS)

export function answered(): void {
  if (isOpening.peek()) requestAnimationFrame(() => setTimeout(end))
}
