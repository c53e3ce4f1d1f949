/** Tests the timer that starts a claim when a job is due. */
import { expect, it } from 'vitest'
import { ClaimTimer } from '#dist/src/actors/dispatch/claim-timer.js'
import { virtualProcess } from '../../../support/virtual-process.ts'

it('a worker keeps watching due times after it has found the queue locked', async () => {
  const { env, pass } = virtualProcess()
  const wakeUps = { groupSize: 8, isReliable: true, setEnabled: () => {} }
  let claims = 0
  const timer = new ClaimTimer({ env, wakeUps, pollMs: 3_600_000, isPoller: () => false } as never, {
    canStandIn: () => true,
    onTimer: () => (claims += 1),
  })
  const reachDueTime = () => {
    const now = env.clock.monotonic()
    timer.onCallSent(false)
    timer.wait({ dueAt: now + 100, checkAt: Infinity, scannedAt: now }, true)
    return pass(1_000)
  }
  await reachDueTime()
  timer.onClaimed({ jobs: [], deadlined: [], more: false, dueInMs: null, unavailable: ['default'] }, false, Infinity)
  await reachDueTime()
  expect(claims).toBe(2)
})
