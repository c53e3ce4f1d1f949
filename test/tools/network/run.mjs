// Runs Holdfast on separate hosts whose network drops packets. README.md describes the cases.
import { rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import '../../../scripts/certificates.mjs'
import { root } from '../mutants/plant.mjs'
import { describe } from '../stress/checker.mjs'
import { casesOf } from './cases.mjs'
import { COMPARISONS } from './compare/compare.mjs'
import { runInSandbox } from './hosts/sandbox.mjs'
import { buildWith, PLANTED, PLANTED_FOLDER } from './planted.mjs'
import { printComparison, printLosses, titleOf } from './report.mjs'
import { findMissing } from './requirements.mjs'

const USAGE = `npm run test:network -- [SETUP | CASE ...]    such as 'sentinel', 'late-request' or 'random cluster'
npm run test:network -- --planted [BUG ...]   checks that the cases report each planted bug
npm run test:network -- --compare             measures Sentinel's losses beside BullMQ, and judges nothing

--at-once N   how many cases run together
--build DIR   tests the build of another checkout`
const SEEDS = 3
const REPETITIONS = 3
/** A case often waits for timeouts, but a saturated machine misses the limit for the recovery. */
const CASES_AT_ONCE = availableParallelism() + 1

function readArguments() {
  const options = {
    help: { type: 'boolean', short: 'h' },
    planted: { type: 'boolean' },
    compare: { type: 'boolean' },
    'at-once': { type: 'string', default: String(CASES_AT_ONCE) },
    build: { type: 'string', default: root },
  }
  try {
    return parseArgs({ allowPositionals: true, options })
  } catch (error) {
    return fail(`${error.message}\n\n${USAGE}`)
  }
}

const { values, positionals: names } = readArguments()
if (values.help) {
  console.log(USAGE)
  process.exit(0)
}

function fail(message) {
  console.error(message)
  process.exit(2)
}

function readInteger(name, text, minimum) {
  if (!text) return undefined
  if (!(Number.isSafeInteger(Number(text)) && Number(text) >= minimum))
    fail(`${name} must be a whole number of at least ${minimum}, but is '${text}'.`)
  return Number(text)
}

/** The variables are those of test/support/seeds.ts. */
function readSeeds() {
  const [replayed, first = 1] = ['HOLDFAST_SEED', 'HOLDFAST_FIRST_SEED'].map((name) =>
    readInteger(name, process.env[name], 0),
  )
  const length = readInteger('HOLDFAST_SEEDS', process.env.HOLDFAST_SEEDS, 1) ?? SEEDS
  return replayed === undefined ? Array.from({ length }, (_, index) => first + index) : [replayed]
}

/** If the names are of several kinds, such as setups and cases, a case must match one of each kind. */
function select(cases) {
  const fields = ['setup', 'name', 'bug']
  const known = new Set(fields.flatMap((field) => cases.flatMap((each) => each[field] ?? [])))
  for (const name of names) if (!known.has(name)) fail(`Unknown name '${name}'. Choose from: ${[...known].join(', ')}.`)
  const named = fields.filter((field) => cases.some((each) => names.includes(each[field])))
  const selected = cases.filter((each) => named.every((field) => names.includes(each[field])))
  if (selected.length === 0) fail(`No case matches ${names.join(' ')}.`)
  return selected
}

function listCases() {
  if (values.planted && values.compare) fail('--planted does not apply to --compare. Remove one of the two options.')
  if (values.compare) return Array.from({ length: REPETITIONS }, () => COMPARISONS).flat()
  return values.planted ? PLANTED : casesOf(readSeeds())
}

/** The URL of the main module, by planted bug. */
const entries = new Map([[undefined, pathToFileURL(resolve(values.build, 'dist/src/index.js')).href]])

async function runCase(each) {
  const startedAt = performance.now()
  const { name, setup, seed, bug, rule } = each
  if (!entries.has(bug)) entries.set(bug, buildWith(bug))
  const result = await runInSandbox({ name, setup, seed, entry: entries.get(bug) })
  const isOk = bug ? result.broken.some((broken) => broken.rule === rule) : result.broken.length === 0
  const [passed, failed] = bug ? ['caught  ', 'SURVIVED'] : ['ok    ', 'FAILED']
  const took = `${Math.round((performance.now() - startedAt) / 1_000)} s`
  console.log([isOk ? passed : failed, titleOf(each), took, describe(result.broken) || result.note].join('  ').trim())
  if (!isOk) for (const fault of each.faults ?? []) console.log(`          ${JSON.stringify(fault)}`)
  return { ...each, ...result, isOk }
}

const atOnce = readInteger('--at-once', values['at-once'], 1)
const selected = select(listCases())
// The sandboxes end with this process.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => fail('The network run was interrupted.'))
if (values.planted) process.once('exit', () => rmSync(PLANTED_FOLDER, { recursive: true, force: true }))
const pending = selected.filter((each) => {
  const missing = findMissing(each.setup)
  if (missing !== null) console.log(`- skipped (needs ${missing}) ${titleOf(each)}`)
  return missing === null
})
const skipped = selected.length - pending.length
const results = []
await Promise.all(
  Array.from({ length: atOnce }, async () => {
    while (pending.length > 0) results.push(await runCase(pending.shift()))
  }),
)
if (values.compare) printComparison(results)
else if (!values.planted) printLosses(results)
const failed = results.filter(({ isOk }) => !isOk).length
const minutes = Math.ceil(process.uptime() / 60)
console.log(`${results.length - failed} passed, ${failed} failed, ${skipped} skipped, in ${minutes} min`)
process.exitCode = failed > 0 ? 1 : 0
