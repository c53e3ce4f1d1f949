/** Checks that an entity definition types its handlers, references, decorators and rehearsals. */
import { defineEntity, type EntityContext, type Holdfast, handleEntity, inThread } from 'holdfast'
import { EntityHandler } from 'holdfast/nest'
import { rehearse } from 'holdfast/testing'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'

declare const hf: Holdfast
declare const stock: { reserve(sku: string): Promise<void> }

test('type parameters describe the state and the messages', () => {
  expectTypeOf(async () => {
    const cart = defineEntity<{ items: string[] }, { add: { sku: string }; expire: null }>('cart', {
      queue: 'carts',
      initial: (_key) => ({ items: [] }),
    })

    const handler = handleEntity(cart, {
      add: async ({ sku }, ctx) => {
        await ctx.step('reserve', () => stock.reserve(sku))
        ctx.state.items.push(sku)
        ctx.setTimer('abandon', '1d', 'expire', null) // replaces a timer of the same name
        return ctx.state.items.length // the reply
      },
      expire: (_, ctx) => ctx.deleteState(),
    })

    await hf.worker({ handlers: [handler] })
    const ref = hf.entity(cart, 'user-17')
    const job = await ref.send('add', { sku: 'book' }) // an ordinary job handle; takes enqueue options such as idempotencyKey
    await job.result() // 1
    await ref.state() // { items: ['book'] }, or undefined if there is none. Needs no worker

    expectTypeOf(await ref.state()).toEqualTypeOf<{ items: string[] } | undefined>()
    for await (const state of ref.watch()) expectTypeOf(state).toEqualTypeOf<{ items: string[] } | undefined>()
    inThread(cart, '/app/cart.js')
    // @ts-expect-error there is no such message type
    await ref.send('remove', null)
    // @ts-expect-error the value belongs to another message type
    await ref.send('add', null)
    // @ts-expect-error the entity decides the queue
    await ref.send('expire', null, { queue: 'other' })
    // @ts-expect-error a handler is missing
    handleEntity(cart, { add: () => 1 })
    handleEntity(cart, {
      // @ts-expect-error a timer has a typed message
      add: (_, ctx) => ctx.setTimer('t', '1d', 'add', null),
      // @ts-expect-error a send has a typed message
      expire: (_, ctx) => ctx.send(cart, 1, 'add', { sku: 1 }),
    })
  }).toBeFunction()
})

test('schemas type the sent and the parsed message, and migrate accepts an earlier type', () => {
  const tally = defineEntity('tally', {
    initial: () => ({ sum: 0 }),
    state: z.object({ sum: z.number() }),
    messages: { add: z.string().transform(Number) },
    version: 2,
    migrate: (sum: number) => ({ sum }),
  })
  handleEntity(tally, { add: (amount, ctx) => expectTypeOf([amount, ctx.state.sum]).toEqualTypeOf<number[]>() })
  expectTypeOf(() => [
    hf.entity(tally, 1).send('add', '2'),
    // @ts-expect-error a sender passes the unparsed value
    hf.entity(tally, 1).send('add', 2),
  ]).toBeFunction()
})

test('a third type parameter describes the replies', () => {
  const counter = defineEntity<number, { add: number }, { add: string }>('counter', { initial: () => 0 })
  type Method<Message> = TypedPropertyDescriptor<
    (message: Message, ctx: EntityContext<number, { add: number }>) => string
  >
  expectTypeOf(
    async (
      fitting: Method<number>,
      wrong: Method<Date>,
      short: TypedPropertyDescriptor<(message: number, ctx: EntityContext<number>) => string>,
    ) => {
      expectTypeOf(await (await hf.entity(counter, 1).send('add', 1)).result()).toEqualTypeOf<string>()
      const { reply, state } = await rehearse(handleEntity(counter, { add: () => '' }), {
        key: 1,
        type: 'add',
        message: 1,
      })
      expectTypeOf({ reply, state }).toEqualTypeOf<{ reply: string; state: number | undefined }>()
      // @ts-expect-error the reply is a string
      handleEntity(counter, { add: () => 1 })
      EntityHandler(counter, 'add')({}, '', fitting)
      EntityHandler(counter, 'add')({}, '', short)
      // @ts-expect-error the message is a number
      EntityHandler(counter, 'add')({}, '', wrong)
    },
  ).toBeFunction()
})
