/** Tests `ctx.ask` in every kind of handler. */

import { defineEntity, defineJob, handle, inThread, PermanentError } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, expectTypeOf, it } from 'vitest'
import { ask, entityModule, memoryHarness } from '../../support/entities.ts'
import { gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'

const module = entityModule('relays.mjs')
const { relays, Count, default: inline } = await import(module.href)

const expected = {
  counts: [1, 3, 6],
  silent: 'undefined',
  invalid: 'VALIDATION_FAILED',
  errors: [
    ['INVOKE_FAILED', 'declined'],
    ['ASK_CYCLE', undefined],
    ...['key', 'type', 'entity'].map((field) => ['INVALID_ARGUMENT', field]),
  ],
}

it.each([
  ['inline', inline],
  ['in a thread', inThread(relays, module)],
  ['in a process', inThread(relays, module, { isolation: 'process' })],
])('keeps the call order and the classes, and reports errors %s', async (_, handler) => {
  const harness = await memoryHarness()
  const hf = await harness.connect()
  await harness.worker(hf, { handlers: [handler], concurrency: 1 })
  expect(await ask(hf.entity(relays, 'k'), 'use')).toEqual(expected)
})

it('uses the stubs of a rehearsal', async () => {
  const subJobs = {
    'add 1': (count: unknown) => count,
    'add 2': new Count(3),
    'add 3': new Count(6),
    silent: undefined,
    'fails 0': new PermanentError('declined'),
  }
  const { reply } = await rehearse(inline, { key: 'k', type: 'use', message: null }, { subJobs, crash: 'everywhere' })
  expect(reply).toEqual(expected)
})

it('types the message and the reply', () => {
  const cart = defineEntity<string[], { add: string }, { add: number }>('cart', { initial: () => [] })
  handle(defineJob('order'), async (_, ctx) => {
    expectTypeOf(await ctx.ask('a', cart, 1, 'add', 'book')).toEqualTypeOf<number>()
    // @ts-expect-error: the message is a string
    await ctx.ask('b', cart, 1, 'add', 1)
    // @ts-expect-error: the type is not listed
    await ctx.ask('c', cart, 1, 'drop', 'book')
  })
})

it('does not send again when a dead letter is resumed', async () => {
  const hf = await (await memoryHarness()).connect({ keepCompleted: 0 })
  const job = defineJob('order')
  const { id } = await hf.enqueue(job, null)
  const replies: unknown[] = []
  const workflow = handle(job, async (_, ctx) => {
    replies.push(await ctx.ask('add', relays, 'k', 'add', new Count(1)))
    throw new PermanentError('declined')
  })
  await hf.runUntilEmpty({ handlers: [inline, workflow] })
  await hf.replay(id, { resume: true })
  await hf.runUntilEmpty({ handlers: [inline, workflow] })
  expect([replies, await hf.entity(relays, 'k').state()]).toEqual([[new Count(1), new Count(1)], 1])
})

it('ends a deadlock whose worker stopped before it could cancel the message', async () => {
  const harness = await memoryHarness()
  const hf = await harness.connect()
  const [cancelling, fail] = [gate(), gate()]
  const stuck = await harness.connect({
    wrap: (backend) =>
      over(backend, {
        call: async (type, request) => {
          if (type !== 'job.cancel') return backend.call(type, request)
          cancelling.open()
          await fail.passed
          throw new Error('never sent')
        },
      }),
  })
  const jobs = [await hf.entity(relays, 'a').send('meet', 'b'), await hf.entity(relays, 'b').send('meet', 'a')]
  for (const { id } of jobs) {
    await hf.runUntilEmpty({ handlers: [inline] })
    await hf.signal(id, 'go', null)
  }
  const worker = await harness.worker(stuck, { handlers: [inline] })
  await cancelling.passed
  await worker.stop({ deadline: 10 })
  fail.open()
  for (let round = 0; round < 3; round++) {
    await hf.runUntilEmpty({ handlers: [inline] })
    await harness.advance(7_200_000)
  }
  expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(['replied', 'ASK_CYCLE'])
})
