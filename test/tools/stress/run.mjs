// Runs the stress matrix, and prints a Markdown table. All servers are private, and listen on loopback.
//
//   npm run stress -- [--seed N] [STORE | CASE ...]   such as `postgres` or `redis-100`
//   npm run stress -- --jobs N CASE ...               runs these cases with another number of jobs
//   npm run stress -- --planted [BUG ...]             checks that each rule reports its planted bugs
import { fork } from 'node:child_process'
import { rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import '../../../scripts/certificates.mjs'
import { COLLECT_LESS } from '../../support/tuning.mjs'
import { describe } from './checker.mjs'
import { CASES } from './matrix.mjs'
import { BUGS, buildWithBug, PLANTED_FOLDER } from './planted.mjs'
import { PROGRESS_RULES } from './progress-checker.mjs'

const HOUR_MS = 3_600_000
/** A case often leaves a core idle, for example while it waits for leases to expire. */
const CASES_AT_ONCE = 3
const LARGE_FLEET = 100
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { jobs: { type: 'string' }, planted: { type: 'boolean' }, seed: { type: 'string', default: '1' } },
})
const { planted, seed } = values
const size = values.jobs === undefined ? {} : { jobs: Number(values.jobs) }

/** The process of each case exits with this one. */
function fail(message) {
  console.error(message)
  process.exit(1)
}

const isSelected = (...own) => names.length === 0 || own.some((name) => names.includes(name))
/** A large fleet needs about 8 GB of memory. The progress phase of a fleet needs CPU time to spare. */
const runsAlone = ({ workers, checksProgress }) => workers >= LARGE_FLEET || (checksProgress && workers > 1)
const printRow = (...cells) => console.log(`| ${cells.map((cell) => cell.toLocaleString('en')).join(' | ')} |`)

function runCase(each, options) {
  const args = [JSON.stringify([each, options])]
  const child = fork(new URL('case-process.mjs', import.meta.url), args, { execArgv: COLLECT_LESS })
  child.once('exit', (code, signal) => {
    if (code !== 0) fail(`The case with ${each.workers} workers on ${each.store} exited with ${signal ?? code}.`)
  })
  return new Promise((resolve) => child.once('message', resolve))
}

async function runMatrix() {
  const entry = new URL('../../../dist/src/index.js', import.meta.url).href
  printRow(
    'Store',
    'Workers',
    'Delay in ms',
    'Completed jobs',
    'Kills',
    'Freezes',
    'Repeated runs',
    'Seconds',
    'Violations',
  )
  console.log('| --- | --: | --: | --: | --: | --: | --: | --: | --- |')
  const results = []
  async function runEach(pending) {
    for (let each = pending.shift(); each !== undefined; each = pending.shift()) {
      const { broken, completed, kills, freezes, reruns, seconds } = await runCase(each, { entry, seed })
      printRow(
        each.store,
        each.workers,
        each.delayMs,
        completed,
        kills,
        freezes,
        reruns,
        seconds,
        describe(broken) || 'none',
      )
      results.push(broken.length === 0)
    }
  }
  const runTogether = (pending) => Promise.all(Array.from({ length: CASES_AT_ONCE }, () => runEach(pending)))
  const cases = CASES.filter(({ name, store }) => isSelected(name, store)).map((each) => ({ ...each, ...size }))
  await runEach(cases.filter(runsAlone).sort((one, other) => other.workers - one.workers))
  // Long cases start first, so that none runs alone at the end.
  const others = cases.filter((each) => !runsAlone(each))
  others.sort((one, other) => other.jobs - one.jobs || other.workers - one.workers)
  await runTogether(others.filter(({ checksProgress }) => checksProgress))
  await runTogether(others.filter(({ checksProgress }) => !checksProgress))
  return results
}

async function runPlanted() {
  process.once('exit', () => rmSync(PLANTED_FOLDER, { recursive: true, force: true }))
  const results = []
  for (const bug of Object.keys(BUGS).filter((name) => isSelected(name))) {
    const [expected] = bug.split('-')
    const checksProgress = PROGRESS_RULES.some(({ name }) => name === expected)
    const awaitsMaintenance = expected === 'maintenance'
    const each = { store: 'redis', workers: 1, jobs: 10_000, checksProgress, awaitsMaintenance }
    const { broken } = await runCase(each, { entry: buildWithBug(bug), seed })
    const isCaught = broken.some(({ rule }) => rule === expected)
    console.log(`${isCaught ? 'caught' : 'SURVIVED'}  ${bug}  ${describe(broken)}`)
    results.push(isCaught)
  }
  return results
}

const known = new Set(planted ? Object.keys(BUGS) : CASES.flatMap(({ store, name }) => [store, name]))
for (const name of names) if (!known.has(name)) fail(`Unknown name '${name}'. Choose from: ${[...known].join(', ')}.`)
if ('jobs' in size && planted) fail('--jobs does not apply to --planted. Remove one of the two options.')
if ('jobs' in size && !(Number.isSafeInteger(size.jobs) && size.jobs >= 10_000))
  fail('--jobs must be a whole number of at least 10000.')
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => fail('The stress run was interrupted.'))
setTimeout(() => fail('The stress run did not finish within an hour. Run one store at a time.'), HOUR_MS).unref()
process.env.HOLDFAST_LOG ??= 'silent'

console.log(`seed ${seed}`)
const results = await (planted ? runPlanted() : runMatrix())
const failed = results.filter((isOk) => !isOk).length
console.log(`${results.length - failed} passed, ${failed} failed, in ${Math.ceil(process.uptime() / 60)} min`)
process.exitCode = failed > 0 ? 1 : 0
