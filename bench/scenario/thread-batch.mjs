// Compares no-op jobs in batches of 100 through a thread with single no-op jobs through a thread, in the same run.
import { runInThreads } from '../thread/ours.mjs'

export const unit = { name: 'jobs/s in batches', higherIsBetter: true }
export const defaults = { concurrency: 10, jobs: { memory: 30_000, sqlite: 30_000, redis: 30_000, postgres: 30_000 } }
export const extra = {
  single: { name: 'jobs/s as single jobs', higherIsBetter: true },
  speedup: { name: '× the throughput of single jobs', higherIsBetter: true },
}

const module = new URL('../thread/noop.mjs', import.meta.url)

export async function run(options) {
  const single = await runInThreads({ ...options, namespace: 'single', warmUps: 50 }, module)
  // The same 50 warm-up calls per slot would take longer than the measurement, so batches get 10.
  const value = await runInThreads({ ...options, namespace: 'batch', warmUps: 1_000 }, module, { batch: { size: 100 } })
  return { value, extra: { single, speedup: value / single } }
}
