/** `rehearse` continues a real job's checkpoints with new code, and answers callbacks. */
import { connect, defineJob, handle, type JobContext } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, it, vi } from 'vitest'
import { toJson } from '#dist/src/core/values/json-value.js'
import { callbacks, renderHandler } from '../../support/callbacks.ts'

const order = defineJob('order')
const charge = vi.fn(() => new Map([['cents', 5n]]))

const version = (insert: (ctx: JobContext) => unknown, chargeName = 'charge') =>
  handle(order, async (_, ctx) => {
    await ctx.step('reserve', () => 1)
    const inserted = await insert(ctx)
    const charged = await ctx.step(chargeName, charge)
    const { result } = await ctx.callback('shipped', { timeout: '9d' })
    const first = await Promise.race([result(), ctx.sleep('remind', '2d').then(() => 'reminded')])
    return ctx.step('end', () => [inserted, charged.get('cents'), first])
  })

const unchanged = version(() => null)
const guarded = version(async (ctx) => (await ctx.patched('fraud')) && ctx.step('fraud', () => 'checked'))

const hf = await connect('memory:', { callbacks })
const { id } = await hf.enqueue(order, null)
await hf.runUntilEmpty({ handlers: [unchanged] })
const steps = await hf.steps(id)
await hf.close()
const text = toJson({ steps })

it.each(Object.entries({ records: steps, text, parsed: JSON.parse(text) }))(
  'continues from %s',
  async (_, checkpoints) => {
    charge.mockClear()
    expect((await rehearse(guarded, null, { checkpoints, crash: 'everywhere' })).output).toEqual([
      false,
      5n,
      'reminded',
    ])
    expect((await rehearse(unchanged, null, { checkpoints, callbacks: { shipped: 1 } })).output).toEqual([null, 5n, 1])
    expect(charge).not.toHaveBeenCalled()
  },
)

it('runs a guarded step for a job that has not passed it, with a crash after each checkpoint', async () => {
  for (const checkpoints of [[], steps.slice(0, 1)])
    expect((await rehearse(guarded, null, { checkpoints, crash: 'everywhere' })).output).toEqual([
      'checked',
      5n,
      'reminded',
    ])
})

it('reports a step that was inserted without a guard, and a renamed step', async () => {
  const inserted = version((ctx) => ctx.step('fraud', () => 1))
  await expect(rehearse(inserted, null, { checkpoints: steps })).rejects.toMatchObject({
    code: 'BAD_STEP',
    details: { step: 'fraud', outOfOrder: ['fraud'], unused: [] },
  })
  await expect(
    rehearse(
      version(() => null, 'pay'),
      null,
      { checkpoints: steps.slice(0, 2) },
    ),
  ).rejects.toMatchObject({
    details: { step: 'pay', outOfOrder: [], unused: ['charge'] },
  })
})

it('continues after stored transactions and sub-jobs, and stubs an unfinished call', async () => {
  const handler = handle(order, async (_, ctx) => [
    await ctx.transaction('a', () => 0),
    await ctx.invoke('b', order, 0),
    await ctx.invoke('c', order, 0),
  ])
  const first = await rehearse(handler, null, { results: { a: 1 }, subJobs: { b: 2, c: 3 } })
  const checkpoints = first.steps.map((step) => (step.name === 'c' ? { ...step, outcome: 'open' } : step))
  expect((await rehearse(handler, null, { checkpoints, subJobs: { c: 4 } })).output).toEqual([1, 2, 4])
})

it('rejects checkpoints that it cannot use', async () => {
  for (const checkpoints of [
    'RUN STEP',
    {},
    null,
    [null],
    [...steps, ...steps],
    [{ ...steps[0], value: '[encrypted]' }],
  ])
    await expect(rehearse(unchanged, null, { checkpoints: checkpoints as never })).rejects.toThrow(/^checkpoints/)
})

it('answers a callback or lets it time out', async () => {
  const answered = await rehearse(renderHandler, '1h', { callbacks: { render: 1 }, crash: 'everywhere' })
  expect(answered.output).toMatchObject({ body: 1 })
  expect((await rehearse(renderHandler, '1h', { crash: 'everywhere' })).steps.at(-1)?.outcome).toBe('timed_out')
  await expect(rehearse(renderHandler, '1h', { callbacks: { rendr: 1 } })).rejects.toThrow("ctx.callback('rendr')")
})
