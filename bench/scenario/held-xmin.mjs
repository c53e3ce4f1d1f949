// Measures throughput while a long transaction blocks vacuum: the rate after --dead dead rows (default 500,000),
// relative to the initial rate. Each window lasts --seconds (default 20).
import { heldXmin } from '../queue/held-xmin.mjs'
import * as holdfast from '../queue/holdfast.mjs'

export const unit = { name: '× the initial throughput', higherIsBetter: true }
export const defaults = { concurrency: 100, seconds: 20, dead: 500_000, runs: 1, warmUp: false }
export const extra = {
  claimP99OfFirst: { name: '× the initial claim p99', higherIsBetter: false },
  claimP95OfFirst: { name: '× the initial claim p95', higherIsBetter: false },
  firstRate: { name: 'jobs/s in the first window', higherIsBetter: true },
  lastRate: { name: 'jobs/s in the last window', higherIsBetter: true },
  dead: { name: 'dead rows at the end' },
  deadPerJob: { name: 'dead rows/job', higherIsBetter: false },
  heldSeconds: { name: 'seconds that the transaction was open' },
}

export const run = (options) => heldXmin(holdfast, options)
