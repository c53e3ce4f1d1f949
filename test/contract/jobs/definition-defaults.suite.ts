/** Tests the settings that a job gets from the worker's definition if its producer did not have that definition. */
import { once } from 'node:events'
import { defineJob, type Holdfast, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually, gate } from '../../support/event.ts'
import { claimOne } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

// Guarantees: J11.

export function definitionDefaultsSuite({ harness }: SuiteContext): void {
  /** Claims the next job and lets its lease expire, as if the worker had died. */
  async function crash(hf: Holdfast): Promise<void> {
    await claimOne(await harness().raw())
    await harness().advance(60_000)
    await hf.maintain()
  }

  describe("the worker's definition", () => {
    it('supplies the timeout, unless the enqueue has set one or turned it off', async () => {
      const hf = await harness().connect()
      const task = defineJob<string>('task', { timeout: 20, retry: retry.none() })
      const others = [
        await hf.enqueue('task', 'other', { timeout: 0 }),
        await hf.enqueue('task', 'other', { timeout: '1h' }),
      ]
      const { id } = await hf.enqueue('task', 'plain')
      // The other jobs start first, so the definition's timeout would abort them first.
      const timedOut = gate()
      const handler = handle(task, async (input, { signal }) => {
        if (input === 'other') await timedOut.passed
        else await once(signal, 'abort').then(timedOut.open)
        signal.throwIfAborted()
      })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(await hf.get(id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'TIMEOUT' } })
      for (const other of others) expect(await hf.get(other.id)).toMatchObject({ state: 'completed', metadata: null })
    })

    it('supplies keepResult', async () => {
      const hf = await harness().connect()
      const jobs = [await hf.enqueue('task', null), await hf.enqueue('task', null, { keepResult: '1h' })]
      await hf.runUntilEmpty({ handlers: [handle(defineJob('task', { keepResult: 0 }), () => 'secret')] })
      expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([
        { state: 'completed', hasOutput: false },
        { state: 'completed', output: 'secret' },
      ])
    })

    it.each([
      [{}, { state: 'dlq', dlqCode: 'CRASH_LOOP' }],
      [{ maxCrashes: 3 }, { state: 'completed' }],
    ])('supplies a lower maxCrashes to a job with the options %o', async (options, expected) => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue('task', null, options)
      await crash(hf)
      await hf.runUntilEmpty({ handlers: [handle(defineJob('task', { maxCrashes: 1 }), () => {})] })
      expect(await hf.get(id)).toMatchObject(expected)
    })

    it('supplies a higher maxCrashes to the reaper of another client', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue('task', null)
      for (let crashes = 0; crashes < 2; crashes += 1) await crash(hf)
      await claimOne(await harness().raw())
      await hf.pause('default')
      const handlers = [handle(defineJob('task', { maxCrashes: 5 }), () => {})]
      await harness().worker(await harness().connect(), { handlers })
      await eventually(async () => (await hf.workers()).length > 0, 'the first heartbeat')
      await harness().advance(60_000)
      await (await harness().connect()).maintain()
      expect(await hf.get(id)).toMatchObject({ state: 'queued', crashes: 3 })
    })

    it.each([
      ['unique', { unique: String }, {}],
      ['debounce', { debounce: { key: String, wait: 0 } }, {}],
      ['unique', { unique: String }, { unique: { key: 'bull:q:1:1', for: 60_000 }, metadata: { bullmq: {} } }],
    ])('warns once about jobs that bypassed its %s option (%#)', async (option, settings, options) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const task = defineJob<number>('task', settings)
      await hf.enqueue(task, 1)
      await hf.enqueue(task, 2, { [option]: null })
      await hf.enqueue('task', 3, { unique: 'own key' })
      const cancelled = await hf.enqueue(task, 4, { debounce: null, unique: { key: 4, for: '1h' } })
      const withoutKey = await hf.enqueue('task', 5)
      for (const source of [cancelled, withoutKey]) {
        await hf.cancel(source.id)
        await hf.replay(source.id)
      }
      await hf.schedule('yearly', 'task', 6, { cron: '@yearly' })
      await hf.runSchedule('yearly')
      const { id } = await hf.enqueue('task', 7, { ...options, priority: -1 })
      await hf.enqueue('task', 8, { priority: -2 })
      await hf.runUntilEmpty({ handlers: [handle(task, () => {})], concurrency: 1 })
      await eventually(async () => withCode('DEDUPLICATION_KEY_MISSING').length > 0, 'the warning')
      expect(withCode('DEDUPLICATION_KEY_MISSING')).toMatchObject([{ job_id: id, option }])
    })

    it('supplies the concurrency key, unless the enqueue has turned it off', async () => {
      const hf = await harness().connect()
      const task = defineJob<string | null>('task', { concurrencyKey: (tenant) => tenant })
      const jobs = [
        await hf.enqueue(task, null),
        await hf.enqueue(task, 'acme', { concurrencyKey: null }),
        await hf.enqueue('task', 'acme'),
      ]
      await hf.runUntilEmpty({ handlers: [handle(task, () => {})] })
      expect(await Promise.all(jobs.map(async ({ id }) => (await hf.get(id))?.concurrencyKey))).toEqual([
        null,
        null,
        'acme',
      ])
    })
  })
}
