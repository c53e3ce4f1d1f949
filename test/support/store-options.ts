/** Default backend options for tests: the system clock and randomness, and no warnings. */
import type { BackendOptions } from '#dist/src/backends/backend.js'
import { systemClock } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'

export const storeOptions = (namespace: string, options: Partial<BackendOptions> = {}): BackendOptions => ({
  namespace,
  clock: systemClock,
  random: systemRandom,
  warn: () => {},
  openDeadlineMs: 10_000,
  ...options,
})
