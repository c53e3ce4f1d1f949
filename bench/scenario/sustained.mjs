// Runs a constant load on PostgreSQL for --minutes (default 30), at half of the measured peak throughput or at --rate.
// Compares the worst minute with the first, by claim latency and by the size of tables and indexes.
// `details` in the report lists every minute. --seconds shortens each "minute".
import * as holdfast from '../queue/holdfast.mjs'
import { sustained } from '../queue/sustained.mjs'

export const unit = { name: '× the claim p99 of the first minute, in the worst minute', higherIsBetter: false }
export const defaults = { concurrency: 100, minutes: 30, seconds: 60, runs: 1, warmUp: false }
export const extra = {
  claimP99OfFirst: { name: '× the claim p99 of the first minute, in the worst minute', higherIsBetter: false },
  claimP50OfFirst: { name: '× the claim p50 of the first minute, in the worst minute', higherIsBetter: false },
  startP99OfFirst: {
    name: '× the enqueue-to-start p99 of the first minute, in the worst minute',
    higherIsBetter: false,
  },
  bytesOfFirst: { name: '× the table and index size after the first minute, at the peak', higherIsBetter: false },
  worstBytes: { name: 'peak bytes of tables and indexes', higherIsBetter: false },
  worstDead: { name: 'peak dead rows at the end of a minute', higherIsBetter: false },
  slowestMinute: { name: '× the throughput of the first minute, in the slowest minute', higherIsBetter: true },
  rate: { name: 'jobs/s enqueued' },
  peak: { name: 'jobs/s at peak throughput' },
}

export const run = (options) => sustained(holdfast, options)
