/** Tests stored value formats: compatibility with version 0.1, types added later, and arbitrary bytes. */
import { isDeepStrictEqual, types } from 'node:util'
import { addExtension } from 'msgpackr'
import { describe, expect, test } from 'vitest'
import { decodeValue, encodeValue } from '#dist/src/backends/codec.js'
import { isHoldfastError } from '#dist/src/core/errors.js'
import { fc } from '../../support/fast-check.ts'
import { seed } from '../../support/seeds.ts'

// Guarantees: J3.

const hex = (payload: string | Uint8Array): string =>
  typeof payload === 'string' ? payload : Buffer.from(payload).toString('hex')
const bytes = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'))
const roundTrip = (value: unknown): unknown => decodeValue(encodeValue(value, 'input'))

/** The bytes written by commit c943da8, which cannot read any other format. */
const RELEASED: readonly (readonly [kind: string, value: unknown, stored: string])[] = [
  ['undefined', { a: undefined }, '81a161c70001'],
  ['Date', [new Date(1789789789789), new Date(-1)], '92c70d0231373839373839373839373839d5022d31'],
  ['bigint', { n: 12345678901234567890n, m: -1n }, '82a16ec714033132333435363738393031323334353637383930a16dd5032d31'],
  ['Uint8Array', new Uint8Array([0, 193, 255]), 'c7030400c1ff'],
  ['Buffer', { png: Buffer.from([137, 80, 78, 71]) }, '81a3706e67d60589504e47'],
  [
    'numbers that JSON lacks',
    [-0, Number.NaN, Infinity, -Infinity],
    '94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479',
  ],
  ['half a surrogate pair', ['\ud800x', 1n], '92d60700d87800d40331'],
  [
    'values next to them',
    [
      1n,
      null,
      true,
      false,
      0,
      127,
      128,
      255,
      256,
      65_536,
      -1,
      -32,
      -33,
      -129,
      -40_000,
      1.5,
      '',
      'é',
      'x'.repeat(40),
      [],
      {},
      { constructor: 'c', '': [{ deep: 'é' }] },
    ],
    `dc0016d40331c0c3c2007fcc80ccffcd0100ce00010000ffe0d0dfd1ff7fd2ffff63c0cb3ff8000000000000a0a2c3a9d928${'78'.repeat(40)}9080` +
      '82ab636f6e7374727563746f72a163a09181a464656570a2c3a9',
  ],
]

describe('values supported by version 0.1', () => {
  test.each(RELEASED)('reads and writes the same bytes for %s', (_kind, value, stored) => {
    expect(decodeValue(bytes(stored))).toStrictEqual(value)
    expect(hex(encodeValue(value, 'input'))).toBe(stored)
  })

  test('reads its integers above 32 bits, and writes them as doubles, which it can also read', () => {
    const wide = [undefined, 2 ** 40, -(2 ** 40)]
    expect(decodeValue(bytes('93c70001cf0000010000000000d3ffffff0000000000'))).toStrictEqual(wide)
    expect(hex(encodeValue(wide, 'input'))).toBe('93c70001cb4270000000000000cbc270000000000000')
  })
})

const float16: unknown = Reflect.get(globalThis, 'Float16Array')
type ViewClass = new (memory: ArrayBuffer) => ArrayBufferView
const VIEWS = [
  ...[Int8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array, Float32Array, Float64Array],
  ...[BigInt64Array, BigUint64Array],
  ...(typeof float16 === 'function' ? [float16] : []),
  DataView,
] as readonly ViewClass[]
const view = fc.tuple(fc.constantFrom(...VIEWS), fc.uint8Array({ minLength: 16, maxLength: 64 })).map(([made, raw]) => {
  const length = raw.length - (raw.length % 8)
  return new made(new Uint8Array(raw.subarray(0, length)).buffer)
})
const leaf = fc.oneof(
  view,
  fc.uint8Array({ maxLength: 20 }).map((raw) => new Uint8Array(raw).buffer),
  fc.constantFrom(
    1,
    'text',
    undefined,
    -0,
    new Date(7),
    5n,
    0xc1c1c1c1c1c1c1c1n,
    Buffer.alloc(20, 0xc1),
    new Int32Array(0),
  ),
)
const { value: anyValue } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    leaf,
    fc.array(tie('value'), { maxLength: 4 }),
    fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 4 }).map((entries) => new Map(entries)),
    fc.array(tie('value'), { maxLength: 4 }).map((items) => new Set(items)),
    fc.dictionary(fc.constantFrom('a', 'constructor', '7'), tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
}))

