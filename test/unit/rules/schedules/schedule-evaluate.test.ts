/** Evaluating a schedule handles each tick exactly once, regardless of when it is evaluated. */

import { describe, expect, it } from 'vitest'
import { CATCH_UP_MAX, evaluate, progressAfterFiring } from '#dist/src/rules/schedules/evaluate.js'
import { occurrenceOf } from '#dist/src/rules/schedules/occurrence.js'
import { INITIAL_PROGRESS, type Plan, type Progress } from '#dist/src/rules/schedules/schedule.js'
import { countTicks, tickAfter } from '#dist/src/rules/schedules/tick.js'
import { fc } from '../../../support/fast-check.ts'
import { definition } from '../../../support/protocol.ts'

// Guarantees: N2.

const START = Date.parse('2025-03-29T23:30:00Z')
const SECOND = 1_000
const HOUR = 3_600_000

const planOf = (overrides: Partial<Plan> = {}): Plan => ({
  ...{ rule: { everyMs: HOUR, from: START }, startAt: null, endAt: null },
  ...{ overlap: 'allow', catchUp: 'last', jitterMs: 0, deadlineMs: null, job: definition() },
  ...overrides,
})
const begun = (plan: Plan): Progress => ({ ...INITIAL_PROGRESS, nextAt: tickAfter(plan, START) })

/** Evaluates the schedule until nothing is due. Returns the ticks in hours. */
function looks(plan: Plan, progress: Progress, now: number, { isBusy = false, ticksMax = 100 } = {}) {
  const ticks: number[] = []
  for (;;) {
    const step = evaluate({ plan, progress }, { now, isBusy, ticksMax })
    if (step === null || step.progress.isHeld) return { ticks, progress: step?.progress ?? progress }
    ticks.push(...step.ticks.map((at) => (at - START) / HOUR))
    progress = step.progress
  }
}

