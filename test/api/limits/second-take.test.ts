/** Tests when the wait for a second limit frees its slot, and which calls repeat. */
import { handle, type LimitDefinition } from 'holdfast'
import { describe, expect, test } from 'vitest'
import { all, limitScene, type Sync, sync, tenantLimit } from './limit-scene.ts'

const takeTwice =
  (second: LimitDefinition, between?: () => unknown): Sync =>
  async (key, ctx) => {
    await ctx.take(all)
    // Even `await undefined` would count as work.
    const work = between?.()
    if (work !== undefined) await work
    await ctx.take(second, { key })
  }

describe.each<[string, (io: () => unknown) => Sync]>([
  ['two takes in a row', () => takeTwice(tenantLimit(2, '20s'))],
  ['a call before a spent daily quota', (io) => takeTwice(tenantLimit(2, '1d'), io)],
])('%s', (_, handlerWith) => {
  test('lets another tenant pass a backlog', async () => {
    const { hf, io, start, enqueue, completesSoon } = limitScene()
    await enqueue(25)
    await start(handlerWith(io))
    expect(await completesSoon(hf.enqueue(sync, 'other'))).toBe(true)
  })

  test('lets runUntilEmpty return', async () => {
    const { hf, io, wait, enqueue, counts } = limitScene()
    await enqueue(6)
    await wait(hf.runUntilEmpty({ handlers: [handle(sync, handlerWith(io))] }))
    expect(await counts()).toMatchObject({ completed: 2, scheduled: 4 })
  })

  test('does not fill maxInFlight', async () => {
    const { hf, io, wait, start, enqueue, sendsMail } = limitScene()
    await wait(hf.setPolicy('default', { maxInFlight: 3 }))
    await enqueue(8)
    await start(handlerWith(io))
    expect(await sendsMail()).toBe(true)
  })
})

test('uses one unit of the first limit per job, and outlasts the timeout of its step', async () => {
  const { start, enqueue, pass, counts, usedOfAll } = limitScene()
  await enqueue(6)
  await start((key, ctx) => ctx.step('call', () => takeTwice(tenantLimit(2, '6s'))(key, ctx), { timeout: '4s' }))
  await pass(20_000)
  expect([(await counts()).completed, await usedOfAll()]).toEqual([6, 6])
})

test.each([
  ['does not repeat an awaited call', true, 6],
  ['repeats an unawaited call', false, 10],
])('%s between the takes', async (_, isAwaited, expected) => {
  const { io, start, enqueue, pass, counts } = limitScene()
  let calls = 0
  const call = () => io().then(() => (calls += 1))
  await enqueue(6)
  await start(takeTwice(tenantLimit(2, '6s'), isAwaited ? call : () => void call()))
  await pass(20_000)
  expect([(await counts()).completed, calls]).toEqual([6, expected])
})

const paused = tenantLimit(1, '1m')

test.each<[string, (io: () => unknown) => Sync]>([
  ['the second limit has no key', () => (_, ctx) => ctx.take(all).then(() => ctx.take(paused))],
  [
    'the first grant is settled',
    () => async (key, ctx) => {
      void (await ctx.take(all, { cost: 5 })).settle(1)
      await ctx.take(paused, { key })
    },
  ],
  [
    'an earlier grant has paid for a call',
    (io) => async (key, ctx) => {
      await ctx.take(all, { key }).then(() => io())
      await takeTwice(paused)(key, ctx)
    },
  ],
  [
    'a parallel take has paid for a call',
    (io) => async (key, ctx) => {
      await ctx.take(all, { key })
      await Promise.all([ctx.take(all).then(() => io()), ctx.take(paused, { key })])
    },
  ],
])('refunds nothing and stays in memory if %s', async (_, handlerWith) => {
  const { hf, io, wait, start, enqueue, pass, counts, usedOfAll } = limitScene()
  for (const scope of [{}, { key: 'acme' }]) await wait(hf.pauseLimit(paused, { for: '1m', ...scope }))
  await enqueue(1)
  await start(handlerWith(io))
  await pass(2_000)
  expect([(await counts()).running, await usedOfAll()]).toEqual([1, 1])
})

test('frees the slot only once for one take', async () => {
  const { hf, wait, start, enqueue, pass, counts } = limitScene()
  await wait(hf.pauseLimit(paused, { key: 'acme', for: '10s' }))
  await enqueue(1)
  await start(takeTwice(paused))
  await pass(2_000)
  expect(await counts()).toMatchObject({ scheduled: 1 })
  await wait(hf.pauseLimit(paused, { key: 'acme', for: '1m' }))
  await pass(15_000)
  expect(await counts()).toMatchObject({ running: 1 })
})

test('ends a wait in memory at the timeout of its step', async () => {
  const { hf, io, wait, start, completesSoon } = limitScene()
  await wait(hf.take(paused, { key: 'acme' }))
  await start((key, ctx) =>
    ctx.step('call', () => takeTwice(paused, io)(key, ctx), { timeout: '1s' }).catch(() => null),
  )
  expect(await completesSoon(hf.enqueue(sync, 'acme'))).toBe(true)
})
