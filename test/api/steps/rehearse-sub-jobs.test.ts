/** Checks that `rehearse` stubs sub-jobs, and that hooks can be tested as the testing guide describes. */
import { readFile } from 'node:fs/promises'
import {
  connect,
  defineJob,
  type HoldfastError,
  type HookInput,
  handle,
  type JobContext,
  PermanentError,
  retry,
} from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { silent } from '../../support/silent.ts'

const task = defineJob<unknown>('task', { retry: retry.none() })
const probe = defineJob<string, number[]>('probe')
const double = defineJob<number, number>('double', { queue: 'math' })
const CRASH = { crash: 'everywhere' } as const
const createHandler = (run: (ctx: JobContext) => unknown) => handle(task, (_, ctx) => run(ctx))

describe.each([
  ['without crashes', {}],
  ['with crashes', CRASH],
])('%s', (_, mode) => {
  test('returns the stubbed outputs, calls a stub once per input, and records each call once', async () => {
    const handler = createHandler(async (ctx) => {
      const numbers = await ctx.invoke('probe', probe, 'url')
      await ctx.sleep('pause', '1d')
      return Promise.all([
        ctx.invokeMany('double', double, numbers, { concurrency: 1 }),
        ctx.invokeMany('listed', double, [7, 8]),
        ctx.invokeMany('none', double, []),
      ])
    })
    const stub = vi.fn(async (input: number, index: number) => input * 2 + index)
    const subJobs = { probe: [1, 2], double: stub, listed: [14, 16] }
    const { output, invocations, steps } = await rehearse(handler, 1, { ...mode, subJobs })
    expect(output).toEqual([[2, 5], [14, 16], []])
    expect(stub).toHaveBeenCalledTimes(2)
    expect(invocations).toEqual([
      { step: 'probe', type: 'probe', queue: 'default', inputs: ['url'] },
      { step: 'double', type: 'double', queue: 'math', inputs: [1, 2] },
      { step: 'listed', type: 'double', queue: 'math', inputs: [7, 8] },
      { step: 'none', type: 'double', queue: 'math', inputs: [] },
    ])
    expect(steps[0]).toMatchObject({ name: 'probe', kind: 'invoke', outcome: 'done', subJobs: { count: 1 } })
  })

  test('reports failures exactly as real sub-jobs do, with and without settle', async () => {
    const failOnTwo = (input: number): number => {
      if (input === 2) throw new PermanentError('two is not allowed')
      return input * 2
    }
    const handler = createHandler(async (ctx) => [
      await ctx.invokeMany('settled', double, [1, 2], { settle: true }),
      await ctx.invoke('one', double, 2, { settle: true }),
      await ctx.invokeMany('thrown', double, [1, 2]).catch(({ code, details, cause }: HoldfastError) => {
        return [code, details.step, details.index, (cause as Error).message]
      }),
    ])
    const hf = await connect('memory:', { logger: silent })
    await hf.worker({ handlers: [handler, handle(double, failOnTwo)], queues: ['default', 'math'] })
    const real = await (await hf.enqueue(task, 1)).result().finally(() => hf.close())
    const error = new PermanentError('two is not allowed')
    const subJobs = { settled: [2, error], one: error, thrown: failOnTwo }
    expect((await rehearse(handler, 1, { ...mode, subJobs })).output).toEqual(real)
    expect(real).toContainEqual(['INVOKE_FAILED', 'thrown', 1, 'two is not allowed'])
  })

  test('lets a stub that does real work win a race against a sleep', async () => {
    const handler = createHandler((ctx) => ctx.race([() => ctx.sleep('limit', '1h'), () => ctx.invoke('a', double, 1)]))
    const subJobs = { a: () => readFile(new URL(import.meta.url)).then(() => 2) }
    expect(await rehearse(handler, 1, { ...mode, subJobs })).toMatchObject({ output: 2 })
  })

  test('records a detached call that the handler does not await', async () => {
    const handler = createHandler(async (ctx) => {
      void ctx.invoke('a', double, 1, { detached: true })
      await ctx.step('next', () => 1)
    })
    const { invocations } = await rehearse(handler, 1, { ...mode, subJobs: { a: undefined } })
    expect(invocations).toMatchObject([{ step: 'a', inputs: [1] }])
  })
})

