/** Tests deleting jobs by id, or by state and age. */
import { defineJob, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, within } from '../../support/event.ts'
import { claim, claimOne, complete, definition, put, retryIn, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
const HOUR = 3_600_000

export function removeSuite({ harness }: SuiteContext): void {
  describe('remove and purge', () => {
    // Guarantees: R7.
    it('deletes all data of a removed job and frees its idempotency key', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const key = { idempotencyKey: 'one' }
      const ended = await hf.enqueue(task, 'x', { ...key, retry: retry.immediate(2) })
      const handler = handle(task, async (_, ctx) => {
        ctx.log.info('said')
        await ctx.progress(0.5)
        if (ctx.attempt === 1) throw new Error('once')
        return 'out'
      })
      await hf.runUntilEmpty({ handlers: [handler] })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(await hf.get(ended.id)).toMatchObject({ state: 'completed', attempts: 2 })
      const { id: retrying } = await put(raw, { idempotencyKey: 'two' })
      await sendAck(raw, retryIn(await claimOne(raw), HOUR))
      const queued = await hf.enqueue(task, 1, { idempotencyKey: 'three', deadline: new Date(harness().now() + HOUR) })
      const scheduled = await hf.enqueue(task, 1, { delay: '1h', priority: 3 })
      for (const id of [ended.id, retrying, queued.id, scheduled.id]) {
        await hf.remove(id)
        expect([await hf.get(id), await hf.attempts(id), await hf.logs(id)]).toEqual([null, [], []])
        expect(await codeOf(hf.remove(id))).toBe('JOB_NOT_FOUND')
      }
      expect((await hf.stats()).total).toBe(0)
      for (const idempotencyKey of ['one', 'two', 'three'])
        expect((await hf.enqueue(task, 'y', { idempotencyKey })).deduplicated).toBe(false)
      // Maintenance finds no trace of the removed jobs when their run times and deadlines pass.
      await harness().advance(2 * HOUR)
      expect(await hf.maintain()).toMatchObject({ promoted: 0, deadlined: 0, pruned: 0 })
      expect((await hf.stats()).counts).toMatchObject({ queued: 3, dlq: 0 })
    })

    it('does not remove or purge a running job', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const { id } = await put(raw)
      const lease = await claimOne(raw)
      await expect(hf.remove(id)).rejects.toMatchObject({ code: 'INVALID_STATE', details: { state: 'running' } })
      expect(await codeOf(hf.purge('default', { state: ['queued', 'running'] }))).toBe('INVALID_STATE')
      for (const options of [{}, undefined])
        await expect(hf.purge('default', options as never)).rejects.toMatchObject({
          code: 'INVALID_STATE',
          message: expect.stringContaining('state is missing: pass the states to delete'),
        })
      expect(await hf.purge('default', { state: ['queued', 'scheduled', 'retry_wait', 'completed'] })).toBe(0)
      expect(await sendAck(raw, complete(lease))).toBe('applied')
      await hf.remove(id)
      expect(await sendAck(raw, complete(lease))).toBe('gone')
    })

    it('rejects pending result() calls when the job is removed', async () => {
      const hf = await harness().connect()
      const other = await harness().connect()
      const { id } = await hf.enqueue(task, 1, { delay: '1h' })
      const waiting = [hf, other].map((client) => codeOf(within(client.result(id), 'the result')))
      // Let both clients poll once first. Otherwise they would report JOB_NOT_FOUND.
      await Promise.all([hf, other].map((client) => codeOf(client.result(id, { timeout: 1 }))))
      await hf.remove(id)
      expect(await Promise.all(waiting)).toEqual(['RESULT_NOT_KEPT', 'RESULT_NOT_KEPT'])
    })

    it('removes jobs that maxPerKey has deferred without blocking later jobs', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await hf.setPolicy('default', { maxPerKey: 1 })
      const keyed = () => put(raw, { concurrencyKey: 'k' })
      const first = await keyed()
      const [second] = [await keyed(), await keyed()]
      const lease = await claimOne(raw, { limit: 3 })
      expect(lease.id).toBe(first.id)
      expect(await claim(raw, { limit: 3 })).toEqual([])
      expect((await hf.policy('default')).parked).toBe(2)
      await hf.remove(second.id)
      expect(await hf.purge('default', { state: 'queued' })).toBe(1)
      expect(await hf.policy('default')).toMatchObject({ parked: 0, inFlight: 1 })
      const last = await keyed()
      await sendAck(raw, complete(lease))
      expect((await claim(raw, { limit: 3 })).map(({ id }) => id)).toEqual([last.id])
    })

    it('purges by queue, state and age in bounded batches', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const jobs = (queue: string, delayMs = 0) => Array.from({ length: 5 }, () => definition({ queue, delayMs }))
      const fill = async () => {
        for (const queue of ['a', 'b']) {
          await raw.call('job.enqueue', { jobs: [...jobs(queue), ...jobs(queue, 100 * HOUR)] })
          for (let index = 0; index < 2; index += 1)
            await sendAck(raw, complete(await claimOne(raw, { queues: [queue], leaseMs: HOUR })))
        }
      }
      await fill()
      await harness().advance(2 * HOUR)
      await fill()
      const counts = async () => (await hf.stats('a')).counts
      expect(await counts()).toMatchObject({ queued: 6, scheduled: 10, completed: 4 })
      const step = { queue: 'a', states: ['scheduled', 'completed'] as const, olderThanMs: HOUR, limit: 2 }
      let cursor: string | null = null
      const removed: number[] = []
      do {
        const reply: { removed: number; cursor: string | null } = await raw.call('queue.purge', { ...step, cursor })
        removed.push(reply.removed)
        cursor = reply.cursor
      } while (cursor !== null)
      expect(Math.max(...removed)).toBeLessThanOrEqual(2)
      expect(removed.reduce((sum, count) => sum + count, 0)).toBe(7)
      expect(await counts()).toMatchObject({ queued: 6, scheduled: 5, completed: 2 })
      expect(await hf.purge('a', { state: ['scheduled', 'completed'], olderThan: '1h' })).toBe(0)
      expect(await hf.purge('a', { state: 'succeeded' as never })).toBe(2)
      expect(await hf.purge('a', { state: ['queued', 'scheduled'] })).toBe(11)
      expect((await hf.stats('a')).total).toBe(0)
      expect((await hf.stats('b')).total).toBe(20)
    })
  })
}
