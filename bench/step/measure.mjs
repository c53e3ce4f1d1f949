// Measures steps and signals the same way for Holdfast and a peer. `start` starts a side and returns its API.
import { setTimeout as sleep } from 'node:timers/promises'
import { costs, inputOf, prove, timed } from '../scenario/shared.mjs'
import { distribution } from '../summary.mjs'

export const stepCosts = Object.fromEntries(
  Object.entries(costs).map(([key, cost]) => [key, { ...cost, name: cost.name.replace('/job', '/step') }]),
)

/** Steps per second, from the first enqueue until the last result is stored. */
export async function stepRate(options, start) {
  const { jobs, steps, concurrency, payloadBytes } = options
  let done = 0
  const side = await start(async () => inputOf(payloadBytes, done++))
  // Opens the connections of a pool before the clock starts.
  await side.runAll(concurrency, 1)
  done = 0
  const result = await timed({ ...options, jobs: jobs * steps }, () => side.runAll(jobs, steps))
  await side.close()
  prove(options.scenario, done, jobs * steps)
  return result
}

/** Signals waiting jobs one at a time, and measures the time until each handler continues. */
export async function wakeTimes({ jobs, payloadBytes }, start) {
  let onWake = () => {}
  const side = await start((value) => onWake({ value, at: performance.now() }))
  const times = []
  for (let index = 0; index < jobs; index += 1) {
    const woken = new Promise((resolve) => {
      onWake = resolve
    })
    const from = performance.now()
    await side.signal(index, inputOf(payloadBytes, index))
    const { value, at } = await woken
    if (value?.index !== index) throw new Error(`job ${index} woke without its signal`)
    times.push(at - from)
    await sleep(2 + (index % 5))
  }
  await side.close()
  return distribution(times)
}
