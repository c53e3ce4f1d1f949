// Configures Vitest and the compiler for the selected tests of a release.
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'

/**
 * Narrows the projects of the release's Vitest configuration to these tests. All other settings stay.
 * @param {string} folder @param {readonly import('./selection.mjs').Test[]} tests
 */
export function configureVitest(folder, tests) {
  renameSync(join(folder, 'vitest.config.ts'), join(folder, 'vitest.release.ts'))
  writeFileSync(
    join(folder, 'vitest.config.ts'),
    `import release from './vitest.release.ts'

const selected = ${JSON.stringify(tests)}
const projects = release.test.projects.flatMap((project) => {
  const tests = selected.filter((test) => test.project === project.test.name)
  const transform = (code, id) => {
    const suites = tests.filter(({ entry, store }) => store && id.endsWith(entry)).map(({ file }) => '/' + file)
    return suites.length === 0 ? null : code.replace("'./*.suite.ts'", JSON.stringify(suites))
  }
  const plugins = [{ name: 'selected-suites', enforce: 'pre', transform }]
  const include = [...new Set(tests.map(({ entry }) => entry))]
  return include.length === 0 ? [] : { ...project, plugins, test: { ...project.test, include } }
})
// A suite registers no test on a store that lacks its capability.
const settings = { projects, cache: false, passWithNoTests: true, maxWorkers: ${availableParallelism() + 1} }
export default { ...release, test: { ...release.test, ...settings } }
`,
  )
}

/**
 * Removes the test files that are not selected from the release's type check.
 * @param {string} path @param {readonly string[]} unselected
 */
export function configureCompiler(path, unselected) {
  const config = JSON.parse(readFileSync(path, 'utf8'))
  writeFileSync(path, JSON.stringify({ ...config, exclude: [...config.exclude, ...unselected] }))
}
