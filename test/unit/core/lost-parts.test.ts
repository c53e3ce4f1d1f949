/** Tests which parts of an output are lost, and how their guards behave. */
import { Readable } from 'node:stream'
import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { decodeOutput, encodeValue } from '#dist/src/backends/codec.js'
import { toJson } from '#dist/src/core/values/json-value.js'
import { extractSerializable } from '#dist/src/core/values/serializable-output.js'
import { attempt } from '../../support/handlers/lost-parts.mjs'

const stored = (output: unknown) =>
  Object(decodeOutput(encodeValue(extractSerializable(output).value, 'output'), 'the job 7'))

class Price {
  currency = 'EUR'
  readonly #cents = 5
  get cents(): number {
    return this.#cents
  }
}

class Empty {}

class Page {
  data = [1]
  async *[Symbol.asyncIterator]() {}
}

test.each<[string, unknown]>([
  ['a promise', Promise.resolve(1)],
  // biome-ignore lint/suspicious/noThenProperty: the query of an ORM looks like this
  ['a thenable', { model: 'User', then() {} }],
  ['a Node stream', Readable.from([1])],
  ['a web stream', new ReadableStream()],
  ['an iterator', new Map([[1, 2]]).keys()],
  ['a RegExp', /a/],
  ['a Blob', new Blob(['a'])],
  ['an invalid Date', new Date(Number.NaN)],
])('%s throws when it is read, in every kind of container', (_case, lost) => {
  const output = stored({ lost, list: [1, lost], map: new Map([['a', lost]]), set: new Set([lost]) })
  expect([output.list[0], output.map.size, output.set.size]).toEqual([1, 1, 1])
  const reads = [() => output.lost, () => output.list[1], () => `${output.map.get('a')}`, () => [...output.set][0].x]
  expect(reads.map(attempt)).toEqual(
    ['output.lost', 'output.list[1]', '[...output.map.values()][0]', '[...output.set][0]'].map(
      (path) => `RESULT_NOT_KEPT ${path}`,
    ),
  )
})

test('a lost whole output can be awaited, logged and forwarded, but not read', async () => {
  const output = await stored(Readable.from([1]))
  expect(inspect(output)).toContain('a stream')
  for (const read of [() => output.pipe, () => ({ ...output }), () => JSON.stringify(stored(output))])
    expect(attempt(read)).toBe('RESULT_NOT_KEPT output')
})

test('a copy of an output has its intact parts, and its lost part stays lost', () => {
  const output = Object.freeze(stored({ id: 7, total: Promise.resolve(1) }))
  const { id: _id, ...rest } = output
  for (const copy of [{ ...output }, Object.assign({}, output), { ...rest, id: 7 }]) {
    expect([copy.id, Reflect.ownKeys(copy).length]).toEqual([7, 2])
    for (const read of [() => copy.total + 1, () => JSON.stringify(copy), () => stored(copy).total])
      expect(attempt(read)).toBe('RESULT_NOT_KEPT output.total')
  }
  expect(Object.keys(output)).toEqual(['id', 'total'])
  expect(attempt(() => output.total)).toBe('RESULT_NOT_KEPT output.total')
})

test('a getter of private data throws, but not when its owner is serialized', () => {
  const price = stored(new Price())
  expect([JSON.stringify(price), attempt(() => price.cents)]).toEqual([
    '{"currency":"EUR"}',
    'RESULT_NOT_KEPT output.cents',
  ])
})

test('parts without data are left out, and do not throw', () => {
  const output: Record<string, unknown> = { run() {}, empty: new Empty(), page: new Page() }
  output.self = output
  expect(stored(output)).toStrictEqual({ empty: {}, page: { data: [1] } })
})

test('a lost part is shown as left out, until it is replaced or deleted', () => {
  const output = stored({ a: /a/, b: /b/, c: [Promise.resolve()] })
  output.a = 1
  delete output.b
  expect(toJson(output)).toBe('{"a":1,"c":[{"$holdfast$leftOut":"a promise"}]}')
})
