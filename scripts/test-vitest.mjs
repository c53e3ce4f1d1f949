// Runs Vitest, and returns the result of each file. A rarely lost job looks just like a flaky test, so a file is rerun
// only if its server or browser failed to start.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const VITEST = fileURLToPath(new URL('../node_modules/vitest/vitest.mjs', import.meta.url))
const REPORTER = fileURLToPath(new URL('./test-report.mjs', import.meta.url))
/** More startup failures than this point to a broken installation. */
const RERUNS_MAX = 5
const SLOWEST_FILES = 10
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP']

const hasFailed = ({ errors, tests }) => errors.length > 0 || tests.some(({ state }) => state === 'failed')

/** A detached run does not receive the terminal's signals. Returns the function that stops the forwarding. */
function forwardSignals({ pid }) {
  const forward = (signal) => {
    process.kill(-pid, signal)
    // Lets the listeners of the other runs go first.
    setImmediate(() => process.exit(128 + constants.signals[signal]))
  }
  for (const signal of STOP_SIGNALS) process.on(signal, forward)
  return () => {
    for (const signal of STOP_SIGNALS) process.off(signal, forward)
  }
}

/** `options` are those of `spawn`. With pipes as `stdio`, Vitest prints whole lines, so two runs can share a terminal. */
export async function runVitest(args, options) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-test-'))
  const report = join(folder, 'report.json')
  const command = [VITEST, ...args, '--run', '--reporter=default', `--reporter=${REPORTER}`]
  const env = { ...process.env, ...options.env, HOLDFAST_TEST_REPORT: report }
  const vitest = spawn(process.execPath, command, { stdio: 'ignore', ...options, env })
  vitest.stdout?.pipe(process.stdout)
  vitest.stderr?.pipe(process.stderr)
  const stopForwarding = options.detached ? forwardSignals(vitest) : undefined
  const [status] = await once(vitest, 'exit').finally(stopForwarding)
  try {
    const { files, errors } = JSON.parse(readFileSync(report, 'utf8'))
    if (status !== 0 && errors.length === 0 && !files.some(hasFailed)) errors.push(`Vitest exited with ${status}`)
    return { files, errors }
  } catch (error) {
    return { files: [], errors: [`could not read the Vitest report: ${error.message}`] }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Reruns each file with only startup errors once, and replaces its result. */
export async function rerunStartupFailures(run, options) {
  if (run.files.filter((result) => result.hasOnlyStartupErrors).length > RERUNS_MAX) return run
  const [files, errors] = [[...run.files], [...run.errors]]
  for (const [index, result] of run.files.entries()) {
    if (!result.hasOnlyStartupErrors) continue
    const rerun = await runVitest([result.file, `--project=${result.project}`], options)
    errors.push(...rerun.errors)
    files[index] = { ...(rerun.files.find(({ name }) => name === result.name) ?? result), wasRerun: true }
  }
  return { files, errors }
}

export function printSlowestFiles(files) {
  console.log('Slowest files:')
  for (const { name, seconds } of files.toSorted((one, other) => other.seconds - one.seconds).slice(0, SLOWEST_FILES))
    console.log(`${seconds.toFixed(1).padStart(7)} s  ${name}`)
}
