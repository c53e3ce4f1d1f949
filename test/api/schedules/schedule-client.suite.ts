/** Tests schedules through the public API. Each tick creates one job, regardless of concurrent clients and downtime. */
import { defineJob, type Holdfast, handle, type JobContext, type ScheduleOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, nextEvent } from '../../support/event.ts'
import { valueIn } from '../../support/observe/exposition.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const SECOND = 1_000
const MINUTE = 60_000
const HOUR = 3_600_000
const report = defineJob<{ readonly to: string }, string>('report')
const input = { to: 'ada' }
const hourly = { every: '1h' } as const

interface Seen {
  readonly id: string
  readonly schedule: string | null
  readonly at: number
}
const seenBy = ({ jobId: id, scheduleId: schedule, scheduledFor }: JobContext<unknown>): Seen => ({
  ...{ id, schedule, at: scheduledFor?.getTime() ?? 0 },
})

/** Fires due ticks and runs all jobs. Returns what the handlers saw, sorted by tick. */
async function runs(hf: Holdfast): Promise<readonly Seen[]> {
  const seen: Seen[] = []
  await hf.runUntilEmpty({ handlers: [handle(report, (_, ctx) => String(seen.push(seenBy(ctx))))] })
  return seen.sort((a, b) => a.at - b.at)
}

const ticksOf = (seen: readonly Seen[], start: number, distance = HOUR): readonly number[] =>
  seen.map(({ at }) => (at - start) / distance)

