/**
 * Values survive a round trip, unsupported values are rejected with their path, and corrupt data throws STORE_CORRUPT.
 */
import { execFile } from 'node:child_process'
import { isDeepStrictEqual, promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { decodeValue, encodeValue } from '#dist/src/backends/codec.js'
import { type HoldfastError, isHoldfastError } from '#dist/src/core/errors.js'
import { OBJECT_KEYS_MAX, VALUE_DEPTH_MAX } from '#dist/src/core/values/inspection.js'
import { fc } from '../../support/fast-check.ts'

// Guarantees: J3, J10.

const LONE = fc.constantFrom('\ud800', 'a\udfff', '\udc00\ud800', 'x\ud83d')
const text = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string({ unit: 'grapheme' }),
  fc.constantFrom('', '\u0000', 'a\u0000b', '\u2028'),
)
const key = fc
  .oneof(fc.string(), fc.constantFrom('', 'constructor', 'toString', 'a b', '0', '\u0000', 'length'))
  .filter((name) => name !== '__proto__')
const leaf = fc.oneof(
  ...[text, LONE, fc.boolean(), fc.constant(null), fc.constant(undefined), fc.bigInt()],
  ...[
    fc.double(),
    fc.integer(),
    fc.constantFrom(-0, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53 + 2, 5e-324, 2 ** 32),
  ],
  fc.date({ noInvalidDate: true }),
  fc.uint8Array({ maxLength: 40 }),
  fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)),
)
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'medium', withCrossShrink: true },
    leaf,
    fc.array(tie('value'), { maxLength: 6 }),
    fc.dictionary(key, tie('value'), { maxKeys: 6, noNullPrototype: true }),
  ),
}))

const nested = (depth: number, bottom: unknown): unknown =>
  Array.from({ length: depth }).reduce((inner, _, index) => (index % 2 === 0 ? [inner] : { in: inner }), bottom)

function refusal(given: unknown): HoldfastError {
  try {
    encodeValue(given, 'input')
  } catch (error) {
    if (isHoldfastError(error)) return error
    throw error
  }
  throw new Error('was not refused')
}

const roundTrip = (given: unknown): unknown => decodeValue(encodeValue(given, 'input'))

describe('round trip', () => {
  test('preserves every supported value', () => {
    fc.assert(
      fc.property(value, (given) => {
        // Vitest's own strict equality is misled by a key named `constructor`.
        expect(isDeepStrictEqual(roundTrip(given), given)).toBe(true)
      }),
      { numRuns: 5_000 },
    )
  })

  test('stores pure JSON as JSON text', () => {
    fc.assert(
      fc.property(fc.jsonValue(), (given) => {
        const negativeZero =
          JSON.stringify(given, (_, item) => (Object.is(item, -0) ? '-0' : item)) !== JSON.stringify(given)
        fc.pre(!negativeZero)
        // This key is rejected, as another test shows.
        fc.pre(!JSON.stringify(given).includes('"__proto__":'))
        const payload = encodeValue(given, 'input')
        if (typeof payload === 'string') expect(payload).toBe(JSON.stringify(given))
        expect(roundTrip(given)).toStrictEqual(given)
      }),
    )
    expect(encodeValue({ a: [1, 'x', null] }, 'input')).toBe('{"a":[1,"x",null]}')
    expect(encodeValue(undefined, 'input')).toBe('')
  })

  test('preserves undefined in objects and arrays', () => {
    expect(roundTrip({ a: undefined, b: [undefined, 1] })).toStrictEqual({ a: undefined, b: [undefined, 1] })
    expect(Object.keys(roundTrip({ a: undefined }) as object)).toEqual(['a'])
    expect(roundTrip(undefined)).toBeUndefined()
  })

  test('copies bytes and preserves Buffers', () => {
    const bytes = Uint8Array.of(1, 2, 3)
    const back = roundTrip({ bytes, buffer: Buffer.from(bytes) }) as { bytes: Uint8Array; buffer: Buffer }
    bytes[0] = 9
    expect(back.bytes).toStrictEqual(Uint8Array.of(1, 2, 3))
    expect(Buffer.isBuffer(back.buffer)).toBe(true)
    expect(Buffer.isBuffer(back.bytes)).toBe(false)
  })

  test('supports nesting up to the limit, including non-JSON leaves', () => {
    for (const bottom of ['x', 1n, new Date(0)]) {
      // A Date is an object too, so it takes the last level itself.
      const allowed = nested(typeof bottom === 'object' ? VALUE_DEPTH_MAX - 1 : VALUE_DEPTH_MAX, bottom)
      expect(roundTrip(allowed)).toStrictEqual(allowed)
    }
  })
})

