/**
 * fast-check with the seed and the sample size of this run. Imported directly, fast-check would choose a new seed in
 * every run.
 */
import fastCheck, { type IRawProperty, type Parameters } from 'fast-check'
import { sampleSize, seed } from './seeds.ts'

const RUNS_BY_DEFAULT = 100

fastCheck.configureGlobal({ seed })

/** Examples count as runs, and every sample includes all of them. */
function assert<T>(property: IRawProperty<T>, parameters: Parameters<T> = {}): Promise<void> | void {
  const { numRuns = RUNS_BY_DEFAULT, examples = [] } = parameters
  return fastCheck.assert(property, { ...parameters, numRuns: examples.length + sampleSize(numRuns - examples.length) })
}

export const fc: typeof fastCheck = { ...fastCheck, assert }
