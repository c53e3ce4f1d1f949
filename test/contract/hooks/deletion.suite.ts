/** Tests that deleting jobs loses no hook. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { charge, runHooks } from '../../support/hooks.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { recordWarnings } from '../../support/warnings.ts'

// Guarantees: H3.

export function hookDeletionSuite({ harness }: SuiteContext): void {
  describe('failure hooks: deletion', () => {
    it('runs the hook of a job that another client cancels just before the store deletes it', async () => {
      const raw = await harness().raw()
      const next: string[] = []
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'job.remove' || type === 'queue.purge')
                await raw.call('job.cancel', { ids: next.splice(0), force: false, retentionMs: null })
              return backend.call(type, request)
            },
          }),
      })
      const [removed, purged] = [await hf.enqueue(charge, 1), await hf.enqueue(charge, 2)]
      await raw.call('job.cancel', { ids: [removed.id], force: false, retentionMs: null })
      await hf.remove(removed.id)
      next.push(purged.id)
      expect(await hf.purge('default', { state: 'cancelled' })).toBe(1)
      expect(await runHooks(hf)).toMatchObject([{ id: removed.id }, { id: purged.id }])
      expect((await hf.list({ queue: 'default' })).jobs).toEqual([])
    })

    it('keeps a job whose hook is postponed from remove, purge and a retention count', async () => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger, retention: { cancelled: { count: 1 } } })
      await hf.setPolicy('hooks', { enqueueRate: { limit: 1, per: '1h' } })
      const ids: string[] = []
      for (const input of [1, 2, 3]) ids.push((await hf.enqueue(charge, input)).id)
      await hf.cancel(ids[0] ?? '')
      expect(await runHooks(hf)).toHaveLength(1)
      for (const id of ids.slice(1)) await hf.cancel(id)
      expect(await codeOf(hf.remove(ids[1] ?? ''))).toBe('INVALID_STATE')
      expect(await hf.purge('default', { state: 'cancelled' })).toBe(1)
      expect(warnings.map(({ code }) => code)).toContain('PURGE_INCOMPLETE')
      await hf.maintain()
      await hf.maintain()
      await hf.setPolicy('hooks', { enqueueRate: null })
      expect(await hf.purge('default', { state: 'cancelled' })).toBe(2)
      expect((await runHooks(hf)).map(({ id }) => id)).toEqual(ids.slice(1))
    })

    it('spares an unfinished job with onCancelled and its hook job, until they have run', async () => {
      const { warnings, logger } = recordWarnings()
      const hf = await harness().connect({ logger })
      const { id } = await hf.enqueue(charge, 1)
      await hf.enqueue(defineJob('alerted', { onDead: defineJob('alert') }), 1)
      await expect(hf.remove(id)).rejects.toMatchObject({
        code: 'INVALID_STATE',
        message: expect.stringContaining(`holdfast cancel ${id}`),
      })
      expect(await hf.purge('default', { state: 'queued' })).toBe(1)
      expect(warnings).toMatchObject([{ code: 'PURGE_INCOMPLETE', job_id: id, count: 1 }])
      await hf.cancel(id)
      await hf.remove(id)
      const [hook] = (await hf.list({ type: 'restock' })).jobs
      expect(await codeOf(hf.remove(hook?.id ?? ''))).toBe('INVALID_STATE')
      expect(await runHooks(hf)).toMatchObject([{ id }])
    })

    it('spares a job that has its hook from a worker, and one that a running worker would give it', async () => {
      const hf = await harness().connect()
      const handlers = [handle(charge, (_, ctx) => ctx.sleep('rest', '1d'))]
      const started = await hf.enqueue(charge.type, 1)
      await hf.runUntilEmpty({ handlers })
      const admin = await harness().connect()
      expect(await codeOf(admin.remove(started.id))).toBe('INVALID_STATE')
      expect(await admin.purge('default', { state: 'scheduled' })).toBe(0)
      await harness().worker(hf, { handlers })
      const delayed = await hf.enqueue(charge.type, 2, { delay: '1d' })
      expect(await codeOf(hf.remove(delayed.id))).toBe('INVALID_STATE')
      expect(await hf.purge('default', { state: 'scheduled' })).toBe(0)
    })

    it('purges old waiting jobs in bulk beside a job that has started', async () => {
      const calls: string[] = []
      const admin = await harness().connect()
      const task = defineJob('task')
      await admin.enqueue(task, null)
      await admin.runUntilEmpty({ handlers: [handle(task, (_, ctx) => ctx.sleep('rest', '1d'))] })
      await admin.enqueueMany(Array.from({ length: 450 }, (_, input) => ({ job: 'plain', input })))
      await harness().advance(3_600_000)
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) => {
              calls.push(type)
              return backend.call(type, request)
            },
          }),
      })
      expect(await hf.purge('default', { state: 'queued' })).toBe(450)
      expect(calls.filter((type) => type === 'job.get' || type === 'job.remove')).toEqual(['job.get'])
    })

    it.each(['before', 'during'])('keeps a hook job that is enqueued %s a purge of its queue', async (when) => {
      const { warnings, logger } = recordWarnings()
      const admin = await harness().connect()
      const { id } = await admin.enqueue(charge, 1)
      await admin.enqueue('plain', 1, { queue: 'hooks' })
      const enqueueHook = async () => {
        await admin.cancel(id)
        await eventually(async () => (await admin.list({ type: 'restock' })).jobs.length === 1, 'the hook job')
      }
      const hf = await harness().connect({
        logger,
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'queue.purge') await enqueueHook()
              return backend.call(type, request)
            },
          }),
      })
      if (when === 'before') {
        await enqueueHook()
        expect(await hf.purge('hooks', { state: 'queued', olderThan: '1h' })).toBe(0)
      }
      expect(await hf.purge('hooks', { state: 'queued' })).toBe(1)
      expect(warnings.filter(({ code }) => code === 'PURGE_INCOMPLETE')).toMatchObject([{ count: 1 }])
      expect(await runHooks(hf)).toMatchObject([{ id }])
    })

    it('keeps the jobs that a worker moves out of the selected state during a purge', async () => {
      const admin = await harness().connect()
      const task = defineJob<boolean>('task')
      const done = await admin.enqueue(task, true)
      const asleep = await admin.enqueue(task, false)
      await admin.enqueue('plain', 1, { delay: '1h' })
      await admin.enqueue('plain', 2)
      const handler = handle(task, async (isDone, ctx) => {
        if (!isDone) await ctx.sleep('rest', '1h')
      })
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              if (type === 'job.remove') await admin.runUntilEmpty({ handlers: [handler] })
              return backend.call(type, request)
            },
          }),
      })
      expect(await hf.purge('default', { state: 'queued' })).toBe(1)
      expect((await hf.get(done.id))?.state).toBe('completed')
      expect((await hf.get(asleep.id))?.state).toBe('scheduled')
      expect(await admin.purge('default', { state: 'scheduled' })).toBe(2)
    })

    it('purges old jobs and several pages of new jobs from a queue without hook jobs', async () => {
      const hf = await harness().connect()
      await hf.enqueue('plain', 0)
      await harness().advance(3_600_000)
      await hf.enqueueMany(Array.from({ length: 450 }, (_, input) => ({ job: 'plain', input })))
      expect(await hf.purge('default', { state: 'queued', olderThan: '30m' })).toBe(1)
      expect(await hf.purge('default', { state: 'queued' })).toBe(450)
    })
  })
}