describe('validation', () => {
  test.each([
    ['a function', { a: [{ b: () => 1 }] }, 'input.a[0].b'],
    ['a symbol', [Symbol('s')], 'input[0]'],
    ['a WeakMap', { 'odd key': new WeakMap() }, 'input["odd key"]'],
    ['an instance of a class', { headers: new Headers() }, 'input.headers'],
    ['an invalid Date', { when: new Date(Number.NaN) }, 'input.when'],
    ['a hole in an array', { list: Object.assign(new Array(3), { 0: 1, 2: 3 }) }, 'input.list[1]'],
    ['a key __proto__', JSON.parse('{"a":{"__proto__":{"x":1}}}'), 'input.a'],
    ['a symbol key', { a: { [Symbol('s')]: 1 } }, 'input.a'],
  ])('rejects %s with its path', (_name, given, path) => {
    const error = refusal(given)
    expect(error.code).toBe('INVALID_PAYLOAD')
    expect(error.details.path).toBe(path)
    expect(error.message).toContain(path)
  })

  test('rejects an invalid leaf at any depth with its path', () => {
    const step = fc.oneof(fc.nat(3), fc.constantFrom('a', 'b1', '_c'))
    fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
        const wrapped = steps.reduceRight<unknown>(
          (inner, at) =>
            typeof at === 'number' ? [...Array.from({ length: at }, () => 0), inner] : { z: 1, [at]: inner },
          () => {},
        )
        const path = steps.reduce<string>(
          (before, at) => (typeof at === 'number' ? `${before}[${at}]` : `${before}.${at}`),
          'input',
        )
        expect(refusal(wrapped).details.path).toBe(path)
      }),
    )
  })

  test('rejects excessive depth and circular references', () => {
    expect(refusal(nested(VALUE_DEPTH_MAX + 1, 1)).code).toBe('INVALID_PAYLOAD')
    expect(refusal(nested(10_000, 1)).code).toBe('INVALID_PAYLOAD')
    const circle: unknown[] = []
    circle.push(circle)
    expect(refusal(circle).code).toBe('INVALID_PAYLOAD')
  })

  test('rejects too many keys or bytes and names the limit', () => {
    const keys = Object.fromEntries(Array.from({ length: OBJECT_KEYS_MAX + 1 }, (_, index) => [`k${index}`, 1]))
    expect(refusal(keys).message).toContain(String(OBJECT_KEYS_MAX))
    expect(refusal('x'.repeat(2 ** 24)).details).toMatchObject({
      field: 'input',
      bytes: 2 ** 24 + 2,
      limit: 2 ** 24,
    })
    expect(refusal(new Uint8Array(2 ** 24)).code).toBe('PAYLOAD_TOO_LARGE')
    expect(roundTrip('x'.repeat(2 ** 24 - 2))).toHaveLength(2 ** 24 - 2)
  })

  test('rejects a far too large value before encoding it', () => {
    const half = 'x'.repeat(9_000_000)
    let reads = 0
    const last = {
      get late() {
        reads += 1
        return half
      },
    }
    for (const given of [[half, half, half, half], { a: half, b: half, c: [half], d: new Map([[half, 1]]) }]) {
      const error = refusal([given, last])
      expect(error.code).toBe('PAYLOAD_TOO_LARGE')
      // The exact size is only known after encoding.
      expect(error.details).toEqual({ field: 'input', limit: 2 ** 24 })
    }
    expect(reads).toBe(0)
  })

  test('a low-memory process survives a 200 MB input, and 10,000 inputs of 100 kB sent at once or to an unresponsive store', async () => {
    const dist = new URL('../../../dist/src/', import.meta.url).href
    const program = `
      import { connectWith } from '${dist}client/client.js'
      import { MemoryBackend } from '${dist}backends/memory/backend.js'
      import { systemClock as clock, systemTimers as timers } from '${dist}core/clock.js'
      import { systemRandom as random } from '${dist}core/random.js'
      const platform = { clock, timers, random }
      const backend = new MemoryBackend('', { ...platform, namespace: 'test', warn() {}, openDeadlineMs: 1_000 })
      backend.call = () => new Promise(() => {})
      const hf = connectWith({ ...platform, backend })
      const codes = []
      const refused = (call) => call.catch(({ code, details }) => codes.push(code + ' ' + (details.field ?? '')))
      await refused(hf.enqueue('x', { text: 'x'.repeat(2e8) }))
      const entry = { job: 'x', input: 'x'.repeat(1e5) }
      await refused(hf.enqueueMany(Array.from({ length: 10_000 }, () => entry)))
      const chain = (length) =>
        Array.from({ length }, (_, n) => ({ job: 'x', input: n, as: 'n' + n, options: n ? { after: 'n' + (n - 1) } : {} }))
      await refused(hf.enqueueMany(chain(50_000)))
      const tagged = { job: 'x', input: 1, options: { metadata: { text: 'x'.repeat(10_000) } } }
      await refused(hf.enqueueMany(Array.from({ length: 50_000 }, () => tagged)))
      const overloaded = new Promise((resolve) => {
        for (let n = 0; n < 10_000; n += 1) hf.enqueue('x', entry.input).catch(({ code }) => resolve(code))
      })
      codes.push(await overloaded)
      console.log(codes.join())
      process.exit()`
    const args = ['--max-old-space-size=64', '--input-type=module', '--eval', program]
    const { stdout } = await promisify(execFile)(process.execPath, args)
    expect(stdout.trim()).toBe(`PAYLOAD_TOO_LARGE input,${'PAYLOAD_TOO_LARGE requests,'.repeat(3)}OVERLOADED`)
  })

  test('the limit counts bytes as stored, not characters', () => {
    expect(() => encodeValue('é'.repeat(5), 'input', 12)).not.toThrow()
    expect(() => encodeValue('é'.repeat(5), 'input', 11)).toThrow(/12 bytes encoded; the limit is 11/)
  })
})

