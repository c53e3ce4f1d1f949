// Jobs wait for a signal and their worker is idle: time from `hf.signal` to the next line of the handler, one job at a time, in one process.
export { runSignals as run } from '../../step/ours.mjs'
export { extra, unit } from '../latency.mjs'

export const defaults = { concurrency: 10, jobs: 300 }
