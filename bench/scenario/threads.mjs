// Measures CPU-bound jobs of 50 ms on two threads. The peer is bare piscina with the same threads.
import { runInThreads } from '../thread/ours.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 2, jobs: { memory: 200, sqlite: 200, redis: 200, postgres: 200 }, warmUp: false }

/** Jobs per thread before timing starts. */
export const WARM_UPS = 2

export const run = (options) =>
  runInThreads({ ...options, warmUps: WARM_UPS }, new URL('../thread/cpu.mjs', import.meta.url))
