/** Timers that follow Vitest's fake clock until the test ends. `systemTimers` ignores that clock. */
import { onTestFinished, vi } from 'vitest'
import type { Timers } from '#dist/src/core/clock.js'

export function installFakeTimers(): Timers {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  return {
    set: (run, delayMs) => setTimeout(run, delayMs),
    clear: (timer) => clearTimeout(timer as NodeJS.Timeout),
    defer: (run) => void setImmediate(run),
  }
}
