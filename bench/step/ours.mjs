// Our side of the scenarios with steps.
import { setTimeout as sleep } from 'node:timers/promises'
import { handle } from '../holdfast.mjs'
import { inputOf, noop, open, prove } from '../scenario/shared.mjs'
import { completed } from '../thread/ours.mjs'
import { stepRate, wakeTimes } from './measure.mjs'

const LOOK_MS = 25
const ASLEEP_WITHIN_MS = 120_000

/** A client and a worker for `handler`. No job fails here, so one that does ends the run. */
export async function startWorker(options, handler) {
  const hf = await open(options)
  const worker = await hf.worker({ handlers: [handle(noop, handler)], concurrency: options.concurrency })
  worker.on('failed', (event) => {
    console.error(`${options.scenario}: a job failed`, event)
    process.exit(1)
  })
  const close = async () => {
    await worker.stop()
    await hf.close()
  }
  return { hf, worker, close }
}

/** Whether the given number of jobs were suspended before `deadline`. */
export async function areAsleep(hf, count, deadline) {
  while (Date.now() < deadline) {
    if ((await hf.stats()).counts.scheduled === count) return Date.now() < deadline
    await sleep(LOOK_MS)
  }
  return false
}

const enqueue = (hf, jobs, steps) => hf.enqueueMany(Array.from({ length: jobs }, () => ({ job: noop, input: steps })))

async function takeSteps(ctx, steps, effect) {
  for (let index = 0; index < steps; index += 1) await ctx.step(`step:${index}`, effect)
}

export const runSteps = (options) =>
  stepRate(options, async (effect) => {
    const { hf, worker, close } = await startWorker(options, (steps, ctx) => takeSteps(ctx, steps, effect))
    return { runAll: (jobs, steps) => completed(worker, jobs, () => enqueue(hf, jobs, steps)), close }
  })

/** Jobs take their steps, if any, and wait for a signal; none of the steps runs again after it. */
export async function runSignals(options) {
  const { jobs, steps = 0, payloadBytes } = options
  let done = 0
  const result = await wakeTimes(options, async (woke) => {
    const { hf, close } = await startWorker(options, async (_, ctx) => {
      await takeSteps(ctx, steps, async () => inputOf(payloadBytes, done++))
      woke(await ctx.waitFor('go', { timeout: '1h' }))
    })
    const waiting = await enqueue(hf, jobs, steps)
    if (!(await areAsleep(hf, jobs, Date.now() + ASLEEP_WITHIN_MS))) throw new Error('not all jobs came to their wait')
    return { signal: (index, value) => hf.signal(waiting[index].id, 'go', value), close }
  })
  prove(options.scenario, done, jobs * steps)
  return result
}
