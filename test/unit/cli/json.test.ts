/** Parsing of JSON input, and the round trip of values that the CLI prints. */
import { describe, expect, it } from 'vitest'
import { decodeText } from '#dist/src/cli/input/job-input.js'
import { datePaths, parseJson, restoreDates, revive, reviveWithSource } from '#dist/src/cli/input/json.js'
import { maskUrls } from '#dist/src/cli/output/text.js'
import { toJson } from '#dist/src/core/values/json-value.js'

const read = (text: string): unknown => revive(parseJson(text, 'JSON', () => undefined))

describe('numbers', () => {
  it.each<[string, unknown]>([
    ['9007199254740993', 9007199254740993n],
    ['{"id":-12345678901234567890}', { id: -12345678901234567890n }],
    ['9007199254740992', 2 ** 53],
    ['9223372036854776000', 2 ** 63],
    [
      '["\\"12345678901234567890\\"", 1.5e300, 0.30000000000000004, -0]',
      ['"12345678901234567890"', 1.5e300, 0.1 + 0.2, -0],
    ],
  ])('%s', (text, value) => expect(read(text)).toEqual(value))

  it('rejects a number out of range, and parses a long string quickly', () => {
    expect(() => read('[1e400]')).toThrow(/1e400 is out of range for a number/)
    const long = '\\"'.repeat(2_000_000)
    expect(read(`["${long}",12345678901234567890]`)).toEqual([JSON.parse(`"${long}"`), 12345678901234567890n])
  })
})

describe('values that JSON cannot represent', () => {
  const value = {
    big: 12n,
    bytes: Buffer.from([1, 2]),
    odd: [Number.NaN, Number.NEGATIVE_INFINITY],
    map: new Map<unknown, unknown>([['a', 1n]]),
    set: new Set([new URL('http://a/')]),
    embedding: new Float32Array([0.5, Number.NaN]),
    wide: new BigInt64Array([1n]),
    raw: [Uint8Array.of(1, 2).buffer, new DataView(Uint8Array.of(1, 2).buffer)],
  }

  it('survive a round trip', () => expect(read(toJson(value))).toEqual(value))

  it('are distinguished from objects that only look similar', () => {
    const update = { a: { $set: { n: 1 } }, b: { $bigint: 'x' }, c: { $url: '/path' }, d: { $bytes: 'AQI=', more: 1 } }
    expect(read(JSON.stringify(update))).toEqual(update)
  })

  it('include dates, which are restored by their paths', () => {
    const record = { input: { at: new Date(0), list: [1, new Date(1)], text: '2030-01-31T09:00:00Z' }, n: 1 }
    const paths = datePaths(record)
    expect(paths).toEqual([
      ['input', 'at'],
      ['input', 'list', 1],
    ])
    const printed: unknown = JSON.parse(toJson(record))
    restoreDates(printed, [...paths, ['input', 'no', 'such'], ['n'], 1])
    expect(revive(printed)).toEqual(record)
  })

  it('are restored from the source job, along with redacted passwords, while edits are kept', () => {
    const source = { ...value, at: new Date(0), dates: [new Date(1)], url: 'redis://u:s3cret@host', n: 1 }
    const printed = JSON.parse(maskUrls(toJson(source))) as object
    expect(reviveWithSource(printed, source)).toEqual(source)
    const changed = { ...printed, at: '2030-01-31T09:00:00Z', n: 2, set: { $set: ['x'] } }
    expect(reviveWithSource(changed, source)).toEqual({
      ...source,
      at: new Date(changed.at),
      n: 2,
      set: new Set(['x']),
    })
    expect(() => reviveWithSource({ ...printed, copy: ['redis://***@host'] }, source)).toThrow(
      /^input\.copy\[0\]: contains \*\*\*/,
    )
  })

  it.each([
    [null, undefined, null],
    [{ a: 1, added: null }, { a: 1 }, { a: 1, added: null }],
    [{ a: null }, { a: undefined }, { a: null }],
    [{ deep: { added: null } }, { deep: {} }, { deep: { added: null } }],
    [[1, null], [1], [1, null]],
    [
      [null, 2],
      [undefined, 1],
      [undefined, 2],
    ],
  ])('keep a null that the user typed: %j in place of %j', (typed, source, expected) => {
    expect(reviveWithSource(typed, source)).toStrictEqual(expected)
  })
})

describe('standard input', () => {
  const text = '{"name":"Müller 世界"}'
  const utf16 = Buffer.from(text, 'utf16le')
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-16', utf16],
    ['UTF-16 with a byte order mark', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['swapped UTF-16', Buffer.from(utf16).swap16()],
    ['swapped UTF-16 with a byte order mark', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('is read as %s', (_, bytes) => expect(decodeText(bytes, '')).toBe(text))

  it('is rejected in other encodings', () => {
    expect(() => decodeText(Buffer.from('"Müller"', 'latin1'), 'standard input')).toThrow(
      /standard input, line 1: the text is neither UTF-8 nor UTF-16/,
    )
  })
})
