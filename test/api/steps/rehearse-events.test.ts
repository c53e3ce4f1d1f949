/** The `events` option of `rehearse()`, and the validation of event definitions. */
import { defineEvent, defineJob, handle } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, it } from 'vitest'

const paid = defineEvent<number>('order.paid')
const handler = handle(defineJob<string>('order'), async (key, ctx) => {
  await ctx.sleep('produce', '30d')
  const first = await Promise.race([ctx.sleep('remind', '1d'), ctx.waitForEvent(paid, key, { timeout: '14d' })])
  await ctx.sendEvent(paid, key, 0)
  return [first, await ctx.waitForEvent(paid, key, { timeout: '1d' })]
})

it('gives a rehearsed handler its events, also after crashes', async () => {
  expect((await rehearse(handler, 'a', { events: [[paid, 'a', 5]], crash: 'everywhere' })).output).toEqual([5, 5])
  expect((await rehearse(handler, 'a', { crash: 'everywhere' })).output).toEqual([undefined, 0])
})

it('rejects an event that the handler never waits for', async () => {
  await expect(rehearse(handler, 'a', { events: [[paid, 'b', 5]] })).rejects.toThrow("the event 'order.paid/b'")
})

it.each([
  ['name', 'order/paid', {}],
  ['keep', 'paid', { keep: 0 }],
  ['value', 'paid', { value: 'text' }],
])('rejects an event definition with an invalid %s', (field, name, options) => {
  expect(() => defineEvent(name, options as never)).toThrow(`${field}:`)
})
