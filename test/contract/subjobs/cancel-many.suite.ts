/** Tests that a bulk cancellation reaches callers before their sub-jobs, so that no caller takes its path for a failure. */
import { defineJob, type Holdfast, handle, type JobContext, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Operation } from '#dist/src/admin/job-api.js'
import { ask, fixtureOn } from '../../support/dashboard.ts'
import { eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { range } from '../../support/suites/subjobs/jobs.ts'

const level = defineJob<number>('level')
const QUEUES = ['default', 'other']

/** Each level invokes the next one in the queue that `queueOf` returns. Level 0 sleeps. */
function tower(queueOf: (depth: number) => string, isDetached = false) {
  const fallbacks: number[] = []
  const descend = async (depth: number, ctx: JobContext): Promise<void> => {
    if (depth === 0) return ctx.sleep('rest', '1d')
    await ctx
      .invoke('next', level, depth - 1, { queue: queueOf(depth - 1), detached: isDetached })
      .catch(async (error) => {
        if (error.code !== 'INVOKE_FAILED') throw error
        await ctx.step('fallback', () => fallbacks.push(depth))
      })
  }
  return { fallbacks, options: { queues: QUEUES, handlers: [handle(level, descend)] } }
}

const untilCancelled = (hf: Holdfast, count: number): Promise<unknown> =>
  eventually(async (see) => see((await hf.stats()).counts.cancelled) === count, `${count} cancelled jobs`)

export function cancelManySuite({ harness }: SuiteContext): void {
  describe('cancelMany of callers and sub-jobs', () => {
    it.each([
      ['one queue', () => 'default', false],
      ['one queue, with detached calls', () => 'default', true],
      ['levels in between that the filter omits', (depth: number) => QUEUES[(depth + 1) % 2] as string, false],
    ])('runs no fallback: %s', async (_, queueOf, isDetached) => {
      const { fallbacks, options } = tower(queueOf, isDetached)
      const hf = await harness().connect()
      await hf.enqueueMany(range(10).map(() => ({ job: level, input: 3 })))
      await hf.runUntilEmpty(options)
      await harness().worker(hf, options)
      const { done, failed } = await hf.cancelMany({ queue: 'default' })
      await untilCancelled(hf, 40)
      expect({ fallbacks, done, failed }).toEqual({ fallbacks: [], done: isDetached ? 40 : 10, failed: 0 })
    })

    it('leaves a sub-job to its running caller, until that has stopped', async () => {
      const hf = await harness().connect()
      let stop = (): void => {}
      const hasStopped = new Promise<void>((resolve) => {
        stop = resolve
      })
      // The cancellation rejects the call, which must not end the handler yet.
      const busy = handle(level, (_, ctx) =>
        Promise.all([
          ctx.invoke('next', defineJob('unserved', { queue: 'other' }), null),
          ctx.step('busy', () => hasStopped),
        ]).catch(async (error) => {
          await hasStopped
          throw error
        }),
      )
      await hf.enqueue(level, 1)
      // With the harness's short grace, the worker could give up the caller before the test stops it.
      await harness().worker(hf, { handlers: [busy], killGrace: '1m' })
      await eventually(async () => (await hf.count({ queue: 'other' })) === 1, 'the sub-job')
      expect(await hf.cancelMany({})).toMatchObject({ total: 2, done: 1, skipped: 1 })
      expect(await hf.count({ state: 'queued' })).toBe(1)
      stop()
      await untilCancelled(hf, 2)
    })

    it("lets the dashboard's bulk removal delete callers first, and reports the sub-jobs of other callers", async () => {
      const { client: hf, source } = fixtureOn(await harness().raw())
      const removeAll = async (filter: object) => {
        const body = { requestId: crypto.randomUUID(), action: 'remove', filter, asOf: source.now() + 60_000 }
        return hf.result((await ask<Operation>(source, 'POST operations', { body })).id)
      }
      try {
        const descend = (depth: number, ctx: JobContext): unknown =>
          depth === 0
            ? Promise.reject(new PermanentError('down'))
            : ctx.invoke('next', level, depth - 1, { queue: 'other' })
        await hf.enqueue(level, 3)
        await hf.runUntilEmpty({ queues: QUEUES, handlers: [handle(level, descend)] })
        expect(await removeAll({ queue: 'other', states: ['dlq'] })).toEqual({ done: 0, skipped: 0, failed: 3 })
        expect(await removeAll({ type: 'level', states: ['dlq'] })).toEqual({ done: 4, skipped: 0, failed: 0 })
      } finally {
        await hf.close()
      }
    })

    it('cancels no caller that the filter omits', async () => {
      const { fallbacks, options } = tower(() => 'other')
      const hf = await harness().connect()
      const job = await hf.enqueue(level, 1)
      await hf.runUntilEmpty(options)
      expect(await hf.cancelMany({ queue: 'other' })).toMatchObject({ done: 1 })
      await harness().worker(hf, options)
      await job.result()
      expect(fallbacks).toEqual([1])
    })
  })
}
