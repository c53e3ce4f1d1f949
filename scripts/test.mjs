// Builds the project and runs the tests of one command. The last line contains `N passed, N failed`. Each step outside
// Vitest counts as one test, so a broken build shows up in that count. test/projects.ts defines the sets.
//
//   (no flag)  lint, type checks and the set `core`, with a tenth of the seeds
//   --stores   the sets `conformance`, `stores` and `processes`, with a tenth of the seeds and one store per chaos file
//   --all      with --stores: every set, so every suite on every store, with a tenth of the seeds
//   --release  every set with all seeds, the planted bugs, the network faults and the compatibility gate
//   --part=X   with --release: one of RELEASE_PARTS
//   --explore  all randomised tests, from a random seed
//
// On macOS and Windows, the summary names the tests that the system cannot run.
// Other arguments are passed to Vitest and select from all tests. Only these tests then run, with all their seeds.
import { execFile, spawnSync } from 'node:child_process'
import { createHash, randomInt } from 'node:crypto'
import { realpathSync } from 'node:fs'
import { availableParallelism, constants, setPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findMissingSupport } from '../test/tools/network/hosts/sandbox.mjs'
import { createMemoryFolder } from './memory-folder.mjs'
import { printSlowestFiles, rerunStartupFailures, runVitest } from './test-vitest.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
// On Windows, the files in node_modules/.bin need a shell.
const BIOME = join(root, 'node_modules/@biomejs/biome/bin/biome')
const TSC = join(root, 'node_modules/typescript/bin/tsc')
const IS_LINUX = process.platform === 'linux'
const CORES = availableParallelism()
/** How many files of a set run at once. A stage runs more files than there are cores, because tests also wait. */
const FILES_AT_ONCE = {
  core: CORES + 1,
  conformance: CORES + 1,
  'other-stores': CORES + 1,
  stores: Math.ceil(CORES / 2),
  processes: CORES,
  release: CORES,
  sentry: CORES + 1,
}
/** The conformance suites use short leases in real time, so they never run beside the process-heavy files. */
const STORE_STAGES = [['conformance'], ['stores', 'processes']]
const NETWORK = 'test/tools/network/run.mjs'
/** Keep each part below an hour on two cores. Its `scripts` need Linux, and run after its stages. */
const RELEASE_PARTS = {
  conformance: { stages: [['core'], ['conformance']], hasChecks: true },
  processes: { stages: [['stores', 'processes']] },
  'other-stores': { stages: [['other-stores']] },
  slow: { stages: [['release']] },
  sentry: { stages: [['sentry']] },
  planted: { scripts: [['test/tools/mutants/run.mjs']] },
  network: { scripts: [[NETWORK], [NETWORK, '--planted']] },
  python: { scripts: [['scripts/test-python.mjs']] },
  compatibility: { scripts: [['scripts/test-compatibility.mjs']] },
}
const ofAllParts = (field) => Object.values(RELEASE_PARTS).flatMap((part) => part[field] ?? [])
/** The stages run in order, and the sets of one stage run at the same time. */
const MODES = {
  '--core': { stages: [['core']], seedPercent: 10, hasChecks: true },
  '--stores': { stages: STORE_STAGES, seedPercent: 10, chaosStores: 'fixed' },
  '--all': { stages: ofAllParts('stages').filter(([set]) => set !== 'sentry'), seedPercent: 10 },
  '--release': { stages: ofAllParts('stages'), scripts: ofAllParts('scripts'), hasChecks: true },
  '--explore': { isExploring: true },
}

const startedAt = performance.now()
const args = process.argv.slice(2)
const part = args.findLast((argument) => argument.startsWith('--part='))
const mode = selectMode(args.findLast((argument) => Object.hasOwn(MODES, argument)) ?? '--core', part?.split('=')[1])
const filters = args.filter((argument) => !Object.hasOwn(MODES, argument) && argument !== part)
const isWholeSet = filters.length === 0 && !mode.isExploring
let passed = 0
/** Repeated in the summary, because they are hard to find in a long log. */
const failures = []
const notes = []
/** One line for each skipped test. The tests of a skipped suite or file have the same line. */
const skipped = []

