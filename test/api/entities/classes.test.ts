/** Tests the `classes` option of entities and machines, which does not depend on the store. */
import { defineEntity, type EntityDefinition, handleEntity, inThread } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { assign, createMachine, fromPromise } from 'xstate'
import { HOUR } from '../../support/deduplication.ts'
import { memoryHarness } from '../../support/entities.ts'

const MODULE = new URL('../../support/handlers/wallet.mjs', import.meta.url)
const { Money, Wallet, default: handler } = await import(MODULE.href)
const wallet: EntityDefinition = handler.entity
const initial = () => null

it.each([
  ['inline', handler],
  ['thread', inThread(wallet, MODULE)],
])('restores the state, messages and replies: %s', async (_, each) => {
  const hf = await (await memoryHarness()).connect()
  const ref = hf.entity(wallet, 'k')
  const lookalike = { holdfast$class: 'Money', value: '1' }
  await ref.send('deposit', new Money(80))
  const second = await ref.send('deposit', new Money(80))
  const echo = await ref.send('echo', lookalike)
  const spoiled = await ref.send('spoil', null)
  await ref.send('forward', new Money(1))
  await expect(ref.send('deposit', '80')).rejects.toMatchObject({ code: 'VALIDATION_FAILED' })
  await hf.runUntilEmpty({ handlers: [each] })
  expect(await second.result()).toHaveProperty('cents', 160)
  expect(await echo.result()).toStrictEqual(lookalike)
  await expect(spoiled.result()).rejects.toThrow('contains an instance of Voucher')
  expect(await ref.state()).toHaveProperty('total.cents', 161)
})

it('restores the values of a rehearsal', async () => {
  const rehearsal = await rehearse(handler, { key: 'k', state: new Wallet(), type: 'deposit', message: new Money(2) })
  expect(rehearsal).toHaveProperty('reply.cents', 2)
  expect(rehearsal).toHaveProperty('state.total.cents', 2)
})

it('postpones a message until a worker lists its class', async () => {
  const harness = await memoryHarness()
  const hf = await harness.connect()
  const job = await hf.entity(wallet, 'k').send('deposit', new Money(1))
  const older = defineEntity('wallet', { initial, classes: [Wallet] })
  await hf.runUntilEmpty({ handlers: [handleEntity(older, { deposit: () => 'wrong' })] })
  await harness.advance(HOUR)
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(await job.result()).toHaveProperty('cents', 1)
  await expect(hf.entity(older, 'k').state()).rejects.toMatchObject({ code: 'ENTITY_MISMATCH' })
})

class Counter {
  #count = 0
  next(): number {
    return ++this.#count
  }
}

it.each([
  ['private members', [Counter]],
  ['built-in base class', [class Registry extends Map {}]],
  ['expected a class', [() => 1]],
  ['both be functions', [{ class: Counter, encode: String }]],
  ['two classes', [Wallet, { class: Money, name: 'Wallet' }]],
])('rejects a definition: %s', (text, classes) => {
  expect(() => defineEntity('e', { initial, classes })).toThrow(text)
})

it.each([
  ['subclass Purse', Wallet, new (class Purse extends Wallet {})()],
  ['property onChange', Wallet, Object.assign(new Wallet(), { onChange: () => 1 })],
  ['different object', { class: Money, encode: JSON.stringify, decode: () => new Money(0) }, new Money(1)],
])('does not send an instance that it could not restore: %s', async (text, entry, instance) => {
  const hf = await (await memoryHarness()).connect()
  await expect(hf.entity(defineEntity('e', { initial, classes: [entry] }), 'k').send('set', instance)).rejects.toThrow(
    text,
  )
  expect((await hf.stats()).total).toBe(0)
})

it("restores a machine's input, events, results and context, also for migrate", async () => {
  const add = assign(({ context, event }) => ({
    sum: new Money(context.sum.cents + (event.output ?? event).money.cents),
  }))
  const src = fromPromise(async ({ input }) => ({ money: input, dropped: () => 1 }))
  const machine = createMachine({
    context: ({ input }) => ({ sum: input }),
    invoke: { src, input: ({ context }) => context.sum, onDone: { actions: add } },
    on: { ADD: { actions: add } },
  })
  const hf = await (await memoryHarness()).connect()
  const definition = defineMachine('sum', machine, { classes: [Money] })
  const actor = durableActor(hf, definition, 'k')
  await actor.start(new Money(80))
  await actor.send({ type: 'ADD', money: new Money(1) })
  await hf.runUntilEmpty({ handlers: [handleMachine(definition)] })
  expect(await actor.getSnapshot()).toHaveProperty('context.sum.cents', 161)
  const newer = defineMachine('sum', machine, {
    classes: [Money],
    version: 2,
    migrate: (snapshot) => ({ ...snapshot, context: { sum: new Money(-Object(snapshot.context).sum.cents) } }),
  })
  expect(await durableActor(hf, newer, 'k').getSnapshot()).toHaveProperty('context.sum.cents', -161)
})
