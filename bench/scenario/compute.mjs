// CPU-bound jobs with default settings. Each has binary input, computes for 10 ms in a thread or process, and returns a
// quarter as many bytes. The worker has one slot per core, so any CPU time that the queue uses lowers the throughput.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import compute, { calibrate } from '../compute/handler.mjs'
import { randomInput, SIDES } from '../compute/sides.mjs'
import { peerVersion } from '../setup.mjs'
import { perSecond, prove } from './shared.mjs'

const JOBS_PER_SLOT = 500
/** Limits the default job count, because Redis holds the whole backlog in memory. */
const MAX_INPUT_BYTES = 320e6
/** Threads start within the first few hundred jobs, but V8 keeps optimizing the worker's code for about this many. */
const WARM_UP_JOBS = 2_000
const MAX_WARM_UP_BYTES = 160e6
/** Keeps a run with few jobs short. */
const MAX_WARM_UP_PER_JOB = 4

const jobs = (concurrency, bytes) => Math.min(concurrency * JOBS_PER_SLOT, Math.ceil(MAX_INPUT_BYTES / bytes))

const defaultWarmUp = ({ jobs, payloadBytes }) =>
  Math.min(WARM_UP_JOBS, jobs * MAX_WARM_UP_PER_JOB, Math.ceil(MAX_WARM_UP_BYTES / payloadBytes))

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = {
  concurrency: availableParallelism(),
  jobs: { sqlite: jobs, redis: jobs, postgres: jobs },
  payloadBytes: 4_000,
  fsync: 'everysec',
  rewritesLog: false,
  warmUp: false,
  isIsolated: true,
}

/** Called once per command, so that every run of both sides does the same work. */
export const sharedOptions = () => ({ iterations: calibrate() })

async function drain({ server: _, ...options }) {
  const child = fork(new URL('../compute/worker.mjs', import.meta.url), [JSON.stringify(options)])
  let reply
  child.once('message', (message) => {
    reply = message
  })
  await once(child, 'close')
  if (reply === undefined) throw new Error(`compute: the ${options.side} worker exited before it finished the backlog`)
  return perSecond(options.jobs, reply.elapsed)
}

/** No client stays open during the measurement. */
async function withClient(options, use) {
  const client = await SIDES[options.side].open(options)
  return use(client).finally(client.close)
}

async function drainStore(options) {
  const lastInput = randomInput(options)
  const lastId = await withClient(options, async ({ add }) => {
    for (let index = 1; index < options.backlog; index += 1) await add(randomInput(options))
    return add(lastInput)
  })
  await options.server?.analyze?.()
  const throughput = await drain(options)
  await withClient(options, async ({ completed, result }) => {
    prove('compute', await completed(), options.backlog)
    if (!compute(lastInput).equals(await result(lastId))) throw new Error('compute: the last job has a wrong result')
  })
  return throughput
}

export function run(options, side = 'holdfast') {
  const backlog = options.jobs + (options.warmup ?? defaultWarmUp(options))
  return (side === 'piscina' ? drain : drainStore)({ ...options, side, backlog })
}

export async function peerOf(name) {
  // Piscina is the copy that Holdfast depends on.
  const version = name === 'piscina' ? (await import('piscina')).version : peerVersion('bullmq')
  return { name, version, settings: SIDES[name].settings, run: (options) => run(options, name) }
}
