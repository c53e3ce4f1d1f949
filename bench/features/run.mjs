// Measures the CPU time of each feature in plain jobs, and prints a Markdown table. ../README.md lists the options.
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { commitOf } from '../checkout.mjs'
import { startProcess } from '../command-process.mjs'
import { parse, patternOf, SERVERS, usage } from '../options.mjs'
import { quantile } from '../summary.mjs'
import { SCENES } from './scenes.mjs'

const SIDE = new URL('./side.mjs', import.meta.url)
const STORE_NAMES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite' }
/** V8 is still compiling before this many jobs. */
const WARM_UP_JOBS = 10_000
const WARM_UP_ITEMS = 100
const PLAIN_JOBS = 3_000
/** The speed of a machine drifts, so plain jobs are measured again after this many scenes. */
const SCENES_PER_PLAIN = 10

const root = fileURLToPath(new URL('../..', import.meta.url))
const text = (value) => ({ type: 'string', default: value })
const values = parse({
  store: text(Object.keys(STORE_NAMES).join()),
  sizes: text('100,500'),
  rows: text(''),
  against: { type: 'string' },
  cold: { type: 'boolean', default: false },
})
const stores = values.store.split(',')
const sizes = values.sizes.split(',').map(Number)
const pattern = patternOf(values.rows)
const rows = SCENES.map(([name, through], index) => ({ name, through, index, cells: [] })).filter(({ name, through }) =>
  pattern.test(`${name} ${through}`),
)
const checkouts = values.against === undefined ? [root] : [root, resolve(values.against)]
if (!stores.every((store) => Object.hasOwn(STORE_NAMES, store))) usage('--store must list redis, postgres or sqlite')
if (!sizes.every((size) => Number.isInteger(size) && size > 0)) usage('--sizes must list whole numbers above 0')
if (rows.length === 0) usage('--rows matches no feature')

// Exit on a signal, so that the exit handlers remove the servers and the folders.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
const folders = []
process.once('exit', () => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
})

async function openSide(store, checkout) {
  const folder = mkdtempSync(join(root, '.bench-'))
  folders.push(folder)
  const settings = { folder, fsync: store === 'redis' ? 'everysec' : undefined, rewritesLog: false }
  const server = await (await SERVERS[store]?.({}))?.open(settings)
  const url = server?.url ?? `sqlite:${join(folder, 'jobs.db')}`
  const child = startProcess(SIDE, { side: checkout, checkout, url })
  let sceneCount = 0
  return {
    /** Returns the CPU time per item in milliseconds. */
    async measure(index, count) {
      sceneCount += 1
      await child.call('prepare', { index, count, namespace: `scene${sceneCount}` })
      const serverCosts = await server?.watch()
      const { cpu } = await child.call('run')
      const serverCpu = (await serverCosts?.(count))?.serverCpu ?? 0
      await child.call('finish')
      return (cpu / count + serverCpu) / 1_000
    },
    stop: () => child.stop().then(() => server?.stop()),
  }
}

const cellOf = ([ours, theirs]) => (theirs === undefined ? ours : `${ours} (${theirs})`)

/** Adds the store's cells to the rows, and returns its cell for a plain job. */
async function measureStore(store) {
  const sides = []
  for (const checkout of checkouts) sides.push(await openSide(store, checkout))
  async function measure(index, count) {
    const costs = []
    for (const side of sides) costs.push(await side.measure(index, count))
    return costs
  }
  if (!values.cold) await measure(undefined, WARM_UP_JOBS)
  const [plainCosts, measured] = [[], []]
  for (const [position, row] of rows.entries()) {
    console.error(`${Math.round(process.uptime())} s  ${store}: ${row.name}, ${row.through}`)
    if (position % SCENES_PER_PLAIN === 0)
      plainCosts.push(await measure(undefined, values.cold ? sizes[0] : PLAIN_JOBS))
    // Every command is a new process, which nothing can warm up.
    if (!values.cold && row.through !== 'CLI') await measure(row.index, WARM_UP_ITEMS)
    for (const size of sizes) measured.push({ row, costs: await measure(row.index, size) })
  }
  for (const side of sides) await side.stop()
  const medianOf = (side) =>
    quantile(
      plainCosts.map((costs) => costs[side]),
      0.5,
    )
  const plainMs = sides.map((_, side) => medianOf(side))
  for (const { row, costs } of measured)
    row.cells.push(cellOf(costs.map((ms, side) => (ms / plainMs[side]).toFixed(1))))
  return `${cellOf(plainMs.map((ms) => ms.toFixed(2)))} ms on ${STORE_NAMES[store]}`
}

const plainCells = []
for (const store of stores) plainCells.push(await measureStore(store))

const columns = stores.flatMap((store) => sizes.map((size) => `${STORE_NAMES[store]}, ${size.toLocaleString('en')}`))
const printLine = (cells) => console.log(`| ${cells.join(' | ')} |`)
printLine(['Cost in plain jobs', 'Through', ...columns])
console.log(`|---|---|${'--:|'.repeat(columns.length)}`)
for (const { name, through, cells } of rows) printLine([name, through, ...cells])
console.log(`\nA plain job takes ${plainCells.join(', ')}.`)
const machine = `${cpus().length} cores (${cpus()[0]?.model})`
console.log(`Measured on ${machine}, commit ${cellOf(checkouts.map(commitOf))}, Node ${process.versions.node}.`)
