/**
 * Plants each bug of catalog.mjs in a copy of the build and checks that its test fails. Exits with 1 if a bug survives.
 *
 * Usage, after a build: node test/mutants/run.mjs [--after-suites] [GUARD ...]
 *
 * Without names it runs all mutants, or about 12 if HOLDFAST_SLICE is set. The same tests must also pass on an
 * unchanged copy. Pass --after-suites if they have just passed on the build: then one test file checks the copy.
 */
import { spawn } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import '../../scripts/certificates.mjs'
import { someOf } from '../../scripts/slice.mjs'
import { MUTANTS } from './catalog.mjs'
import { copyBuild, findProblems, plant, root } from './plant.mjs'

const MUTANTS_PER_SLICE = 12
const CONCURRENCY = 4
/** Fixed seeds and run counts, so that the randomized tests catch the same bugs in every run. */
const FIXED_SEEDS = {
  HOLDFAST_SLICE: '',
  HOLDFAST_SIM_SEEDS: '500',
  HOLDFAST_SIM_FROM: '1',
  HOLDFAST_SCENARIOS: '150',
  HOLDFAST_SEED: '1',
}
const QUICK_CONTROL = { test: 'test/conformance/memory.test.ts', suite: 'test/conformance/worker/lease.suite.ts' }
const work = join(root, '.mutants')
let runs = 0

/** Runs one test file against a copy of the build, with the bug planted if `run` is a mutant. */
async function runTest(run) {
  runs += 1
  const folder = join(work, String(runs))
  const [dist, report] = [join(folder, 'dist'), join(folder, 'report.json')]
  copyBuild(dist)
  if (run.guard !== undefined) plant(run, dist)
  const options = ['--bail=1', '--maxWorkers=1', '--experimental.fsModuleCache', '--reporter=json']
  const child = spawn(join(root, 'node_modules/.bin/vitest'), ['run', run.test, ...options, `--outputFile=${report}`], {
    cwd: root,
    env: { ...process.env, ...FIXED_SEEDS, HOLDFAST_DIST: dist, HOLDFAST_SUITE: run.suite ?? '' },
    stdio: 'ignore',
  })
  const status = await new Promise((resolve) => child.on('close', resolve))
  const files = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')).testResults : []
  rmSync(folder, { recursive: true, force: true })
  const tests = files.flatMap(({ assertionResults }) => assertionResults)
  const failed = tests.find((test) => test.status === 'failed')
  return {
    hasPassed: status === 0 && tests.some((test) => test.status === 'passed'),
    failure: failed && `${failed.fullName.slice(0, 120)}: ${failed.failureMessages[0]?.split('\n')[0].slice(0, 120)}`,
    status,
  }
}

/** Prints the result of a mutant, or of a control run without a bug. Returns true if it is the expected result. */
async function check(run) {
  const startedAt = performance.now()
  const { hasPassed, failure, status } = await runTest(run)
  const isControl = run.guard === undefined
  const isExpected = isControl ? hasPassed : failure !== undefined
  const [expected, unexpected] = isControl ? ['passed', 'FAILED'] : ['caught', 'SURVIVED']
  const name = run.guard ?? `unchanged copy, ${run.test} ${run.suite ?? ''}`
  const detail = failure ?? (hasPassed ? '' : `vitest exited with ${status} and reported no failed test`)
  console.log(`${isExpected ? expected : unexpected}  ${name}  (${secondsSince(startedAt)} s)  ${detail}`)
  return isExpected
}

const secondsSince = (time) => ((performance.now() - time) / 1000).toFixed(1)

const { values, positionals: names } = parseArgs({
  options: { 'after-suites': { type: 'boolean' } },
  allowPositionals: true,
})
const unknown = names.filter((name) => !MUTANTS.some(({ guard }) => guard === name))
const problems = [...findProblems(MUTANTS), ...unknown.map((name) => `${name}: no mutant has this name`)]
if (problems.length > 0) {
  console.error(problems.join('\n'))
  process.exit(1)
}

const mutants =
  names.length === 0 ? someOf(MUTANTS, MUTANTS_PER_SLICE) : MUTANTS.filter(({ guard }) => names.includes(guard))
const controls = values['after-suites']
  ? [QUICK_CONTROL]
  : new Map(mutants.map(({ test, suite }) => [`${test} ${suite}`, { test, suite }])).values()
const pending = [...controls, ...mutants]
const unexpected = []
const startedAt = performance.now()
rmSync(work, { recursive: true, force: true })
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (let run = pending.shift(); run !== undefined; run = pending.shift())
      if (!(await check(run))) unexpected.push(run)
  }),
)
const caught = mutants.filter((mutant) => !unexpected.includes(mutant)).length
console.log(`${caught}/${mutants.length} mutants caught in ${secondsSince(startedAt)} s`)
process.exitCode = unexpected.length === 0 ? 0 : 1
