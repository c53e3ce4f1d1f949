/**
 * Handles SIGINT and SIGTERM for long-running commands. The first signal requests a shutdown. The second exits
 * immediately with code 1.
 */
import { spawn } from 'node:child_process'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const

/** How long the process has to exit before it is killed. */
const EXIT_TIMEOUT_MS = 1_000

/**
 * Spawns a small watchdog that kills this process if it is still alive after one second. Even `process.exit` waits
 * indefinitely for a thread that is inside a native call.
 */
export function ensureExit(): void {
  const watchdogScript = `const parent = process.ppid
    setTimeout(() => { if (process.ppid === parent) process.kill(parent, 'SIGKILL') }, ${EXIT_TIMEOUT_MS})`
  spawn(process.execPath, ['-e', watchdogScript], { detached: true, stdio: 'ignore', env: {} })
    .on('error', () => {})
    .unref()
}

export interface CaughtSignals {
  /** Resolves at the first signal. */
  readonly first: Promise<void>
  readonly isStopping: boolean
  /** Removes the signal listeners, unless a signal has arrived. In that case the next one must still force the exit. */
  release(): void
}

export function catchSignals(): CaughtSignals {
  let isStopping = false
  let stop = (): void => {}
  const first = new Promise<void>((resolve) => {
    stop = resolve
  })
  const listener = (): void => {
    if (isStopping) {
      ensureExit()
      process.exit(1)
    }
    isStopping = true
    stop()
  }
  for (const signal of SIGNALS) process.on(signal, listener)
  return {
    first,
    get isStopping() {
      return isStopping
    },
    release: () => {
      if (isStopping) return
      for (const signal of SIGNALS) process.off(signal, listener)
    },
  }
}