export function scheduleClientSuite({ capabilities, harness }: SuiteContext): void {
  /** Registers a new schedule and returns the time from which `every` counts. */
  const begin = async (hf: Holdfast, options: ScheduleOptions = hourly, id = 'a'): Promise<number> => {
    const { nextAt, outcome } = await hf.schedule(id, report, input, options)
    expect(outcome).toBe('created')
    return (nextAt ?? 0) - HOUR
  }

  describe('schedules', () => {
    it.each([
      ['idempotencyKey', { ...hourly, idempotencyKey: 'k' }],
      ['cron', { cron: '0 0 9 ? * 2' }],
    ])('rejects a misleading %s, and keeps the stored schedule', async (field, options) => {
      const hf = await harness().connect()
      await begin(hf)
      for (const id of ['a', 'b'])
        await expect(hf.schedule(id, report, input, options)).rejects.toMatchObject({ details: { field } })
      expect(await hf.schedules()).toMatchObject([{ id: 'a' }])
      expect((await hf.schedule('a', report, input, hourly)).outcome).toBe('unchanged')
    })

    it('reads one schedule, and pages by prefix', async () => {
      const hf = await harness().connect()
      const inside = ['t%', 't%1', 't%B', 't%a', 't%é']
      for (const id of ['T%2', 't', ...inside, 't1', 'u']) await hf.schedule(id, report, input, hourly)
      const ids = async (range: object) => (await hf.schedules({ prefix: 't%', ...range })).map(({ id }) => id)
      expect(await ids({ after: 'a' })).toEqual(inside)
      expect(await ids({ limit: 2 })).toEqual(['t%', 't%1'])
      expect(await ids({ limit: 2, after: 't%' })).toEqual(['t%1', 't%B'])
      expect(await ids({ limit: 2, after: 't%a' })).toEqual(['t%é'])
      expect(await codeOf(ids({ limit: 0 }))).toBe('INVALID_ARGUMENT')
      expect(await hf.getSchedule('u', { next: 2 })).toEqual((await hf.schedules({ next: 2 })).at(-1))
      expect(await hf.getSchedule('none')).toBeNull()
    })

    it('removes a renamed schedule, and ignores an old process that restarts', async () => {
      const hf = await harness().connect()
      const start = async (...ids: string[]) =>
        (await harness().connect()).syncSchedules(
          'app:',
          ids.map((id) => ({ id, job: report, input, options: hourly })),
        )
      for (const id of ['app:manual', 'other']) await hf.schedule(id, report, input, hourly)
      expect((await start('app:kept', 'app:old')).removed).toEqual(['app:manual'])
      expect(await start('app:kept', 'app:new')).toMatchObject({
        schedules: [{ outcome: 'unchanged' }, { outcome: 'created' }],
        removed: ['app:old'],
      })
      expect((await start('app:kept', 'app:old')).outcome).toBe('deferred')
      expect((await hf.schedules()).map(({ id }) => id)).toEqual(['app:kept', 'app:new', 'other'])
    })

    it.each(['allow', 'queue'] as const)('never overlaps a unique job, with overlap: %s', async (overlap) => {
      const hf = await harness().connect()
      const manual = await hf.enqueue(report, input, { unique: 'ada' })
      await begin(hf, { ...hourly, overlap, unique: 'ada' })
      await harness().advance(HOUR + SECOND)
      expect((await hf.maintain()).fired).toBe(0)
      expect(await hf.getSchedule('a')).toMatchObject({ skipped: overlap === 'allow' ? 1 : 0, lastJobId: null })
      expect(await hf.runSchedule('a')).toMatchObject({ id: manual.id, deduplicated: true })
      await hf.cancel(manual.id)
      await harness().advance(overlap === 'allow' ? HOUR : MINUTE)
      expect((await hf.maintain()).fired).toBe(1)
      expect((await hf.enqueue(report, input, { unique: 'ada' })).id).toBe((await hf.getSchedule('a'))?.lastJobId)
      expect(await runs(hf)).toHaveLength(1)
      expect((await hf.runSchedule('a')).id).toBe((await hf.getSchedule('a'))?.lastJobId)
    })

    it('rejects invalid options with an error that names them, and stores nothing', async () => {
      const hf = await harness().connect()
      const wrong: readonly (readonly [object, string, string])[] = [
        [{}, 'INVALID_ARGUMENT', 'cron'],
        [{ cron: '0 3 * * *', every: '1h' }, 'INVALID_ARGUMENT', 'cron'],
        [{ cron: '0 3 * *' }, 'INVALID_ARGUMENT', 'cron'],
        [{ cron: '61 3 * * *' }, 'INVALID_ARGUMENT', '61'],
        [{ cron: '0 0 30 2 *' }, 'INVALID_ARGUMENT', 'no date ever matches'],
        [{ cron: '0 3 * * *', timeZone: 'Mars/Phobos' }, 'INVALID_ARGUMENT', 'Mars/Phobos'],
        [{ every: '0.5s' }, 'INVALID_ARGUMENT', 'every'],
        [{ every: 10 }, 'INVALID_ARGUMENT', "got 10 ms; write seconds as text, such as '10s'"],
        [{ every: 'often' }, 'INVALID_DURATION', 'every'],
        [{ ...hourly, overlap: 'never' }, 'INVALID_ARGUMENT', 'overlap'],
        [{ ...hourly, catchUp: 'some' }, 'INVALID_ARGUMENT', 'catchUp'],
        [{ ...hourly, startAt: '2030-01-02T00:00Z', endAt: '2030-01-01T00:00Z' }, 'INVALID_ARGUMENT', 'endAt'],
        [{ ...hourly, runAt: new Date() }, 'INVALID_ARGUMENT', 'runAt'],
        [{ ...hourly, after: 'default/1' }, 'INVALID_ARGUMENT', 'after'],
        [{ ...hourly, timezone: 'UTC' }, 'INVALID_ARGUMENT', 'timezone'],
        [{ ...hourly, queue: 'no spaces' }, 'INVALID_NAME', 'queue'],
        [{ ...hourly, topic: 'nobody', key: 'k' }, 'INVALID_ARGUMENT', 'topic'],
      ]
      for (const [options, code, message] of wrong) {
        const refusal = await hf
          .schedule('a', report, input, options as ScheduleOptions)
          .catch((error: unknown) => error)
        expect([options, refusal]).toEqual([options, expect.objectContaining({ code })])
        expect(String(refusal)).toContain(message)
      }
      const withoutInput = hf.schedule as (id: string, job: typeof report, options: ScheduleOptions) => Promise<unknown>
      await expect(withoutInput('a', report, hourly)).rejects.toThrow('expected cron or every after the input')
      await expect(hf.schedule('a', report, input, { tz: 'UTC' } as ScheduleOptions)).rejects.toThrow(
        /valid options: (?!.*(runAt|after|onParentFailure)).*timeZone/,
      )
      expect(await codeOf(hf.schedule('', report, input, hourly))).toBe('INVALID_ARGUMENT')
      expect(await hf.schedules()).toEqual([])
    })

    it('reads the first of six cron fields as seconds, and the first of five as minutes', async () => {
      const hf = await harness().connect()
      const { nextAt: six } = await hf.schedule('six', report, input, { cron: '*/5 * * * * *' })
      const { nextAt: five } = await hf.schedule('five', report, input, { cron: '*/5 * * * *' })
      expect([(six ?? 0) % (5 * SECOND), (five ?? 0) % (5 * MINUTE)]).toEqual([0, 0])
      const [first, second] = await hf.schedules({ next: 3 })
      expect(first).toMatchObject({ id: 'five', next: [five, (five ?? 0) + 5 * MINUTE, (five ?? 0) + 10 * MINUTE] })
      expect(second).toMatchObject({ id: 'six', next: [six, (six ?? 0) + 5 * SECOND, (six ?? 0) + 10 * SECOND] })
    })

    it('creates a separate job for each tick, with a deadline relative to the tick', async () => {
      const hf = await harness().connect()
      const start = await begin(hf, { ...hourly, deadline: '10m', traceId: 'T', metadata: { team: 'blue' } })
      expect((await hf.stats()).total).toBe(0)
      const seen: Seen[] = []
      for (const tick of [1, 2, 3]) {
        await harness().advance(HOUR)
        const [run, ...others] = await runs(hf)
        expect([run, others]).toEqual([{ id: expect.any(String), schedule: 'a', at: start + tick * HOUR }, []])
        if (run !== undefined) seen.push(run)
        expect(await hf.get(run?.id ?? '')).toMatchObject({
          ...{ scheduleId: 'a', scheduledFor: run?.at, deadlineAt: (run?.at ?? 0) + 10 * MINUTE },
          ...{ traceId: 'T', metadata: { team: 'blue' }, input },
        })
      }
      expect(new Set(seen.map(({ id }) => id)).size).toBe(3)
      expect(await runs(hf)).toEqual([])
    })

    // Guarantees: N4.
    it('ignores an identical registration, applies a new input from the next tick and a new rule from now', async () => {
      const start = await begin(await harness().connect())
      if (capabilities.durableJobs) await harness().restart()
      const hf = await harness().connect()
      await harness().advance(HOUR / 2)
      const again = await Promise.all([1, 2, 3, 4].map(() => hf.schedule('a', report, input, hourly)))
      const first = { id: 'a', nextAt: capabilities.durableJobs ? start + HOUR : expect.any(Number) }
      if (capabilities.durableJobs) expect(again).toEqual([1, 2, 3, 4].map(() => ({ ...first, outcome: 'unchanged' })))
      expect(await hf.schedule('a', report, { to: 'bob' }, hourly)).toEqual({ ...first, outcome: 'changed' })
      expect((await hf.stats()).total).toBe(0)
      const { outcome, nextAt } = await hf.schedule('a', report, input, { every: '2h' })
      expect(outcome).toBe('changed')
      expect(Math.abs((nextAt ?? 0) - harness().now() - 2 * HOUR)).toBeLessThan(10 * SECOND)
      expect(await hf.schedules()).toHaveLength(1)
      expect((await hf.stats()).total).toBe(0)
    })

    it('keeps its ticks when each registration passes the current time as startAt', async () => {
      const hf = await harness().connect()
      const start = harness().now()
      await hf.schedule('a', report, input, { ...hourly, startAt: start })
      const seen = [...(await runs(hf))]
      for (const startupMs of [0, MINUTE, 0, 0, MINUTE]) {
        await harness().advance(25 * MINUTE)
        const { outcome } = await hf.schedule('a', report, input, { ...hourly, startAt: harness().now() - startupMs })
        expect(outcome).toBe('unchanged')
        seen.push(...(await runs(hf)))
      }
      expect(ticksOf(seen, start)).toEqual([0, 1, 2])
      const moved = await hf.schedule('a', report, input, { ...hourly, startAt: start + 30 * MINUTE })
      expect(moved).toEqual({ id: 'a', outcome: 'changed', nextAt: start + 2.5 * HOUR })
    })

    it('catches up on a missed cron tick after a restart that passes the current time as startAt', async () => {
      const hf = await harness().connect()
      const register = () => hf.schedule('a', report, input, { cron: '@daily', startAt: harness().now() })
      const { nextAt } = await register()
      await harness().advance((nextAt ?? 0) - harness().now() + HOUR)
      await register()
      expect((await runs(hf)).map(({ at }) => at)).toEqual([nextAt])
    })

    it('starts now when a future startAt is changed to the current time', async () => {
      const hf = await harness().connect()
      const startAt = harness().now() - SECOND
      await hf.schedule('a', report, input, { ...hourly, startAt: startAt + 5.5 * HOUR })
      await hf.schedule('a', report, input, { ...hourly, startAt })
      expect(ticksOf(await runs(hf), startAt)).toEqual([0])
    })

    // Guarantees: N1.
    it('creates one job per tick and schedule when many clients fire concurrently', async () => {
      const clients = await Promise.all([1, 2, 3, 4].map(() => harness().connect()))
      const [hf] = clients as [Holdfast]
      const created = await Promise.all(clients.map((client) => client.schedule('a', report, input, hourly)))
      expect(created.map(({ outcome }) => outcome).sort()).toEqual(['created', 'unchanged', 'unchanged', 'unchanged'])
      await begin(hf, hourly, 'b')
      for (let tick = 0; tick < 3; tick += 1) {
        await harness().advance(HOUR)
        const fired = await Promise.all(clients.map((client) => client.maintain()))
        expect(fired.reduce((sum, each) => sum + each.fired, 0)).toBe(2)
      }
      const seen = await runs(hf)
      const each = ['a', 'b'].map((id) => seen.filter(({ schedule }) => schedule === id).length)
      expect(each).toEqual([3, 3])
      expect(new Set(seen.map(({ schedule, at }) => `${schedule} ${at}`)).size).toBe(6)
    })

    it('fires schedules from any running worker automatically', async () => {
      const hf = await harness().connect()
      const worker = await harness().worker(hf, { handlers: [handle(report, (_, ctx) => JSON.stringify(seenBy(ctx)))] })
      const done = nextEvent(worker, 'completed')
      const { nextAt } = await hf.schedule('a', report, input, { every: '1s' })
      const { jobId } = await done
      expect(JSON.parse(String(await hf.result(jobId)))).toEqual({ id: jobId, schedule: 'a', at: nextAt })
    })

    // Guarantees: N2.
    it('runs the last, none or all of the missed ticks according to catchUp', async () => {
      const hf = await harness().connect()
      const ways = { last: [5], none: [], all: [1, 2, 3, 4, 5] }
      const starts = new Map<string, number>()
      for (const catchUp of ['last', 'none', 'all'] as const)
        starts.set(catchUp, await begin(hf, { ...hourly, catchUp }, catchUp))
      await harness().advance(5.5 * HOUR)
      const seen = await runs(hf)
      const ticks = Object.keys(ways).map((id) => {
        const own = seen.filter(({ schedule }) => schedule === id)
        return [id, ticksOf(own, starts.get(id) ?? 0)]
      })
      expect(Object.fromEntries(ticks)).toEqual(ways)
      expect((await hf.schedules()).map(({ id, missed }) => [id, missed])).toEqual([['all', 0], ['last', 4], ['none', 5]]) // biome-ignore format: a table
      await harness().advance(HOUR)
      expect((await runs(hf)).map(({ schedule }) => schedule).sort()).toEqual(['all', 'last'])
    })

    // Guarantees: N3.
    it('allows, skips or queues a tick that overlaps an unfinished job according to overlap', async () => {
      const hf = await harness().connect()
      for (const overlap of ['allow', 'skip', 'queue'] as const) {
        const start = await begin(hf, { ...hourly, overlap, queue: overlap }, overlap)
        const counts = async () => (await hf.stats(overlap)).counts
        await harness().advance(HOUR)
        await hf.maintain()
        expect((await counts()).queued).toBe(1)
        // No worker runs the first job, so the next tick overlaps it.
        await harness().advance(HOUR)
        await hf.maintain()
        expect([overlap, (await counts()).queued]).toEqual([overlap, overlap === 'allow' ? 2 : 1])
        const seen: Seen[] = []
        const handlers = [handle(report, (_, ctx) => String(seen.push(seenBy(ctx))))]
        await hf.runUntilEmpty({ handlers, queues: [overlap] })
        expect([overlap, ticksOf(seen, start)]).toEqual([overlap, overlap === 'skip' ? [1] : [1, 2]])
        expect((await hf.schedules())[0]).toMatchObject({ id: overlap, skipped: overlap === 'skip' ? 1 : 0, missed: 0 })
        await hf.unschedule(overlap)
      }
    })

    it('skips ticks for jobs from before overlap was forbidden, and counts them in metrics', async () => {
      const hf = await harness().connect()
      const start = await begin(hf)
      for (const _ of [1, 2]) {
        await harness().advance(HOUR)
        await hf.maintain()
      }
      // Only the older of the two jobs is still unfinished.
      await hf.cancel((await hf.schedules())[0]?.lastJobId ?? '')
      await hf.metrics()
      await hf.schedule('a', report, input, { ...hourly, overlap: 'skip' })
      await harness().advance(2 * HOUR)
      expect((await hf.maintain()).fired).toBe(0)
      expect((await hf.schedules())[0]).toMatchObject({ skipped: 2, lastSkippedAt: start + 4 * HOUR })
      expect(valueIn(await hf.metrics(), 'holdfast_schedules_skipped_total', { type: 'report' })).toBe(2)
      expect(ticksOf(await runs(hf), start)).toEqual([1])
      await harness().advance(HOUR)
      expect(ticksOf(await runs(hf), start)).toEqual([5])
    })

    /** Registers the schedule, lets its first job fail, and returns the id of the dead letter. */
    const failFirstRun = async (hf: Holdfast, options: ScheduleOptions, job = report): Promise<string> => {
      await hf.schedule('a', job, input, { ...hourly, maxAttempts: 1, ...options })
      await harness().advance(HOUR)
      await hf.runUntilEmpty({ handlers: [handle(job, () => Promise.reject(new Error('not today')))] })
      return (await hf.list({ state: 'dlq' })).jobs[0]?.id ?? ''
    }

    it.each(['skip', 'queue'] as const)('runs replays and ticks one at a time with overlap %s', async (overlap) => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const dead = await failFirstRun(hf, { overlap })
      const started: string[] = []
      const handler = handle(report, async (_, ctx) => {
        if (!started.includes(ctx.jobId)) started.push(ctx.jobId)
        await ctx.sleep('work', '50m')
        return 'done'
      })
      const runAfter = async (ms: number): Promise<readonly string[]> => {
        await harness().advance(ms)
        await hf.runUntilEmpty({ handlers: [handler] })
        return [...started]
      }
      const [tick] = await runAfter(HOUR)
      const first = await hf.replay(dead)
      expect(await runAfter(0)).toEqual([tick])
      const second = await hf.replay(dead)
      expect(await runAfter(0)).toEqual([tick])
      // The replay may be checked just before the tick's job finishes, and then starts at its next check.
      await runAfter(51 * MINUTE)
      expect(await runAfter(MINUTE)).toEqual([tick, first.id])
      // The next tick is due while the first replay runs.
      expect(await runAfter(20 * MINUTE)).toEqual([tick, first.id])
      expect((await hf.schedules())[0]?.skipped).toBe(overlap === 'skip' ? 1 : 0)
      await runAfter(31 * MINUTE)
      expect(await runAfter(MINUTE)).toEqual([tick, first.id, second.id])
      await runAfter(51 * MINUTE)
      expect(await runAfter(30 * MINUTE)).toHaveLength(4)
    })

    it('starts a replay that a chained job of the same schedule waits for', async () => {
      const hf = await harness().connect()
      const dead = await failFirstRun(hf, { overlap: 'skip' })
      const child = await hf.enqueue(report, input, { after: dead, onParentFailure: 'wait' })
      const replay = await hf.replay(dead)
      expect((await runs(hf)).map(({ id }) => id).sort()).toEqual([child.id, replay.id].sort())
    })

    it('starts a replay that is ahead of a tick in the same partition', async () => {
      const hf = await harness().connect({ topics: { reports: { partitions: 1 } } })
      const job = defineJob<{ readonly to: string }, string>('report', { topic: 'reports', key: ({ to }) => to })
      const dead = await failFirstRun(hf, { overlap: 'skip' }, job)
      const manual = await hf.runSchedule('a')
      const replay = await hf.replay(dead)
      const ids: string[] = []
      await hf.runUntilEmpty({ handlers: [handle(job, (_, ctx) => String(ids.push(ctx.jobId)))] })
      expect(ids).toEqual([replay.id, manual.id])
    })

    it('skips ticks for a job of a removed schedule with the same id, but not for jobs of other schedules', async () => {
      const hf = await harness().connect()
      await begin(hf)
      await hf.runSchedule('a')
      await hf.unschedule('a')
      for (const id of ['a', 'b']) await begin(hf, { ...hourly, overlap: 'skip' }, id)
      await harness().advance(HOUR)
      await hf.maintain()
      expect((await hf.schedules()).map(({ skipped }) => skipped)).toEqual([1, 0])
    })

    // Guarantees: N3.
    it('runs the jobs chained to a scheduled job before the next tick', async () => {
      const hf = await harness().connect()
      const start = await begin(hf, { ...hourly, overlap: 'queue', catchUp: 'all' })
      await harness().advance(3.5 * HOUR)
      const seen: unknown[] = []
      const handler = handle(report, async (_, ctx) => {
        seen.push(ctx.scheduledFor === null ? 'chained' : (ctx.scheduledFor.getTime() - start) / HOUR)
        if (seen.length <= 2) await ctx.enqueue(report, input, { after: ctx.jobId, queue: 'chained' })
        return 'done'
      })
      await hf.runUntilEmpty({ handlers: [handler], queues: ['default', 'chained'] })
      expect(seen).toEqual([1, 'chained', 'chained', 2, 3])
    })

    it("runs missed ticks one at a time with overlap 'queue', without a topic", async () => {
      const hf = await harness().connect()
      const start = await begin(hf, { ...hourly, overlap: 'queue', catchUp: 'all' })
      await harness().advance(4.5 * HOUR)
      let running = 0
      const seen: number[] = []
      const handler = handle(report, async (_, ctx) => {
        running += 1
        expect(running).toBe(1)
        await new Promise((resolve) => setImmediate(resolve))
        seen.push(((ctx.scheduledFor?.getTime() ?? 0) - start) / HOUR)
        running -= 1
        return 'done'
      })
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 4 })
      expect(seen).toEqual([1, 2, 3, 4])
    })

    it('pauses, triggers, resumes and removes a schedule', async () => {
      const hf = await harness().connect()
      const start = await begin(hf)
      await hf.pauseSchedule('a')
      expect(await hf.schedule('a', report, input, hourly)).toEqual({ id: 'a', outcome: 'unchanged', nextAt: null })
      await harness().advance(2.5 * HOUR)
      expect(await runs(hf)).toEqual([])
      const byHand = await hf.runSchedule('a')
      expect((await runs(hf)).map(({ id }) => id)).toEqual([byHand.id])
      expect(await byHand.result()).toBe('1')
      await hf.resumeSchedule('a')
      expect(await runs(hf)).toEqual([])
      expect((await hf.schedules())[0]).toMatchObject({
        isPaused: false,
        nextAt: start + 3 * HOUR,
        lastJobId: byHand.id,
      })
      await harness().advance(HOUR)
      expect(ticksOf(await runs(hf), start)).toEqual([3])
      expect([await hf.unschedule('a'), await hf.unschedule('a')]).toEqual([true, false])
      await harness().advance(HOUR)
      expect(await runs(hf)).toEqual([])
      for (const call of [() => hf.pauseSchedule('a'), () => hf.resumeSchedule('a'), () => hf.runSchedule('a')])
        expect(await codeOf(call)).toBe('SCHEDULE_NOT_FOUND')
    })

    it('keeps the tick time on dead-lettered and replayed jobs, and creates no new schedule', async () => {
      const hf = await harness().connect()
      const start = await begin(hf, { ...hourly, maxAttempts: 1 })
      await harness().advance(HOUR)
      await hf.runUntilEmpty({ handlers: [handle(report, () => Promise.reject(new Error('not today')))] })
      const [dead] = (await hf.list({ state: 'dlq' })).jobs
      expect(dead).toMatchObject({ scheduleId: 'a', scheduledFor: start + HOUR })
      const replay = await hf.replay(dead?.id ?? '')
      expect(await runs(hf)).toEqual([{ id: replay.id, schedule: 'a', at: start + HOUR }])
      expect(await hf.schedules()).toHaveLength(1)
    })

    it('briefly retains a finished scheduled job for deduplication, even with zero retention', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      await begin(hf)
      await harness().advance(HOUR)
      const [run] = await runs(hf)
      expect((await hf.get(run?.id ?? ''))?.state).toBe('completed')
      await harness().advance(11 * MINUTE)
      await hf.maintain()
      expect(await hf.get(run?.id ?? '')).toBeNull()
    })

    it('enqueues scheduled jobs to a topic', async () => {
      const hf = await harness().connect({ topics: { reports: { partitions: 4 } } })
      const byReader = defineJob<{ readonly to: string }, string>('report', { topic: 'reports', key: ({ to }) => to })
      await hf.schedule('a', byReader, input, { every: '1h' })
      expect(await codeOf(hf.schedule('b', report, input, { every: '1h', queue: 'reports' }))).toBe('INVALID_ARGUMENT')
      await harness().advance(HOUR)
      expect((await hf.maintain()).fired).toBe(1)
      expect((await hf.list({ queue: 'reports' })).jobs).toMatchObject([
        { scheduleId: 'a', partition: expect.any(Number) },
      ])
    })
  })
}