test('rejects with JOB_DEAD if a failure is not caught, or if an input does not match its schema', async () => {
  const strict = defineJob('strict', { input: z.number().max(1) })
  const run = (input: number) =>
    rehearse(
      createHandler((ctx) => ctx.invoke('a', strict, input)),
      1,
      { subJobs: { a: new Error('no codec') } },
    )
  await expect(run(1)).rejects.toMatchObject({ code: 'JOB_DEAD', message: expect.stringContaining('no codec') })
  await expect(run(2)).rejects.toMatchObject({ code: 'JOB_DEAD', message: expect.stringMatching(/too big/i) })
})

test.each([
  [{}, "ctx.invokeMany('a') has no stub, and a rehearsal does not run the job 'double'. Pass { subJobs: { 'a':"],
  [{ a: [2] }, "an array of length 2 for ctx.invokeMany('a'); got an array of length 1"],
  [{ a: 2 }, "an array of length 2 for ctx.invokeMany('a'); got 2"],
  [{ a: [2, 4], b: 1 }, "the handler never invoked 'b'; it invoked [ 'a' ]"],
  [null as never, 'expected values by name'],
])('rejects the stubs %j, although the handler catches errors', async (subJobs, message) => {
  const handler = createHandler((ctx) => ctx.invokeMany('a', double, [1, 2]).catch(() => 'caught'))
  await expect(rehearse(handler, 1, { subJobs })).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    details: { field: 'subJobs' },
    message: expect.stringContaining(message),
  })
})

test('detects an input that a crash changes, and accepts random inputs and outputs', async () => {
  const forgetful = createHandler(async (ctx) => {
    let total = 0
    await ctx.step('count', () => {
      total = 5
    })
    await ctx.invoke('a', double, total)
  })
  await expect(rehearse(forgetful, 1, { ...CRASH, subJobs: { a: 0 } })).rejects.toMatchObject({
    code: 'BAD_STEP',
    message: expect.stringContaining("'a' has the inputs [ 0 ] instead of [ 5 ]"),
  })
  const random = createHandler((ctx) => ctx.invoke('a', double, Math.random()))
  const { output } = await rehearse(random, 1, { ...CRASH, subJobs: { a: () => Math.random() } })
  expect(output).toBeTypeOf('number')
})

test('runUntilEmpty runs real sub-jobs and the hooks of a dead and a cancelled job; rehearse runs no hook', async () => {
  const hook = defineJob<HookInput<string>>('hook')
  const order = defineJob<string>('order', { onDead: hook, onCancelled: hook })
  const seen: string[] = []
  const orderHandler = handle(order, async (input, ctx) => {
    if (input === 'dead') throw new PermanentError('out of stock')
    seen.push(`probed ${await ctx.invoke('probe', probe, input)}`)
    await ctx.waitFor('paid', { timeout: '1d' })
  })
  const handlers = [orderHandler, handle(probe, () => [1]), handle(hook, ({ input }) => seen.push(input))]
  await expect(rehearse(orderHandler, 'dead')).rejects.toMatchObject({ code: 'JOB_DEAD' })
  const hf = await connect('memory:', { logger: silent })
  await hf.enqueue(order, 'dead')
  await hf.runUntilEmpty({ handlers })
  expect(seen).toEqual(['dead'])
  const { id } = await hf.enqueue(order, 'cancelled')
  await hf.runUntilEmpty({ handlers })
  expect(seen).toEqual(['dead', 'probed 1'])
  await hf.cancel(id)
  await hf.runUntilEmpty({ handlers })
  expect(seen).toEqual(['dead', 'probed 1', 'cancelled'])
  await hf.close()
})
