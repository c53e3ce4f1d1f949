// Configures Vitest and the compiler for the selected tests of a release.
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const SEEDS_BY_DEFAULT = 30
const pathOf = (file) => fileURLToPath(new URL(file, import.meta.url))

function settingsOf(project, hasAllSeeds) {
  if (project === 'isolated') return {}
  if (project === 'general') return { isolate: false, setupFiles: [pathOf('general-setup.ts')] }
  if (project === 'seeded') return hasAllSeeds ? {} : { env: { HOLDFAST_SEEDS: String(SEEDS_BY_DEFAULT) } }
  // The conformance harness cleans up after each test, so its files can share a process and its compiled code.
  const setupFiles = project === 'memory' ? [pathOf('memory-setup.ts')] : []
  return { env: { HOLDFAST_TEST_STORE: project }, isolate: false, setupFiles }
}

/**
 * Replaces the projects in the release's Vitest configuration. Its aliases and time limits stay.
 * @param {string} folder @param {readonly { file: string, project: string }[]} tests @param {boolean} hasAllSeeds
 */
export function configureVitest(folder, tests, hasAllSeeds) {
  const projects = [...new Set(tests.map(({ project }) => project))].map((name) => ({
    name,
    include: tests.filter(({ project }) => project === name).map(({ file }) => file),
    ...settingsOf(name, hasAllSeeds),
  }))
  renameSync(join(folder, 'vitest.config.ts'), join(folder, 'vitest.release.ts'))
  writeFileSync(
    join(folder, 'vitest.config.ts'),
    `import { mergeConfig } from 'vitest/config'
import { base } from './vitest.release.ts'

// Without a limit of their own, the projects follow --maxWorkers.
const { maxWorkers, ...shared } = base.test
const projects = ${JSON.stringify(projects)}.map((test) => mergeConfig({ ...base, test: shared }, { test }))
export default mergeConfig(base, { test: { projects, cache: false, maxWorkers: ${availableParallelism() + 1} } })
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
