// Two worker processes each handle one of two interleaved job types. Compares a shared queue with separate queues.
import { defineJob } from '../holdfast.mjs'
import { anyFailed, Child, onTotal } from '../queue/processes.mjs'
import { costs, inputs, machineTime, open, perSecond, prove } from './shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 10, jobs: { redis: 100_000, postgres: 40_000 }, runs: 3, warmUp: false }
export const extra = {
  serverCpu: costs.serverCpu,
  separate: { name: 'jobs/s on separate queues', higherIsBetter: true },
  ofSeparate: { name: '× the throughput of separate queues', higherIsBetter: true },
  liveOfSeparate: { name: '× separate queues, with a live producer', higherIsBetter: true },
  slowOfSeparate: { name: '× separate queues, with a slow service', higherIsBetter: true },
  stoppedOfSeparate: { name: '× separate queues, with a stopped service', higherIsBetter: true },
  smallOfSeparate: { name: '× separate queues, with small claims', higherIsBetter: true },
}

const JOBS = [defineJob('first'), defineJob('second')]
const FILL_BATCH = 2_000
const LIVE_BATCH = 50

/** `handlerMs` has an entry for each service that runs. The services with the shortest handlers are timed. */
const CASES = {
  filled: { handlerMs: [0, 0] },
  live: { handlerMs: [0, 0], isLive: true },
  slow: { handlerMs: [0, 20] },
  stopped: { handlerMs: [0] },
  // Workers do not prefetch for handlers of this length, so each claim gets one or two jobs.
  small: { handlerMs: [6, 6], concurrency: 2, jobsDivisor: 20 },
}

async function produce(hf, { jobs, payloadBytes }, queues, batch) {
  const entryOf = (input) => ({ job: JOBS[input.index % 2], input, options: { queue: queues[input.index % 2] } })
  for (let from = 0; from < jobs; from += batch)
    await hf.enqueueMany(inputs(from, Math.min(batch, jobs - from), payloadBytes).map(entryOf))
}

async function measure(given, { handlerMs, isLive, concurrency = given.concurrency, jobsDivisor = 1 }, queues) {
  const options = { ...given, concurrency, jobs: Math.max(2, Math.ceil(given.jobs / jobsDivisor)) }
  await options.server.clear()
  const hf = await open(options)
  if (!isLive) {
    await produce(hf, options, queues, FILL_BATCH)
    await options.server.analyze?.()
  }
  const services = handlerMs.map((ms, index) => ({ type: JOBS[index].type, queue: queues[index], handlerMs: ms }))
  const workers = await Promise.all(
    services.map((service) => Child.start('worker', 'service', { ...options, service })),
  )
  const timedWorkers = workers.filter((_, index) => handlerMs[index] === handlerMs[0])
  const expected = timedWorkers.length === 2 ? options.jobs : Math.ceil(options.jobs / 2)
  const finished = new Promise((resolve) => onTotal(timedWorkers, (total) => total.done >= expected && resolve(total)))
  const serverCosts = await options.server.watch()
  const startedAt = machineTime()
  for (const worker of workers) worker.send({ type: 'start' })
  if (isLive) await produce(hf, options, queues, LIVE_BATCH)
  const { done, lastAt } = await Promise.race([finished, anyFailed(workers)])
  const { serverCpu } = await serverCosts(expected)
  await Promise.all(workers.map((worker) => worker.stop()))
  await hf.close()
  prove('shared-queue', done, expected)
  return { rate: perSecond(expected, lastAt - startedAt), serverCpu }
}

export async function run(options) {
  const results = {}
  for (const [name, setup] of Object.entries(CASES)) {
    const separate = await measure(options, setup, ['first', 'second'])
    const shared = await measure(options, setup, ['shared', 'shared'])
    results[name] = { ...shared, separate: separate.rate, ratio: shared.rate / separate.rate }
  }
  const { filled, live, slow, stopped, small } = results
  return {
    value: filled.rate,
    extra: {
      ...(filled.serverCpu !== undefined && { serverCpu: filled.serverCpu }),
      separate: filled.separate,
      ofSeparate: filled.ratio,
      liveOfSeparate: live.ratio,
      slowOfSeparate: slow.ratio,
      stoppedOfSeparate: stopped.ratio,
      smallOfSeparate: small.ratio,
    },
  }
}
