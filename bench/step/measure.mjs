// How steps and signals are measured, the same for our side and a peer: `start` brings a side up and answers its calls.
import { setTimeout as sleep } from 'node:timers/promises'
import { costs, inputOf, prove, timed } from '../scenario/shared.mjs'
import { distribution } from '../summary.mjs'

export const stepCosts = Object.fromEntries(
  Object.entries(costs).map(([key, cost]) => [key, { ...cost, name: cost.name.replace('/job', '/step') }]),
)

/** Steps a second, from handing in the first job until the end of the last one is stored. */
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

/** All jobs wait; of one after another, the time from the call that signals it to the next line of its handler. */
export async function wakeTimes({ jobs, payloadBytes }, start) {
  let heard = () => {}
  const side = await start((value) => heard({ value, at: performance.now() }))
  const times = []
  for (let index = 0; index < jobs; index += 1) {
    const woken = new Promise((resolve) => {
      heard = resolve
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
