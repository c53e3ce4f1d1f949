// Measures the latency from `hf.signal` until the waiting handler continues. Jobs are signalled one at a time, from the
// same process as the idle worker.
export { runSignals as run } from '../step/ours.mjs'
export { extra, unit } from './latency.mjs'

export const defaults = { concurrency: 10, jobs: 300 }
