/** Checks the types of `onDead` and `onCancelled`, and the definitions that `defineJob` rejects. */
import { connect, defineJob, type Failure, type HookInput, handle, type JobContract } from 'holdfast'
import { expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'

interface Order {
  readonly id: number
  readonly cents: number
}

const refund = defineJob<HookInput<Order>>('refund')
const orderSchema = z.object({ id: z.number(), cents: z.number() })

test('accepts a hook whose input accepts the HookInput of the job', () => {
  defineJob<Order>('exact', { onDead: refund, onCancelled: refund })
  defineJob<Order & { note: string }>('wider', { onDead: refund })
  defineJob<Order>('generic', { onDead: defineJob<HookInput>('alert'), onCancelled: defineJob('untyped') })
  defineJob('schemas', { input: orderSchema, onDead: defineJob('hook', { input: z.object({ input: orderSchema }) }) })
  defineJob<Order, string>('explicit', { input: orderSchema, onDead: refund })
  handle(refund, ({ input, failure }) => {
    expectTypeOf(input).toEqualTypeOf<Order>()
    expectTypeOf(failure).toEqualTypeOf<Failure>()
  })
  expectTypeOf(defineJob<Order>('charge', { onDead: refund })).toExtend<JobContract>()
})

test('does not compile a hook with another input', () => {
  // @ts-expect-error the hook expects an order
  defineJob<string>('other', { onDead: refund })
  // @ts-expect-error the hook needs a property that the job does not have
  defineJob<{ id: number }>('narrower', { onCancelled: refund })
  // @ts-expect-error the hook receives a HookInput, not the order itself
  defineJob<Order>('unwrapped', { onDead: defineJob<Order>('hook') })
  // @ts-expect-error the schema describes another input
  defineJob('schema', { input: z.string(), onDead: refund })
  const parsing = orderSchema.extend({ cents: z.string().transform(Number) })
  // @ts-expect-error the hook receives the input before it is parsed
  defineJob('parsed', { input: parsing, onDead: refund })
})

test.each([
  ['a function', () => {}, 'pass this function to handle()'],
  ['a type name', 'refund', 'expected a job definition from defineJob()'],
  ['null', null, 'expected a job definition from defineJob()'],
  ['unique', defineJob('hook', { unique: () => 1 }), 'cannot use unique'],
  ['debounce', defineJob('hook', { debounce: { key: () => 1, wait: 0 } }), 'cannot use debounce'],
  ['a topic', defineJob('hook', { topic: 'orders', key: () => 1 }), 'cannot use topic'],
  ['a concurrency key', defineJob('hook', { concurrencyKey: () => 'a' }), 'cannot use concurrencyKey'],
  ['its own type', defineJob('charge'), 'forms a cycle'],
  ['a longer cycle', defineJob('hook', { onCancelled: defineJob('charge') }), 'forms a cycle'],
])('rejects %s as a hook', (_, onDead, message) => {
  expect(() => defineJob('charge', { onDead: onDead as never })).toThrow(
    expect.objectContaining({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(message) }),
  )
})

test('limits a chain to 16 hooks', () => {
  let hook = defineJob('hook-0')
  for (let count = 1; count <= 16; count += 1) hook = defineJob(`hook-${count}`, { onDead: hook })
  expect(() => defineJob('charge', { onDead: hook })).toThrow('has 17 hooks')
})

test('suggests the hooks for the option names of other libraries', async () => {
  expect(() => defineJob('charge', { onFailure: refund } as never)).toThrow('did you mean onDead?')
  expect(() => defineJob('charge', { deadLetter: 'failed' } as never)).toThrow('not a queue name')
  expect(() => defineJob('charge', { onCancel: refund } as never)).toThrow('did you mean onCancelled?')
  const hf = await connect('memory:')
  await expect(hf.enqueue('charge', 1, { onDead: refund } as never)).rejects.toThrow('in the job definition')
  await hf.close()
})