describe('schedule evaluation', () => {
  it('handles each tick once, regardless of evaluation times', () => {
    const plan = fc.record({
      rule: fc.constantFrom<Plan['rule'][]>(
        { everyMs: 7 * SECOND, from: START },
        { cron: '*/10 * * * * *', timeZone: 'UTC' },
        { cron: '*/5 * * * *', timeZone: 'Europe/Berlin' },
      ),
      overlap: fc.constantFrom<Plan['overlap'][]>('allow', 'skip', 'queue'),
      catchUp: fc.constantFrom<Plan['catchUp'][]>('last', 'none', 'all'),
    })
    const moments = fc.array(
      fc.record({
        inMs: fc.constantFrom(0, 1, 2 * SECOND, 9 * SECOND, 61 * SECOND, 700 * SECOND, -30 * SECOND),
        isBusy: fc.boolean(),
        ticksMax: fc.constantFrom(0, 1, 3, 100),
      }),
      { minLength: 1, maxLength: 30 },
    )
    fc.assert(
      fc.property(plan, moments, (overrides, situations) => {
        const full = planOf(overrides)
        const first = tickAfter(full, START) ?? 0
        let progress = begun(full)
        let now = START
        const ticks: number[] = []
        for (const { inMs, isBusy, ticksMax } of situations) {
          now += inMs
          const step = evaluate({ plan: full, progress }, { now, isBusy, ticksMax })
          if (step === null) continue
          expect(step.ticks.length).toBeLessThanOrEqual(full.overlap === 'allow' ? ticksMax : Math.min(1, ticksMax))
          if (isBusy && full.overlap !== 'allow') expect(step.ticks).toEqual([])
          for (const at of step.ticks) {
            expect(at).toBeGreaterThan(ticks.at(-1) ?? START)
            expect(at).toBeLessThanOrEqual(now)
            expect(tickAfter(full, at - 1)).toBe(at)
            ticks.push(at)
          }
          progress = step.progress
        }
        const passed = progress.nextAt === first ? 0 : countTicks(full, [first, progress.nextAt ?? 0], 5_000) - 1
        expect(ticks.length + progress.skipped + progress.missed).toBe(passed)
      }),
      { numRuns: 60 },
    )
  })

  it('catches up on missed ticks as configured, up to 1,000', () => {
    const now = START + 5.5 * HOUR
    expect(looks(planOf(), begun(planOf()), now)).toMatchObject({ ticks: [5], progress: { missed: 4 } })
    const none = planOf({ catchUp: 'none' })
    expect(looks(none, begun(none), now)).toMatchObject({ ticks: [], progress: { missed: 5 } })
    const all = planOf({ catchUp: 'all' })
    expect(looks(all, begun(all), now).ticks).toEqual([1, 2, 3, 4, 5])
    const { ticks, progress } = looks(all, begun(all), START + 2_500.5 * HOUR)
    expect([ticks.length, ticks[0], ticks.at(-1)]).toEqual([CATCH_UP_MAX, 1, CATCH_UP_MAX])
    expect(progress).toMatchObject({ missed: 1_500, caughtUp: 0, nextAt: START + 2_501 * HOUR })
  })

  it('fires a slightly late tick under every catch-up policy', () => {
    for (const catchUp of ['last', 'none', 'all'] as const) {
      const plan = planOf({ catchUp })
      expect([catchUp, looks(plan, begun(plan), START + HOUR + 59 * SECOND).ticks]).toEqual([catchUp, [1]])
      const seconds = planOf({ catchUp, rule: { everyMs: SECOND, from: START } })
      expect(looks(seconds, begun(seconds), START + 3 * SECOND + 500).ticks).toHaveLength(3)
    }
    const late = planOf({ catchUp: 'none' })
    expect(looks(late, begun(late), START + HOUR + 61 * SECOND).ticks).toEqual([])
  })

  it('fires ticks queued behind a run as one job with last, and in sequence with all', () => {
    for (const [catchUp, expected] of [
      ['last', [3]],
      ['none', []],
      ['all', [1, 2, 3]],
    ] as const) {
      const plan = planOf({ overlap: 'queue', catchUp })
      const { ticks, progress } = looks(plan, begun(plan), START + HOUR, { isBusy: true })
      expect([ticks, progress.isHeld]).toEqual([[], true])
      expect([catchUp, looks(plan, progress, START + 3 * HOUR).ticks]).toEqual([catchUp, expected])
    }
    // A tick that was queued behind a run counts as missed, however short the wait.
    const seconds = planOf({ overlap: 'queue', catchUp: 'none', rule: { everyMs: SECOND, from: START } })
    const { progress } = looks(seconds, begun(seconds), START + SECOND, { isBusy: true })
    expect(looks(seconds, progress, START + 2 * SECOND)).toMatchObject({ ticks: [], progress: { missed: 2 } })
  })

  it('never overlaps runs with skip, even with catchUp all', () => {
    const plan = planOf({ overlap: 'skip', catchUp: 'all' })
    expect(looks(plan, begun(plan), START + 5.5 * HOUR)).toMatchObject({ ticks: [5], progress: { missed: 4 } })
    expect(looks(plan, begun(plan), START + 2 * HOUR, { isBusy: true })).toMatchObject({
      ticks: [],
      progress: { skipped: 2 },
    })
  })

  it('builds the same job for a tick in every process, and derives jitter from the schedule and tick', () => {
    const plan = planOf({ jitterMs: HOUR, overlap: 'queue' })
    const jobOf = (scheduleId: string, at: number) => occurrenceOf(plan, { scheduleId, at, now: START })
    const job = jobOf('a', START + HOUR)
    expect(jobOf('a', START + HOUR)).toEqual(job)
    const others = [jobOf('b', START + HOUR), jobOf('a', START + 2 * HOUR)]
    expect(new Set([job, ...others].map(({ id }) => id)).size).toBe(3)
    const delays = Array.from(
      { length: 200 },
      (_, n) => (jobOf('a', START + (n + 1) * HOUR).runAt ?? 0) - START - (n + 1) * HOUR,
    )
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(0)
    expect(Math.max(...delays)).toBeLessThan(HOUR)
    expect(new Set(delays.map((delay) => Math.floor((10 * delay) / HOUR))).size).toBe(10)
  })

  it('tracks running jobs unless overlap is allowed', () => {
    const progress = { ...INITIAL_PROGRESS, running: ['a/1'] }
    expect(progressAfterFiring(planOf({ overlap: 'queue' }), progress, { at: 7, ids: ['a/2'] })).toMatchObject({
      ...{ lastAt: 7, lastJobId: 'a/2', running: ['a/1', 'a/2'] },
    })
    expect(progressAfterFiring(planOf(), INITIAL_PROGRESS, { at: 7, ids: ['a/2'] }).running).toEqual([])
  })
})
