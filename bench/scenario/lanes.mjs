// Measures throughput, latency and idle CPU of one worker that serves many queues. Only a few queues have jobs, and one
// has a concurrency limit.
import { setTimeout as sleep } from 'node:timers/promises'
import { handle } from '../holdfast.mjs'
import { costs, inputs, measured, noop, open, prove, timed } from './shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
const JOBS = { memory: 20_000, sqlite: 10_000, redis: 20_000, postgres: 10_000 }
export const defaults = { concurrency: 10, jobs: JOBS, lanes: 5_000, seconds: 5, runs: 1, warmUp: false }
export const extra = {
  ...costs,
  startMs: { name: 'ms from enqueue to start p50', higherIsBetter: false },
  idleCpu: { name: 'ms of CPU/s while idle, Node and server', higherIsBetter: false },
}

const BUSY_QUEUES = 10
const SINGLE_JOBS = 15
const PAUSE_MS = 50

export async function run(options) {
  const { jobs, seconds, concurrency, payloadBytes } = options
  const lanes = Array.from({ length: options.lanes }, (_, index) => `lane-${index}`)
  const spread = (index, count) => lanes[Math.floor(((index % count) * lanes.length) / count)]
  const hf = await open(options)
  // Use a separate producer where two clients can share a store, so that wake-up notifications go through the store.
  const producer = options.store === 'memory' ? hf : await open(options)
  await hf.setPolicy(lanes.at(-1), { maxInFlight: 1 })
  await producer.enqueueMany(
    inputs(0, jobs, payloadBytes).map((input, at) => ({
      job: noop,
      input,
      options: { queue: spread(at, BUSY_QUEUES) },
    })),
  )
  let done = 0
  let onDone = () => {}
  const reached = (count) =>
    new Promise((resolve) => {
      onDone = () => done === count && resolve()
    })
  const handler = handle(noop, () => {
    done += 1
    onDone()
  })
  const rate = await timed(options, () =>
    Promise.all([reached(jobs), hf.worker({ handlers: [handler], lanes, concurrency })]),
  )
  const waits = []
  for (let index = 0; index < SINGLE_JOBS; index += 1) {
    await sleep(PAUSE_MS)
    const since = performance.now()
    await Promise.all([reached(done + 1), producer.enqueue(noop, null, { queue: spread(index, SINGLE_JOBS) })])
    waits.push(performance.now() - since)
  }
  await sleep(1_000)
  const { nodeCpu, serverCpu = 0 } = await measured({ ...options, jobs: seconds }, () => sleep(seconds * 1_000))
  await Promise.all([hf.close(), producer.close()])
  prove('lanes', done, jobs + SINGLE_JOBS)
  const startMs = waits.sort((a, b) => a - b)[Math.floor(SINGLE_JOBS / 2)]
  return { value: rate.value, extra: { ...rate.extra, startMs, idleCpu: (nodeCpu + serverCpu) / 1_000 } }
}
