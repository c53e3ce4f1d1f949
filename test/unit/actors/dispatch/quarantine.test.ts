/** Tests which jobs are suspected poison jobs. */
import { describe, expect, it } from 'vitest'
import { isSuspect } from '#dist/src/backends/prefetch-rules.js'

describe('isSuspect', () => {
  const budget = { crashes: 0, maxCrashes: 3, attempt: 1, maxAttempts: 7 }
  it.each([
    ['that has not run', {}, false],
    ['that has crashed once', { crashes: 1, attempt: 2 }, false],
    ['that has crashed twice in a row', { crashes: 2, attempt: 3 }, true],
    ['that has crashed twice in a row with a high maxCrashes', { crashes: 2, attempt: 3, maxCrashes: 20 }, true],
    ['that is one crash away from maxCrashes', { crashes: 1, attempt: 2, maxCrashes: 2 }, true],
    ['that has crashed and is on its last attempt', { crashes: 1, attempt: 7 }, true],
    ['that has maxCrashes 1 and has not crashed', { maxCrashes: 1 }, false],
    ['that is on its last attempt without a crash', { attempt: 7 }, false],
  ])('a job %s', (_name, changes, expected) => {
    expect(isSuspect({ ...budget, ...changes })).toBe(expected)
  })
})
