/**
 * Plants each bug of catalog.mjs in a copy of the build. A bug is caught if its named test fails with the bug, and passes
 * without it. Exits with 1 unless every bug is caught.
 *
 * Usage, after a build: node test/tools/mutants/run.mjs [GUARD ...]
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import '../../../scripts/certificates.mjs'
import { MUTANTS } from './catalog.mjs'
import { openRunner } from './named-test.mjs'
import { findMarkers, findProblems, root } from './plant.mjs'

const CONCURRENCY = 3
const work = join(root, '.mutants')
const secondsSince = (time) => ((performance.now() - time) / 1000).toFixed(1)

/** The result of each named test without a bug. Several mutants can name the same test. */
const controls = new Map()

function runControl(runner, mutant) {
  const key = [mutant.file, mutant.store, mutant.test].join()
  if (!controls.has(key)) controls.set(key, runner.run(mutant, { isPlanted: false }))
  return controls.get(key)
}

async function check(runner, mutant) {
  const { outcome, detail, isOnlyTest } = await runner.run(mutant, { isPlanted: true })
  if (outcome !== 'failed') return { result: outcome === 'passed' ? 'SURVIVED' : 'INVALID', detail }
  // A test may fail only because the other tests of its file did not run. The test suites cover a file's only test.
  const control = isOnlyTest ? null : await runControl(runner, mutant)
  if (control === null || control.outcome === 'passed') return { result: 'caught', detail }
  return { result: 'INVALID', detail: `the test also fails without the bug: ${control.detail}` }
}

const names = process.argv.slice(2)
const unknown = names.filter((name) => !MUTANTS.some(({ guard }) => guard === name))
const problems = [...findProblems(MUTANTS), ...unknown.map((name) => `${name}: no mutant has this name`)]
if (problems.length > 0) {
  console.error(problems.join('\n'))
  process.exit(1)
}

// The catalog names tests that catch each bug with the committed seeds.
for (const name of ['SEED', 'FIRST_SEED', 'SEEDS', 'SEED_PERCENT', 'TEST_SET']) delete process.env[`HOLDFAST_${name}`]

const mutants = MUTANTS.filter(({ guard }) => names.length === 0 || names.includes(guard))
const pending = [...mutants]
const startedAt = performance.now()
const markers = findMarkers()
const runners = []
while (runners.length < Math.min(CONCURRENCY, mutants.length))
  runners.push(await openRunner(join(work, String(runners.length)), markers))
let caught = 0
await Promise.all(
  runners.map(async (runner) => {
    for (let mutant = pending.shift(); mutant !== undefined; mutant = pending.shift()) {
      const checkedAt = performance.now()
      const { result, detail } = await check(runner, mutant)
      if (result === 'caught') caught += 1
      console.log(`${result}  ${mutant.guard}  (${secondsSince(checkedAt)} s)  ${detail}`)
    }
    await runner.close()
  }),
)
rmSync(work, { recursive: true, force: true })
console.log(`${caught}/${mutants.length} planted bugs caught in ${secondsSince(startedAt)} s`)
// Vitest sets the exit code when a test fails, which is the expected result here.
process.exit(caught === mutants.length ? 0 : 1)
