/** Finds the programs that a handler has left running in its process, which are killed together with that process. */
import type { ChildProcess } from 'node:child_process'
import { subscribe } from 'node:diagnostics_channel'

export class StartedPrograms {
  /** Null outside a handler, so that the programs of `setup()` are not reported. */
  #programs: ChildProcess[] | null = null

  constructor() {
    subscribe('child_process', (message) => this.#programs?.push((message as { process: ChildProcess }).process))
  }

  begin(): void {
    this.#programs = []
  }

  /** Returns the file names of the programs that were started since `begin` and that are still running. */
  end(): string[] {
    const programs = this.#programs ?? []
    this.#programs = null
    return programs.filter(isRunningInGroup).map(({ spawnfile }) => spawnfile)
  }
}

function isRunningInGroup({ pid, exitCode, signalCode, killed }: ChildProcess): boolean {
  if (pid === undefined || exitCode !== null || signalCode !== null || killed) return false
  try {
    // Only a detached program leads a process group. Signal 0 just checks that the group exists.
    return !process.kill(-pid, 0)
  } catch {
    return process.platform !== 'win32'
  }
}
