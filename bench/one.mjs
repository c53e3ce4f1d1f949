// Runs one scenario on one store and prints the result. With a peer, the two sides alternate (A B A B …) on the same
// Node version. README.md lists the scenarios and options.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { cpus, totalmem } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { commitOf, sideOfCheckout } from './checkout.mjs'
import { needsNewerNode, runOnNewerNode } from './node.mjs'
import { loadScenario, readOptions, runOptions, SERVERS } from './options.mjs'
import { installPeers } from './setup.mjs'
import { extraRatios, intervalText, ratioOf, ratioOfRounds, sideSummary } from './summary.mjs'

const START_GAP_MS = 1_000
/** V8 is still compiling before this many jobs. */
const WARM_UP_JOBS = 10_000

const root = fileURLToPath(new URL('..', import.meta.url))
const values = readOptions()
if (needsNewerNode(values)) await runOnNewerNode()
if (values.store === 'redis') {
  // The server has no persistence here, and every client would log a warning about it.
  process.env.HOLDFAST_LOG ??= 'error'
}

// Exit on a signal, so that the exit handlers remove the server and the folders.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))

// Default to a folder next to the project, because /tmp may be in memory.
function newFolder() {
  const folder = mkdtempSync(join(values.folder ?? root, '.bench-'))
  folders.push(folder)
  return folder
}
const folders = []
process.once('exit', () => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
})

async function loadPeer() {
  if (values.against !== undefined) return sideOfCheckout(values.against, newFolder())
  if (values.peer === undefined) return null
  if (values.peer === 'bare') return import('./peer/bare-transactional.mjs')
  if (values.peer !== 'piscina') installPeers()
  if (scenario.peerOf !== undefined) return scenario.peerOf(values.peer)
  if (values.peer === 'dbos') return import('./step/dbos.mjs')
  const { sideOf } = await import('./peer/queue.mjs')
  return sideOf(await import(`./queue/${values.peer}.mjs`), values.scenario)
}

const scenario = await loadScenario(values.scenario)
const peer = await loadPeer()
const { options, runs: wantedRuns, rounds } = runOptions(values, scenario, peer)
Object.assign(options, scenario.sharedOptions?.())
const unit = scenario.unitOf?.(options) ?? scenario.unit
/**
 * Each run gets a new server, so that it does not pay for a log rewrite or a vacuum that an earlier run caused. A Cluster
 * takes seconds to form, so it is only emptied.
 */
const isIsolated = scenario.defaults.isIsolated === true && values.url === undefined && !values.cluster

let sharedServer = null
let serverDescription

async function openServer(folder) {
  const fsync = values.fsync ?? (values.store === 'redis' ? scenario.defaults.fsync : undefined)
  const Server = await SERVERS[values.store](options)
  const rewritesLog = scenario.rewritesLog?.(options) ?? scenario.defaults.rewritesLog
  const server = await Server.open({
    url: values.url,
    fsync,
    rewritesLog,
    pooler: values.pooler,
    folder,
    // In a fleet, BullMQ has connections for each queue of each worker.
    processes: options.workers === undefined ? options.processes : options.workers * (values.peer ? options.queues : 1),
  })
  serverDescription ??= await server.describe()
  return server
}

async function measureOnServer(side, options) {
  const runOn = (server) => server.clear().then(() => side.run({ ...options, server, url: server.url }))
  if (!isIsolated) {
    sharedServer ??= await openServer(newFolder())
    return runOn(sharedServer)
  }
  const folder = newFolder()
  const server = await openServer(folder)
  const result = await runOn(server)
  await server.stop()
  rmSync(folder, { recursive: true, force: true })
  return result
}

