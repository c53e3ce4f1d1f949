/** Tests what the codec and a handler thread store for class instances. Both must follow the same rules. */
import { createSecretKey } from 'node:crypto'
import { Readable, Writable } from 'node:stream'
import { EncryptedValue } from 'holdfast'
import { describe, expect, test } from 'vitest'
import { decodeValue, encodeValue } from '#dist/src/backends/codec.js'
import { extractSerializable } from '#dist/src/core/values/serializable-output.js'
import { fromCloneable } from '#dist/src/core/values/structured-clone.js'
import { sendable } from '#dist/workers/clonable.js'

class Empty {}

class Dto extends Empty {
  name = 'a'
  unset = undefined
  nested = [new Empty()]
  bound = (): string => this.name
  get derived(): string {
    return this.name
  }
}

class Secret {
  readonly #value = 1
  read(): number {
    return this.#value
  }
}

class Price {
  readonly #cents = 250
  currency = 'EUR'
  get cents(): number {
    return this.#cents
  }
}

const withJson = (data: unknown): object => ({ toJSON: () => data })
const endless = (): object => ({ toJSON: () => endless() })

describe.each([
  ['the codec', (value: unknown) => encodeValue(value, 'input')],
  ['a thread', (value: unknown) => encodeValue(fromCloneable(sendable(value, 'input')), 'input')],
])('%s', (_name, encode) => {
  test.each<[string, unknown]>([
    ['a DTO', new Dto()],
    ['an empty DTO', new Empty()],
    ['a DTO with a private field that no getter exposes', Object.assign(new Secret(), { name: 'a' })],
    ['a boxed primitive', [Object('a'), Object(1)]],
    ['a non-enumerable symbol', Object.defineProperty({ a: 1 }, Symbol('mark'), { value: 1 })],
    ['toJSON after a function', { hidden: () => 1, toJSON: () => 'shown' }],
    ['toJSON that returns null', [withJson(null)]],
    ['toJSON that uses its key', { a: { toJSON: String }, b: [{ toJSON: String }] }],
    [
      'toJSON that returns a copy',
      {
        a: 1,
        secret: 2,
        toJSON() {
          return { ...this, secret: undefined }
        },
      },
    ],
  ])('stores %s as JSON.stringify does', (_case, value) => {
    expect(encode(value)).toBe(JSON.stringify(value))
  })

  test('stores the plain properties of an error, and names the others', () => {
    const plain = { issues: [{ path: ['to', 0] }], errors: { to: 'missing' }, at: new Date(1), body: null }
    const cycle: unknown[] = []
    cycle.push(cycle)
    const others = {
      config: { token: 'secret', send: () => 1 },
      socket: new Writable(),
      cycle,
      big: ['x'.repeat(9_000)],
    }
    expect(decodeValue(encode(Object.assign(new Error('invalid'), others, plain)))).toEqual({
      ...{ name: 'Error', message: 'invalid', stack: expect.any(String), ...plain },
      omittedProperties: Object.keys(others),
    })
  })

  test('names the nested errors that exceed the limits', () => {
    const chain = (length: number): Error => new Error('failed', length > 1 ? { cause: chain(length - 1) } : {})
    expect(decodeValue(encode(chain(5)))).toHaveProperty('cause.cause.cause.omittedProperties', ['cause'])
    const many = new AggregateError(Array(11).fill(chain(1)))
    expect(decodeValue(encode(many))).toHaveProperty('omittedProperties', ['errors[10…]'])
  })

  test('does not change the value, and preserves other types inside an instance', () => {
    const dto = Object.assign(new Empty(), { at: new Date(1), ids: new Set([withJson(1n)]) })
    const value = { list: [dto] }
    expect(decodeValue(encode(value))).toStrictEqual({ list: [{ at: new Date(1), ids: new Set([1n]) }] })
    expect(value.list[0]).toBe(dto)
  })

  test.each<[string, unknown]>([
    ['a promise', Promise.resolve(1)],
    ['a lazy query', Object.assign(new Dto(), Object.fromEntries([['then', () => 1]]), withJson('query'))],
    ['a readable stream', Readable.from([])],
    ['a writable stream', new Writable()],
    ['a web stream', new ReadableStream()],
    ['an iterator', [1].values()],
    ['a Blob', new Blob(['a'])],
    ['a Response', new Response('a')],
    ['URLSearchParams', new URLSearchParams('a=1')],
    ['a key', createSecretKey(Buffer.alloc(8))],
    ['an instance with only private data', new Secret()],
    ['private data next to an unset property', Object.assign(new Secret(), { note: undefined })],
    ['an inherited getter of a private field', new (class extends Price {})()],
    ['an instance with a symbol key', Object.assign(new Dto(), { [Symbol('data')]: 1 })],
    ['the placeholder of an encrypted value', new EncryptedValue('no key')],
    ['a promise from toJSON', withJson(Promise.resolve(1))],
    ['an endless chain of toJSON', endless()],
    [
      'keys that become equal',
      new Map([
        [withJson('a'), 1],
        [withJson('a'), 2],
      ]),
    ],
  ])('rejects %s with its path', (_case, lost) => {
    expect(() => encode({ lost })).toThrow(
      expect.objectContaining({ code: 'INVALID_PAYLOAD', details: { path: 'input.lost' } }),
    )
  })
})

test('an output keeps its public data, and reports its private data', () => {
  expect(extractSerializable(new Price())).toEqual({
    value: {
      currency: 'EUR',
      cents: { $holdfast$leftOut: 'the private fields of an instance of Price', isGetter: true },
    },
    omitted: { why: 'output: the private fields of an instance of Price', isEntireOutput: false },
  })
})
