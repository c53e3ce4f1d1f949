/** The results and errors of promises that cannot be stored whole, and values with many shared references. */
import { execFile } from 'node:child_process'
import { Socket } from 'node:net'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { assign } from 'xstate'
import { start } from '../../support/xstate/start.ts'

const HUGE = 'x'.repeat(2 ** 25)

/** Returns the value as the context has it after a further `assign`. */
async function afterStoring(method: 'resolve' | 'reject', value: unknown) {
  const instance = await start({
    invoke: {
      src: 'charge',
      onDone: { actions: assign({ resolve: ({ event }) => event.output }) },
      onError: { actions: assign({ reject: ({ event }) => event.error }) },
    },
    on: { TOUCH: { actions: assign({ isTouched: true }) } },
  })
  await instance[method]('charge', value)
  return (await instance.send({ type: 'TOUCH' })).context[method]
}

test('a result keeps its storable parts, and each dropped part throws with its path', async () => {
  const kept = { id: 1n, at: new Date(1), tags: new Map([['a', new Set([1])]]), $holdfast$dropped: 'data' }
  const result = { ...kept, socket: new Socket(), page: { text: HUGE, number: 2 }, items: [1, Symbol()] }
  const output = await afterStoring('resolve', Object.assign(result, { self: result }))
  const { items, ...rest } = output
  expect([items[0], rest]).toEqual([1, { ...kept, page: { number: 2 } }])
  expect(() => output.socket).toThrow('output.socket was not stored: it is an instance of Socket')
  expect(() => output.self).toThrow('output.self was not stored: it is a circular reference')
  expect(() => output.page.text).toThrow('output.page.text was not stored: it is too large')
  expect(() => `${items[1]}`).toThrow('output.items[1] was not stored')
})

test('a Response keeps its status and headers', async () => {
  const output = await afterStoring('resolve', new Response('{}', { status: 404, headers: { etag: 'a' } }))
  expect([output.ok, output.status, output.headers.get('ETag'), output.headers.has('age')]).toEqual([
    false,
    404,
    'a',
    false,
  ])
  expect(() => output.json()).toThrow('output.json was not stored')
})

test.each([
  ['multi-byte text', '€'.repeat(8_000_000)],
  ['long numbers', Array(1_000_000).fill(Math.PI)],
  ['an invalid date', new Date(Number.NaN)],
  ['a promise', Promise.resolve()],
])('a result loses only its property with %s', async (_, part) => {
  const output = await afterStoring('resolve', { part, id: 1 })
  expect(output.id).toBe(1)
  expect(() => output.part).toThrow('output.part was not stored')
})

test('an oversized error keeps its class and its small parts', async () => {
  const deep = Array.from({ length: 20 }).reduce((inner) => ({ inner }), 1)
  const response = { data: HUGE, status: 500, deep, config: { headers: { 'x-key': 's3cret' } } }
  const session = { token: 's3cret', refresh: () => 1 }
  const error = await afterStoring(
    'reject',
    Object.assign(new RangeError(HUGE, { cause: response }), { response, session }),
  )
  expect(error).toBeInstanceOf(RangeError)
  expect([error.response, error.cause.status]).toEqual([{ status: 500, deep }, 500])
  expect(error.omittedProperties).toEqual(['response.data', 'response.config', 'session'])
  expect(JSON.stringify([error, error.cause])).not.toContain('s3cret')
})

test('shared references are rejected or cut in a process with a small heap', async () => {
  const program = fileURLToPath(new URL('../../support/handlers/machines/shared-references.mjs', import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, ['--max-old-space-size=128', program])
  const rejected = ['context', 'instances', 'input', 'event', 'timer', 'emitted', 'children', 'state', 'step']
  expect(JSON.parse(stdout)).toEqual({
    ...Object.fromEntries(rejected.map((name) => [name, 'PAYLOAD_TOO_LARGE'])),
    ...{ result: 'stored', error: 'stored', reply: 'RESULT_NOT_KEPT', migrate: 'ENTITY_MISMATCH' },
  })
})
