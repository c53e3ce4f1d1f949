/**
 * The tests of each release that must fail on the current build, because they assert a wrong result that has since
 * been corrected. Any other failure is a break: fix the product instead of listing the test here.
 *
 * @typedef {object} Exception
 * @property {string} file The test file, such as `test/conformance/steps/steps.test.ts`.
 * @property {string} title The full title, as the run prints it, such as `step.suite > steps > runs a step once`.
 * @property {string} corrects The wrong result that the test asserts.
 * @property {readonly string[]} [stores] For a conformance test that fails or exists only on some stores.
 *
 * @type {Readonly<Record<string, readonly Exception[]>>}
 */
export const EXCEPTIONS = {
  '0.9.0': [],
}
