/** Any thrown value is converted to bounded plain data without running its code. */

import { RetryAfter } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { serializeLogLine } from '#dist/src/actors/attempt/log-line.js'
import { failureOf } from '#dist/src/actors/attempt/user-values.js'
import { toFailure } from '#dist/src/core/failure.js'
import { boundedBytes, toPlain } from '#dist/src/core/values/plain-data.js'
import { fc } from '../../support/fast-check.ts'

// Guarantees: O8.

const bytes = (text: string | undefined): number => Buffer.byteLength(text ?? '')

/** An object whose getters and methods all throw and count their calls. */
function trapped(): { readonly value: object; readonly calls: () => number } {
  let calls = 0
  const trap = (): never => {
    calls += 1
    throw new Error('ran')
  }
  const value: object = {
    kept: 1,
    toJSON: trap,
    toString: trap,
    valueOf: trap,
    [Symbol.toPrimitive]: trap,
    [Symbol.iterator]: trap,
  }
  for (const key of ['name', 'message', 'code', 'stack', 'cause', 'permanent', 'delay', 'other'])
    Object.defineProperty(value, key, { get: trap, enumerable: true })
  return { value, calls: () => calls }
}

describe('a failure', () => {
  it('is bounded: message, stack and name by bytes, causes by depth', () => {
    let error: Error = new Error('€'.repeat(10_000))
    for (let depth = 0; depth < 10; depth += 1) error = new Error('é'.repeat(5_000), { cause: error })
    error.stack = '€'.repeat(100_000)
    error.name = 'N'.repeat(1_000)
    const failure = toFailure(error)
    expect([bytes(failure.message) <= 2_000, bytes(failure.stack) <= 8_000, bytes(failure.name) <= 128]).toEqual([
      true,
      true,
      true,
    ])
    let depth = 0
    for (let each = failure as typeof failure | undefined; each !== undefined; each = each.cause) depth += 1
    expect(depth).toBe(4)
    expect(bytes(JSON.stringify(failure))).toBeLessThan(4 * 30_000)
  })

  it('runs no getter, toJSON, toString, iterator or proxy trap of the thrown value', () => {
    const { value, calls } = trapped()
    expect(toFailure(value)).toMatchObject({ code: 'HANDLER_ERROR', message: expect.stringContaining('"kept":1') })
    expect(toFailure(Object.assign(new Error('x'), { cause: value }))).toMatchObject({
      message: 'x',
      cause: { code: 'HANDLER_ERROR' },
    })
    expect(calls()).toBe(0)
    const proxy = new Proxy(
      {},
      {
        get: () => {
          throw new Error('no')
        },
        getOwnPropertyDescriptor: () => {
          throw new Error('no')
        },
        ownKeys: () => {
          throw new Error('no')
        },
        getPrototypeOf: () => {
          throw new Error('no')
        },
      },
    )
    expect(toFailure(proxy).message).toBeTypeOf('string')
    const { proxy: revoked, revoke } = Proxy.revocable({}, {})
    revoke()
    expect(toFailure(revoked).message).toBeTypeOf('string')
    expect(
      toFailure(
        Object.assign(() => 1, {
          toString: () => {
            throw new Error('no')
          },
        }),
      ).message,
    ).toBe('a function')
  })

  it('reports and stores the inner errors of an error without a message', async () => {
    const refused = Object.assign(new AggregateError([new Error('refused ::1'), new Error('refused 127.0.0.1')], ''), {
      code: 'ECONNREFUSED',
    })
    const fetched = new TypeError('fetch failed', { cause: refused })
    const all = await Promise.any([Promise.reject(fetched), Promise.reject(new RangeError('too far'))]).catch((e) => e)
    expect(toFailure(all)).toMatchObject({
      message: 'All promises were rejected: fetch failed: refused ::1; refused 127.0.0.1; too far',
      errors: [
        { name: 'TypeError', message: 'fetch failed: refused ::1; refused 127.0.0.1' },
        { name: 'RangeError', stack: expect.stringContaining('failure.test') },
      ],
    })
    expect(toFailure(fetched).cause).toMatchObject({ code: 'ECONNREFUSED', message: 'refused ::1; refused 127.0.0.1' })
    const says = new AggregateError([new Error('a'), 'no error'], 'both: a')
    expect(toFailure(says)).toMatchObject({ message: 'both: a', errors: [{ message: 'a' }] })
    expect(toFailure(new Error('cannot pay', { cause: new Error('declined') })).message).toBe('cannot pay')
    const circle = new AggregateError([], '')
    circle.errors = Array.from({ length: 100 }, () => circle)
    expect(bytes(JSON.stringify(toFailure(circle)))).toBeLessThan(40_000)
  })

  it('stores no stack traces for RetryAfter', () => {
    const asked = toFailure(new RetryAfter(5, { message: 'later', cause: new TypeError('busy') }), Number)
    expect(asked).toEqual({
      code: 'HANDLER_ERROR',
      message: 'later',
      name: 'RetryAfter',
      retryAfterMs: 5,
      cause: { code: 'HANDLER_ERROR', message: 'busy', name: 'TypeError' },
    })
  })

  it('gives RetryAfter the message of its cause, but not its code', () => {
    const failureWith = (cause: unknown) => toFailure(new RetryAfter(450, { cause }), Number)
    const fetchError = new TypeError('fetch failed', { cause: new Error('connection refused') })
    const causes = [new Error('quota exceeded'), 'busy', { message: 'slow down' }, fetchError, new Error(), null]
    expect(causes.map((cause) => failureWith(cause).message)).toEqual([
      'quota exceeded',
      'busy',
      'slow down',
      'fetch failed: connection refused',
      'retry after 450',
      'retry after 450',
    ])
    expect(failureWith(new Error('VALIDATION_FAILED: no'))).toMatchObject({ code: 'HANDLER_ERROR', retryAfterMs: 450 })
  })

  it('parses every form of the Retry-After header, or reports no delay', () => {
    const now = Date.UTC(2026, 9, 21, 7, 28)
    const clock = { now: () => now, monotonic: () => 0 }
    const asked = (delay: ConstructorParameters<typeof RetryAfter>[0]): unknown => {
      const { retryAfterMs, message } = failureOf(new RetryAfter(delay), clock)
      return retryAfterMs ?? message
    }
    const written = [120, '120', '5 minutes', 'Wed, 21 Oct 2026 07:30:00 GMT', new Date(now + 5), new Date(now - 5)]
    expect(written.map(asked)).toEqual([120, 120_000, 300_000, 120_000, 5, 0])
    expect([null, undefined, '', 'soon', -1].map(asked)).toEqual([
      'retry later',
      'retry later',
      'retry later',
      'retry after soon (invalid delay; using the retry policy instead)',
      'retry after -1 (invalid delay; using the retry policy instead)',
    ])
  })

  it('preserves the names and codes of custom and platform errors', () => {
    class Named extends Error {
      override name = 'Named'
      code = 'E_NAMED'
    }
    expect(toFailure(new Named('x'))).toMatchObject({ name: 'Named', code: 'E_NAMED', message: 'x' })
    expect(toFailure(new DOMException('gone', 'AbortError'))).toMatchObject({ name: 'AbortError', message: 'gone' })
    expect(toFailure(new RangeError('y'))).toMatchObject({
      name: 'RangeError',
      stack: expect.stringContaining('failure.test'),
    })
    expect(toFailure(AbortSignal.abort().reason)).toMatchObject({ name: 'AbortError' })
  })

  it('is JSON-serializable for any thrown value', () => {
    fc.assert(
      fc.property(
        fc.anything({ withBigInt: true, withDate: true, withMap: true, withNullPrototype: true, withTypedArray: true }),
        (value) => {
          const failure = toFailure(value)
          expect(JSON.parse(JSON.stringify(failure))).toEqual(failure)
          expect(failure.message.length).toBeGreaterThan(0)
          expect(bytes(failure.message)).toBeLessThanOrEqual(2_000)
        },
      ),
      { numRuns: 2_000 },
    )
  })
})

