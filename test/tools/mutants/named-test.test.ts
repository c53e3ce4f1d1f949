/** Tests which results of a named test can count as a caught bug. */
import { expect, test } from 'vitest'
import { outcomeOf, titlePattern } from './named-test.mjs'

const failed = (message: string) => ({ state: 'failed', errors: [{ message }] })

test.each([
  ['a failed assertion', [failed('expected 1 to be 0')], 'failed'],
  ['a test that passes', [{ state: 'passed' }], 'passed'],
  ['a test timeout', [failed('Test timed out in 30000ms.\nIf this is a long-running test')], 'invalid'],
  ['a hook timeout', [failed('Hook timed out in 30000ms.')], 'invalid'],
  ['a process that died during the test', [{ state: 'pending' }], 'invalid'],
  ['a title that matches no test', [], 'invalid'],
  ['a title that matches two tests', [failed('expected 1 to be 0'), { state: 'passed' }], 'invalid'],
])('the outcome of %s', (_name, results, outcome) => {
  expect(outcomeOf(results).outcome).toBe(outcome)
})

test('a title matches whole words at the end of a full test name, and its characters are literal', () => {
  const names = ['lease renews (once)', 'renews (once)', 'lease unrenews (once)', 'renews (once) more', 'renews once']
  expect(names.filter((name) => titlePattern('renews (once)').test(name))).toEqual(names.slice(0, 2))
})