async function measureOnFile(side, options) {
  const folder = newFolder()
  try {
    return await side.run({
      ...options,
      folder,
      url: values.store === 'memory' ? 'memory:' : `sqlite:${join(folder, 'jobs.db')}`,
    })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** A side returns a number or `{ value, extra, detail }`. */
async function measure(side, options) {
  const blobFolder = options.blobs ? newFolder() : undefined
  const result = await (values.store in SERVERS ? measureOnServer : measureOnFile)(side, { ...options, blobFolder })
  if (blobFolder !== undefined) rmSync(blobFolder, { recursive: true })
  return typeof result === 'number' ? { value: result, extra: {} } : result
}

const ourSide = values.against === undefined ? scenario : sideOfCheckout(root, newFolder())
const ours = []
const theirs = []
const sides = [
  ...(values.only === 'peer' ? [] : [{ side: ourSide, results: ours }]),
  ...(peer === null ? [] : [{ side: peer, results: theirs }]),
]

async function warmUp(side) {
  if (values.against !== undefined && !(options.jobs >= WARM_UP_JOBS))
    await measure(side, { ...options, scenario: 'process', jobs: WARM_UP_JOBS, concurrency: 100, payloadBytes: 100 })
  await measure(side, options)
}

async function runRound(order) {
  if (scenario.defaults.warmUp !== false && !values.cold) for (const { side } of order) await warmUp(side)
  for (let run = 0; run < wantedRuns; run += 1) {
    for (const { side, results } of order) results.push(await measure(side, options))
  }
  for (const { side } of order) await side.stop?.()
}

/**
 * V8 decides early how to compile and where to allocate, so one process can stay 25 % slower than another with the same
 * code. More runs do not average that out. Each round therefore has new processes, and the other side goes first.
 */
async function compareBuilds() {
  // The first process to load the Lua scripts into Redis tends to be slower, so its result is discarded.
  for (const { side } of values.store === 'redis' && !isIsolated ? sides : []) {
    await measure(side, options)
    await side.stop()
  }
  for (let round = 0; round < rounds; round += 1) await runRound(round % 2 === 0 ? sides : sides.toReversed())
}

/** Runs that mostly wait can share the machine. They start in turn, because a start takes a whole core. */
async function runTogether() {
  // Each server has an exit listener.
  process.setMaxListeners(0)
  const runs = Array.from({ length: wantedRuns }, () => sides).flat()
  await Promise.all(
    runs.map(async ({ side, results }, index) => {
      await sleep(index * START_GAP_MS)
      results.push(await measure(side, options))
    }),
  )
}

if (values.against !== undefined) await compareBuilds()
else await (values.together ? runTogether() : runRound(sides))

function ratioReport() {
  if (ours.length === 0) return {}
  const [our, their] = [ours, theirs].map(sideSummary)
  const pairs = our.runs.map((value, run) => ratioOf(value, their.runs[run], unit))
  const extraRatio = extraRatios(our.extra ?? {}, their.extra ?? {}, scenario.extra ?? {})
  const hasInterval = values.against !== undefined && rounds > 1
  const overall = hasInterval ? ratioOfRounds(pairs, wantedRuns) : { ratio: ratioOf(our.median, their.median, unit) }
  return { ...overall, ...(Object.keys(extraRatio).length === 0 ? {} : { extraRatio }) }
}

const reportedUnits = () =>
  Object.fromEntries(Object.entries(scenario.extra).filter(([key]) => key in ((ours[0] ?? theirs[0]).extra ?? {})))

const report = {
  ...options,
  unit: unit.name,
  ...(ours.length === 0 ? {} : { ours: sideSummary(ours) }),
  ...(peer === null
    ? {}
    : {
        peer: { name: peer.name, version: peer.version, settings: peer.settings, ...sideSummary(theirs) },
        ...ratioReport(),
      }),
  ...(scenario.extra === undefined ? {} : { extraUnits: reportedUnits() }),
  server: serverDescription,
  commit: commitOf(root),
  version: JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version,
  node: process.version,
  machine: { cpus: cpus().length, model: cpus()[0]?.model ?? 'unknown', memoryGb: Math.round(totalmem() / 2 ** 30) },
}
await sharedServer?.stop()

if (values.json) console.log(JSON.stringify(report))
else {
  const rounded = (value) => Number(value.toPrecision(4))
  const line = (name, { median, min, max, extra = {} }) => {
    const more = Object.entries(scenario.tableOf ? {} : extra).map(([key, value]) => `, ${key} ${rounded(value)}`)
    return `${name}: median ${rounded(median)} ${report.unit} (min ${rounded(min)}, max ${rounded(max)}${more.join('')})`
  }
  const named = [
    ['ours', report.ours],
    [`${peer?.name} ${peer?.version}`, report.peer],
  ].filter(([, side]) => side)
  if (scenario.tableOf) console.table(scenario.tableOf(named.map(([name, { extra }]) => [name, extra])))
  for (const [name, side] of named) console.log(line(name, side))
  if (report.ratio !== undefined) console.log(`ratio: ${report.ratio.toFixed(2)}`)
  if (report.interval !== undefined) console.log(`95 % interval: ${intervalText(report.interval)}`)
}