describe('plain data', () => {
  it('is a bounded copy made without running user code', () => {
    const { value, calls } = trapped()
    const limits = { depth: 3, parts: 50, chars: 10 }
    const circle: Record<string, unknown> = { n: 1 }
    circle.self = circle
    expect(toPlain(circle, limits)).toEqual({ n: 1, self: { n: 1, self: { n: 1, self: '[object]' } } })
    expect(
      toPlain({ value, list: [new Date(0), new Uint8Array(3), 2n, Number.NaN, () => 1, Symbol('s')] }, limits),
    ).toMatchObject({
      value: { kept: 1, other: '[getter]', toJSON: '[function]' },
      list: ['1970-01-01T00:00:00.000Z', '[3 bytes]', '2', 'NaN', '[function]', '[symbol]'],
    })
    expect(JSON.stringify(toPlain(Array(1_000_000).fill('x'), limits)).length).toBeLessThan(400)
    expect(
      JSON.stringify(toPlain(Object.fromEntries(Array.from({ length: 9_999 }, (_, n) => [n, n])), limits)).length,
    ).toBeLessThan(900)
    expect(calls()).toBe(0)
  })

  it('truncates text at character boundaries', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 200 }), fc.integer({ min: 8, max: 100 }), (text, limit) => {
        const cut = boundedBytes(text, limit)
        expect(bytes(cut)).toBeLessThanOrEqual(limit)
        if (bytes(text.toWellFormed()) <= limit) expect(cut).toBe(text.toWellFormed())
        else expect(text.toWellFormed().startsWith(cut.slice(0, -1))).toBe(true)
      }),
      { numRuns: 2_000 },
    )
  })
})

describe('a log line', () => {
  it('is at most 2 kB of JSON, whatever is logged', () => {
    fc.assert(
      fc.property(
        fc.anything({ withBigInt: true, withDate: true, withMap: true }),
        fc.anything(),
        (fields, message) => {
          const text = serializeLogLine({ at: 1, level: 'info', attempt: 1, fields, message })
          expect(bytes(text)).toBeLessThanOrEqual(2_048)
          expect(text).not.toMatch(/[\r\n]/)
          expect(JSON.parse(text)).toMatchObject({
            at: 1,
            level: 'info',
            attempt: 1,
            msg: expect.any(String),
            fields: expect.any(Object),
          })
        },
      ),
      { numRuns: 2_000 },
    )
    const control = serializeLogLine({
      at: 1,
      level: 'info',
      attempt: 1,
      fields: { a: 1 },
      message: '\u0001'.repeat(5_000),
    })
    expect(bytes(control)).toBeLessThanOrEqual(2_048)
    expect(JSON.parse(control)).toMatchObject({ truncated: true })
  })
})
