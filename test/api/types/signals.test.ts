/** Checks the types that the `signals` option gives to handlers and senders, and the option's validation. */
import {
  connect,
  defineJob,
  handle,
  type JobContext,
  type JobContextOf,
  type JobContract,
  type JobHandle,
} from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'

const signals = { approved: z.object({ by: z.string() }), size: z.string().transform(Number), nudge: z.void() }
const order = defineJob('order', { input: z.number(), signals })
const timeout = '1d'

test('ctx.waitFor infers the output of the schema', () => {
  handle(order, async (_, ctx) => {
    expectTypeOf(await ctx.waitFor('approved', { timeout })).toEqualTypeOf<{ by: string } | undefined>()
    expectTypeOf(await ctx.waitFor('approved', { timeout, signal: 'size' })).toEqualTypeOf<number | undefined>()
    expectTypeOf(await ctx.waitFor('nudge', { timeout })).toEqualTypeOf<null | undefined>()
    // @ts-expect-error the name is not listed
    await ctx.waitFor('aproved', { timeout })
    // @ts-expect-error the signal is not listed
    await ctx.waitFor('approved', { timeout, signal: 'other' })
    ctx satisfies JobContext
    ctx satisfies JobContextOf<typeof order>
  })
  handle(order, (_, ctx: JobContext<{ db: string }>) => ctx.context.db)
  handle(order, (_, ctx: JobContextOf<typeof order, { db: string }>) => ctx.context.db)
})

test('senders pass the input of the schema', async () => {
  const hf = await connect('memory:')
  const job = await hf.enqueue(order, 1)
  job satisfies JobHandle
  await job.signal('size', '1')
  await job.signal('nudge')
  await hf.signal(job.id, 'approved', { by: 'Ada' }, { job: order })
  // @ts-expect-error the value is missing
  await expect(job.signal('approved')).rejects.toThrow()
  // @ts-expect-error the name is not listed
  await expect(job.signal('other', '1')).rejects.toThrow()
  // @ts-expect-error the value belongs to another signal
  await expect(hf.signal(job.id, 'approved', '1', { job: order })).rejects.toThrow()
  // @ts-expect-error the name is not listed
  await expect(hf.signal(job.id, 'other', '1', { job: order })).rejects.toThrow()
  await hf.close()
})

test('explicit type arguments work with and without signals', () => {
  order satisfies JobContract<number>
  expectTypeOf(defineJob<number, string>('plain')).toEqualTypeOf<JobContract<number, number, string>>()
  handle<number, number, unknown>(order, (_, ctx) => ctx.waitFor<string>('any', { timeout }))
  handle(defineJob<number, void, typeof signals>('explicit', { signals }), async (_, ctx) => {
    expectTypeOf(await ctx.waitFor('size', { timeout })).toEqualTypeOf<number | undefined>()
  })
})

test.each([[null], [[]], [z.string()], [{ a: 1 }], [{ '': null }], [{ '~a': null }], [{ ['a'.repeat(201)]: null }]])(
  'defineJob rejects invalid signals (%#)',
  (invalid) => expect(() => defineJob('job', { signals: invalid as never })).toThrow(/^signals/),
)

test('rehearse applies the schemas', async () => {
  const handler = handle(order, (_, ctx) => ctx.waitFor('size', { timeout }))
  expect((await rehearse(handler, 1, { signals: { size: '7' } })).output).toBe(7)
  await expect(rehearse(handler, 1, { signals: { size: 7 } })).rejects.toMatchObject({ code: 'VALIDATION_FAILED' })
})
