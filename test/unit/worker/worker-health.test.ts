/** Tests how a worker judges its own health. */
import { describe, expect, it } from 'vitest'
import { ClaimHealth } from '#dist/src/actors/dispatch/claim-health.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { assessWorkerHealth, type WorkerFacts } from '#dist/src/worker/worker-health.js'

const sound: WorkerFacts = {
  workerId: 'w',
  slots: 2,
  running: 0,
  lostSlots: 0,
  isStopping: false,
  fatal: null,
  leaseSurvivalMs: 30_000,
  quietMaxMs: 15_000,
  moduleProblems: [],
  slowInputWarning: null,
  quietMs: 100,
  lastClaimMs: 100,
  failuresInARow: 0,
  lastError: null,
  blockedMs: 0,
}
const problemsOf = (facts: Partial<WorkerFacts>) => assessWorkerHealth({ ...sound, ...facts }).problems

describe('a worker', () => {
  it('is healthy while its claims succeed, or while it has no reason to claim', () => {
    expect(assessWorkerHealth(sound)).toMatchObject({ ok: true, problems: [] })
    expect(problemsOf({ running: 2, quietMs: 3_600_000, lastClaimMs: 3_600_000 })).toEqual([])
    expect(problemsOf({ isStopping: true, quietMs: 3_600_000 })).toEqual([])
    expect(problemsOf({ lostSlots: 3, blockedMs: 29_999 })).toEqual([])
  })

  it('is unhealthy after a failed claim, and reports the error', () => {
    const lastError = new HoldfastError('STORE_DENIED', 'not yours')
    expect(problemsOf({ failuresInARow: 1, lastError, lastClaimMs: 2_000 })).toEqual([
      'its last claim failed: not yours (the last successful claim was 2 s ago)',
    ])
    expect(problemsOf({ failuresInARow: 3, lastError, lastClaimMs: null })).toEqual([
      'its last 3 claims failed: not yours (no claim has succeeded yet)',
    ])
    expect(problemsOf({ lastClaimMs: null })).toEqual(['no claim has succeeded yet'])
  })

  it('is unhealthy when it has a free slot but has stopped claiming', () => {
    expect(problemsOf({ running: 1, quietMs: 15_000 })).toEqual([])
    expect(problemsOf({ running: 1, quietMs: 15_100 })).toEqual(['has a free slot but has not claimed for 15.1 s'])
  })

  it('is unhealthy after a fatal error, or after a block that outlasts its leases', () => {
    expect(problemsOf({ fatal: new Error('enough'), failuresInARow: 9 })).toEqual([
      'stopped after a fatal error: enough',
    ])
    expect(problemsOf({ blockedMs: 30_000 })).toEqual([
      'the event loop was blocked for 30 s, long enough for leases to expire',
    ])
  })
})

it('reports the longest event loop block for one minute', () => {
  let now = 0
  const claimHealth = new ClaimHealth(() => now)
  expect(claimHealth.read()).toMatchObject({ blockedMs: 0, quietMs: null, lastClaimMs: null })
  claimHealth.recordBlocked(5_000)
  claimHealth.recordBlocked(2_000)
  expect(claimHealth.read().blockedMs).toBe(5_000)
  now = 60_001
  expect(claimHealth.read().blockedMs).toBe(0)
  claimHealth.recordBlocked(2_000)
  expect(claimHealth.read().blockedMs).toBe(2_000)
})
