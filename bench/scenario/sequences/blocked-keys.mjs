// Measures the latency from enqueue to start for a new sequence key, in a queue where --jobs keys each have a sleeping
// head and a waiting job. The samples alternate with those of an empty queue.
import { setTimeout } from 'node:timers/promises'
import { defineJob, handle } from '../../holdfast.mjs'
import { noop, open, prove } from '../shared.mjs'

export const unit = { name: '× the p50 latency of an empty queue', higherIsBetter: false }
export const defaults = { concurrency: 100, jobs: 10_000, runs: 3 }
export const extra = { p50: { name: 'ms at p50', higherIsBetter: false } }

const SAMPLES = 200
const sleeper = defineJob('sleeper', { queue: 'blocked', sequence: (key) => key })

async function blockKeys(hf, { jobs: keys, concurrency }) {
  await hf.enqueueMany(Array.from({ length: 2 * keys }, (_, index) => ({ job: sleeper, input: index % keys })))
  const handlers = [handle(sleeper, (_, ctx) => ctx.sleep('rest', '1d'))]
  prove('blocked-keys', await hf.runUntilEmpty({ handlers, concurrency }), keys)
}

export async function run(options) {
  const hf = await open(options)
  await blockKeys(hf, options)
  await options.server?.analyze?.()
  let onStart = () => {}
  const latencies = { blocked: [], empty: [] }
  const handlers = [handle(noop, () => onStart(performance.now()))]
  for (const queue of Object.keys(latencies)) await hf.worker({ handlers, queues: [queue] })
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    for (const queue of Object.keys(latencies)) {
      // The workers must be idle again.
      await setTimeout(10)
      const started = new Promise((resolve) => {
        onStart = resolve
      })
      const sentAt = performance.now()
      await hf.enqueue(noop, null, { queue, sequence: `new-${sample}` })
      latencies[queue].push((await started) - sentAt)
    }
  }
  await hf.close()
  const [p50, emptyP50] = Object.values(latencies).map((values) => values.sort((a, b) => a - b)[SAMPLES / 2])
  return { value: p50 / emptyP50, extra: { p50 } }
}
