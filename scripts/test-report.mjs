// A Vitest reporter that writes the result of a run as JSON, to the file in HOLDFAST_TEST_REPORT. The built-in JSON
// report omits the project of each test, and errors outside tests.
import { writeFileSync } from 'node:fs'

export default class TestReport {
  onTestRunEnd(modules, unhandledErrors) {
    const tests = []
    const errors = unhandledErrors.map(({ message }) => `unhandled error: ${message}`)
    for (const module of modules) {
      const [project, file] = [module.project.name, module.relativeModuleId]
      for (const test of module.children.allTests())
        tests.push({ project, file, title: test.fullName, state: test.result().state })
      for (const suite of [module, ...module.children.allSuites()])
        for (const { message } of suite.errors()) errors.push(`${file} [${project}]: failed outside a test: ${message}`)
    }
    writeFileSync(process.env.HOLDFAST_TEST_REPORT, JSON.stringify({ tests, errors }))
  }
}
