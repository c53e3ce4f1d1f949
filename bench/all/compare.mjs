// Runs the rows of the plan on this build and another, at their --quick sizes and without peers. It writes no file.
//   npm run bench -- --compare DIR [--rows PATTERN] [--rounds N] [--runs N]
import { fileURLToPath } from 'node:url'
import { checkAgainst, parse, patternOf, roundsOf, usage } from '../options.mjs'
import { intervalText } from '../summary.mjs'
import { argumentsOf, PLAN } from './plan.mjs'
import { runRow } from './row.mjs'

const ROUND_SECONDS = 300

const root = fileURLToPath(new URL('../..', import.meta.url))
const values = parse(
  Object.fromEntries(['compare', 'rows', 'rounds', 'runs'].map((name) => [name, { type: 'string' }])),
)
checkAgainst({ against: values.compare })
const rounds = roundsOf(values)
const pattern = patternOf(values.rows)

/** Rows that differ from another row only in their peer. */
const isDuplicate = ({ id, isAgainst }) => isAgainst || /\/(bee-queue|plainjob)$/.test(id)
const possible = PLAN.filter((row) => !isDuplicate(row))
const rows = possible.filter(({ id }) => pattern.test(id))
if (rows.length === 0) usage(`--rows matches none of ${possible.map(({ id }) => id).join(', ')}`)

function commandOf(row) {
  const sizes = argumentsOf({ ...row, options: row.options.replace(/--peer \S+/, '') }, 'quick')
  const comparison = ['--against', values.compare, '--rounds', String(rounds), '--runs', values.runs ?? '1']
  return ['--store', row.store, '--scenario', row.scenario, ...sizes, ...comparison]
}

function resultOf({ ratio, interval }) {
  // A figure of zero or below has no ratio.
  if (!interval.every(Number.isFinite)) return 'no ratio'
  const finding = interval[1] < 1 ? '  SLOWER' : interval[0] > 1 ? '  faster' : ''
  return `${ratio.toFixed(2)} (${intervalText(interval)})${finding}`
}

const stopping = new AbortController()
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => stopping.abort())
const limits = { limitSeconds: ROUND_SECONDS * rounds, parentFolder: root, signal: stopping.signal }
const suspects = []
for (const row of rows) {
  const startedAt = process.uptime()
  const { report, error, log } = await runRow(commandOf(row), limits)
  if (stopping.signal.aborted) usage('stopped')
  const result = report === undefined ? `FAILED: ${error}\n${log}` : resultOf(report)
  console.log(`${row.id.padEnd(28)} ${(process.uptime() - startedAt).toFixed(0).padStart(4)} s  ${result}`)
  if (/FAILED|SLOWER/.test(result)) suspects.push(row.id)
}
if (suspects.length > 0) console.log(`to confirm, rerun with --rounds ${rounds * 2} --rows '^(${suspects.join('|')})$'`)
process.exitCode = suspects.length === 0 ? 0 : 1
