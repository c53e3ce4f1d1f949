// What a fleet of workers costs its store, and how soon its jobs start. One fleet runs several workloads in turn.
import { Fleet } from '../fleet/fleet.mjs'
import { REAL_HOST } from '../fleet/host.mjs'
import { Network } from '../fleet/network.mjs'
import { WORKLOADS } from '../fleet/workloads.mjs'
import { peerVersion } from '../setup.mjs'
import { quantile } from '../summary.mjs'

/** Workers learn of each other with their next heartbeat, within 5 s, and then divide partitions and periodic tasks. */
const SETTLE_MS = 7_000
const LONE_SETTLE_MS = 1_000
/** One percent of a core, in milliseconds of CPU time per second. */
const MS_PER_PERCENT = 10

const FIGURES = {
  throughput: { name: 'jobs/s', higherIsBetter: true },
  calls: { name: 'calls/job', higherIsBetter: false },
  bytes: { name: 'bytes/job', higherIsBetter: false },
  addedCalls: { name: 'calls/job above the idle cost' },
  addedBytes: { name: 'bytes/job above the idle cost' },
  idleCalls: { name: 'calls/s', higherIsBetter: false },
  idleBytes: { name: 'bytes/s', higherIsBetter: false },
  serverCpu: { name: '% of a core', higherIsBetter: false },
  jobCpu: { name: 'ms of server CPU/job', higherIsBetter: false },
  connections: { name: 'connections', higherIsBetter: false },
  p50: { name: 'ms p50', higherIsBetter: false },
  p99: { name: 'ms p99', higherIsBetter: false },
}

/** Turns `{ plain: { p50 } }` into `{ 'plain.p50' }`, because a result has a flat list of figures. */
const flatten = (rows) =>
  Object.fromEntries(rows.flatMap(([name, row]) => Object.entries(row).map(([key, each]) => [`${name}.${key}`, each])))

export const unitOf = ({ workloads }) => FIGURES[WORKLOADS[workloads.at(-1)].main]
export const extra = flatten(Object.keys(WORKLOADS).map((name) => [name, FIGURES]))
export const defaults = {
  workers: 10,
  queues: 1,
  partitions: 32,
  concurrency: 6,
  jobs: 500,
  work: 20,
  rate: 20,
  seconds: 5,
  runs: 1,
  rewritesLog: false,
  warmUp: false,
  isIsolated: true,
}

/** Returns the rates per second while `action` runs. The servers of the tests do not report their CPU time. */
async function ratesOf({ fleet, network, server }, action = () => fleet.host.sleep(fleet.options.seconds * 1_000)) {
  const serverCosts = await server.watch?.()
  const read = async () => [await fleet.countRuns(), network.calls, network.bytes, fleet.host.now() / 1_000]
  const before = await read()
  await action()
  const [jobs, calls, bytes, seconds] = (await read()).map((value, index) => value - before[index])
  const { serverCpu } = (await serverCosts?.(seconds)) ?? {}
  return { jobs: jobs / seconds, calls: calls / seconds, bytes: bytes / seconds, serverCpu: serverCpu / 10_000 }
}

async function runWorkload(name, setup, idle) {
  await setup.fleet.recover()
  let rates
  const runs = await WORKLOADS[name].run(setup.fleet, async (action) => {
    rates = await ratesOf(setup, action)
  })
  const { jobs, calls, bytes, serverCpu } = rates
  if (jobs === 0) throw new Error(`fleet: no job of '${name}' ran during the measurement; raise --jobs or --seconds`)
  const latencies = runs.map(({ latency }) => latency)
  return {
    throughput: jobs,
    calls: calls / jobs,
    bytes: bytes / jobs,
    ...(idle && { addedCalls: (calls - idle.calls) / jobs, addedBytes: (bytes - idle.bytes) / jobs }),
    serverCpu,
    jobCpu: (serverCpu * MS_PER_PERCENT) / jobs,
    ...(runs.length > 0 && { p50: quantile(latencies, 0.5), p99: quantile(latencies, 0.99) }),
  }
}

/** Returns the name and the figures of each workload that this kind of fleet runs. */
async function runFleet(setup) {
  const { fleet, network } = setup
  const { kind, workloads, workers } = fleet.options
  await fleet.start()
  // A queue that has never had a job needs no maintenance, which would understate the idle cost.
  await fleet.producer.call('add', fleet.newJob())
  if (!workloads.every((name) => WORKLOADS[name].warmsUp))
    await fleet.host.sleep(workers === 1 ? LONE_SETTLE_MS : SETTLE_MS)
  await fleet.drain()
  await fleet.recover()
  const rows = []
  const idle = workloads.includes('idle') && (await ratesOf(setup))
  const perWorker = idle && { idleCalls: idle.calls / workers, idleBytes: idle.bytes / workers }
  if (idle) rows.push(['idle', { ...perWorker, serverCpu: idle.serverCpu, connections: network.connections }])
  for (const name of workloads.filter((each) => WORKLOADS[each].kind === kind)) {
    rows.push([name, { ...(await runWorkload(name, setup, idle)), ...perWorker }])
  }
  return rows
}

export async function run({ server, host = REAL_HOST, ...options }, side = 'holdfast') {
  const { workloads, rtt } = options
  const kinds = new Set(workloads.flatMap((name) => WORKLOADS[name].kind ?? []))
  const network = await Network.open(server, rtt)
  const rows = new Map()
  try {
    for (const kind of kinds.size === 0 ? ['queue'] : kinds) {
      // In its own namespace, a fleet does not see the heartbeats of the previous one.
      const fleet = new Fleet({ ...options, side, kind, namespace: kind, url: network.url }, host)
      for (const [name, row] of await runFleet({ fleet, network, server }).finally(() => fleet.stop())) {
        if (!rows.has(name)) rows.set(name, row)
      }
    }
  } finally {
    network.close()
  }
  const last = workloads.at(-1)
  return { value: rows.get(last)[WORKLOADS[last].main], extra: flatten([...rows]) }
}

export function peerOf(name) {
  return { name, version: peerVersion('bullmq'), settings: 'default settings', run: (options) => run(options, name) }
}

/** Returns the rows for `console.table`, given the figures of each side by its name. */
export function tableOf(sides) {
  const rows = Object.keys(WORKLOADS).flatMap((workload) =>
    sides.map(([side, figures]) => {
      const keys = Object.keys(FIGURES).filter((key) => `${workload}.${key}` in figures)
      return [`${workload}, ${side}`, keys.map((key) => [key, Number(figures[`${workload}.${key}`].toPrecision(3))])]
    }),
  )
  return Object.fromEntries(
    rows.flatMap(([name, cells]) => (cells.length > 0 ? [[name, Object.fromEntries(cells)]] : [])),
  )
}
