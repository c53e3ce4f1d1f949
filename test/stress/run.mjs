// Runs the stress matrix, and prints a Markdown table. All servers are private, and listen on loopback.
//
//   npm run stress -- [--seed N] [STORE | CASE ...]   such as `postgres` or `redis-100`
//   npm run stress -- --planted [RULE ...]            checks that each rule reports its planted bug
import { rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import '../../scripts/certificates.mjs'
import { runCase } from './case.mjs'
import { CASES } from './matrix.mjs'
import { BUGS, buildWithBug, PLANTED_FOLDER } from './planted.mjs'

const HOUR_MS = 3_600_000
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { planted: { type: 'boolean' }, seed: { type: 'string', default: '1' } },
})
const { planted, seed } = values

/** The listeners of the `exit` event stop the servers and the workers. */
function fail(message) {
  console.error(message)
  process.exit(1)
}

const isSelected = (...own) => names.length === 0 || own.some((name) => names.includes(name))
const printRow = (...cells) => console.log(`| ${cells.map((cell) => cell.toLocaleString('en')).join(' | ')} |`)
const describe = (broken) =>
  broken.map(({ rule, violations }) => `${rule} (${violations.length}): ${violations[0]}`).join('; ')

async function runMatrix() {
  const entry = new URL('../../dist/src/index.js', import.meta.url).href
  printRow('Store', 'Workers', 'Completed jobs', 'Kills', 'Freezes', 'Repeated runs', 'Seconds', 'Violations')
  console.log('| --- | --: | --: | --: | --: | --: | --: | --- |')
  const results = []
  for (const each of CASES.filter(({ name, store }) => isSelected(name, store))) {
    const { broken, completed, kills, freezes, reruns, seconds } = await runCase(each, { entry, seed })
    printRow(each.store, each.workers, completed, kills, freezes, reruns, seconds, describe(broken) || 'none')
    results.push(broken.length === 0)
  }
  return results
}

async function runPlanted() {
  process.once('exit', () => rmSync(PLANTED_FOLDER, { recursive: true, force: true }))
  const results = []
  for (const rule of Object.keys(BUGS).filter((name) => isSelected(name))) {
    const { broken } = await runCase({ store: 'redis', workers: 1, jobs: 10_000 }, { entry: buildWithBug(rule), seed })
    const isCaught = broken.some((each) => each.rule === rule)
    console.log(`${isCaught ? 'caught' : 'SURVIVED'}  ${rule}  ${describe(broken)}`)
    results.push(isCaught)
  }
  return results
}

const known = new Set(planted ? Object.keys(BUGS) : CASES.flatMap(({ store, name }) => [store, name]))
for (const name of names) if (!known.has(name)) fail(`Unknown name '${name}'. Choose from: ${[...known].join(', ')}.`)
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => fail('The stress run was interrupted.'))
setTimeout(() => fail('The stress run did not finish within an hour. Run one store at a time.'), HOUR_MS).unref()
process.env.HOLDFAST_LOG ??= 'silent'

console.log(`seed ${seed}`)
const results = await (planted ? runPlanted() : runMatrix())
const failed = results.filter((isOk) => !isOk).length
console.log(`${results.length - failed} passed, ${failed} failed, in ${Math.ceil(process.uptime() / 60)} min`)
process.exitCode = failed > 0 ? 1 : 0
