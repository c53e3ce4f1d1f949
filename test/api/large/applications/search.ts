/** Turns a seed into an application, and a failed run into a report with the smallest application that still fails. */

import { fc } from '../../../support/fast-check.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { type Application, describeApplication } from './application.ts'
import { virtualEnvironment } from './environment.ts'
import { Run } from './run.ts'

const SHRINK_LIMIT_MS = 20_000
const HISTORY_LINES = 60

/** Consecutive seeds give correlated values in fast-check, so the seed is hashed first. */
const parameters = (seed: number) => ({ seed: new SeededRandom(seed).bits() | 0, numRuns: 1, unbiased: true })

export const generate = (arbitrary: fc.Arbitrary<Application>, seed: number): Application =>
  fc.sample(arbitrary, parameters(seed))[0] as Application

export const simulate = (application: Application, seed: number): Promise<Run> =>
  new Run(application, virtualEnvironment(seed)).play()

/** Returns the run of the smallest application that breaks the same rule. */
export async function shrink(arbitrary: fc.Arbitrary<Application>, seed: number, failed: Run): Promise<Run> {
  let smallest = failed
  const holds = fc.asyncProperty(arbitrary, async (application) => {
    const run = await simulate(application, seed)
    if (run.violations[0]?.rule !== failed.violations[0]?.rule) return true
    smallest = run
    return false
  })
  await fc.check(holds, { ...parameters(seed), interruptAfterTimeLimit: SHRINK_LIMIT_MS })
  return smallest
}

export function report(seed: number, { application, violations, history }: Run): string {
  const end = history.findIndex((line) => line.includes('VIOLATION')) + 1
  return [
    `Broken rule: ${violations[0]?.rule}`,
    violations[0]?.detail,
    `Reproduce with HOLDFAST_SEED=${seed}`,
    '',
    describeApplication(application),
    '',
    ...history.slice(Math.max(0, end - HISTORY_LINES), end),
  ].join('\n')
}
