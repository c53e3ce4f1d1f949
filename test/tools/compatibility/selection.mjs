// Selects the tests of a release that judge the current build, and decides which run includes each of them.
import { posix } from 'node:path'

/** The deploys are left out, because they build even older releases. */
export const isGated = (file) => /^test\/(api|contract|system)\/(?!deploys\/)/.test(file)

const isSlow = (file) => file.includes('/slow/')

const SETUP_FILE = 'test/support/shared-process.ts'
const DEFAULT_STORES = ['memory', 'redis', 'postgres']
/** The other system tests take as long as the rest of CI, so a change to a shared helper must not start them all. */
const DEFAULT_FOLDERS = /^test\/(api|contract|system\/(cli|docs|package|pool|worker))\//

/**
 * @typedef {object} Checkout
 * @property {import('./test-files.mjs').TestFiles} files
 * @property {readonly { name: string, include: string[], env: Record<string, string> }[]} projects
 *
 * @typedef {object} Test A test file or a suite, in one Vitest project.
 * @property {string} file
 * @property {string} entry The file that Vitest runs. For a suite, it is the test file that loads the suite.
 * @property {string} project
 * @property {string} [store] Only for a suite.
 */

/** @param {Checkout} checkout @returns {Test[]} */
function listTests({ files, projects }) {
  const suites = files.all.filter((file) => file.endsWith('.suite.ts'))
  const suitesOf = (entry) => suites.filter((file) => posix.dirname(file) === posix.dirname(entry))
  return projects
    .filter(({ env }) => env.HOLDFAST_SEED === undefined)
    .flatMap(({ name: project, include, env: { HOLDFAST_TEST_STORE: store } }) =>
      include.flatMap((entry) => (store ? suitesOf(entry) : [entry]).map((file) => ({ file, entry, project, store }))),
    )
}

const usedBy = ({ files }, { file, entry, store }) => files.usedBy([file, store ? entry : SETUP_FILE])

/**
 * Only the release's layout decides whether a test is selected, so no later change can remove one. `run` is:
 *
 * - `changed` if no test of CI has the same content, the same helpers and the same store.
 * - `unchanged` if CI runs such a test.
 * - `all-stores` if the test is too slow for the default run, or is on another store. A file is also too slow if it has
 *   moved to a `slow/` folder without an edit.
 *
 * @param {Checkout} release
 * @param {Checkout & { storesOf: (file: string) => readonly string[] }} current With the projects that CI runs.
 * @returns {(Test & { run: 'changed' | 'unchanged' | 'all-stores' })[]}
 */
export function selectTests(release, current) {
  const inCi = listTests(current).map((test) => ({ ...test, digest: current.files.digestOf(test.file) }))
  const slowFiles = current.files.all.filter((file) => isSlow(file) && file.endsWith('.test.ts'))

  function runOf(test) {
    if (isSlow(test.file) || (test.store && !DEFAULT_STORES.includes(test.store))) return 'all-stores'
    const digest = release.files.digestOf(test.file)
    const movedToSlow = slowFiles.filter((file) => current.files.digestOf(file) === digest).map((file) => ({ file }))
    const isDefault = DEFAULT_FOLDERS.test(test.file) && movedToSlow.length === 0
    // A system test may have its assertions in suites, which count as a part of the file.
    const needed = usedBy(release, test).filter((file) => isDefault || file.endsWith('.suite.ts'))
    const copies = [...inCi.filter((copy) => copy.digest === digest), ...movedToSlow].filter((copy) => {
      const found = new Set(usedBy(current, copy).map((file) => current.files.digestOf(file)))
      return needed.every((file) => found.has(release.files.digestOf(file)))
    })
    if (!isDefault) return copies.length === 0 ? 'changed' : 'all-stores'
    if (copies.some(({ store }) => store === test.store)) return 'unchanged'
    return copies.length === 0 || current.storesOf(test.file).includes(test.store) ? 'changed' : 'all-stores'
  }

  return listTests(release)
    .filter(({ file }) => isGated(file))
    .map((test) => ({ ...test, run: runOf(test) }))
}
