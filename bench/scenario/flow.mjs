// Measures two-level flows, in which one job waits for three parents. Throughput covers both enqueueing and running.
// Also measures the latency from the last parent to the child on an idle worker, relative to a plain enqueue.
import { connect, defineJob, handle } from '../holdfast.mjs'
import { inputOf, perSecond, prove } from './shared.mjs'

export const unit = { name: 'flows/s', higherIsBetter: true }
export const defaults = {
  concurrency: 100,
  jobs: { memory: 20_000, sqlite: 10_000, redis: 10_000, postgres: 10_000 },
  runs: 5,
}
export const extra = {
  added: { name: 'flows/s enqueued', higherIsBetter: true },
  worked: { name: 'flows/s processed', higherIsBetter: true },
  startMs: { name: 'ms from the last parent to the start of the child', higherIsBetter: false },
  ofEnqueue: { name: '× the latency of a plain enqueue', higherIsBetter: false },
}
/** The number of parents in each flow. */
export const PARTS = 3
export const BATCH = 250
const MAX_SAMPLES = 200
/** A run takes one latency sample per this many flows, so short runs take fewer samples. */
const FLOWS_PER_SAMPLE = 50

const part = defineJob('part')
const whole = defineJob('whole')

const flowOf = (index, payloadBytes) => {
  const names = Array.from({ length: PARTS }, (_, number) => `f${index}-${number}`)
  return [
    ...names.map((as) => ({ job: part, input: inputOf(payloadBytes, index), as })),
    { job: whole, input: inputOf(payloadBytes, index), options: { after: names } },
  ]
}

const median = (times) => times.sort((a, b) => a - b)[Math.floor(times.length / 2)]

/** Measures start latency on an idle worker, alternating between one plain job and one flow. */
async function startsOf(hf, { payloadBytes, concurrency, jobs }) {
  const onStart = { part: () => {}, whole: () => {} }
  let endedAt = 0
  const worker = await hf.worker({
    concurrency,
    handlers: [
      handle(part, async () => {
        endedAt = performance.now()
        onStart.part(endedAt)
      }),
      handle(whole, async () => onStart.whole(performance.now())),
    ],
  })
  const next = (name) =>
    new Promise((resolve) => {
      onStart[name] = resolve
    })
  const [plain, waited] = [[], []]
  for (let index = 0; index < Math.min(MAX_SAMPLES, jobs / FLOWS_PER_SAMPLE); index += 1) {
    const from = performance.now()
    const started = next('part')
    await hf.enqueue(part, inputOf(payloadBytes, index))
    plain.push((await started) - from)
    await new Promise((resolve) => setTimeout(resolve, 2 + (index % 5)))
    const last = next('whole')
    await hf.enqueueMany(flowOf(index, payloadBytes))
    waited.push((await last) - endedAt)
    await new Promise((resolve) => setTimeout(resolve, 2 + (index % 5)))
  }
  await worker.stop()
  return { startMs: median(waited), ofEnqueue: median(waited) / median(plain) }
}

export async function run(options) {
  const { url, keepCompleted, payloadBytes, concurrency, jobs } = options
  const hf = await connect(url, { keepCompleted })
  const startedAt = performance.now()
  for (let from = 0; from < jobs; from += BATCH) {
    const flows = Array.from({ length: Math.min(BATCH, jobs - from) }, (_, index) => flowOf(from + index, payloadBytes))
    await hf.enqueueMany(flows.flat())
  }
  const addedAt = performance.now()
  const done = { part: 0, whole: 0 }
  let lastAt = 0
  const handlers = [
    handle(part, async () => {
      done.part += 1
    }),
    handle(whole, async () => {
      done.whole += 1
      if (done.whole === jobs) lastAt = performance.now()
    }),
  ]
  await hf.runUntilEmpty({ handlers, concurrency })
  prove('flow', done.part, jobs * PARTS)
  prove('flow', done.whole, jobs)
  const starts = await startsOf(hf, options)
  await hf.close()
  const [added, worked] = [addedAt - startedAt, lastAt - addedAt]
  return {
    value: perSecond(jobs, added + worked),
    extra: { added: perSecond(jobs, added), worked: perSecond(jobs, worked), ...starts },
  }
}