describe(`types added later (seed ${seed})`, () => {
  test('Map, Set, ArrayBuffer and all views survive a round trip at any depth', () => {
    fc.assert(
      fc.property(anyValue, (value) => isDeepStrictEqual(roundTrip(value), value)),
      { seed, numRuns: 1_000 },
    )
  })

  test('each has a marker, so older releases cannot misread it', () => {
    for (const value of [
      new Map(),
      new Set(),
      new URL('http://a/'),
      new ArrayBuffer(1),
      new Float32Array(1),
      { a: [new Map()] },
    ]) {
      expect(hex(encodeValue(value, 'input')).slice(0, 4)).toBe('c101')
    }
    const stored = hex(encodeValue({ embedding: new Float32Array([0.5, -1]) }, 'input'))
    expect(stored).toBe(`c10181a9${Buffer.from('embedding').toString('hex')}d727${'0000003f'}${'000080bf'}`)
  })

  test('a Float32Array view is decoded with its own buffer', () => {
    const pool = new Float32Array(1_000).fill(0.5)
    const back = roundTrip({ embedding: pool.subarray(3, 5) }) as { embedding: Float32Array }
    expect(back.embedding).toStrictEqual(new Float32Array([0.5, 0.5]))
    expect(back.embedding.buffer.byteLength).toBe(8)
  })

  test('a URL survives a round trip', () => {
    const back = roundTrip([new URL('https://example.com/a b?q=é#x')]) as [URL]
    expect(back[0]).toBeInstanceOf(URL)
    expect(back[0].href).toBe('https://example.com/a%20b?q=%C3%A9#x')
  })

  test('an error is stored as plain data, in JSON if the rest is JSON', () => {
    class ApiError extends Error {
      override name = 'ApiError'
      status = 429
      headers = new Headers({ 'retry-after': '3', 'set-cookie': 'session=1' })
    }
    const cause = new AggregateError([new TypeError('inner')], 'all failed')
    const error = Object.assign(new ApiError('too many', { cause }), { code: 'RATE_LIMIT' })
    const stored = encodeValue({ error, ok: false }, 'input')
    expect(typeof stored).toBe('string')
    const expected = {
      ...{
        name: 'ApiError',
        message: 'too many',
        code: 'RATE_LIMIT',
        status: 429,
        stack: expect.stringContaining('too many'),
      },
      cause: { name: 'AggregateError', message: 'all failed', errors: [{ name: 'TypeError', message: 'inner' }] },
    }
    expect(decodeValue(stored)).toMatchObject({ error: expected, ok: false })
    expect(decodeValue(stored)).toHaveProperty('error.headers', { 'retry-after': '3' })
    expect(roundTrip([error, 1n])).toMatchObject([expected, 1n])
  })

  test.each([
    ['a RegExp', { at: [/x/] }, 'input.at[0]'],
    ['a value of a Map', { map: new Map([['key', () => 1]]) }, 'input.map.get("key")'],
    ['a key of a Map', new Map([[Symbol('s'), 1]]), '[...input.keys()][0]'],
    ['an item of a Set', new Set([1, new WeakMap()]), '[...input][1]'],
    ['shared memory', new SharedArrayBuffer(8), 'input'],
    ['an array that was transferred', { gone: transferred(new Float32Array(4)) }, 'input.gone'],
  ])('rejects an unserializable %s with its path', (_name, given, path) => {
    expect(() => encodeValue(given, 'input')).toThrow(
      expect.objectContaining({ code: 'INVALID_PAYLOAD', details: { path } }),
    )
  })
})

function transferred(view: Float32Array): Float32Array {
  structuredClone(view, { transfer: [view.buffer as ArrayBuffer] })
  return view
}

test('ignores msgpackr extensions that the application registers', () => {
  let calls = 0
  const count = (): never => {
    calls += 1
    throw new Error('an extension of the application was called')
  }
  for (const [index, Class] of [Object, Map, Date, Uint8Array, Float32Array].entries()) {
    addExtension({ Class, type: index + 1, pack: count, unpack: count })
  }
  const value = {
    constructor: 'x',
    at: new Date(1),
    bytes: new Uint8Array(3),
    list: [new Float32Array(2), new Map([[1, {}]])],
  }
  expect(isDeepStrictEqual(roundTrip(value), value)).toBe(true)
  expect(calls).toBe(0)
})

