/** Tests the options that end `runUntilEmpty`. `run-limits.test.ts` covers their timing in virtual time. */
import { once } from 'node:events'
import type { Holdfast, JobContract, Middleware } from 'holdfast'
import {
  defineEntity,
  defineJob,
  handle,
  handleBatch,
  handleEntity,
  inThread,
  PermanentError,
  RetryAfter,
  retry,
} from 'holdfast'
import { defineMachine, durableActor } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { expectEventually } from '../../support/expect-eventually.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const page = defineJob<unknown>('page')
const other = defineJob<unknown>('other', { queue: 'other' })

const fill = (hf: Holdfast, job: JobContract, length: number) =>
  hf.enqueueMany(Array.from({ length }, (_, input) => ({ job, input })))

export function runLimitsSuite({ harness }: SuiteContext): void {
  describe('the limits of runUntilEmpty', () => {
    it('starts exactly maxJobs jobs across queues, batches and limited handlers', async () => {
      const hf = await harness().connect()
      await Promise.all([fill(hf, page, 40), fill(hf, other, 40)])
      const inputs: unknown[] = []
      const single = handle(page, (input) => void inputs.push(input), { concurrency: 2 })
      const batch = handleBatch(other, (jobs) => void inputs.push(...jobs), { size: 10, maxWait: '1h' })
      for (const [handlers, maxJobs] of [
        [[single, batch], 1],
        [[batch], 13],
        [[single, batch], 25],
      ] as const) {
        expect(await hf.runUntilEmpty({ handlers, maxJobs })).toBe(maxJobs)
        expect(inputs.splice(0)).toHaveLength(maxJobs)
      }
      expect(await hf.runUntilEmpty({ handlers: [single, batch], maxJobs: 100 })).toBe(41)
    })

    it('claims no second job with maxJobs: 1', async () => {
      const hf = await harness().connect()
      const [first] = await fill(hf, page, 5)
      await hf.runUntilEmpty({ handlers: [handle(page, async () => (await hf.stats()).counts)], maxJobs: 1 })
      expect(await first?.result()).toMatchObject({ running: 1, queued: 4 })
    })

    it('counts each message of an entity', async () => {
      const hf = await harness().connect()
      const counter = defineEntity('counter', { initial: () => 0 })
      for (const key of 'aab') await hf.entity(counter, key).send('add', null)
      const handlers = [handleEntity(counter, { add: (_, ctx) => (ctx.state += 1) })]
      for (const expected of [2, 1]) expect(await hf.runUntilEmpty({ handlers, maxJobs: 2 })).toBe(expected)
    })

    it('does not count the event of a machine whose module is missing', async () => {
      const hf = await harness().connect()
      const door = defineMachine('door', createMachine({ on: { OPEN: {} } }))
      const { id } = await durableActor(hf, door, 'k').send({ type: 'OPEN' })
      const handlers = [inThread(door, new URL('./absent.mjs', import.meta.url), { load: 'onDemand' })]
      expect(await hf.runUntilEmpty({ handlers })).toBe(0)
      expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
    })

    it('starts nothing after an abort, and lets the running job finish', async () => {
      const hf = await harness().connect()
      await fill(hf, page, 30)
      const stop = new AbortController()
      const handlers = [handle(page, async (input) => void (input === 9 && stop.abort()))]
      for (const expected of [10, 0])
        expect(await hf.runUntilEmpty({ handlers, concurrency: 1, signal: stop.signal })).toBe(expected)
      expect((await hf.stats()).counts).toMatchObject({ completed: 10, queued: 20, running: 0 })
    })

    it('releases a job at stopDeadline without using an attempt', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(page, 0)
      const stop = new AbortController()
      const endless = handle(page, async (_, { signal }) => {
        stop.abort()
        await once(signal, 'abort')
        signal.throwIfAborted()
      })
      expect(await hf.runUntilEmpty({ handlers: [endless], signal: stop.signal, stopDeadline: 0 })).toBe(1)
      await expectEventually(() => hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
    })

    it.each(['default', 'ordered'])('waits for the retries within waitForDue in the queue %s', async (queue) => {
      const hf = await harness().connect({ topics: { ordered: { partitions: 2 } } })
      const flaky = defineJob('flaky', { queue, retry: retry.fixed(3, '50ms') })
      const { id } = await hf.enqueue(flaky, 0, queue === 'ordered' ? { topic: queue, key: 'k' } : {})
      await hf.enqueue(other, 0, { delay: '1d' })
      const failTwice = handle(flaky, (_, { attempt }) => {
        if (attempt < 3) throw new Error('busy')
      })
      expect(await hf.runUntilEmpty({ handlers: [failTwice, handle(other, () => 0)], waitForDue: '1m' })).toBe(3)
      expect((await hf.get(id)).state).toBe('completed')
    })

    it('waits for a backoff that middleware derives from the attempt and the error', async () => {
      const hf = await harness().connect()
      const backoff: Middleware = {
        run: ({ attempt }, next) =>
          next().catch((error) => {
            throw error.code === 'ECONNRESET' ? new RetryAfter(attempt < 3 ? attempt : '1h', { cause: error }) : error
          }),
      }
      const errors = [
        Object.assign(new Error('reset'), { code: 'ECONNRESET' }),
        new Error('other'),
        new PermanentError('no'),
      ]
      const sync = defineJob<unknown>('sync', { retry: retry.fixed(9, '1d') })
      const jobs = await fill(hf, sync, errors.length)
      const handlers = [handle(sync, (input) => Promise.reject(errors[Number(input)]))]
      await hf.runUntilEmpty({ handlers, middleware: [backoff], waitForDue: '1m' })
      expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([
        { state: 'retry_wait', attempts: 3 },
        { state: 'retry_wait', attempts: 1 },
        { state: 'dlq', attempts: 1 },
      ])
    })
  })
}
