/**
 * Measures how long a call takes, without the time that this thread has waited for a CPU. A saturated machine therefore
 * adds nothing, but a timer, a busy loop and a blocking system call all count.
 */
import { existsSync, readFileSync } from 'node:fs'

/** The second field is the time on the run queue, in nanoseconds. Only Linux has this file. */
const SCHEDSTAT = '/proc/thread-self/schedstat'

const waitedForCpuMs = (): number =>
  existsSync(SCHEDSTAT) ? Number(readFileSync(SCHEDSTAT, 'latin1').split(' ')[1]) / 1e6 : 0

/**
 * Returns a function that reads the milliseconds. Use it for upper limits only, and only for a call that does not wait
 * for another process, because that process may be waiting for a CPU.
 */
export function startStopwatch(): () => number {
  // The readings of the wait enclose those of the clock, so that a stall between two readings is never counted.
  const waitedBeforeMs = waitedForCpuMs()
  const startedAt = performance.now()
  return () => performance.now() - startedAt - (waitedForCpuMs() - waitedBeforeMs)
}
