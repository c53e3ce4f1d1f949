/** Tests the `signals` option of job definitions, for senders and for workers. */
import { defineEntity, defineJob, handle, handleEntity, inThread } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

const MODULE = new URL('../../support/handlers/waits-for-signal.mjs', import.meta.url)
const signals = { word: z.string().transform(async (word) => word.length), nudge: z.void(), any: null }
const task = defineJob<string>('task', { signals })
const inline = handle(task, (signal, ctx) => ctx.waitFor('wait', { signal, timeout: '1h' }))

export function typedSignalSuite({ harness }: SuiteContext): void {
  describe('signals in a job definition', () => {
    // Guarantees: M9.
    it('rejects a wrong name or value before storing it', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, 'word')
      const byId = { signal: (name: string, value: unknown) => hf.signal(job.id, name, value, { job: task }) }
      for (const sender of [job, byId, ...(await hf.enqueueMany([{ job: task, input: 'word' }]))]) {
        await expect(sender.signal('toString', 1)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
        await expect(sender.signal('word', 1)).rejects.toMatchObject({
          code: 'VALIDATION_FAILED',
          details: { field: 'signals.word' },
        })
      }
      const { jobs } = await (await harness().raw()).call('job.steps', { queries: [{ id: job.id, after: 0 }] })
      expect(jobs[0]?.signalCount).toBe(0)
    })

    // Guarantees: M9.
    it.each([inline, inThread(task, MODULE)])(
      'discards an invalid value and keeps waiting ($kind)',
      async (handler) => {
        const { logger, withCode } = captureWarnings()
        const hf = await harness().connect({ logger })
        const run = () => hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
        const job = await hf.enqueue(task, 'word')
        await hf.signal(job.id, 'word', 1, { key: 'answer' })
        await run()
        expect((await hf.get(job.id))?.state).toBe('scheduled')
        await hf.signal(job.id, 'word', 2)
        await job.signal('word', 'seven', { key: 'answer' })
        await job.signal('word', 'a duplicate', { key: 'answer' })
        await run()
        expect(await job.result()).toBe(5)
        const warning = { job_id: job.id, signal: 'word' }
        expect(withCode('SIGNAL_INVALID')).toMatchObject([warning, warning])
        expect(withCode('SIGNALS_UNREAD')).toEqual([])
        expect(JSON.stringify(await hf.logs(job.id))).toContain('SIGNAL_INVALID')
        expect(await hf.steps(job.id)).toMatchObject([{ name: 'wait', value: 5 }])
      },
    )

    it('delivers omitted values and internal names, and fails a wait for an unlisted name', async () => {
      const hf = await harness().connect()
      const jobs = await hf.enqueueMany(['nudge', 'any', '~internal'].map((input) => ({ job: task, input })))
      await jobs[0]?.signal('nudge')
      await jobs[1]?.signal('any', [1])
      await jobs[2]?.signal('~internal', 2)
      const typo = await hf.enqueue(task, 'wrod')
      await hf.runUntilEmpty({ handlers: [inline] })
      expect(await Promise.all(jobs.map((job) => job.result()))).toEqual([null, [1], 2])
      await expect(typo.result()).rejects.toThrow('valid names: word, nudge, any')
    })

    it('validates the signals of an entity message', async () => {
      const hf = await harness().connect()
      const desk = defineEntity('desk', { initial: () => 0, signals })
      const message = await hf.entity(desk, 'a').send('ask', null)
      await expect(message.signal('word', 1)).rejects.toMatchObject({ code: 'VALIDATION_FAILED' })
      await hf.signal(message.id, 'word', 1)
      await message.signal('word', 'four')
      await hf.runUntilEmpty({
        handlers: [handleEntity(desk, { ask: (_, ctx) => ctx.waitFor('word', { timeout: 0 }) })],
      })
      expect(await message.result()).toBe(4)
    })
  })
}
