// Counts the store calls of a client with 1,000 viewers of one job, relative to a client with one viewer.
import { openBackend } from '../../../dist/src/backends/open.js'
import { connectWith } from '../../../dist/src/client/client.js'
import { systemClock, systemTimers } from '../../../dist/src/core/clock.js'
import { systemRandom } from '../../../dist/src/core/random.js'
import { quantile } from '../../summary.mjs'
import { watchJob } from './watch.mjs'

export const unit = { name: '× the store reads of one viewer', higherIsBetter: false }
export const defaults = { concurrency: 1, jobs: 200, runs: 3 }
export const extra = {
  reads: { name: 'store reads with 1,000 viewers', higherIsBetter: false },
  readsOfOne: { name: 'store reads with one viewer', higherIsBetter: false },
  p50: { name: 'ms p50 with 1,000 viewers', higherIsBetter: false },
}
const VIEWERS = 1_000

/** One call can read at several positions, and each position counts as a read. */
async function countReads(options, viewers) {
  const platform = { clock: systemClock, random: systemRandom, warn: () => {} }
  const backend = await openBackend(options.url, { ...platform, namespace: 'default', openDeadlineMs: 10_000 })
  const call = backend.call.bind(backend)
  let reads = 0
  backend.call = (type, request, ...rest) => {
    if (type !== 'job.enqueue') reads += type === 'job.liveOutput' ? request.queries.length : 1
    return call(type, request, ...rest)
  }
  const hf = connectWith({ ...platform, timers: systemTimers, backend })
  const latencies = await watchJob(hf, options, viewers)
  await hf.close()
  return { reads, p50: quantile(latencies, 0.5) }
}

export async function run(options) {
  const one = await countReads(options, 1)
  const many = await countReads(options, VIEWERS)
  return { value: many.reads / one.reads, extra: { ...many, readsOfOne: one.reads } }
}
