/** Tests the warning and the metric for signals that a completed job has not read. */
import { defineJob, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { valueIn } from '../../../support/observe/exposition.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

const inbox = defineJob<string>('inbox')

export function unreadSignalSuite({ harness }: SuiteContext): void {
  describe.each(['1h', 0] as const)('unread signals with keepCompleted: %s', (keepCompleted) => {
    async function setUp() {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger, keepCompleted, topics: { mail: { partitions: 1 } } })
      await hf.metrics()
      const counted = async () => valueIn(await hf.metrics(), 'holdfast_signals_unread_total', { type: 'inbox' })
      return { hf, counted, warnings: () => withCode('SIGNALS_UNREAD') }
    }

    it('reports the signals of a job that never waits', async () => {
      const { hf, counted, warnings } = await setUp()
      const { id } = await hf.enqueue(inbox, '')
      for (const name of ['a', 'b', 'a']) await hf.signal(id, name)
      await hf.runUntilEmpty({ handlers: [handle(inbox, () => {})] })
      expect(warnings()).toMatchObject([{ job_id: id, count: 3, signals: ['a', 'b'] }])
      expect(await counted()).toBe(3)
    })

    it.each([
      ['the first run', inbox, 1],
      ['an earlier attempt', inbox, 2],
      ['a run in a topic', defineJob<string>('inbox', { topic: 'mail', key: () => 'key' }), 1],
    ])('reports a signal that a job without steps receives during %s', async (_, job, attempts) => {
      const { hf, counted, warnings } = await setUp()
      const ids: string[] = []
      for (const input of ['', '', 'signalled', ''])
        ids.push((await hf.enqueue(job, input, { retry: retry.immediate(attempts) })).id)
      const handler = handle(job, async (input, { jobId, attempt }) => {
        if (input === 'signalled' && attempt === 1) await hf.signal(jobId, 'message')
        if (attempt < attempts) throw new Error('try again')
      })
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 4 })
      expect(warnings()).toMatchObject([{ job_id: ids[2], count: 1, signals: ['message'] }])
      expect(await counted()).toBe(1)
    })

    it('reports a signal that arrives after the last wait', async () => {
      const { hf, counted, warnings } = await setUp()
      const { id } = await hf.enqueue(inbox, '')
      const handler = handle(inbox, async (_, ctx) => {
        await ctx.waitFor('message', { timeout: 0 })
        await hf.signal(id, 'message', 'late')
      })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(warnings()).toMatchObject([{ job_id: id, count: 1, signals: ['message'] }])
      expect(await counted()).toBe(1)
    })

    it('reports neither a signal that was read nor the signals that Holdfast sends', async () => {
      const { hf, counted, warnings } = await setUp()
      const { id } = await hf.enqueue(inbox, 'root')
      await hf.signal(id, 'message')
      const handler = handle(inbox, async (input, ctx) => {
        if (input !== 'root') return
        await ctx.waitFor('message', { timeout: 0 })
        await ctx.invoke('part', inbox, 'part')
        await ctx.sleep('rest', '1h')
      })
      await hf.runUntilEmpty({ handlers: [handler] })
      await hf.retryNow(id)
      await hf.runUntilEmpty({ handlers: [handler] })
      expect((await hf.stats()).counts).toMatchObject({ scheduled: 0, queued: 0, running: 0, dlq: 0 })
      expect(warnings()).toEqual([])
      expect((await counted()) ?? 0).toBe(0)
    })
  })
}
