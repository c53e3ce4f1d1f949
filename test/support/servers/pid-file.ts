/**
 * Files in which handlers record the pid of a program that they started. A file may exist and still be empty. Only a
 * valid single pid is killed, because 0 would signal the test's own process group.
 */
import { readFileSync } from 'node:fs'
import { eventually } from '../event.ts'
import { RECOVERY_MS } from '../wait.ts'

/** Null as long as the file or its number is missing. */
export function pidIn(file: string): number | null {
  let text: string
  try {
    text = readFileSync(file, 'utf8')
  } catch {
    return null
  }
  return /^[1-9]\d*\s*$/.test(text) ? Number(text) : null
}

/** A worker and its handler process may both have to start first, and neither shows progress. */
export const writtenPid = (file: string): Promise<number> =>
  eventually(() => pidIn(file), `a pid in ${file}`, { idleMs: RECOVERY_MS })

export function killPid(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL')
  } catch {
    // It has ended by itself.
  }
}

/** Kills the processes listed in the files, in case a test did not. */
export function killWritten(files: readonly string[]): void {
  for (const file of files) {
    const pid = pidIn(file)
    if (pid !== null) killPid(pid)
  }
}
