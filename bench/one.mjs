// Runs one scenario on one store and prints the result. With a peer, the two sides alternate (A B A B …) on the same
// Node version.
//   npm run bench -- --store sqlite --scenario process --concurrency 100 --json
//   npm run bench -- --store postgres --scenario process --peer graphile-worker --json
//   npm run bench -- --store redis --scenario process --against ../another-built-checkout
// By default, the benchmark starts a private server: Redis without persistence, or PostgreSQL with its default
// settings. --fsync changes the durability, and --url selects an existing server. The server is emptied before every
// measurement. A scenario throws if a side did not run the expected number of jobs.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { cpus, totalmem } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { commitOf, sideOfCheckout } from './checkout.mjs'
import { needsNewerNode, runOnNewerNode } from './node.mjs'
import { readOptions, runOptions, SERVERS } from './options.mjs'
import { loadScenario } from './scenarios.mjs'
import { installPeers } from './setup.mjs'
import { extraRatios, intervalText, ratioOfRounds, sideSummary, summary } from './summary.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const values = readOptions()
if (needsNewerNode(values.peer)) await runOnNewerNode()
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
  if (values.peer === 'bare')
    return import(`./peer/bare-${values.store === 'redis' ? 'redis-' : ''}${values.scenario}.mjs`)
  installPeers()
  if (values.peer === 'dbos') return import('./step/dbos.mjs')
  const { sideOf } = await import('./peer/queue.mjs')
  return sideOf(await import(`./queue/${values.peer}.mjs`), values.scenario)
}

const scenario = await loadScenario(values.scenario)
const peer = await loadPeer()
const { options, runs: wantedRuns, rounds } = runOptions(values, scenario, peer)

async function openServer() {
  const load = SERVERS[values.store]
  if (load === undefined) return null
  const folder = newFolder()
  return (await load(options)).open({ url: values.url, fsync: values.fsync, folder, processes: options.processes })
}

const server = await openServer()

async function measureOnServer(side, options) {
  await server.clear()
  return side.run({ ...options, server, url: server.url })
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
  const result = await (server === null ? measureOnFile(side, options) : measureOnServer(side, options))
  return typeof result === 'number' ? { value: result, extra: {} } : result
}

const WARM_MS = 800

/**
 * Warms up with one full run. With --quick, each side repeats quarter runs for the same time, because a fast side needs
 * more jobs to warm up than a slow side has time for.
 */
async function warmUp(side) {
  if (!values.quick) return measure(side, options)
  const size = options.steps === undefined ? 'jobs' : 'steps'
  const quarter = options[size] === undefined ? options : { ...options, [size]: Math.ceil(options[size] / 4) }
  const until = performance.now() + WARM_MS
  while (performance.now() < until) await measure(side, quarter)
}

const ourSide = values.against === undefined ? scenario : sideOfCheckout(root, newFolder())
const ours = []
const theirs = []
const sides = [
  ...(values.only === 'peer' ? [] : [{ side: ourSide, results: ours }]),
  ...(peer === null ? [] : [{ side: peer, results: theirs }]),
]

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
  for (const { side } of values.store === 'redis' ? sides : []) {
    await measure(side, options)
    await side.stop()
  }
  for (let round = 0; round < rounds; round += 1) await runRound(round % 2 === 0 ? sides : sides.toReversed())
}

await (values.against === undefined ? runRound(sides) : compareBuilds())

function ratioReport() {
  if (ours.length === 0) return {}
  const higherIsBetter = scenario.unit.higherIsBetter
  const ratios = ours.map(({ value }, run) => (higherIsBetter ? value / theirs[run].value : theirs[run].value / value))
  const extraRatio = extraRatios(ours, theirs, scenario.extra ?? {})
  const overall = values.against === undefined ? { ratio: summary(ratios).median } : ratioOfRounds(ratios, wantedRuns)
  return { ...overall, ...(Object.keys(extraRatio).length === 0 ? {} : { extraRatio }) }
}

const report = {
  ...options,
  unit: scenario.unit.name,
  ...(ours.length === 0 ? {} : { ours: sideSummary(ours) }),
  ...(peer === null
    ? {}
    : {
        peer: { name: peer.name, version: peer.version, settings: peer.settings, ...sideSummary(theirs) },
        ...ratioReport(),
      }),
  ...(scenario.extra === undefined ? {} : { extraUnits: scenario.extra }),
  ...(server === null ? {} : { server: await server.describe() }),
  commit: commitOf(root),
  version: JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version,
  node: process.version,
  machine: { cpus: cpus().length, model: cpus()[0]?.model ?? 'unknown', memoryGb: Math.round(totalmem() / 2 ** 30) },
}
await server?.stop()

if (values.json) console.log(JSON.stringify(report))
else {
  const line = (name, { median, min, max, extra = {} }) => {
    const more = Object.entries(extra).map(([key, value]) => `, ${key} ${value.toFixed(1)}`)
    return `${name}: median ${median.toFixed(1)} ${report.unit} (min ${min.toFixed(1)}, max ${max.toFixed(1)}${more.join('')})`
  }
  if (report.ours !== undefined) console.log(line('ours', report.ours))
  if (peer !== null) console.log(line(`${peer.name} ${peer.version}`, report.peer))
  if (report.ratio !== undefined) console.log(`ratio: ${report.ratio.toFixed(2)}`)
  if (report.interval !== undefined) console.log(`95 % interval: ${intervalText(report.interval)}`)
}
