// Runs the tests of the previous release, unedited, against the current dist/, and checks that no public name has
// vanished. It does not build. The last line contains `N passed, N failed`.
//
//   --skip-unchanged   omits the tests that `npm test` and `npm run test:stores` run unchanged, as CI does
//   --all-stores       adds the other stores, the slow tests and all seeds
//   --shard=K/N        runs every Nth test file, from the Kth. Only the first shard checks the types and the names
//   --static           runs only the type check and the comparison of names
//   --list             prints which run includes each test file, and runs nothing
//
// Other arguments are passed to Vitest. The type check and the comparison of names are then skipped.
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { runnerImport } from 'vite'
import { PREVIOUS } from '../test/released/releases.mjs'
import {
  extractRelease,
  installCurrentBuild,
  restoreMovedModules,
  restoreRenamedExports,
} from '../test/tools/compatibility/checkout.mjs'
import { configureCompiler, configureVitest } from '../test/tools/compatibility/configure.mjs'
import { EXCEPTIONS } from '../test/tools/compatibility/exceptions.mjs'
import { MOVED_MODULES } from '../test/tools/compatibility/moved-modules.mjs'
import { selectTests } from '../test/tools/compatibility/selection.mjs'
import { surfaceOf, vanishedNames } from '../test/tools/compatibility/surface.mjs'
import { TestFiles } from '../test/tools/compatibility/test-files.mjs'
import { checkReasons, gatedResults, judge } from '../test/tools/compatibility/verdict.mjs'
import { createMemoryFolder } from './memory-folder.mjs'
import { printSlowestFiles, rerunStartupFailures, runVitest } from './test-vitest.mjs'

const root = dirname(import.meta.dirname)
const TYPE_CHECK = { file: 'tsconfig.test.json', project: 'types' }

const startedAt = performance.now()
const filters = process.argv.slice(2)
/** Removes an option from the arguments, and returns whether it was there. */
const take = (option) => filters.includes(option) && filters.splice(filters.indexOf(option), 1).length > 0
const skipsUnchanged = take('--skip-unchanged')
const hasAllStores = take('--all-stores')
const isStatic = take('--static')
const isListing = take('--list')
const shardOption = filters.find((filter) => /^--shard=\d+\/\d+$/.test(filter))
const [shard, shards] = take(shardOption) ? shardOption.match(/\d+/g).map(Number) : [1, 1]
if (shard < 1 || shard > shards) throw new Error(`The shard in ${shardOption} must be from 1 to ${shards}.`)
const isWholeRun = filters.length === 0
const hasStaticChecks = isWholeRun && shard === 1
const { version, commit } = PREVIOUS
const load = async (...path) => (await runnerImport(join(...path), { logLevel: 'error' })).module

function createFolder() {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'holdfast-compatibility-')))
  chmodSync(folder, 0o755) // Some servers run under another account.
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Finds the servers once, because test files run in parallel and cannot install packages themselves. */
function findServices() {
  const args = [join(folder, 'scripts/find-services.mjs'), 'all']
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: folder, stdio: ['inherit', 'pipe', 'inherit'] })
  if (status !== 0) throw new Error('Could not find the servers and tools that the tests need.')
  process.env.HOLDFAST_TEST_SERVICES = String(stdout)
  // A container engine may not see this machine's /dev/shm.
  const isLocal = Object.values(JSON.parse(stdout)).every(({ kind }) => kind === 'local')
  if (isLocal && tmpdir() === '/tmp') process.env.TMPDIR = createMemoryFolder() ?? '/tmp'
}

/** Returns the type check as a test file. Each error is a failed test, so that an exception can name it. */
function checkTypes() {
  console.log('> type tests and examples')
  const unselected = releaseFiles.all.filter(
    (file) => file.endsWith('.test.ts') && !selected.some((entry) => entry.file === file),
  )
  configureCompiler(join(folder, TYPE_CHECK.file), unselected)
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '-p', TYPE_CHECK.file, '--pretty', 'false']
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
  process.stdout.write(stdout + stderr)
  const name = `${TYPE_CHECK.file} [${TYPE_CHECK.project}]`
  const tests = [...stdout.matchAll(/^(\S+): error (.*)/gm)].map(([, place, cause]) => ({
    name: `${name}: ${place}`,
    state: 'failed',
    cause,
  }))
  if (tests.length === 0) tests.push({ name: `${name}: compiles`, state: status === 0 ? 'passed' : 'failed' })
  return { ...TYPE_CHECK, name, tests, errors: [] }
}

