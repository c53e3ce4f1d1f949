// Runs the build, lint, type check, test suites and planted bugs. The last line contains `N passed, N failed`.
// Each step outside vitest counts as one test, so a broken build shows up in that count.
//
// Slow tests (seeds, random faults, planted bugs) are split into slices, and the commit id selects one slice.
// A test that fails in the full run and passes when rerun alone is reported as flaky.
//
//   --all    runs every slice, keeps temporary files on disk, and fails on flaky tests
//   --quick  runs only tests that need no server and no disk
//
// Other arguments are passed to vitest. Lint, type check, reruns and planted bugs are then skipped.
import { execFile, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { constants, setPriority, tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createMemoryFolder } from './memory-folder.mjs'
import { sliceOfCommit } from './slice.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const bin = (name) => join(root, 'node_modules', '.bin', name)
/** Unit tests and the memory backend, without the two slowest files. */
const QUICK = [
  'test/conformance/coverage.test.ts',
  'test/conformance/memory.test.ts',
  'test/docs.test.ts',
  'test/model/',
  'test/runtime/',
  'test/simulation/',
  'test/sql/',
  'test/tidy.test.ts',
  'test/types/',
  '--exclude=test/model/explore.test.ts',
  '--exclude=test/runtime/heap.test.ts',
]
const startedAt = performance.now()
const isQuick = process.argv.includes('--quick')
const isAll = process.argv.includes('--all')
const filters = process.argv.slice(2).filter((argument) => !['--quick', '--all'].includes(argument))
if (isQuick) {
  filters.push(...QUICK)
  process.env.HOLDFAST_SIM_SEEDS ??= '50'
}
let passed = 0
let failed = 0
/** Repeated in the summary, because they are hard to find in a long log. */
const failures = []
const flaky = []
const WITHOUT_GIT = '0'
/** More failures than this point to a real fault, so the tests are not rerun. */
const RERUNS_MAX = 3

function chooseSlice() {
  if (isAll) delete process.env.HOLDFAST_SLICE
  else if (filters.length === 0) process.env.HOLDFAST_SLICE ||= sliceOfCommit() ?? WITHOUT_GIT
  const slice = process.env.HOLDFAST_SLICE
  if (!slice) return 'all slices'
  const why = slice === WITHOUT_GIT ? ' (the default without a git commit)' : ''
  return `slice ${slice} of seeds, faults and planted bugs${why}. Repeat it with HOLDFAST_SLICE=${slice} npm test, or run all slices with npm run test:all.`
}

function count(name, isOk) {
  if (isOk) passed += 1
  else {
    failed += 1
    failures.push(name)
  }
  return isOk
}

function step(name, command, args) {
  console.log(`> ${name}`)
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit' })
  if (error) console.error(error.message)
  return count(name, status === 0)
}

/**
 * Starts a step at the lowest priority, so that it uses the CPU while the tests wait for timers and servers. The
 * returned function waits for the step, prints its output and counts its result.
 */
function startInBackground(name, command, args) {
  const result = new Promise((resolve) => {
    const { pid } = execFile(
      command,
      args,
      { cwd: root, maxBuffer: Number.POSITIVE_INFINITY },
      (error, stdout, stderr) => resolve({ isOk: error === null, output: stdout + (error?.message ?? stderr) }),
    )
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_LOW)
  })
  return async () => {
    console.log(`> ${name}`)
    const { isOk, output } = await result
    if (output !== '') console.log(output.trimEnd())
    count(name, isOk)
  }
}

