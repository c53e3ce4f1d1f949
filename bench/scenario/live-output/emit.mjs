// Time from `ctx.emit` in a worker process until `hf.watch` yields the value in another process.
import { distribution } from '../../summary.mjs'
import { open } from '../shared.mjs'
import { watchJob } from './watch.mjs'

export { extra, unit } from '../latency.mjs'

export const defaults = { concurrency: 1, jobs: 300 }

export async function run(options) {
  const hf = await open(options)
  const latencies = await watchJob(hf, options, 1)
  await hf.close()
  return distribution(latencies)
}