async function compareNames() {
  console.log('> public names')
  const { buildRelease } = await load(root, 'test/released/build.ts')
  const released = await surfaceOf(dirname(await buildRelease(commit)))
  const vanished = vanishedNames(released, await surfaceOf(folder))
  console.log(`  ${released.length - vanished.length} of ${released.length} names remain`)
  return vanished.map((name) => `vanished: ${name}`)
}

async function runTests() {
  findServices()
  console.log(`> tests, with temporary files in ${tmpdir()}`)
  configureVitest(folder, planned)
  const options = { cwd: folder, stdio: 'inherit', env: { HOLDFAST_SEED_PERCENT: hasAllStores ? '100' : '10' } }
  const { files, errors } = await rerunStartupFailures(await runVitest(filters, options), options)
  printSlowestFiles(files)
  const hasRun = ({ entry, project }) => files.some((result) => result.file === entry && result.project === project)
  if (isWholeRun) errors.push(...planned.filter((entry) => !hasRun(entry)).map(({ file }) => `did not run: ${file}`))
  if (!skipsUnchanged && !files.some(({ tests }) => tests.some(({ state }) => state !== 'skipped')))
    errors.push('no test ran')
  return { files, errors }
}

const folder = createFolder()
extractRelease(commit, folder)
const releaseFiles = new TestFiles(folder)
const { CI_SETS, projectsOf, storesOf } = await load(root, 'test/projects.ts')
const selected = selectTests(
  { files: releaseFiles, projects: (await load(folder, 'test/projects.ts')).projectsOf('all') },
  { files: new TestFiles(root), projects: CI_SETS.flatMap((set) => projectsOf(set)), storesOf },
)
const isPlanned = { changed: true, unchanged: !skipsUnchanged, 'all-stores': hasAllStores }
const ofAllShards = selected.filter(({ run }) => isPlanned[run])
// The suites of one folder and store share a test file, and stay together.
const runOf = ({ project, entry }) => `${project} ${entry}`
const runs = [...new Set(ofAllShards.map(runOf))].sort()
const planned = ofAllShards.filter((test) => runs.indexOf(runOf(test)) % shards === shard - 1)
if (isListing) {
  const lines = selected.map(({ file, project, run }) => `${run.padEnd(10)} ${file} [${project}]\n`)
  await new Promise((resolve) => process.stdout.write(lines.join(''), resolve))
  process.exit(0)
}

if (!existsSync(join(root, 'dist'))) throw new Error('dist/ does not exist. Run "npm run build" first.')
console.log(
  `> release ${version} (${commit}) against the current build: ${planned.length} of ${selected.length} files and suites`,
)
installCurrentBuild(folder)
restoreRenamedExports(folder)
restoreMovedModules(folder, MOVED_MODULES)
// The checkout has its own copy of the build, and these variables would change what the release's tests do.
for (const name of ['HOLDFAST_DIST', 'HOLDFAST_TEST_SET']) delete process.env[name]

const vanished = hasStaticChecks ? await compareNames().catch((error) => [`could not compare the names: ${error}`]) : []
const typeChecks = hasStaticChecks ? [checkTypes()] : []
const { files, errors } = isStatic || planned.length === 0 ? { files: [], errors: [] } : await runTests()
const { passed, excepted, failures } = judge({
  files: [...typeChecks, ...gatedResults(files, planned)],
  selected: [TYPE_CHECK, ...selected],
  exceptions: EXCEPTIONS,
  hasTitleFilter: filters.some((filter) => /^(-t|--testNamePattern)(=|$)/.test(filter)),
})
failures.push(...errors, ...vanished, ...checkReasons(EXCEPTIONS, releaseFiles))

for (const { name, wasRerun } of files)
  if (wasRerun) console.log(`? rerun, because a server or browser failed to start: ${name}`)
for (const line of excepted) console.log(`- fails as listed in exceptions.mjs: ${line}`)
for (const failure of failures) console.log(`! ${failure}`)
if (failures.some((failure) => /Cannot find module.*dist\//.test(failure)))
  console.log('If an internal module has moved, add it to test/tools/compatibility/moved-modules.mjs.')
const seconds = Math.round((performance.now() - startedAt) / 1000)
console.log(`${Math.floor(seconds / 60)} min ${seconds % 60} s`)
console.log(`${passed + (hasStaticChecks && vanished.length === 0 ? 1 : 0)} passed, ${failures.length} failed`)
process.exitCode = failures.length > 0 ? 1 : 0
