// Jobs as applications have them, with default settings. Each has 3 kB of input, waits 5 ms, reports progress, logs a
// line and returns a result. The wait limits throughput, so the main figure is CPU time: Node plus the server.
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startProcess } from '../command-process.mjs'
import { fill } from '../everyday/input.mjs'
import { SIDES } from '../everyday/sides.mjs'
import { peerVersion } from '../setup.mjs'
import { costs, perSecond, prove } from './shared.mjs'

const WORKER = new URL('../everyday/worker.mjs', import.meta.url)
const PRODUCER = new URL('../everyday/producer.mjs', import.meta.url)
const ACK_WAIT_MS = 300
const MAX_ACK_WAITS = 100
const ACK_POLL_MS = 50
const MEASURED_BACKLOGS = 3
/** V8 is still compiling before 10,000 jobs. The archive's code needs as many, after the 32 MB that stay in place. */
const WARM_UP_JOBS = 24_000
/** Keeps a run with tiny backlogs short. */
const MAX_WARM_UP_BACKLOGS = 8

const lower = (name) => ({ name, higherIsBetter: false })

export const unitOf = ({ mode }) => lower(mode === 'idle' ? 'MB' : 'ms CPU/job')
export const defaults = {
  concurrency: 50,
  jobs: 15_000,
  payloadBytes: 3_000,
  rate: 100,
  seconds: 12,
  fsync: 'everysec',
  warmUp: false,
  isIsolated: true,
}
/** A rewrite of the append-only file would count for the side that starts it in a drain, but not in a fill. */
export const rewritesLog = ({ mode }) => mode !== 'warm'
export const extra = {
  ...costs,
  throughput: { name: 'jobs/s', higherIsBetter: true },
  p50: lower('ms p50'),
  p99: lower('ms p99'),
  rss: lower('MB of resident memory at the end'),
  peakRss: lower('MB of resident memory at the peak'),
  idleCpu: lower('ms of Node and server CPU/s'),
  producerCpu: lower('µs of CPU/job in a separate producer'),
  enqueueServerCpu: lower('µs of server CPU/job to fill the queue'),
  waitingBytes: lower('store bytes/job before the run'),
  finishedBytes: lower('store bytes/job after the run'),
}

/** Fails unless every handler ran once and the store has recorded every job as completed. */
async function measureWorker(worker, { server, store, mode, jobs }, producer) {
  await worker.call('prepare')
  if (producer !== undefined) await Promise.all([worker.call('warmUp'), producer.call('warmUp')])
  const serverCosts = await server?.watch()
  const [{ elapsed }] = await Promise.all([worker.call('run'), producer?.call('run')])
  // The last acknowledgements are part of the cost. Counting the jobs is not, so it comes after reading the CPU time.
  for (let waits = 1; ; waits += 1) {
    await sleep(ACK_WAIT_MS)
    // Maintenance would leave such a short history in place, but a long-running queue archives every job.
    if (store === 'redis' && (mode === 'backlog' || mode === 'life')) await worker.call('archiveAll')
    const { cpu, ...usage } = await worker.call('usage')
    const divisor = mode === 'idle' ? (elapsed + waits * ACK_WAIT_MS) / 1_000 : jobs
    const cost = { nodeCpu: cpu / divisor, ...(await serverCosts?.(divisor)) }
    if (producer !== undefined) cost.producerCpu = (await producer.call('usage')).cpu / jobs
    const { enqueued, handled, completed } = await worker.call('counts')
    if (completed < enqueued && waits < MAX_ACK_WAITS) continue
    prove('everyday, in the handler', handled, enqueued)
    prove('everyday, in the store', completed, enqueued)
    const cpuMs = (cost.nodeCpu + (cost.producerCpu ?? 0) + (cost.serverCpu ?? 0)) / 1_000
    if (mode === 'idle') return { value: usage.rss, extra: { idleCpu: cpuMs, ...usage } }
    return { value: cpuMs, extra: { ...cost, throughput: perSecond(jobs, elapsed), ...usage } }
  }
}

function inNewProcess(options, producer) {
  const worker = startProcess(WORKER, options)
  return measureWorker(worker, options, producer).finally(worker.stop)
}

async function withProducer(options, use) {
  const producer = startProcess(PRODUCER, options)
  try {
    await producer.call('prepare')
    return await use(producer)
  } finally {
    await producer.stop()
  }
}

/** Adds the cost of enqueueing a backlog to the cost of draining it. */
async function wholeLife(options) {
  const { server, jobs } = options
  const enqueueCosts = await withProducer(options, async (producer) => {
    const serverCosts = await server.watch()
    await producer.call('run')
    const { cpu } = await producer.call('usage')
    return { producerCpu: cpu / jobs, enqueueServerCpu: (await serverCosts(jobs)).serverCpu }
  })
  await server.analyze?.()
  const { value, extra } = await inNewProcess(options)
  const enqueueMs = (enqueueCosts.producerCpu + enqueueCosts.enqueueServerCpu) / 1_000
  return { value: enqueueMs + value, extra: { ...extra, ...enqueueCosts } }
}