// An unavailable server counts as a failure, so its tests are never skipped silently.
function findServices() {
  console.log('> services for the tests')
  const { status, stdout } = spawnSync(process.execPath, [join(root, 'scripts', 'find-services.mjs')], {
    cwd: root,
    stdio: ['inherit', 'pipe', 'inherit'],
    encoding: 'utf8',
  })
  const isOk = status === 0
  if (isOk) {
    passed += 1
    process.env.HOLDFAST_TEST_SERVICES = stdout
    for (const [name, { kind, program, image }] of Object.entries(JSON.parse(stdout)))
      console.log(`  ${name}: ${kind === 'local' ? program : `${program} in a container of ${image}`}`)
  } else {
    failed += 1
    failures.push('services for the tests')
  }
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

function vitest(args) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-test-'))
  const [file, unhandled] = [join(folder, 'report.json'), join(folder, 'unhandled.json')]
  const other = join(root, 'scripts', 'unhandled.mjs')
  const reports = ['--reporter=default', '--reporter=json', `--reporter=${other}`, `--outputFile.json=${file}`]
  const { status } = spawnSync(bin('vitest'), ['run', ...reports, ...args], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, HOLDFAST_TEST_UNHANDLED: unhandled },
  })
  try {
    const [report, errors] = [file, unhandled].map((path) => JSON.parse(readFileSync(path, 'utf8')))
    return { ...testsOf(report), errors, status }
  } catch (error) {
    console.error(`Could not read the vitest report: ${error.message}`)
    return null
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Groups the tests of a report by result. `broken` lists files that failed without a failed test. */
function testsOf({ testResults }) {
  const tests = { passed: 0, failed: [], missing: [], broken: [] }
  for (const { name, status, assertionResults } of testResults) {
    const file = relative(root, name)
    for (const { fullName: title, status } of assertionResults) {
      if (status === 'passed') tests.passed += 1
      else if (status === 'failed') tests.failed.push({ file, title })
      else tests.missing.push(`${file}: ${title} (${status})`)
    }
    if (status === 'failed' && assertionResults.every((test) => test.status !== 'failed'))
      tests.broken.push(`${file}: failed to load, or failed outside a test`)
  }
  return tests
}

const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

function passesRerun(name, args) {
  console.log(`> rerunning alone: ${name}`)
  const report = vitest(args)
  return report !== null && report.status === 0 && report.passed > 0
}

const rerunFiles = new Map()

/** Reruns the whole file first, so that a test that always fails after its neighbours is not mistaken for flaky. */
function passesAlone({ file, title }) {
  if (!rerunFiles.has(file)) rerunFiles.set(file, passesRerun(file, [file]))
  return rerunFiles.get(file) && passesRerun(title, [file, '--testNamePattern', `^${escaped(title)}$`])
}

function suites() {
  const report = vitest(filters)
  if (report === null) {
    failed += 1
    return
  }
  passed += report.passed
  // Skipped tests count as failures.
  const others = [...report.missing, ...report.broken, ...report.errors.map((message) => `unhandled error: ${message}`)]
  failures.push(...others)
  failed += others.length
  const shouldRerun = filters.length === 0 && others.length === 0 && report.failed.length <= RERUNS_MAX
  for (const test of report.failed) {
    if (shouldRerun && passesAlone(test)) {
      flaky.push(`${test.file}: ${test.title}`)
    } else {
      failed += 1
      failures.push(`${test.file}: ${test.title} (failed)`)
    }
  }
  if (report.status !== 0 && failed === 0 && report.failed.length === 0) failed += 1
  if (report.passed === 0) failed += 1
}

const chosen = chooseSlice()
console.log(`> ${chosen}`)
const isBuilt = step('build', process.execPath, [join(root, 'scripts', 'build.mjs')])
if (isBuilt) {
  const checks =
    filters.length === 0
      ? [
          startInBackground('lint and format', bin('biome'), ['check', '.']),
          startInBackground('types of the tests', bin('tsc'), ['-p', 'tsconfig.test.json']),
        ]
      : []
  if (!isQuick) findServices()
  if (!isAll) keepTemporaryFilesInMemory()
  console.log(`> tests, with temporary files in ${tmpdir()}`)
  suites()
  if (filters.length === 0)
    step('planted bugs are caught', process.execPath, [join(root, 'test', 'mutants', 'run.mjs'), '--after-suites'])
  for (const finish of checks) await finish()
}

for (const test of flaky) console.log(`? flaky (failed, then passed alone): ${test}`)
for (const failure of failures) console.log(`! ${failure}`)
const seconds = Math.round((performance.now() - startedAt) / 1000)
console.log(chosen)
console.log(`${Math.floor(seconds / 60)} min ${seconds % 60} s`)
console.log(`${passed} passed, ${failed} failed${flaky.length > 0 ? `, ${flaky.length} flaky` : ''}`)
process.exitCode = failed > 0 || (isAll && flaky.length > 0) ? 1 : 0
