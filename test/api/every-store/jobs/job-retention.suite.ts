/** Tests the `retention` option of job definitions. */
import { defineJob, type Holdfast, handle, type JobRetentionOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { decline, refund, runHooks } from '../../../support/hooks.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const [MINUTE, HOUR] = [60_000, 3_600_000]
const echo = (input: unknown): unknown => input
const idsOf = async (hf: Holdfast, type: string): Promise<string[]> =>
  (await hf.list({ type, order: 'oldest' })).jobs.map(({ id }) => id)

export function jobRetentionSuite({ harness }: SuiteContext): void {
  async function maintainAfter(hf: Holdfast, ms: number): Promise<void> {
    await harness().advance(ms)
    // The first run finds the expired parents, and the second one releases them.
    await hf.maintain()
    await hf.maintain()
  }

  describe('retention per job definition', () => {
    it('replaces the age of the queue, and leaves a caller time to read the result', async () => {
      const hf = await harness().connect({ keepCompleted: '1h' })
      const forms: JobRetentionOptions[] = [
        { completed: 0 },
        {},
        { completed: { age: '3h' } },
        { completed: 'forever' },
      ]
      const jobs = forms.map((retention, index) => defineJob(`t${index}`, { retention }))
      const producer = await harness().connect()
      const handles = await producer.enqueueMany(jobs.map(({ type }) => ({ job: type, input: type })))
      await hf.runUntilEmpty({ handlers: jobs.map((job) => handle(job, echo)) })
      await maintainAfter(hf, 0)
      expect(await handles[0]?.result()).toBe('t0')
      for (const [index, ms] of [MINUTE, HOUR, 3 * HOUR].entries()) {
        await maintainAfter(hf, ms)
        expect((await hf.list()).jobs.map(({ type }) => type).sort()).toEqual(['t1', 't2', 't3'].slice(index))
      }
    })

    it.each(['completed', 'dead'] as const)(
      'counts only the %s jobs of its type, and frees their keys',
      async (state) => {
        const hf = await harness().connect()
        const jobs = [defineJob('few', { retention: { [state]: { count: 2 } } }), defineJob('other')]
        const handlers = jobs.map((job) => handle(job, state === 'dead' ? decline : echo))
        for (const n of [1, 2, 3, 4]) for (const job of jobs) await hf.enqueue(job, n, { idempotencyKey: job.type + n })
        const ids = await idsOf(hf, 'few')
        await hf.runUntilEmpty({ handlers })
        await maintainAfter(hf, MINUTE)
        expect(await idsOf(hf, 'few')).toEqual(ids)
        await harness().worker(hf, { handlers })
        const admin = await harness().connect()
        await eventually(async () => (await admin.workers()).length > 0, 'a heartbeat')
        expect(await admin.maintain()).toMatchObject({ pruned: 2 })
        expect(await idsOf(hf, 'few')).toEqual(ids.slice(2))
        expect(await idsOf(hf, 'other')).toHaveLength(4)
        expect(await hf.getByIdempotencyKey('default', 'few1')).toBeNull()
      },
    )

    it('retains the jobs that finished last, even if they were enqueued first', async () => {
      const hf = await harness().connect()
      const job = defineJob('few', { retention: { completed: { count: 2 } } })
      const late = await hf.enqueue(job, 0, { delay: '1h' })
      await hf.enqueueMany([1, 2, 3].map((input) => ({ job, input })))
      for (const ms of [HOUR, 2 * MINUTE, 0]) {
        await hf.runUntilEmpty({ handlers: [handle(job, echo)] })
        await maintainAfter(hf, ms)
      }
      expect(await idsOf(hf, 'few')).toEqual([late.id, expect.any(String)])
    })

    it('expires a dead letter that never ran, but not one that holds its sequence', async () => {
      const hf = await harness().connect()
      const job = defineJob('step', { retention: { dead: 0 }, sequence: String, holdSequence: true })
      const handlers = [handle(job, decline)]
      const holder = await hf.enqueue(job, 'a')
      const late = await hf.enqueue(job, 'b', { sequence: null, delay: '1d', deadline: harness().now() + MINUTE })
      await hf.runUntilEmpty({ handlers })
      await maintainAfter(hf, HOUR)
      expect(await hf.get(late.id)).toMatchObject({ state: 'dlq' })
      await harness().advance(MINUTE)
      await hf.runUntilEmpty({ handlers })
      await maintainAfter(hf, 0)
      expect(await idsOf(hf, 'step')).toEqual([holder.id])
    })

    it.each([0, { count: 1 }])('retains what a child, a caller or a hook needs, with %j', async (keep) => {
      const hf = await harness().connect()
      const part = defineJob<number>('part', { retention: { completed: keep, dead: keep }, onDead: refund })
      const [child, caller] = [defineJob('child'), defineJob('caller')]
      const parts = handle(part, (n) => (n < 0 ? decline() : n))
      const readers = [
        handle(child, async (_, ctx) => (await ctx.parents()).map(({ output }) => output)),
        handle(caller, (_, ctx) => ctx.invoke('part', part, 2)),
      ]
      await hf.setPolicy('hooks', { enqueueRate: { limit: 1, per: '1d' } })
      const parent = await hf.enqueue(part, 1)
      const waiting = [await hf.enqueue(child, null, { after: [parent.id] }), await hf.enqueue(caller, null)]
      await hf.runUntilEmpty({ handlers: readers })
      for (const n of [-1, -2, -3, 3]) await hf.enqueue(part, n)
      await hf.runUntilEmpty({ handlers: [parts] })
      await harness().advance(2 * MINUTE)
      await hf.runUntilEmpty({ handlers: [parts] })
      await maintainAfter(hf, MINUTE)
      await hf.setPolicy('hooks', { enqueueRate: null })
      await harness().advance(25 * HOUR)
      expect((await runHooks(await harness().connect(), readers)).map(({ input }) => input)).toEqual([-1, -2, -3])
      expect(await Promise.all(waiting.map((job) => job.result()))).toEqual([[1], 2])
      await maintainAfter(hf, 48 * HOUR)
      expect(await idsOf(hf, 'part')).toHaveLength(keep === 0 ? 0 : 2)
    })
  })
}
