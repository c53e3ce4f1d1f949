// Measures throughput at the start of a long backlog of --jobs jobs.
// - Memory and SQLite: times the first 10,000 jobs. The default backlog is 500,000 jobs in memory and 200,000 on
//   SQLite.
// - Redis and PostgreSQL: times the first 20,000 jobs, and compares the rate with that of a backlog of 10,000. The
//   default backlog is 1,000,000 jobs on Redis and 500,000 on PostgreSQL.
import { handle } from '../holdfast.mjs'
import { backlog } from '../queue/backlog.mjs'
import * as holdfast from '../queue/holdfast.mjs'
import { fill, noop, open, perSecond } from './shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = {
  concurrency: 100,
  jobs: { memory: 500_000, sqlite: 200_000, redis: 1_000_000, postgres: 500_000 },
}
export const extra = {
  short: { name: 'jobs/s with 10,000 waiting', higherIsBetter: true },
  ofShort: { name: '× the throughput with 10,000 waiting', higherIsBetter: true },
}
const MEASURED = 10_000

export function run(options) {
  return options.server !== undefined ? backlog(holdfast, options) : longOnly(options)
}

async function longOnly(options) {
  const hf = await open(options)
  await fill(hf, options.jobs, options.payloadBytes)
  let done = 0
  let reached = () => {}
  const enough = new Promise((resolve) => {
    reached = resolve
  })
  const goal = Math.min(MEASURED, options.jobs)
  const startedAt = performance.now()
  const worker = await hf.worker({
    handlers: [
      handle(noop, async () => {
        done += 1
        if (done === goal) reached(performance.now())
      }),
    ],
    concurrency: options.concurrency,
  })
  const elapsed = (await enough) - startedAt
  await worker.stop()
  await hf.close()
  return perSecond(goal, elapsed)
}
