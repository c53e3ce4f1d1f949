// The server's CPU time per job while 1, 4, 16 and 64 worker processes drain one queue (Redis, PostgreSQL).
// A small machine cannot run that many workers in parallel, but it shows whether each job costs the server more.
import { setTimeout as sleep } from 'node:timers/promises'
import * as holdfast from '../queue/holdfast.mjs'
import { anyFailed, startWorkers } from '../queue/processes.mjs'
import { fill, open, prove } from './shared.mjs'

const QUEUE = 'default'
const COUNTS = [1, 4, 16, 64]
const STARTED_TOGETHER = 4
const POLL_MS = 50
/** With this many processes, the warm-up is as long as the measurement. */
const WARM_UP_PROCESSES = 32

export const unit = { name: '× the server CPU/job of one process, at worst', higherIsBetter: false }
export const defaults = {
  concurrency: 10,
  jobs: { redis: 100_000, postgres: 200_000 },
  processes: COUNTS.at(-1),
  runs: 1,
  warmUp: false,
}
export const extra = {
  ...Object.fromEntries(
    COUNTS.map((count) => [
      `cpu${count}`,
      { name: `µs of server CPU/job at process count ${count}`, higherIsBetter: false },
    ]),
  ),
  leastShare: { name: '× the mean job count, for the least busy process', higherIsBetter: true },
  connections: { name: 'connections/process', higherIsBetter: false },
  deadlocks: { name: 'deadlocks' },
}

async function until(workers, isReached) {
  const failed = anyFailed(workers)
  while (!(await isReached())) await Promise.race([sleep(POLL_MS), failed])
}

/** Starts a few workers at a time. Starting all at once would starve the server until calls time out. */
async function addWorkers(hf, workers, count, options) {
  while (workers.length < count) {
    const added = await startWorkers(Math.min(STARTED_TOGETHER, count - workers.length), holdfast.name, options)
    for (const worker of added) worker.send({ type: 'start' })
    workers.push(...added)
  }
  await until(workers, async () => (await hf.workers()).length === count)
}

/** The queue is paused while it is filled, so that the server's cost includes neither enqueues nor process startup. */
async function drain(hf, workers, { server, jobs, payloadBytes }, afterFill) {
  await hf.pause(QUEUE)
  await fill(hf, jobs, payloadBytes)
  await afterFill?.()
  const before = workers.map(({ done }) => done)
  const jobsByWorker = () => workers.map(({ done }, index) => done - before[index])
  const total = () => jobsByWorker().reduce((sum, done) => sum + done, 0)
  const costs = await server.watch()
  await hf.resume(QUEUE)
  await until(workers, () => total() >= jobs)
  // The last acknowledgements are part of the cost.
  await until(workers, async () => (await hf.stats(QUEUE)).counts.running === 0)
  const { serverCpu } = await costs(jobs)
  prove('scale', total(), jobs)
  return { processes: workers.length, serverCpu, jobsByWorker: jobsByWorker() }
}

export async function run(options) {
  const { server, jobs, processes } = options
  if (server.pid === null) throw new Error('scale cannot read the CPU time of a PostgreSQL server given with --url')
  const hf = await open(options)
  const deadlocksBefore = await server.deadlocks?.()
  const workers = []
  const stages = []
  for (const count of [...COUNTS.filter((each) => each < processes), processes]) {
    await addWorkers(hf, workers, count, options)
    // The warm-up opens connections, plans statements and compiles each worker's code, so it grows with the processes.
    const warmUpJobs = Math.ceil(jobs * Math.max(0.5, count / WARM_UP_PROCESSES))
    await server.vacuum?.()
    await drain(hf, workers, { ...options, jobs: warmUpJobs }, () => server.analyze?.())
    // Every measurement starts without dead rows.
    await server.vacuum?.()
    stages.push(await drain(hf, workers, options, () => server.analyze?.()))
  }
  await hf.close()
  const connections = (await server.connections()) / processes
  await Promise.all(workers.map((worker) => worker.stop()))
  const [one, ...others] = stages
  return {
    value: Math.max(...(others.length === 0 ? stages : others).map(({ serverCpu }) => serverCpu / one.serverCpu)),
    extra: {
      ...Object.fromEntries(stages.map((stage) => [`cpu${stage.processes}`, stage.serverCpu])),
      leastShare: Math.min(...stages.map((stage) => (Math.min(...stage.jobsByWorker) * stage.processes) / jobs)),
      connections,
      ...(deadlocksBefore === undefined ? {} : { deadlocks: (await server.deadlocks()) - deadlocksBefore }),
    },
    detail: { stages },
  }
}