function storeBytes({ server, folder }) {
  return server?.usedMemory() ?? readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)
}

/** Fills the queue from this process, so that filling does not count toward the worker's memory. */
async function drainBacklog(options) {
  const { side, server, jobs } = options
  // Creates the schema. Closing the store also empties SQLite's write-ahead log.
  await (await SIDES[side].open(options)).close()
  const emptyBytes = await storeBytes(options)
  const bytesPerJob = async () => ((await storeBytes(options)) - emptyBytes) / jobs
  const queue = await SIDES[side].open(options)
  const fillCosts = await server?.watch()
  await fill(queue, options)
  const enqueueCost = fillCosts && { enqueueServerCpu: (await fillCosts(jobs)).serverCpu }
  await queue.close()
  await server?.analyze?.()
  const waitingBytes = await bytesPerJob()
  const { value, extra } = await inNewProcess(options)
  return { value, extra: { ...extra, ...enqueueCost, waitingBytes, finishedBytes: await bytesPerJob() } }
}

/** Returns the CPU time per job of one backlog and of the maintenance after it. */
async function drainAndMaintain(options, worker, queue) {
  const { server, jobs } = options
  await queue.pause()
  await fill(queue, options)
  if ((await queue.unfinished()) !== jobs) throw new Error(`everyday: ${options.side} ran jobs of a paused queue`)
  const serverCosts = await server.watch()
  await worker.call('run')
  for (let waits = 0; (await queue.unfinished()) > 0; waits += 1) {
    if (waits === MAX_ACK_WAITS) throw new Error(`everyday: ${options.side} did not complete every job`)
    await sleep(ACK_POLL_MS)
  }
  await worker.call('archive')
  return { nodeCpu: (await worker.call('usage')).cpu / jobs, ...(await serverCosts(jobs)) }
}

/** One worker drains several backlogs. With `retain`, the warm-up fills the history, so each job replaces one. */
async function drainRepeatedly(options) {
  const { side, jobs, retain } = options
  const warmUps = Math.max(
    Math.min(MAX_WARM_UP_BACKLOGS, Math.ceil(WARM_UP_JOBS / jobs)),
    Math.ceil((retain ?? 0) / jobs),
  )
  const queue = await SIDES[side].open(options)
  const worker = startProcess(WORKER, options)
  try {
    await worker.call('prepare')
    const emptyBytes = await storeBytes(options)
    for (let count = 0; count < warmUps; count += 1) await drainAndMaintain(options, worker, queue)
    const warmBytes = await storeBytes(options)
    const all = []
    while (all.length < MEASURED_BACKLOGS) all.push(await drainAndMaintain(options, worker, queue))
    const { enqueued, handled, completed } = await worker.call('counts')
    prove('everyday, in the handler', handled, enqueued)
    prove('everyday, in the store', completed, retain ?? enqueued)
    const mean = (key) => all.reduce((sum, cost) => sum + cost[key], 0) / MEASURED_BACKLOGS
    const [nodeCpu, serverCpu] = [mean('nodeCpu'), mean('serverCpu')]
    const bytes = await storeBytes(options)
    // In a long history, the newest jobs are a negligible part, so only the growth counts.
    const finishedBytes = retain ? (bytes - emptyBytes) / completed : (bytes - warmBytes) / (MEASURED_BACKLOGS * jobs)
    return { value: (nodeCpu + serverCpu) / 1_000, extra: { nodeCpu, serverCpu, finishedBytes } }
  } finally {
    await Promise.all([worker.stop(), queue.close()])
  }
}

export function run(options, side = 'holdfast') {
  const { server, store, mode } = options
  if (server?.pid === null) throw new Error('everyday cannot read the CPU time of a PostgreSQL server given with --url')
  const ofSide = { ...options, side }
  if (mode === 'warm') return drainRepeatedly(ofSide)
  if (mode === 'life') return wholeLife(ofSide)
  if (mode === 'separate') return withProducer(ofSide, (producer) => inNewProcess(ofSide, producer))
  return mode === 'backlog' && store !== 'memory' ? drainBacklog(ofSide) : inNewProcess(ofSide)
}

export function peerOf(name) {
  const { settings = 'default settings', jobs } = SIDES[name]
  const version = peerVersion(name.replace(/-defaults$/, ''))
  return { name, version, settings, jobs: { everyday: jobs }, run: (options) => run(options, name) }
}
