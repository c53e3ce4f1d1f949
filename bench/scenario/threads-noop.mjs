// Measures the overhead of handler threads with no-op jobs. The peers are bare piscina with the same threads and
// concurrency, and BullMQ's sandboxed processors in threads or processes.
import { runInThreads } from '../thread/ours.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 10, jobs: { memory: 30_000, sqlite: 30_000, redis: 30_000, postgres: 30_000 } }

/** Jobs per thread before timing starts. */
export const WARM_UPS = 50

export const run = (options) =>
  runInThreads({ ...options, warmUps: WARM_UPS }, new URL('../thread/noop.mjs', import.meta.url))