/** True for the types that decoding may return. */
function isData(value: unknown): boolean {
  if (typeof value === 'function' || typeof value === 'symbol') return false
  if (typeof value !== 'object' || value === null) return true
  if (ArrayBuffer.isView(value) || types.isArrayBuffer(value) || value instanceof Date || value instanceof URL)
    return true
  if (value instanceof Map) return [...value].flat().every(isData)
  if (value instanceof Set) return [...value].every(isData)
  return (
    (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) && Object.values(value).every(isData)
  )
}

function survives(payload: Uint8Array): void {
  try {
    expect(isData(decodeValue(payload))).toBe(true)
  } catch (error) {
    // These two bytes mark a value that a codec has encoded.
    const expected = payload[0] === 0xc1 && payload[1] === 2 ? 'VALUE_UNREADABLE' : 'STORE_CORRUPT'
    expect(isHoldfastError(error) ? error.code : error).toBe(expected)
  }
}

const corrupt = (stored: string) => () => {
  expect(() => decodeValue(bytes(stored))).toThrow(expect.objectContaining({ code: 'STORE_CORRUPT' }))
}

describe(`arbitrary bytes (seed ${seed})`, () => {
  test('decode to plain data or throw STORE_CORRUPT, with or without a marker', () => {
    const random = fc.uint8Array({ maxLength: 60 })
    /** The first bytes of all tokens with a body, so that decoding gets past the first byte. */
    const token = fc.constantFrom(0x81, 0x92, 0xc7, 0xc8, 0xd4, 0xd5, 0xd6, 0xd7, 0xd8, 0xdc, 0xde)
    fc.assert(
      fc.property(fc.boolean(), fc.array(fc.tuple(token, random), { maxLength: 4 }), (isMarked, parts) =>
        survives(
          Uint8Array.from([...(isMarked ? [0xc1, 1] : []), ...parts.flatMap(([first, rest]) => [first, ...rest])]),
        ),
      ),
      { seed, numRuns: 5_000 },
    )
    fc.assert(
      fc.property(anyValue, fc.nat(), fc.nat(255), (value, place, byte) => {
        const payload = encodeValue([value, 1n], 'input') as Uint8Array
        payload[place % payload.length] = byte
        survives(payload)
        survives(payload.subarray(0, place % payload.length))
      }),
      { seed, numRuns: 1_000 },
    )
  })

  test.each([
    ["msgpackr's record", 'd4724091a16101'],
    ["msgpackr's RegExp", 'd4780092a178a0'],
    ["msgpackr's Error", 'd4650093a145a178c0'],
    ["msgpackr's Set", 'd473009101'],
    ["msgpackr's id of a structured clone", 'd669000000019101'],
    ["msgpackr's typed array", 'c7057408000000003f'],
    ["msgpackr's bundled strings", 'd66200000001'],
    ['the timestamp of MessagePack', 'd6ff00000001'],
    ['bytes without a kind', 'c40101'],
    ['a later kind without its mark', 'd7270000003f0000003f'],
    ['a form of the future', 'c10301'],
    ['a mark alone', 'c1'],
    ['a second mark', 'c101c101'],
    ['more than one value', 'c0c0'],
    ['a key __proto__', '81a95f5f70726f746f5f5f80'],
    ['a key that is no text', '8101c0'],
    ['an invalid date', 'd50278ff'],
    ['a Map with half an entry', 'c101d5109101'],
    ['a Map longer than its extension', 'c101d410920102'],
    ['a Float32Array of three bytes', 'c101c70327000000'],
  ])('%s is STORE_CORRUPT', (_name, stored) => corrupt(stored)())

  test('an oversized length allocates no memory, and nesting stops at the limit', () => {
    const claims = ['dd', 'df', 'db', 'c6', 'c9'].map((token) => `${token}7fffffff01`)
    // Nested arrays that each declare the whole remaining length.
    const nested = 'dd000f0000'.repeat(60) + '00'.repeat(1_000_000)
    const before = process.memoryUsage().heapTotal
    for (const stored of [...claims, ...claims.map((claim) => `c101${claim}`), nested, '91'.repeat(200_000)])
      corrupt(stored)()
    expect(process.memoryUsage().heapTotal - before).toBeLessThan(256 * 2 ** 20)
    expect(decodeValue(bytes(`${'91'.repeat(64)}01`))).toBeInstanceOf(Array)
    corrupt(`${'91'.repeat(65)}01`)()
    corrupt(`c101${'c70510'.repeat(70)}9201`)()
  })
})
