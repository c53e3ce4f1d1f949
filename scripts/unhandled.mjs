// A vitest reporter that writes errors raised outside any test as a JSON list. The built-in JSON report omits them.
import { writeFileSync } from 'node:fs'

export default class Unhandled {
  onTestRunEnd(_modules, errors) {
    writeFileSync(process.env.HOLDFAST_TEST_UNHANDLED, JSON.stringify(errors.map(({ message }) => String(message))))
  }
}
