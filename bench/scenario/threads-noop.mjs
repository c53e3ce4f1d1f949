// Measures the overhead of handler threads with no-op jobs. The peer is BullMQ's sandboxed processor.
import { runInThreads } from '../thread/ours.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 10, jobs: { memory: 30_000, sqlite: 30_000, redis: 30_000, postgres: 30_000 } }

/** Jobs per thread before timing starts. */
const WARM_UPS = 50

export const run = (options) =>
  runInThreads({ ...options, warmUps: WARM_UPS }, new URL('../thread/noop.mjs', import.meta.url))
