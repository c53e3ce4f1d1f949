/** Tests the rule for checkpoints that do not say which calls followed a failure. */
import { expect, it } from 'vitest'
import { passedFailures } from '#dist/src/rules/steps/passed-failures.js'

const step = (name: string, outcome: 'done' | 'failed') =>
  ({ name, kind: 'step', outcome, leaseEpoch: 1, durationMs: 1 }) as const
const endedBy = (name: string) => ({ code: 'STEP_FAILED', message: 'down', step: name })

it('takes any later result of release 1.1.0 for a fallback', () => {
  const heads = [step('card', 'failed'), step('invoice', 'done'), step('ship', 'failed')]
  expect([...passedFailures(heads, endedBy('ship'))]).toEqual(['card'])
})

it('does not keep the failures that release 1.1.0 stored after the one that ended the job', () => {
  const heads = [step('a', 'failed'), step('b', 'failed'), step('c', 'done')]
  expect([...passedFailures(heads, endedBy('a'))]).toEqual([])
})
