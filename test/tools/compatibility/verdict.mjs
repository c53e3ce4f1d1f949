// Compares the results of a release's tests with its list of exceptions.

const covers = ({ file, stores }, entry) => file === entry.file && (stores?.includes(entry.project) ?? true)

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
      if (exception !== undefined && state === 'failed') verdict.excepted.push(`${name}\n    ${exception.corrects}`)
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
