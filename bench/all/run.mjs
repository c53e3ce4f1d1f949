// Runs the rows of the plan and stores each result. Then writes docs/performance.md, its plots, and the figures in the
// README and the sizing guide.
//   npm run bench -- --all [--quick] [--against DIR] [--json]
//   npm run bench -- --all --rows 'redis/process'      reruns the matching rows and keeps the others
//   npm run bench -- --all --missing                   runs the rows that have no result yet
//   npm run bench -- --all --page                      writes the pages without measuring
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { checkAgainst, parse, patternOf, usage } from '../options.mjs'
import { installPeers } from '../setup.mjs'
import { BOUNDS } from './bounds.mjs'
import { figure, isBelowTarget } from './figure.mjs'
import { filesOf, RESULT } from './page.mjs'
import { argumentsOf, PLAN } from './plan.mjs'
import { runRow } from './row.mjs'

const ROW_SECONDS = { full: 900, quick: 90, tiny: 120 }
/** A quick run ends within a quarter of an hour on any machine. */
const QUICK_SECONDS = 880

const root = fileURLToPath(new URL('../..', import.meta.url))
const typed = (type, names) => Object.fromEntries(names.map((name) => [name, { type }]))
const values = parse({
  ...typed('boolean', ['all', 'quick', 'tiny', 'missing', 'page', 'json']),
  ...typed('string', ['rows', 'against', 'limit', 'out']),
})
const size = ['tiny', 'quick'].find((name) => values[name]) ?? 'full'
const rowSeconds = Number(values.limit ?? ROW_SECONDS[size])
const out = values.out ?? root
checkAgainst(values)
if (!(rowSeconds > 0 && rowSeconds <= 86_400)) usage('--limit must be above 0 and at most 86400 (seconds per row)')
if (values.tiny && values.out === undefined)
  usage('--tiny needs --out DIR, so that its figures do not replace real results')

function write(path, text) {
  const file = join(out, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.new`, text)
  renameSync(`${file}.new`, file)
}

function storedRows() {
  const file = join(out, RESULT)
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')).rows
  return values.page ? usage(`--page needs ${file}, which --all writes`) : {}
}

/** Rows with a target run first, in case time runs out. */
function chosenRows(rows) {
  const pattern = patternOf(values.rows)
  const possible = PLAN.filter(({ isAgainst }) => !isAgainst || values.against !== undefined)
  const named = possible.filter(({ id }) => pattern.test(id))
  if (named.length === 0) usage(`--rows matches none of ${possible.map(({ id }) => id).join(', ')}`)
  const rank = ({ target }) => (Object.keys(target).length > 0 ? 0 : 1)
  return named.filter(({ id }) => !values.missing || rows[id]?.report === undefined).sort((a, b) => rank(a) - rank(b))
}

async function measure(row, signal) {
  const args = argumentsOf(row, size)
  const startedAt = process.uptime()
  const limitSeconds = Math.min(rowSeconds, size === 'quick' ? Math.floor(QUICK_SECONDS - startedAt) : Infinity)
  if (limitSeconds <= 0) return { args, seconds: 0, error: 'the 15-minute limit of --quick was reached' }
  const against = row.isAgainst ? ['--against', values.against] : []
  const command = ['--store', row.store, '--scenario', row.scenario, ...args, ...against]
  const outcome = await runRow(command, { limitSeconds, parentFolder: root, signal })
  return { args, seconds: Number((process.uptime() - startedAt).toFixed(1)), ...outcome }
}

function lineOf(row, { report, error }) {
  if (report === undefined) return `FAILED: ${error}`
  const comparison = report.peer === undefined ? '' : `, ${figure(report.ratio)} × ${report.peer.name}`
  return `${figure(report.ours.median)} ${report.unit}${comparison}${isBelowTarget(row, report) ? ', below its target' : ''}`
}

/** Returns the names of the rows that failed. */
async function measureAll(rows) {
  const chosen = chosenRows(rows)
  if (chosen.some(({ options }) => options.includes('--peer'))) installPeers()
  const stopping = new AbortController()
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => stopping.abort())
  const failed = []
  for (const [index, row] of chosen.entries()) {
    process.stderr.write(`${index + 1}/${chosen.length} at ${Math.round(process.uptime())} s  ${row.id}  `)
    const { log, ...outcome } = await measure(row, stopping.signal)
    if (stopping.signal.aborted) usage('stopped; finished rows are stored, and --missing runs the rest')
    console.error(`${outcome.seconds} s  ${lineOf(row, outcome)}${log ? `\n${log}` : ''}`)
    if (outcome.report === undefined) failed.push(row.id)
    // A row that fails on a rerun keeps its previous figure.
    if (outcome.report !== undefined || rows[row.id]?.report === undefined) rows[row.id] = outcome
    const lines = Object.entries(rows).map(([id, each]) => `"${id}":${JSON.stringify(each)}`)
    write(RESULT, `{"rows":{\n${lines.join(',\n')}\n}}\n`)
  }
  return failed
}

const rows = values.page || values.missing || values.rows !== undefined ? storedRows() : {}
const failed = values.page ? [] : await measureAll(rows)
for (const [path, text] of Object.entries(filesOf(rows, root))) write(path, text)

const below = PLAN.filter((row) => isBelowTarget(row, rows[row.id]?.report)).map(({ id }) => id)
const unexplained = below.filter((id) => BOUNDS[id] === undefined)
if (unexplained.length > 0) {
  console.error(`below their targets, with no explanation in bench/all/bounds.mjs: ${unexplained.join(', ')}`)
}
if (failed.length > 0) console.error(`some rows failed; rerun them with --rows '^(${failed.join('|')})$'`)
if (values.json) console.log(JSON.stringify({ seconds: Math.round(process.uptime()), failed, below, rows }))
process.exitCode = failed.length === 0 ? 0 : 1
