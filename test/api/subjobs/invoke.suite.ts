/** Tests the results, options and errors of `ctx.invoke` and `ctx.invokeMany`. */
import { defineJob, type HoldfastError, handle, handleBatch, inThread, type JobContext } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually, rejection } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import {
  caller,
  calling,
  double,
  echo,
  range,
  states,
  subJobHandlers,
  subJobIds,
  UNLUCKY,
  UNSERVED,
} from '../../support/suites/subjobs/jobs.ts'

const MODULE = new URL('../../support/handlers/sub-jobs.mjs', import.meta.url)
const FAN_OUT = process.env.HOLDFAST_SUBJOBS_FULL === undefined ? 120 : 10_000

export function invokeSuite({ harness }: SuiteContext): void {
  describe('sub-jobs', () => {
    // Guarantees: V1.
    it('returns the outputs in input order, and resumes the caller once per call', async () => {
      const hf = await harness().connect()
      const inputs = range(FAN_OUT).map((index) => index + 100)
      const job = await hf.enqueue(caller, null)
      let runs = 0
      await hf.runUntilEmpty(
        calling(async (ctx) => {
          runs += 1
          const one: number = await ctx.invoke('one', double, 21, { metadata: { own: true }, keepResult: 0 })
          const many: number[] = await ctx.invokeMany('many', double, inputs)
          return [one, many, await ctx.invokeMany('none', double, []), await ctx.invoke('void', echo, undefined)]
        }),
      )
      expect(await job.result()).toEqual([42, inputs.map((input) => 2 * input), [], undefined])
      expect(runs).toBeLessThanOrEqual(4)
      const [one, many, none] = await hf.subJobs(job.id)
      expect([one?.step, many?.ids.length, none?.ids]).toEqual(['one', FAN_OUT, []])
      const subJob = await hf.get(one?.ids[0] ?? '')
      expect(subJob).toMatchObject({ invokedBy: job.id, input: 21 })
      expect(subJob?.metadata).toEqual({ own: true })
      expect((await hf.steps(job.id))[0]).toMatchObject({
        ...{ name: 'one', kind: 'invoke', outcome: 'done', value: 42 },
        subJobs: { type: 'double', queue: 'default', count: 1 },
      })
    })

    // Guarantees: V3.
    it('does not deadlock with six callers on six slots', async () => {
      const hf = await harness().connect()
      const jobs = await hf.enqueueMany(range(6).map((input) => ({ job: caller, input })))
      const run = (ctx: JobContext, input: unknown) =>
        Promise.all([ctx.invoke('a', double, Number(input)), ctx.invokeMany('b', double, [1, 2])])
      await harness().worker(hf, { ...calling(run), concurrency: 6 })
      expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(range(6).map((input) => [2 * input, [2, 4]]))
    })

    // Guarantees: V4.
    it('starts at most `concurrency` sub-jobs, in order, when two clients run them', async () => {
      const [hf, other] = [await harness().connect(), await harness().connect()]
      const job = await hf.enqueue(caller, null)
      const run = (ctx: JobContext) => ctx.invokeMany('all', double, range(12), { concurrency: 3, queue: 'parts' })
      await hf.runUntilEmpty(calling(run))
      const ids = await subJobIds(hf, job.id)
      expect(await states(hf, ids)).toEqual(range(12).map((index) => (index < 3 ? 'queued' : 'waiting')))
      let finished = 0
      const startedEarly: number[] = []
      const options = calling(run, (input) => {
        if (input >= finished + 3) startedEarly.push(input)
        finished += 1
      })
      for (const client of [hf, other]) await harness().worker(client, { ...options, queues: ['default', 'parts'] })
      expect(await job.result()).toEqual(range(12).map((input) => 2 * input))
      expect(startedEarly).toEqual([])
    })

    // Guarantees: V5.
    it('throws the same INVOKE_FAILED in every run, and dead-letters the caller without retries', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(caller, null)
      const errors: unknown[] = []
      await hf.runUntilEmpty(
        calling(async (ctx) => {
          const error = await ctx.invokeMany('all', double, [1, UNLUCKY]).catch((thrown: HoldfastError) => thrown)
          const { code, message, details, cause } = error as HoldfastError
          if (errors.push({ code, message, details, cause }) === 1) throw new Error('try again')
          throw error
        }),
      )
      const details = { step: 'all', index: 1, jobId: (await subJobIds(hf, job.id))[1] }
      expect(errors).toMatchObject([{ code: 'INVOKE_FAILED', details, cause: { message: 'unlucky' } }, {}])
      expect(errors[1]).toEqual(errors[0])
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'INVOKE_FAILED', step: 'all' } })
    })

    // Guarantees: V5.
    it('reports failed, cancelled and removed sub-jobs with `settle`, and ignores their replays', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(caller, null)
      const options = calling((ctx) =>
        ctx.invokeMany('all', double, [1, UNLUCKY, 2, 3], { settle: true, concurrency: 1, ...UNSERVED }),
      )
      await hf.runUntilEmpty(options)
      const [, , cancelled = '', removed = ''] = await subJobIds(hf, job.id)
      await hf.cancel(cancelled)
      await (await harness().raw()).call('job.remove', { ids: [removed] })
      const replay = await hf.replay(cancelled)
      await harness().worker(hf, { ...options, queues: ['default', UNSERVED.queue] })
      expect(await job.result()).toMatchObject([
        { status: 'fulfilled', value: 2 },
        { status: 'rejected', reason: { message: 'unlucky' } },
        { status: 'rejected', reason: { code: 'CANCELLED' } },
        { status: 'rejected', reason: { code: 'JOB_NOT_FOUND' } },
      ])
      expect(await replay.result()).toBe(4)
      expect(await hf.get(replay.id)).not.toHaveProperty('invokedBy')
    })

    it('fails the call when its sub-job is removed', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(caller, null)
      const options = calling((ctx) => ctx.invoke('one', double, 1, UNSERVED).catch(({ cause }) => cause.code))
      await hf.runUntilEmpty(options)
      await (await harness().raw()).call('job.remove', { ids: await subJobIds(hf, job.id) })
      await hf.maintain()
      await hf.runUntilEmpty(options)
      expect(await hf.get(job.id)).toMatchObject({ output: 'JOB_NOT_FOUND' })
    })

    it('rejects results above the size limit, and an output that could not be stored', async () => {
      const hf = await harness().connect({ payloadBytesMax: 1024 })
      const job = await hf.enqueue(caller, null)
      const text = defineJob<number, string>('text')
      const run = async (_: unknown, ctx: JobContext) => [
        await codeOf(ctx.invokeMany('large', text, [900, 900, 900, 900, 900])),
        await ctx.invoke('omitted', text, 2_000).catch(({ cause }) => cause.code),
      ]
      await hf.runUntilEmpty({ handlers: [handle(caller, run), handle(text, (length) => 'x'.repeat(length))] })
      expect(await job.result()).toEqual(['PAYLOAD_TOO_LARGE', 'RESULT_NOT_KEPT'])
    })

    it('rejects invalid calls by name before anything is written', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(caller, null)
      const unique = defineJob<number>('double', { unique: () => 'key' })
      const rejectedOptions = ['idempotencyKey', 'unique', 'debounce', 'after', 'concurrency', 'settle', 'priority']
      await hf.runUntilEmpty(
        calling(async (ctx) => {
          const calls = [
            ...rejectedOptions.map((name) => ctx.invoke(name, double, 1, { [name]: 'x' })),
            ctx.invoke('from definition', unique, 1),
            ctx.invokeMany('too many', double, range(10_001)),
            ctx.invokeMany('no array', double, 1 as never),
            ctx.invoke('misspelled', double, 1, { setle: true } as never),
            ctx.invoke('unknown topic', double, 1, { topic: 'orders', key: 'a' }),
          ]
          const errors = (await Promise.all(calls.map((call) => rejection(call)))) as HoldfastError[]
          return errors.map(({ details }) => details.field)
        }),
      )
      expect(await job.result()).toEqual([...rejectedOptions, 'unique', 'inputs', 'inputs', 'options.setle', 'topic'])
      expect(await hf.steps(job.id)).toEqual([])
      expect((await hf.list()).jobs).toHaveLength(1)
    })

    it('is not available in a batch handler', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(caller, null)
      const invoke = async (_: unknown, ctx: unknown) => void (await (ctx as JobContext).invoke('one', double, 1))
      await hf.runUntilEmpty({ handlers: [handleBatch(caller, invoke, { size: 1 })] })
      expect(await hf.get(id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'UNSUPPORTED' } })
    })

    it('keeps waiting after retryNow, which does not end a later sleep either', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(caller, null)
      const options = calling(async (ctx) => {
        await ctx.invoke('one', double, 1, UNSERVED)
        await ctx.sleep('rest', '1h')
      })
      await hf.runUntilEmpty(options)
      await hf.retryNow(id)
      expect(await hf.runUntilEmpty(options)).toBe(1)
      expect(await hf.steps(id)).toMatchObject([{ name: 'one', outcome: 'open' }])
      expect(await codeOf(hf.signal(id, '~invoke/default/0'))).toBe('INVALID_ARGUMENT')
      await hf.runUntilEmpty({ ...options, queues: ['default', UNSERVED.queue] })
      const raw = await harness().raw()
      expect((await raw.call('job.steps', { queries: [{ id, after: 0 }] })).jobs[0]?.signals).toEqual([])
      expect(await hf.steps(id)).toMatchObject([{ outcome: 'done' }, { name: 'rest', outcome: 'open' }])
    })

    it('lets the earlier of a sub-job and a signal win a race, however late the caller resumes', async () => {
      const hf = await harness().connect()
      const [first, second] = [await hf.enqueue(caller, 1), await hf.enqueue(caller, 2)]
      const options = calling((ctx) =>
        Promise.race([ctx.waitFor('stop', { timeout: '1h' }), ctx.invoke('one', double, 1, UNSERVED)]),
      )
      await hf.runUntilEmpty(options)
      await hf.signal(first.id, 'stop', 'stopped')
      await hf.runUntilEmpty({ ...options, queues: [UNSERVED.queue] })
      await eventually(async (see) => see((await hf.get(second.id))?.state) === 'queued', 'the caller is resumed')
      await hf.signal(second.id, 'stop', 'stopped')
      await hf.runUntilEmpty(options)
      expect([await first.result(), await second.result()]).toEqual(['stopped', 2])
    })

    it('runs sub-jobs in a topic in input order', async () => {
      const hf = await harness().connect({ topics: { ordered: { partitions: 2 } } })
      const job = await hf.enqueue(caller, null)
      const order: number[] = []
      const options = calling(
        (ctx) => ctx.invokeMany('all', double, range(4), { topic: 'ordered', key: 'a', concurrency: 2 }),
        (input) => order.push(input),
      )
      await hf.runUntilEmpty({ ...options, queues: ['default', 'ordered'] })
      expect([(await hf.get(job.id))?.output, order]).toEqual([[0, 2, 4, 6], range(4)])
    })

    for (const place of ['inline', 'thread', 'process'] as const)
      it(`gives the same results and errors to a handler that runs ${place === 'inline' ? place : `in a ${place}`}`, async () => {
        const hf = await harness().connect()
        const job = await hf.enqueue(caller, null)
        const handler =
          place === 'inline'
            ? handle(caller, (await import(MODULE.href)).default)
            : inThread(caller, MODULE, { isolation: place })
        await hf.runUntilEmpty({ handlers: [handler, ...subJobHandlers()], concurrency: 1 })
        expect(await job.result()).toEqual({
          ...{ one: 2, many: [4, 6, 8], bytes: true, nested: 'nested' },
          failed: { code: 'INVOKE_FAILED', cause: 'unlucky', index: 1 },
          invalid: { code: 'VALIDATION_FAILED', index: 1 },
          unique: { code: 'INVALID_ARGUMENT' },
        })
        expect(await hf.get((await subJobIds(hf, job.id))[0] ?? '')).toMatchObject({ concurrencyKey: 'key 1' })
      })
  })
}