function selectMode(flag, partName) {
  if (partName === undefined) return MODES[flag]
  if (flag === '--release' && Object.hasOwn(RELEASE_PARTS, partName)) return RELEASE_PARTS[partName]
  console.error(`Run "npm run test:release -- --part=NAME" with one of: ${Object.keys(RELEASE_PARTS).join(', ')}.`)
  process.exit(2)
}

function count(name, isOk) {
  if (isOk) passed += 1
  else failures.push(name)
  return isOk
}

function step(name, args) {
  console.log(`> ${name}`)
  const { status, error } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
  if (error) console.error(error.message)
  return count(name, status === 0)
}

/**
 * Starts a step at a low priority, so that it uses the CPU while the tests wait for timers and servers. The
 * returned function waits for the step, prints its output and counts its result.
 */
function startInBackground(name, args) {
  const result = new Promise((resolve) => {
    const { pid } = execFile(
      process.execPath,
      args,
      { cwd: root, maxBuffer: Number.POSITIVE_INFINITY },
      (error, stdout, stderr) => resolve({ isOk: error === null, output: stdout + (error?.message ?? stderr) }),
    )
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL)
  })
  return async () => {
    console.log(`> ${name}`)
    const { isOk, output } = await result
    if (output !== '') console.log(output.trimEnd())
    count(name, isOk)
  }
}

// On Linux, an unavailable server counts as a failure. Elsewhere, each test looks for its own, and may be skipped.
function findServices() {
  console.log('> services for the tests')
  const set = isWholeSet && mode === MODES['--core'] ? 'core' : 'all'
  const { status, stdout } = spawnSync(process.execPath, [join(root, 'scripts', 'find-services.mjs'), set], {
    cwd: root,
    stdio: ['inherit', 'pipe', 'inherit'],
    encoding: 'utf8',
  })
  if (!count('services for the tests', status === 0)) return
  process.env.HOLDFAST_TEST_SERVICES = stdout
  for (const [name, { kind, program, image }] of Object.entries(JSON.parse(stdout)))
    console.log(`  ${name}: ${kind === 'local' ? program : `${program} in a container of ${image}`}`)
}

/**
 * The tests copy PostgreSQL data directories and sync files thousands of times, which is much cheaper in memory. The
 * power cut and full disk tests intercept system calls, so they do not need a disk either.
 */
function keepTemporaryFilesInMemory() {
  const services = Object.values(JSON.parse(process.env.HOLDFAST_TEST_SERVICES ?? '{}'))
  // A container engine may not see this machine's /dev/shm.
  if (tmpdir() !== '/tmp' || services.some(({ kind }) => kind !== 'local')) return
  const folder = createMemoryFolder()
  if (folder !== null) process.env.TMPDIR = folder
}

/** Tests compare paths. The temporary folder is behind a link on macOS, and may have a short name on Windows. */
function resolveTemporaryFolder() {
  const folder = realpathSync.native(tmpdir())
  Object.assign(process.env, { TMPDIR: folder, TEMP: folder })
}

function runScript(command) {
  const missing = command[0] === NETWORK ? findMissingSupport() : IS_LINUX ? null : 'Linux'
  if (missing === null) step(command.join(' '), command)
  else skipped.push(`(needs ${missing}) ${command.join(' ')}`)
}

function selectTests() {
  if (!mode.isExploring) return filters
  process.env.HOLDFAST_FIRST_SEED ||= String(randomInt(2 ** 30))
  const note = `HOLDFAST_FIRST_SEED=${process.env.HOLDFAST_FIRST_SEED} npm run test:explore repeats this run.`
  console.log(`> ${note}`)
  notes.push(note, 'Add a seed that finds a bug to test/failed-seeds.ts, in the commit that fixes the bug.')
  return filters.length === 0 ? ['related', 'test/support/seeds.ts'] : filters
}

