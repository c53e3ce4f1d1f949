/** Tests that every way to dead-letter or cancel a job runs its hook. Most tests retain no finished jobs. */
import { once } from 'node:events'
import { defineJob, handle, handleBatch, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { HOOK_TRIGGER } from '#dist/src/core/hooks.js'
import { eventually, gate } from '../../support/event.ts'
import { charge, decline, NO_RETENTION, refund, restock, runHooks } from '../../support/hooks.ts'
import { claimOne } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: H1.

const MINUTE = 60_000

export function hookCausesSuite({ harness }: SuiteContext): void {
  describe('failure hooks: causes', () => {
    it('runs onDead once after the last attempt, and no hook for a completed job', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const options = { retry: retry.immediate(3), metadata: { tenant: 'acme' } }
      const [failed, completed] = [await hf.enqueue(charge, { cents: 5 }, options), await hf.enqueue(charge, null)]
      const handler = handle(charge, (input, ctx) => {
        if (input !== null) throw new Error(`attempt ${ctx.attempt}`)
      })
      expect(await runHooks(hf, [handler])).toEqual([
        {
          hook: 'refund',
          id: failed.id,
          type: 'charge',
          input: { cents: 5 },
          metadata: { tenant: 'acme' },
          failure: expect.objectContaining({ code: 'HANDLER_ERROR', message: 'attempt 3' }),
        },
      ])
      expect(await runHooks(hf)).toEqual([])
      expect([await hf.get(failed.id), await hf.get(completed.id)]).toEqual([null, null])
    })

    it('runs a hook whose trigger was confirmed for an outcome that a failover has lost', async () => {
      // The end of its retention would also run the trigger.
      const hf = await harness().connect()
      const { id } = await hf.enqueue(charge, 1)
      const notified = [{ parent: id, children: [HOOK_TRIGGER] }]
      await (await harness().raw()).call('dependency.due', { notified, forget: [], limit: 0 })
      await hf.cancel(id)
      expect(await runHooks(hf)).toMatchObject([{ hook: 'restock', id }])
    })

    it('runs onDead after a crash loop and after a missed deadline', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const crashed = await hf.enqueue(charge, 1, { maxCrashes: 1 })
      await claimOne(await harness().raw())
      const late = await hf.enqueue(charge, 2, { deadline: harness().now() + MINUTE })
      await harness().advance(2 * MINUTE)
      expect(await runHooks(hf, [handle(charge, () => {})])).toMatchObject([
        { hook: 'refund', id: crashed.id, failure: { code: 'LEASE_EXPIRED' } },
        { hook: 'refund', id: late.id, failure: { code: 'DEADLINE_EXCEEDED' } },
      ])
    })

    it('runs onDead only for the jobs of a batch that fail', async () => {
      const hf = await harness().connect(NO_RETENTION)
      await hf.enqueueMany([1, 2].map((input) => ({ job: charge, input, options: { retry: retry.none() } })))
      const handler = handleBatch(
        charge,
        (jobs) => jobs.find(({ input }) => input === 2)?.fail(new Error('declined')),
        { size: 2 },
      )
      expect(await runHooks(hf, [handler])).toMatchObject([{ input: 2, failure: { message: 'declined' } }])
    })

    it('runs onCancelled for the descendants of a failed parent', async () => {
      const hf = await harness().connect(NO_RETENTION)
      await hf.enqueueMany([
        { job: charge, input: 1, as: 'parent' },
        { job: charge, input: 2, as: 'child', options: { after: 'parent' } },
        { job: charge, input: 3, options: { after: 'child' } },
      ])
      expect(await runHooks(hf, [handle(charge, decline)])).toMatchObject([
        { hook: 'refund', input: 1 },
        { hook: 'restock', input: 2, failure: { code: 'PARENT_FAILED' } },
        { hook: 'restock', input: 3, failure: { code: 'PARENT_FAILED' } },
      ])
    })

    it('runs onCancelled for a job that is queued, delayed, suspended or waiting for a retry', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const suspended = await hf.enqueue(charge, 'sleep')
      const retrying = await hf.enqueue(charge, 'throw', { retry: retry.fixed(2, '1h') })
      const handler = handle(charge, (input, ctx) =>
        input === 'sleep' ? ctx.sleep('nap', '1h') : Promise.reject(new Error('try later')),
      )
      expect(await runHooks(hf, [handler])).toEqual([])
      const jobs = [suspended, retrying, await hf.enqueue(charge, 1), await hf.enqueue(charge, 2, { delay: '1h' })]
      for (const { id } of jobs) expect(await hf.cancel(id)).toBe('cancelled')
      expect(await runHooks(hf)).toMatchObject(
        jobs.map(({ id }) => ({ hook: 'restock', id, failure: { code: 'CANCELLED' } })),
      )
    })

    it.each([false, true])('runs onCancelled for a running job (force: %s) without the reaper', async (force) => {
      const hf = await harness().connect(NO_RETENTION)
      const started = gate()
      const inputs: unknown[] = []
      const running = handle(charge, async (_, { signal }) => {
        started.open()
        await once(signal, 'abort')
        signal.throwIfAborted()
      })
      await harness().worker(hf, { handlers: [running, handle(restock, (input) => void inputs.push(input))] })
      const { id } = await hf.enqueue(charge, 1)
      await started.passed
      await hf.cancel(id, { force })
      await eventually(() => inputs.length > 0, 'the hook job')
      expect(inputs).toMatchObject([{ id, failure: { code: 'CANCELLED' } }])
    })

    it('runs onDead when an operator fails the head of a partition', async () => {
      const hf = await harness().connect({ ...NO_RETENTION, topics: { orders: { partitions: 1 } } })
      const { id } = await hf.enqueue(charge, 1, { topic: 'orders', key: 'a' })
      await hf.failHead('orders', 0)
      expect(await runHooks(hf)).toMatchObject([{ hook: 'refund', id, failure: { code: 'HEAD_FAILED' } }])
    })

    it('runs the hook of each job when many are cancelled at once', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const jobs = await hf.enqueueMany(Array.from({ length: 120 }, (_, input) => ({ job: charge, input })))
      const ids = jobs.map(({ id }) => id)
      // No resolver sees this reply, so the reaper has to find the triggers, which take more than one page.
      await (await harness().raw()).call('job.cancel', { ids, force: false, retentionMs: 0 })
      await harness().advance(MINUTE)
      expect((await runHooks(hf)).map(({ id }) => id)).toEqual(ids)
    })

    it('runs no hook for another outcome, or for a job that is removed before it finishes', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const cancelled = await hf.enqueue(defineJob('charge', { onDead: refund }), 1)
      await hf.cancel(cancelled.id)
      await (await harness().raw()).call('job.remove', { ids: [(await hf.enqueue(charge, 2)).id] })
      expect(await runHooks(hf)).toEqual([])
      expect((await hf.list()).jobs).toEqual([])
    })

    // Guarantees: H3.
    it('enqueues the hook job before a failed job is removed or purged', async () => {
      const hf = await harness().connect()
      const [removed, purged] = [await hf.enqueue(charge, 1), await hf.enqueue(charge, 2)]
      await (await harness().raw()).call('job.cancel', {
        ids: [removed.id, purged.id],
        force: false,
        retentionMs: null,
      })
      await hf.remove(removed.id)
      expect(await hf.purge('default', { state: 'cancelled' })).toBe(1)
      expect(await runHooks(hf)).toMatchObject([{ id: removed.id }, { id: purged.id }])
    })
  })
}
