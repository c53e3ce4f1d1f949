// Runs the rows of the plan, stores each result, and rewrites the published figures. ../README.md lists the options.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse, patternOf, usage } from '../options.mjs'
import { installPeers } from '../setup.mjs'
import { figure, filesOf, RESULT } from './page.mjs'
import { argumentsOf, PLAN } from './plan.mjs'
import { runRow } from './row.mjs'

const ROW_SECONDS = 900

const root = fileURLToPath(new URL('../..', import.meta.url))
const typed = (type, names) => Object.fromEntries(names.map((name) => [name, { type }]))
const values = parse({
  ...typed('boolean', ['all', 'tiny', 'missing', 'page', 'json']),
  ...typed('string', ['rows', 'limit', 'out']),
})
const rowSeconds = Number(values.limit ?? ROW_SECONDS)
const out = values.out ?? root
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

function chosenRows(rows) {
  const pattern = patternOf(values.rows)
  const named = PLAN.filter(({ id }) => pattern.test(id))
  if (named.length === 0) usage(`--rows matches none of ${PLAN.map(({ id }) => id).join(', ')}`)
  return named.filter(({ id }) => !values.missing || !(id in rows))
}

async function measure(row, signal) {
  const args = argumentsOf(row, values.tiny)
  const startedAt = process.uptime()
  const outcome = await runRow(args, { limitSeconds: rowSeconds, parentFolder: root, signal })
  return { args, seconds: Number((process.uptime() - startedAt).toFixed(1)), ...outcome }
}

function lineOf({ report, error }) {
  if (report === undefined) return `FAILED: ${error}`
  const comparison = report.peer === undefined ? '' : `, ${figure(report.ratio)} × ${report.peer.name}`
  return `${figure(report.ours.median)} ${report.unit}${comparison}`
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
    console.error(`${outcome.seconds} s  ${lineOf(outcome)}${log ? `\n${log}` : ''}`)
    if (outcome.report === undefined) failed.push(row.id)
    else rows[row.id] = outcome
    const lines = Object.entries(rows).map(([id, each]) => `"${id}":${JSON.stringify(each)}`)
    write(RESULT, `{"rows":{\n${lines.join(',\n')}\n}}\n`)
  }
  return failed
}

const rows = storedRows()
const failed = values.page ? [] : await measureAll(rows)
for (const [path, text] of Object.entries(filesOf(rows, root))) write(path, text)

if (failed.length > 0) console.error(`some rows failed; rerun them with --rows '^(${failed.join('|')})$'`)
if (values.json) console.log(JSON.stringify({ seconds: Math.round(process.uptime()), failed, rows }))
process.exitCode = failed.length === 0 ? 0 : 1
