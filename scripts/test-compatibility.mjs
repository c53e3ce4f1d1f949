// Checks the current dist/ against the previous release: no undeprecated public name has vanished, and the programs of
// its manual, its examples and its type tests still work. It does not build.
// The last line contains `N passed, N failed`.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { runnerImport } from 'vite'
import { PREVIOUS } from '../test/released/releases.mjs'
import { BREAKS, UPGRADES } from '../test/tools/compatibility/breaks.mjs'
import { applyUpgrades, assemble, compileTypeTests, runPrograms } from '../test/tools/compatibility/programs.mjs'
import { surfaceOf } from '../test/tools/compatibility/surface.mjs'
import { judge } from '../test/tools/compatibility/verdict.mjs'

const root = dirname(import.meta.dirname)
const startedAt = performance.now()
const load = async (path) => (await runnerImport(join(root, path), { logLevel: 'error' })).module
const { buildRelease } = await load('test/released/build.ts')
const { anchorsOf } = await load('test/support/docs/links.ts')

console.log(`> public names of ${PREVIOUS.version}`)
const promised = await surfaceOf(dirname(await buildRelease(PREVIOUS.commit)))
const current = await surfaceOf(root)
const names = [...promised].flatMap(([name, { isDeprecated }]) => (isDeprecated ? [] : name))
const vanished = names.filter((name) => !current.has(name)).map((name) => ({ name: `vanished: ${name}` }))
console.log(`  ${names.length - vanished.length} of ${names.length} undeprecated names remain`)

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'holdfast-compatibility-')))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
assemble(PREVIOUS.commit, folder)
const steps = anchorsOf(join(root, 'docs/reference/upgrading.md'))
const upgradeErrors = applyUpgrades(folder, UPGRADES, steps)

console.log(`> type tests of ${PREVIOUS.version}`)
const typeErrors = compileTypeTests(folder)

console.log(`> manual and examples of ${PREVIOUS.version}`)
// Test files run in parallel, and cannot install the servers themselves.
process.env.HOLDFAST_TEST_SERVICES = execFileSync(process.execPath, [join(root, 'scripts/find-services.mjs'), 'all'])
const { tests, errors } = await runPrograms(folder)
const failedTests = tests.filter(({ state }) => state !== 'passed')

const differences = [...vanished, ...typeErrors, ...failedTests]
const failures = [...upgradeErrors, ...errors, ...judge(differences, BREAKS, steps)]
for (const [name, step] of Object.entries(BREAKS)) console.log(`- intended break (#${step}): ${name}`)
for (const { step, files } of UPGRADES) console.log(`- upgraded (#${step}): ${files.join(', ')}`)
for (const failure of failures) console.log(`! ${failure}`)
const seconds = Math.round((performance.now() - startedAt) / 1000)
console.log(`${Math.floor(seconds / 60)} min ${seconds % 60} s`)
console.log(`${tests.length - failedTests.length} passed, ${failures.length} failed`)
process.exitCode = failures.length > 0 ? 1 : 0
