// Compares the results of a release's tests with its list of exceptions.
import { posix } from 'node:path'

const covers = ({ file, stores }, entry) => file === entry.file && (stores?.includes(entry.project) ?? true)
const reasonOf = ({ corrects, internal }) => corrects ?? `The internal ${internal} has changed.`

/**
 * Returns a failure for each exception that has no valid reason.
 * @param {readonly import('./exceptions.mjs').Exception[]} exceptions
 * @param {import('./test-files.mjs').TestFiles} files The files of the release.
 */
export const checkReasons = (exceptions, files) =>
  exceptions.flatMap(({ file, title, corrects, internal }) => {
    if (internal === undefined)
      return corrects ? [] : `the exception needs \`corrects\` or \`internal\`: ${file}: ${title}`
    // The title of a type error starts with its file.
    const importer = file.endsWith('.json') ? title.split('(')[0] : file
    const imported = files.usedBy([importer]).flatMap((each) => files.internalsOf(each))
    return imported.some(({ name }) => name === internal)
      ? []
      : `${file} imports no internal named ${internal}: ${title}`
  })

/**
 * Returns one result for each planned test file and suite.
 * @param {readonly object[]} files The results of the files that Vitest has run.
 * @param {readonly import('./selection.mjs').Test[]} planned
 */
export const gatedResults = (files, planned) =>
  files.flatMap((result) =>
    planned
      .filter(({ entry, project }) => entry === result.file && project === result.project)
      .map(({ file, store }, index) => {
        const prefix = `${result.name}: ${posix.basename(file, '.ts')} > `
        const tests = result.tests.filter(({ name }) => !store || name.startsWith(prefix))
        return { ...result, file, tests, errors: index === 0 ? result.errors : [] }
      }),
  )

/**
 * @param {object} run
 * @param {readonly object[]} run.files The results, as `scripts/test-report.mjs` writes them.
 * @param {readonly { file: string, project: string }[]} run.selected The files of a complete run on all stores.
 * @param {readonly import('./exceptions.mjs').Exception[]} run.exceptions
 * @param {boolean} run.hasTitleFilter Vitest skips the tests that such a filter does not match.
 * @returns {{ passed: number, excepted: string[], failures: string[] }}
 */
export function judge({ files, selected, exceptions, hasTitleFilter }) {
  const verdict = { passed: 0, excepted: [], failures: files.flatMap(({ errors }) => errors) }
  const matched = new Set()
  for (const result of files) {
    for (const { name, state, cause } of result.tests) {
      if (hasTitleFilter && state === 'skipped') continue
      const exception = exceptions.find((each) => covers(each, result) && name === `${result.name}: ${each.title}`)
      matched.add(exception)
      if (exception !== undefined && state === 'failed') verdict.excepted.push(`${name}\n    ${reasonOf(exception)}`)
      else if (state !== 'passed') verdict.failures.push(`${name}\n    ${cause ?? state}`)
      else if (exception !== undefined) verdict.failures.push(`${name}\n    passes, so remove its exception`)
      else verdict.passed += 1
    }
  }
  for (const exception of exceptions.filter((each) => !matched.has(each))) {
    const isIn = (entries) => entries.some((entry) => covers(exception, entry))
    if (!isIn(selected) || (isIn(files) && !hasTitleFilter))
      verdict.failures.push(`the exception matches no test: ${exception.file}: ${exception.title}`)
  }
  return verdict
}