describe('corrupt data', () => {
  /** Decoding must return a value or throw STORE_CORRUPT. */
  const survives = (payload: string | Uint8Array): void => {
    try {
      decodeValue(payload)
    } catch (error) {
      // The bytes c1 02 mark a value that a codec has encoded.
      expect(isHoldfastError(error) && error.code).toBe(
        payload[0] === 0xc1 && payload[1] === 2 ? 'VALUE_UNREADABLE' : 'STORE_CORRUPT',
      )
    }
  }

  test('a truncated or bit-flipped value decodes or throws STORE_CORRUPT', () => {
    fc.assert(
      fc.property(value, fc.nat(), fc.nat(7), (given, place, bit) => {
        const payload = encodeValue(given, 'input')
        const bytes = typeof payload === 'string' ? Buffer.from(payload) : payload
        for (let length = 0; length < Math.min(bytes.length, 40); length += 1) {
          survives(typeof payload === 'string' ? payload.slice(0, length) : bytes.slice(0, length))
        }
        const flipped = Uint8Array.from(bytes)
        const index = place % Math.max(1, flipped.length)
        flipped[index] = (flipped[index] ?? 0) ^ (1 << bit)
        survives(typeof payload === 'string' ? Buffer.from(flipped).toString() : flipped)
      }),
      { numRuns: 1_000 },
    )
  })

  test('arbitrary bytes and text decode or throw STORE_CORRUPT', () => {
    fc.assert(fc.property(fc.uint8Array({ maxLength: 200 }), survives), { numRuns: 5_000 })
    fc.assert(fc.property(text, survives), { numRuns: 2_000 })
  })

  test('wrong lengths, endless nesting and unknown extensions do not crash', () => {
    survives(Uint8Array.of(0xdd, 0xff, 0xff, 0xff, 0xff))
    survives(Uint8Array.of(0xdf, 0x7f, 0xff, 0xff, 0xff, 0xa0))
    survives(Uint8Array.of(0xc6, 0xff, 0xff, 0xff, 0xff))
    survives(new Uint8Array(200_000).fill(0x91))
    survives(Uint8Array.of(0xd4, 0x63, 0x00))
    survives(Uint8Array.of(0xc1, 0x02))
    survives(`${'['.repeat(200_000)}`)
    survives(Uint8Array.of(0x81, 0xa9, ...Buffer.from('__proto__'), 0x80))
  })

  test('a corrupt value cannot pollute a prototype', () => {
    const back = decodeValue('{"__proto__":{"polluted":1},"a":1}')
    expect(Reflect.get({}, 'polluted')).toBeUndefined()
    expect(Object.getPrototypeOf(back)).toBe(Object.prototype)
  })
})
