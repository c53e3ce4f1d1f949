/** Invalid uses of `unique`, `debounce` and `update` get a typed error that names the field, before anything is written. */
import { connect, defineJob, type Holdfast, handle } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import { failureOf } from '../../support/failure-of.ts'

const key = ({ id }: { id: number }): number => id
const task = defineJob<unknown>('task')
const sync = defineJob<{ id: number }>('sync', { unique: key })
const index = defineJob('index', { input: z.object({ id: z.number() }), debounce: { key, wait: '1h' } })
const debounce = { key: 'k', wait: 0 }

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:', { topics: { ledger: { partitions: 1 } } })
})
afterEach(() => hf.close())

test.each([
  [{ unique: 'k', idempotencyKey: 'i' }, 'idempotencyKey', 'cannot be combined with unique'],
  [{ debounce, idempotencyKey: 'i' }, 'idempotencyKey', 'cannot be combined with debounce'],
  [{ debounce, unique: 'k' }, 'debounce', 'either unique or debounce'],
  [{ debounce, delay: 0 }, 'delay', 'debounce.wait already sets'],
  [{ debounce, runAt: new Date(2e12) }, 'runAt', 'debounce.wait already sets'],
  [{ debounce, after: 'first' }, 'after', 'from the handler of its parent'],
  [{ debounce, topic: 'ledger', key: 'k' }, 'topic', 'Use unique in a topic'],
  [{ unique: true }, 'unique', 'expected a key'],
  [{ unique: '' }, 'unique', '1 to 512'],
  [{ unique: 'k'.repeat(513) }, 'unique', '1 to 512'],
  [{ unique: 'a\0b' }, 'unique', 'printable'],
  [{ unique: 1.5 }, 'unique', 'an integer'],
  [{ unique: key }, 'unique', 'only by defineJob()'],
  [{ unique: { for: '1h' } }, 'unique.key', 'got undefined'],
  [{ unique: { key: 'k', for: 0 } }, 'unique.for', 'at least 1 ms'],
  [{ unique: { key: 'k', ttl: 5 } }, 'unique.ttl', 'did you mean for?'],
  [{ unique: { id: 'k' } }, 'unique.id', 'did you mean key?'],
  [{ debounce: 'k' }, 'debounce', 'key, maxWait, wait'],
  [{ debounce: { key: 'k' } }, 'debounce.wait', 'undefined'],
  [{ debounce: { key: 'k', ttl: 5 } }, 'debounce.ttl', 'did you mean wait?'],
  [{ debounce: { key: 'k', wait: '2s', maxWait: '1s' } }, 'debounce.maxWait', 'at least debounce.wait (2000 ms)'],
])('rejects the enqueue options %o', async (options, field, text) => {
  const requests = [
    { job: task, input: 1, as: 'first' },
    { job: task, input: 2, options: options as never },
  ]
  expect(await failureOf(hf.enqueueMany(requests))).toMatchObject({ field, message: expect.stringContaining(text) })
  expect((await hf.stats()).total).toBe(0)
})

test.each([
  [{ unique: 'id' }, 'expected a key function'],
  [{ debounce: { key: 'id', wait: 0 } }, 'expected a key function'],
  [{ unique: key, debounce: { key, wait: 0 } }, 'either unique or debounce'],
  [{ debounce: { key, wait: 0 }, topic: 'ledger', key }, 'topic: cannot be combined with debounce'],
  [{ unique: { key, for: 'soon' } }, 'unique.for'],
])('rejects the job definition %o', (options, text) => {
  expect(() => defineJob('bad', options as never)).toThrow(text)
})

test('null turns off the option of the job definition', async () => {
  await expect(hf.enqueue(sync, { id: 1 }, { debounce })).rejects.toThrow('pass null')
  await expect(hf.enqueue(sync, { id: 1 }, { idempotencyKey: 'i' })).rejects.toThrow('pass unique: null')
  await hf.enqueue(sync, { id: 1 }, { debounce, unique: null })
  expect(await hf.findByKey(sync, 'k')).toMatchObject([{ deduplication: { kind: 'debounce' } }])
  const { id } = await hf.enqueue(index, { id: 1 }, { debounce: null, idempotencyKey: 'i', delay: 0 })
  expect(await hf.get(id)).not.toHaveProperty('deduplication')
})

test('reports an invalid input before a missing key', async () => {
  expect(await failureOf(hf.enqueue(index, {} as never))).toMatchObject({ code: 'VALIDATION_FAILED' })
  expect(await failureOf(hf.enqueue(sync, {} as never))).toMatchObject({
    code: 'INVALID_ARGUMENT',
    field: 'unique.key',
  })
})

test('rejects a schedule of debounced jobs unless the option is turned off', async () => {
  await expect(hf.schedule('s', index, { id: 1 }, { every: '1h' })).rejects.toThrow('debounce: null')
  expect(await hf.schedules()).toEqual([])
  expect(await hf.schedule('s', index, { id: 1 }, { every: '1h', debounce: null, unique: 1 })).toMatchObject({
    outcome: 'created',
  })
})

test('keeps a debounced job when a rate limit rejects the rest of its graph', async () => {
  await hf.setPolicy('default', { enqueueRate: { limit: 1, per: '1h' } })
  const graph = hf.enqueueMany([
    { job: index, input: { id: 1 }, as: 'first' },
    { job: task, input: null, options: { after: 'first' } },
  ])
  const failure = await failureOf(graph)
  const [kept] = await hf.findByKey(index, 1)
  expect(failure).toMatchObject({ code: 'ENQUEUE_RATE_EXCEEDED', stored: [kept?.id ?? 'none', null] })
})

test.each([
  [{}, 'INVALID_ARGUMENT', 'set at least one'],
  [{ delay: 1, runAt: new Date(2e12) }, 'INVALID_ARGUMENT', 'either delay or runAt'],
  [{ priority: 0.5 }, 'INVALID_ARGUMENT', 'priority'],
  [{ delay: 'soon' }, 'INVALID_DURATION', 'delay'],
  [{ data: 1 }, 'INVALID_ARGUMENT', 'did you mean input?'],
  [{ metadata: { $holdfast: 1 } }, 'INVALID_ARGUMENT', 'reserved'],
  [{ input: 'x'.repeat(2 ** 24) }, 'PAYLOAD_TOO_LARGE', 'input'],
  [{ job: index, input: { id: 'one' } }, 'VALIDATION_FAILED', 'input.id'],
  [{ job: sync, input: { id: 2 } }, 'INVALID_ARGUMENT', "expected the definition of 'index'"],
])('update rejects invalid changes (%#)', async (changes, code, text) => {
  const { id } = await hf.enqueue(index, { id: 1 })
  const before = await hf.get(id)
  expect(await failureOf(hf.update(id, changes as never))).toMatchObject({
    code,
    message: expect.stringContaining(text),
  })
  expect(await hf.get(id)).toEqual(before)
})

test('rehearses a debounced job that enqueues itself', async () => {
  const handler = handle(index, (input, ctx) => ctx.step('again', () => ctx.enqueue(index, input).then(() => input.id)))
  expect(await rehearse(handler, { id: 4 })).toMatchObject({ output: 4 })
})
