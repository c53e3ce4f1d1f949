/** Measures how long a call waits, without the time during which the machine has stalled this process. */
import { onTestFinished } from 'vitest'

const TICK_MS = 5
const GAP_MS_MAX = 20

/** Returns a function that reads the milliseconds. Use it for upper limits only. It also omits a blocked event loop. */
export function startStopwatch(): () => number {
  let [elapsedMs, lastAt] = [0, performance.now()]
  const read = (): number => {
    const now = performance.now()
    elapsedMs += Math.min(now - lastAt, GAP_MS_MAX)
    lastAt = now
    return elapsedMs
  }
  const timer = setInterval(read, TICK_MS)
  onTestFinished(() => clearInterval(timer))
  return read
}
