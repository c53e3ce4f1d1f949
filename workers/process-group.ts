/**
 * Kills a handler process together with the programs that its handlers have started, which all belong to its process
 * group. `handler-process.ts` and `parent-watch.ts` use it.
 */

// Captured before any handler module loads, because a module may replace `process.kill`.
const kill = process.kill.bind(process)
const { pid } = process

/**
 * Kills the whole group, including this process. Returns false and does nothing if this process leads no group, as on
 * Windows.
 */
export function endGroup(): boolean {
  try {
    return kill(-pid, 'SIGKILL')
  } catch {
    return false
  }
}