async function runSet(set, isAlone) {
  const { seedPercent = 100, chaosStores = 'all' } = mode
  const env = { HOLDFAST_TEST_SET: set, HOLDFAST_SEED_PERCENT: String(seedPercent), HOLDFAST_CHAOS_STORES: chaosStores }
  // Linux can divide the CPU equally between sessions, and each server has its own. Two sets in one session would starve.
  const sharing = isAlone ? { stdio: 'inherit' } : { stdio: ['ignore', 'pipe', 'pipe'], detached: IS_LINUX }
  const options = { cwd: root, env, ...sharing }
  return rerunStartupFailures(await runVitest([`--maxWorkers=${FILES_AT_ONCE[set]}`], options), options)
}

async function runStages() {
  const runs = []
  for (const sets of mode.stages ?? [])
    runs.push(...(await Promise.all(sets.map((set) => runSet(set, sets.length === 1)))))
  return { files: runs.flatMap(({ files }) => files), errors: runs.flatMap(({ errors }) => errors) }
}

function countTests({ files, errors }) {
  const tests = files.flatMap((file) => file.tests)
  failures.push(...errors, ...files.flatMap((file) => file.errors))
  for (const file of files)
    skipped.push(...file.tests.flatMap(({ skip }) => (skip ? `(${skip.reason}) ${file.name}: ${skip.title}` : [])))
  for (const { name, state, cause } of tests.filter(({ skip }) => skip === undefined)) {
    // A filter skips tests on purpose. Otherwise a test that did not run counts as a failure.
    if (isWholeSet || state !== 'skipped') count(`${name}\n    ${cause ?? state}`, state === 'passed')
  }
  if (!tests.some(({ state }) => state === 'passed')) failures.push('no test passed')
  for (const { name, wasRerun } of files)
    if (wasRerun) notes.push(`? rerun, because a server or browser failed to start: ${name}`)
  const names = tests.map(({ name }) => name).sort()
  // Two runs with the same digest ran the same tests.
  const digest = createHash('sha256').update(names.join('\n')).digest('hex').slice(0, 12)
  notes.push(`test list: ${tests.length} tests, digest ${digest}`)
}

const startChecks = () => [
  startInBackground('lint and format', [BIOME, 'check', '.']),
  // The build has checked the rest of the source.
  startInBackground('types of the dashboard page', [TSC, '-p', 'tsconfig.page.json']),
  startInBackground('type tests and examples', [TSC, '-p', 'tsconfig.test.json']),
]

if (step('build', [join(root, 'scripts', 'build.mjs')])) {
  const checks = isWholeSet && mode.hasChecks ? startChecks() : []
  if (IS_LINUX) findServices()
  if (IS_LINUX) keepTemporaryFilesInMemory()
  else resolveTemporaryFolder()
  console.log(`> tests, with temporary files in ${tmpdir()}`)
  const selection = { cwd: root, stdio: 'inherit', env: { HOLDFAST_TEST_SET: 'all' } }
  const run = await (isWholeSet ? runStages() : runVitest(selectTests(), selection))
  if (!isWholeSet || mode.stages !== undefined) countTests(run)
  if (isWholeSet) for (const command of mode.scripts ?? []) runScript(command)
  for (const finish of checks) await finish()
  if (run.files.length > 0) printSlowestFiles(run.files)
}

for (const line of new Set(skipped.toSorted())) console.log(`- skipped ${line}`)
for (const failure of failures) console.log(`! ${failure}`)
for (const note of notes) console.log(note)
const seconds = Math.round((performance.now() - startedAt) / 1000)
console.log(`${Math.floor(seconds / 60)} min ${seconds % 60} s`)
console.log(`${passed} passed, ${failures.length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`)
process.exitCode = failures.length > 0 ? 1 : 0
