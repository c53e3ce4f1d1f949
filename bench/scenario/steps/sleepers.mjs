// Jobs sleep until the same instant. Measures the time from then until the last result is stored.
import { areAsleep, startWorker } from '../../step/ours.mjs'
import { completed } from '../../thread/ours.mjs'
import { fill, perSecond, prove } from '../shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 100, jobs: 100_000, runs: 3 }
export const extra = {
  asleep: { name: 'jobs/s enqueued and suspended', higherIsBetter: true },
  firstMs: { name: 'ms until the first job resumes', higherIsBetter: false },
}
const MARGIN_MS = 300
const TRIES = 6

/** The wake-up time is chosen up front and must be after the last job is suspended. Each round adjusts it. */
let msToSleep = 0.3

/** Returns null if the wake-up time came before all jobs were suspended. */
async function round(options) {
  const { jobs, payloadBytes } = options
  let dueAt
  let firstAt
  let done = 0
  const { hf, worker, close } = await startWorker(options, async (_, ctx) => {
    await ctx.sleep('until due', new Date(dueAt))
    firstAt ??= Date.now()
    done += 1
  })
  const startedAt = Date.now()
  dueAt = startedAt + Math.ceil(1.3 * msToSleep * jobs) + MARGIN_MS
  let wereAsleep = false
  await completed(worker, jobs, async () => {
    await fill(hf, jobs, payloadBytes)
    wereAsleep = await areAsleep(hf, jobs, dueAt)
    msToSleep = ((wereAsleep ? 1 : 1.5) * (Date.now() - startedAt)) / jobs
  })
  const value = perSecond(jobs, Date.now() - dueAt)
  await close()
  prove('sleepers', done, jobs)
  return wereAsleep ? { value, extra: { asleep: perSecond(1, msToSleep), firstMs: firstAt - dueAt } } : null
}

export async function run(options) {
  for (let tried = 0; tried < TRIES; tried += 1) {
    const result = await round(options)
    if (result !== null) return result
  }
  throw new Error('sleepers: in every attempt, the wake-up time came before all jobs were suspended')
}
