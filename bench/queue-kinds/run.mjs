// Prints a Markdown table with the throughput of each kind of queue across a network. bench/README.md has the options.
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { commitOf } from '../checkout.mjs'
import { needsNewerNode, runOnNewerNode } from '../node.mjs'
import { parse, SERVERS, usage } from '../options.mjs'
import { installPeers, peerVersion } from '../setup.mjs'
import { Drain } from './drain.mjs'
import { SIDES } from './sides.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const values = parse({
  side: { type: 'string' },
  kind: { type: 'string' },
  rtt: { type: 'string', default: '2,10' },
  workers: { type: 'string', default: '4,32' },
  seconds: { type: 'string', default: '2' },
})

function namesOf(option, known) {
  const names = values[option]?.split(',') ?? known
  if (names.every((name) => known.includes(name))) return names
  return usage(`--${option} must be a comma-separated list of ${[...new Set(known)].join(', ')}`)
}

function numbersOf(option, min) {
  const texts = values[option].split(',')
  if (texts.every((text) => /^\d+$/.test(text) && Number(text) >= min)) return texts.map(Number).sort((a, b) => a - b)
  return usage(`--${option} must be a comma-separated list of whole numbers from ${min}`)
}

const kindsOf = (side) => Object.keys(SIDES[side].kinds)
const sides = namesOf('side', Object.keys(SIDES))
const wantedKinds = namesOf('kind', sides.flatMap(kindsOf))
const [rtts, sizes] = [numbersOf('rtt', 0), numbersOf('workers', 1)]
if (!/^[1-9]\d*$/.test(values.seconds)) usage('--seconds must be a whole number above 0')
const periodMs = values.seconds * 1_000

// Every side runs on the Node version of the peers, so that a filter does not change the figures.
if (needsNewerNode({ peer: 'graphile-worker' })) await runOnNewerNode()
installPeers()
process.env.HOLDFAST_LOG ??= 'error'
// Exit on a signal, so that the exit handlers remove the server and its folder.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))

async function openServer(store) {
  const folder = mkdtempSync(join(root, '.bench-'))
  // The pools of the peers are up to twice as large as Holdfast's. On Redis, filling would start a log rewrite.
  const settings = { postgres: { processes: 2 * sizes.at(-1) }, redis: { fsync: 'everysec', rewritesLog: false } }
  try {
    return await (await SERVERS[store]({})).open({ folder, ...settings[store] })
  } finally {
    // This handler must run after the one that stops the server.
    process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  }
}

const printRow = (...cells) => console.log(`| ${cells.join(' | ')} |`)
const cellOf = ({ throughput, cpu }) => `${Math.round(throughput).toLocaleString('en')} (${Math.round(100 * cpu)} %)`
const columns = sizes.flatMap((workers) => rtts.map((rtt) => `${workers} workers, ${rtt} ms`))
const versions = new Set([`commit ${commitOf(root)}`, `Node ${process.versions.node}`])

printRow('Jobs/s (CPU use)', 'Queue', ...columns)
console.log(`|---|---|${'--:|'.repeat(columns.length)}`)
for (const side of sides) {
  const { label, store } = SIDES[side]
  const kinds = kindsOf(side).filter((kind) => wantedKinds.includes(kind))
  if (kinds.length === 0) continue
  const server = await openServer(store)
  const drain = new Drain(side, server)
  // Without this discarded run, the first kind would pay for compiling the library, and flatter the other kinds.
  await drain.measure({ kind: kinds[0], workers: sizes.at(-1), rtts: [0], warmUpMs: periodMs, periodMs })
  for (const kind of kinds) {
    const cells = []
    for (const workers of sizes)
      cells.push(...(await drain.measure({ kind, workers, rtts, warmUpMs: 0.75 * periodMs, periodMs })))
    printRow(label, kind, ...cells.map(cellOf))
  }
  const { postgres, redis } = await server.describe()
  versions.add(store === 'redis' ? `Redis ${redis}` : `PostgreSQL ${postgres.split(' ')[0]}`)
  if (side !== store) versions.add(`${label} ${peerVersion(side)}`)
  await drain.stop()
  await server.stop()
}
console.log(`\nMeasured on ${cpus().length} cores (${cpus()[0].model}),\n${[...versions].join(', ')}.`)
