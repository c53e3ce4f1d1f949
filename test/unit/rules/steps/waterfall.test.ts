/** Tests the layout of a job's steps on a time axis. */
import { expect, test } from 'vitest'
import { stepWaterfall } from '#dist/src/rules/steps/waterfall.js'

test('shortens a week-long sleep, and draws parallel steps side by side', () => {
  const WEEK = 604_800_000
  const step = (at: number, durationMs: number) => ({ kind: 'step', at, durationMs, leaseEpoch: 1 }) as const
  const bars = stepWaterfall(
    [step(50, 50), step(100, 100), { ...step(100 + WEEK, WEEK), kind: 'sleep' }, step(200 + WEEK, 100)],
    0,
  )
  expect(bars.map(({ place }) => place)).toEqual([
    { from: 0, width: 50 / 230, isFolded: false },
    { from: 0, width: 100 / 230, isFolded: false },
    { from: 100 / 230, width: 30 / 230, isFolded: true },
    { from: 130 / 230, width: 100 / 230, isFolded: false },
  ])
})
