/** Tests that concurrent calls about single jobs share their store calls, and still get their own results. */
import { defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, it, vi } from 'vitest'
import { clientInternals } from '#dist/src/client/client-internals.js'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { range } from '../../support/suites/subjobs/jobs.ts'

const task = defineJob<unknown>('task')
const flow = defineJob<unknown>('flow', { workflow: true })
const COUNT = 60

const enqueueAll = async (hf: Holdfast, job = task, options = {}): Promise<readonly string[]> =>
  (await hf.enqueueMany(range(COUNT).map((input) => ({ job, input, options })))).map(({ id }) => id)

/** Returns the result, and checks that the work took far fewer store calls than it has jobs. */
async function inFewCalls<T>(hf: Holdfast, work: () => Promise<T>): Promise<T> {
  const call = vi.spyOn(clientInternals(hf).engine.backend.backend, 'call')
  const result = await work()
  expect(call.mock.calls.length).toBeGreaterThan(0)
  expect(call.mock.calls.length).toBeLessThan(COUNT / 3)
  call.mockRestore()
  return result
}

export function sharedCallsSuite({ harness }: SuiteContext): void {
  describe('concurrent calls about single jobs', () => {
    it('retries and cancels a backlog in a few store calls', async () => {
      const hf = await harness().connect()
      await enqueueAll(hf, task, { delay: '1h' })
      expect(await inFewCalls(hf, () => hf.retryNowMany({ queue: 'default' }))).toMatchObject({ done: COUNT })
      expect(await inFewCalls(hf, () => hf.cancelMany({ queue: 'default' }))).toMatchObject({ done: COUNT })
    })

    it('redrives dead letters in a few store calls, each with its own steps and signals', async () => {
      const hf = await harness().connect()
      const ids = await enqueueAll(hf, flow)
      const failing = handle(flow, async (input, ctx) => {
        await ctx.step('first', () => input)
        throw new PermanentError('down')
      })
      await hf.runUntilEmpty({ concurrency: COUNT, handlers: [failing] })
      await Promise.all(ids.map((id, index) => hf.signal(id, 'go', -index - 1)))
      expect(await inFewCalls(hf, () => hf.redrive(ids))).toMatchObject({ done: COUNT })
      const fixed = handle(flow, async (_, ctx) => [
        await ctx.step('first', () => 'repeated'),
        await ctx.waitFor('go', { timeout: '1d' }),
      ])
      await hf.runUntilEmpty({ concurrency: COUNT, handlers: [fixed] })
      expect(await Promise.all(ids.map((id) => hf.result(id)))).toEqual(
        range(COUNT).map((index) => [index, -index - 1]),
      )
    })

    it('gives each signal of a burst its own outcome', async () => {
      const hf = await harness().connect()
      const ids = await enqueueAll(hf, flow)
      const waiting = handle(flow, (_, ctx) => ctx.waitFor('go', { timeout: '1d' }))
      await hf.runUntilEmpty({ concurrency: COUNT, handlers: [waiting] })
      const burst = () => Promise.all(ids.map((id, index) => hf.signal(id, index % 2 === 0 ? 'go' : 'other')))
      expect(await inFewCalls(hf, burst)).toEqual(ids.map((_, index) => (index % 2 === 0 ? 'delivered' : 'stored')))
    })

    it('stores a long burst of signals in the order of the calls', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(flow, 0)
      // The first call loads the script on Redis.
      await hf.signal(id, 'first')
      const names = range(600).map((index) => `go-${index}`)
      await Promise.all(names.map((name) => hf.signal(id, name)))
      const { backend } = clientInternals(hf).engine
      const [job] = (await backend.ask('job.steps', { queries: [{ id, after: 0 }] })).jobs
      const stored = job?.signals.slice(1).map(({ name }) => name)
      // The calls to a store with row locks run on several connections at once.
      if (backend.backend.limits.hasRowLocks) expect(stored?.toSorted()).toEqual(names.toSorted())
      else expect(stored).toEqual(names)
    })

    it('gives each cancellation its own outcome, whether or not its job has children', async () => {
      const hf = await harness().connect()
      const { id: plain } = await hf.enqueue(task, 0)
      const { id: parent } = await hf.enqueue(task, 0)
      await hf.enqueue(task, 0, { after: parent })
      const outcomes = await Promise.all([plain, parent, plain].map((id) => hf.cancel(id)))
      expect(outcomes).toEqual(['cancelled', 'cancelled', 'already_terminal'])
    })

    it('reads a large input whole among many small ones', async () => {
      const hf = await harness().connect()
      const large = 'x'.repeat(400_000)
      const ids = [...(await enqueueAll(hf)), (await hf.enqueue(task, large)).id]
      const jobs = await inFewCalls(hf, () => Promise.all(ids.map((id) => hf.get(id))))
      expect(jobs.map((job) => job?.input)).toEqual([...range(COUNT), large])
    })
  })
}
