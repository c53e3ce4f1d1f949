// Measures the CPU time of each feature in plain jobs, and prints a Markdown table. ../README.md lists the options.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { between } from '../all/page.mjs'
import { commitOf } from '../checkout.mjs'
import { startProcess } from '../command-process.mjs'
import { parse, patternOf, SERVERS, usage } from '../options.mjs'
import { summary } from '../summary.mjs'
import { SCENES } from './scenes.mjs'

const SIDE = new URL('./side.mjs', import.meta.url)
const PAGE = new URL('../../docs/performance.md', import.meta.url)
const COMMAND = 'node bench/features/run.mjs --page'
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
  runs: text('3'),
  against: { type: 'string' },
  cold: { type: 'boolean', default: false },
  page: { type: 'boolean', default: false },
})
const stores = values.store.split(',')
const sizes = values.sizes.split(',').map(Number)
const runs = Number(values.runs)
const pattern = patternOf(values.rows)
const rows = SCENES.map(([name, through], index) => ({ name, through, index, cells: [] })).filter(({ name, through }) =>
  pattern.test(`${name} ${through}`),
)
const checkouts = values.against === undefined ? [root] : [root, resolve(values.against)]
if (!stores.every((store) => Object.hasOwn(STORE_NAMES, store))) usage('--store must list redis, postgres or sqlite')
if (!sizes.every((size) => Number.isInteger(size) && size > 0)) usage('--sizes must list whole numbers above 0')
if (!(Number.isInteger(runs) && runs > 0)) usage('--runs must be a whole number above 0')
if (rows.length === 0) usage('--rows matches no feature')
if (values.page && (values.rows || values.against || values.cold || runs < 3))
  usage('--page needs at least 3 --runs, and cannot be used with --rows, --against or --cold')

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

/** Each run has the cost of every side. */
const mediansOf = (runs) => checkouts.map((_, side) => summary(runs.map((costs) => costs[side])).median)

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
  const plainRuns = []
  const cellRuns = rows.map(() => sizes.map(() => []))
  // A run covers all rows, so that a slow period of the machine affects only one run of each.
  for (let run = 1; run <= runs; run += 1) {
    for (const [position, row] of rows.entries()) {
      console.error(`${Math.round(process.uptime())} s  ${store}, run ${run}: ${row.name}, ${row.through}`)
      if (position % SCENES_PER_PLAIN === 0)
        plainRuns.push(await measure(undefined, values.cold ? sizes[0] : PLAIN_JOBS))
      // Every command is a new process, which nothing can warm up.
      if (run === 1 && !values.cold && row.through !== 'CLI') await measure(row.index, WARM_UP_ITEMS)
      for (const [column, size] of sizes.entries()) cellRuns[position][column].push(await measure(row.index, size))
    }
  }
  for (const side of sides) await side.stop()
  const plainMs = mediansOf(plainRuns)
  const inPlainJobs = (runs) => cellOf(mediansOf(runs).map((ms, side) => (ms / plainMs[side]).toFixed(1)))
  for (const [position, row] of rows.entries()) row.cells.push(...cellRuns[position].map(inPlainJobs))
  return `${cellOf(plainMs.map((ms) => ms.toFixed(2)))} ms on ${STORE_NAMES[store]}`
}

const plainCells = []
for (const store of stores) plainCells.push(await measureStore(store))

const columns = stores.flatMap((store) => sizes.map((size) => `${STORE_NAMES[store]}, ${size.toLocaleString('en')}`))
const lineOf = (cells) => `| ${cells.join(' | ')} |`
const machine = `${cpus().length} cores (${cpus()[0]?.model})`
const table = [
  lineOf(['Cost in plain jobs', 'Through', ...columns]),
  `|---|---|${'--:|'.repeat(columns.length)}`,
  ...rows.map(({ name, through, cells }) => lineOf([name, through, ...cells])),
  '',
  `A plain job takes ${plainCells.join(', ')}.`,
  `Each figure is ${runs === 1 ? 'a single run' : `the median of ${runs} runs`}.`,
  `Measured on ${machine}, commit ${cellOf(checkouts.map(commitOf))}, Node ${process.versions.node}.`,
].join('\n')
console.log(table)
if (values.page) writeFileSync(PAGE, between(PAGE, [table], COMMAND))
