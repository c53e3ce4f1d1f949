// A Vitest reporter that writes the result of a run as JSON, to the file in HOLDFAST_TEST_REPORT. The built-in JSON
// report omits the project of each test, and errors outside tests.
import { writeFileSync } from 'node:fs'
import { basename } from 'node:path'

const CAUSE_CHARACTERS_MAX = 300

/** Returns the test, suite or file that test/support/skipping-runner.ts has skipped, and its reason. */
function skipOf(task) {
  const reason = task.meta().skipReason
  if (reason !== undefined) return { reason, title: task.fullName ?? 'all tests' }
  return task.parent && skipOf(task.parent)
}

/** Returns the first line of a failed test's error, and its place in the tests. */
function causeOf(test) {
  const error = test.result().errors?.[0]
  if (error === undefined) return undefined
  const frame = error.stacks?.find(({ file }) => file.includes('/test/'))
  const place = frame === undefined ? '' : ` (${basename(frame.file)}:${frame.line})`
  return `${String(error.message).split('\n')[0].slice(0, CAUSE_CHARACTERS_MAX)}${place}`
}

function describeFile(module) {
  const [project, file] = [module.project.name, module.relativeModuleId]
  const name = `${file} [${project}]`
  const tests = [...module.children.allTests()]
  const suiteErrors = [module, ...module.children.allSuites()].map((suite) => suite.errors())
  // Later errors come from cleanup hooks, which fail if there is no server to stop.
  const firstErrors = [...suiteErrors, ...tests.map((test) => test.result().errors)].flatMap((all) => all?.[0] ?? [])
  return {
    project,
    file,
    name,
    seconds: (module.diagnostic().collectDuration + module.diagnostic().duration) / 1000,
    tests: tests.map((test) => ({
      name: `${name}: ${test.fullName}`,
      state: test.result().state,
      skip: skipOf(test),
      cause: causeOf(test),
    })),
    errors: suiteErrors.flat().map(({ message }) => `${name}: failed outside a test: ${message}`),
    hasOnlyStartupErrors: firstErrors.length > 0 && firstErrors.every((error) => error.name === 'StartupError'),
  }
}

export default class TestReport {
  /** The default reporter prints the causes only when the whole run has ended. */
  onTestModuleEnd(module) {
    const { tests, errors } = describeFile(module)
    for (const error of errors) console.log(`! ${error}`)
    for (const { name, state, cause } of tests) if (state === 'failed') console.log(`! ${name}\n    ${cause}`)
  }

  onTestRunEnd(modules, unhandledErrors) {
    const errors = unhandledErrors.map(({ message }) => `unhandled error: ${message}`)
    writeFileSync(process.env.HOLDFAST_TEST_REPORT, JSON.stringify({ files: modules.map(describeFile), errors }))
  }
}
