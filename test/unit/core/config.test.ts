/** User input is either parsed completely or rejected with one error that names the field. */
import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { withForeignCalls } from '#dist/src/client/foreign-calls.js'
import { isHoldfastError } from '#dist/src/core/errors.js'
import {
  LIMITS,
  parseInteger,
  parseJobType,
  parseName,
  parseNumber,
  parseText,
  refuseUnknown,
  show,
} from '#dist/src/core/options/config.js'
import { parseDuration } from '#dist/src/core/time/duration.js'
import { parseInstant } from '#dist/src/core/time/instant.js'
import { fc } from '../../support/fast-check.ts'

// Guarantees: J9.

const UNITS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const
const anything = fc.anything({ withBigInt: true, withDate: true, withNullPrototype: true, withSparseArray: true })

/** Returns the value or the error code. The error must be a HoldfastError that names the field. */
function read<T>(parse: () => T, field = 'field'): T | string {
  try {
    return parse()
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    expect(error.details.field).toBe(field)
    expect(error.message).toContain(field)
    expect(error.message.length).toBeLessThan(400)
    expect(error.category).toBe('caller')
    return error.code
  }
}

describe('durations', () => {
  test('rejects a numeric string without a unit', () => {
    expect(() => parseDuration('30')).toThrow("expected a unit, such as '30s' or '30ms'")
  })

  test('converts a number with a unit to milliseconds', () => {
    const unit = fc.constantFrom(...(Object.keys(UNITS) as (keyof typeof UNITS)[]))
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 36_499 }), unit, (count, name) => {
        expect(parseDuration(`${count}${name}`, 'field')).toBe(count * UNITS[name])
        expect(parseDuration(`${count}.5${name}`, 'field')).toBe(Math.round((count + 0.5) * UNITS[name]))
      }),
    )
  })

  test('accepts common notations', () => {
    const minute = 60_000
    const written: Readonly<Record<string, number>> = {
      '5 minutes': 5 * minute,
      '5min': 5 * minute,
      ' 5 Min ': 5 * minute,
      '1h30m': 90 * minute,
      '1 hour 30 minutes': 90 * minute,
      '1 hour, 30 minutes': 90 * minute,
      '1 hour and 30 minutes': 90 * minute,
      '1w': 7 * 1_440 * minute,
      '2 days 12h': 60 * 60 * minute,
      '.5s': 500,
      '1.5 hrs': 90 * minute,
      '90 SECS': 90_000,
      '1s 250 milliseconds': 1_250,
      PT5M: 5 * minute,
      P1DT12H: 36 * 60 * minute,
      'PT0.5S': 500,
      P2W: 14 * 1_440 * minute,
    }
    for (const [text, ms] of Object.entries(written)) expect([text, parseDuration(text, 'field')]).toEqual([text, ms])
    // Temporal, Luxon, Day.js and Moment serialize durations like this.
    expect(parseDuration({ toJSON: () => 'PT1H30M' }, 'field')).toBe(90 * minute)
  })

  test.each([
    '',
    ' ',
    '-1s',
    '+1s',
    '1',
    '1e3ms',
    '0x10ms',
    '1,5s',
    '1.s',
    '5M',
    '5 months',
    '30m1h',
    '1h30',
    '5 minutes ago',
    'P',
    'PT',
    'P1M',
    'P1Y',
    '-PT5M',
    '1s1s',
    '1,5h',
    '1h,',
    'Infinityms',
    '٣s',
    '1_000ms',
    '999999999d',
  ])('rejects the text %j', (given) => {
    expect(read(() => parseDuration(given, 'field'))).toBe('INVALID_DURATION')
  })

  test.each([
    -1,
    -0.6,
    Number.NaN,
    Number.POSITIVE_INFINITY,
    2 ** 53,
    '10',
    null,
    undefined,
    true,
    10n,
    [],
    {},
    new Date(0),
  ])('rejects the value %s', (given) => {
    expect(read(() => parseDuration(given, 'field'))).toBe('INVALID_DURATION')
  })

  test('returns an integer in range or throws INVALID_DURATION for any input', () => {
    fc.assert(
      fc.property(fc.oneof(anything, fc.string(), fc.double()), (given) => {
        const ms = read(() => parseDuration(given, 'field'))
        if (ms === 'INVALID_DURATION') return
        expect(Number.isInteger(ms) && Number(ms) >= 0 && Number(ms) <= LIMITS.durationMs).toBe(true)
      }),
      { numRuns: 3_000 },
    )
  })
})

describe('instants', () => {
  test('a Date, its ISO text and its milliseconds are the same instant', () => {
    const years = { min: new Date('0000-01-01T00:00:00Z'), max: new Date('9999-12-31T23:59:59Z') }
    fc.assert(
      fc.property(fc.date({ ...years, noInvalidDate: true }), (date) => {
        for (const form of [date, date.toISOString(), date.getTime()])
          expect(parseInstant(form, 'field')).toBe(date.getTime())
      }),
    )
    expect(parseInstant('2028-02-29T00:00:00Z', 'field')).toBe(Date.UTC(2028, 1, 29))
    expect(parseInstant('2030-01-31T09:00+02:00', 'field')).toBe(Date.UTC(2030, 0, 31, 7))
    expect(parseInstant('2030-01-31T09:00:00.5-0130', 'field')).toBe(Date.UTC(2030, 0, 31, 10, 30, 0, 500))
  })

  test('accepts dates from other realms and date libraries, and epoch seconds', () => {
    const ms = Date.UTC(2030, 0, 31, 8, 30, 0, 123)
    const written = ['2030-01-31T08:30:00.123456789Z', '2030-01-31T09:30:00.123+01:00[Europe/Berlin]']
    for (const text of written) expect(parseInstant({ toJSON: () => text }, 'field')).toBe(ms)
    expect(parseInstant(runInNewContext(`new Date(${ms})`), 'field')).toBe(ms)
    expect(parseInstant(ms / 1_000, 'field')).toBe(ms)
    for (const past of [0, 1, 999_999_999, 1e10]) expect(parseInstant(past, 'field')).toBe(past)
    const invalid = () => {
      throw new RangeError('Invalid time value')
    }
    for (const toJSON of [invalid, () => null, () => '2030-01-31T08:30:00', () => 5])
      expect(read(() => parseInstant({ toJSON }, 'field'))).toBe('INVALID_INSTANT')
  })

  test.each([
    '2030-01-31',
    '2030-01-31T09:00:00',
    'tomorrow',
    '',
    '2030-13-01T00:00:00Z',
    '2030-01-32T00:00:00Z',
    '2030-02-31T00:00:00Z',
    '2029-02-29T12:00:00+01:00',
    '2030-01-31T25:00:00Z',
    '1700000000000',
    '2030-01-31 09:00:00Z',
  ])('rejects %j, which has no zone, does not exist or is not ISO', (given) => {
    expect(read(() => parseInstant(given, 'field'))).toBe('INVALID_INSTANT')
  })

  test('returns a valid timestamp or throws INVALID_INSTANT for any input', () => {
    fc.assert(
      fc.property(fc.oneof(anything, fc.string(), fc.double(), fc.date()), (given) => {
        const ms = read(() => parseInstant(given, 'field'))
        if (ms === 'INVALID_INSTANT') return
        expect(Number.isInteger(ms)).toBe(true)
        expect(Number.isNaN(new Date(Number(ms)).getTime())).toBe(false)
      }),
      { numRuns: 3_000 },
    )
  })
})

describe('names', () => {
  test('names of the allowed characters pass unchanged, up to the limit', () => {
    fc.assert(
      fc.property(fc.stringMatching(/^[A-Za-z0-9_.-]{1,128}$/), (name) => {
        expect(parseName(name, 'field')).toBe(name)
      }),
    )
    expect(read(() => parseName('a'.repeat(129), 'field'))).toBe('INVALID_NAME')
  })

  test.each(['', ' ', 'a b', 'a:b', '{a}', 'a/b', 'a\n', '\n', 'é', 'a\u0000', '💥', 'а'])(
    'rejects the name %j',
    (given) => {
      expect(read(() => parseName(given, 'field'))).toBe('INVALID_NAME')
    },
  )

  test('rejects all other values with INVALID_NAME', () => {
    fc.assert(
      fc.property(fc.oneof(anything, fc.string({ unit: 'binary' })), (given) => {
        const isName = typeof given === 'string' && /^[A-Za-z0-9_.-]{1,128}$/.test(given) && !given.includes('\n')
        expect(read(() => parseName(given, 'field'))).toBe(isName ? given : 'INVALID_NAME')
      }),
      { numRuns: 2_000 },
    )
  })

  test.each(['mail:send', 'a/b', 'отправить', '💥', 'constructor', '__proto__', 'a b'])(
    'accepts the job type %j',
    (given) => {
      expect(parseJobType(given, 'field')).toBe(given)
    },
  )

  test.each(['', 'a\u0000', 'a\nb', '\u001b[31m', '\u0085', '\ud800', 'x'.repeat(129), 7, null])(
    'rejects the job type %j',
    (given) => {
      expect(read(() => parseJobType(given, 'field'))).toBe('INVALID_NAME')
    },
  )

  test('text is bounded and printable', () => {
    expect(parseText('key', 'field', 3)).toBe('key')
    for (const given of ['', 'keys', 'a\u0007', '\udfff', 5, null]) {
      expect(read(() => parseText(given, 'field', 3))).toBe('INVALID_ARGUMENT')
    }
  })
})

describe('numbers and options', () => {
  test('accepts an integer in range, and otherwise names the field and the limits', () => {
    fc.assert(
      fc.property(anything, (given) => {
        const isFit = typeof given === 'number' && Number.isInteger(given) && given >= 1 && given <= 10
        expect(read(() => parseInteger(given, 'field', 1, 10))).toBe(isFit ? given : 'INVALID_ARGUMENT')
      }),
    )
    for (const given of [0, 11, 1.5, Number.NaN, '5', 2 ** 53]) {
      expect(read(() => parseInteger(given, 'field', 1, 10))).toBe('INVALID_ARGUMENT')
    }
    expect(parseNumber(0.5, 'field', 0, 1)).toBe(0.5)
    expect(read(() => parseNumber(Number.NaN, 'field', 0, 1))).toBe('INVALID_ARGUMENT')
  })

  test('a misspelt option is an error that lists the known ones', () => {
    expect(() => refuseUnknown({ concurency: 1 }, new Set(['concurrency', 'queues']), 'worker')).toThrow(
      /worker\.concurency: unknown option; did you mean concurrency\? valid options: concurrency, queues/,
    )
    expect(() => refuseUnknown({ queues: [] }, new Set(['queues']), 'worker')).not.toThrow()
  })

  test('suggests the equivalent of an option from another library', () => {
    const [job, contract] = [new Set(['maxAttempts', 'retry', 'idempotencyKey']), new Set(['retry', 'queue'])]
    const refusal = (name: string, known: ReadonlySet<string>) => () => refuseUnknown({ [name]: 1 }, known, 'options')
    expect(refusal('attempts', job)).toThrow(
      'options.attempts: unknown option; did you mean maxAttempts? valid options:',
    )
    expect(refusal('attempts', contract)).toThrow('did you mean retry?')
    expect(refusal('jobId', job)).toThrow('did you mean idempotencyKey?')
    expect(refusal('removeOnComplete', job)).toThrow('connect(url, { keepCompleted })')
    expect(refusal('repeat', job)).toThrow('hf.schedule(')
    expect(refusal('xyz', job)).toThrow('unknown option; valid options:')
  })

  test.each([
    ['deduplication', 'unique', /did you mean unique\?.*unique: \{ key, for \}.*debounce: \{ key, wait \}/],
    ['jobKey', 'debounce', /did you mean debounce\?.*replaces a job that has not started/],
    ['singletonKey', 'unique', /did you mean unique\? It allows one unfinished job per key/],
    ['singletonSeconds', 'unique', /unique: \{ key, for \}.*A number is milliseconds/],
    ['unique', 'concurrency', /set unique or debounce in defineJob/],
    ['jobId', 'idempotencyKey', /for as long as the first job is retained.*until the job has finished, use unique/],
    ['retryLimit', 'maxAttempts', /counts the first attempt too, so add 1/],
    ['expireInSeconds', 'timeout', /A number is milliseconds/],
    ['startAfter', 'runAt', /for a number of seconds use delay/],
    ['queueName', 'queue', /run concurrently.*use sequence/],
    ['groupId', 'concurrencyKey', /strict order per key, use sequence/],
    ['orderingKey', 'sequence', /did you mean sequence\?.*after a dead letter/],
    ['parent', 'after', /A BullMQ parent runs last/],
    ['group', 'concurrencyKey', /maxPerKey/],
    ['group', 'handlers', /concurrencyKey.*fair, maxPerKey, ratePerKey/],
    ['groupKey', 'limit', /concurrencyKey.*ratePerKey/],
    ['limiter', 'handlers', /rate: \{ limit, per \}.*groupKey, use ratePerKey/],
    ['rateLimit', 'rate', /did you mean rate\?.*\{ limit, per \}/],
    ['removeOnComplete', 'queue', /pass \{ count \}/],
  ])('the hint for %s states how Holdfast differs', (name, known, difference) => {
    expect(() => refuseUnknown({ [name]: 1 }, new Set([known]), 'options')).toThrow(difference)
  })

  test('a method from another library suggests its equivalent and is not enumerable', () => {
    const client = withForeignCalls({ enqueue: () => {} })
    expect(() => Reflect.get(client, 'add')('greet', {})).toThrow('hf.add does not exist in Holdfast. Use hf.enqueue(')
    for (const name of ['invoke', 'executeChild', 'waitUntilFinished'])
      expect(() => Reflect.get(client, name)()).toThrow('ctx.invoke(')
    expect(Object.keys({ ...client })).toEqual(['enqueue'])
  })

  test('a value in an error message is short and never throws', () => {
    fc.assert(
      fc.property(anything, (given) => {
        expect(show(given).length).toBeLessThan(300)
      }),
    )
    expect(show('x'.repeat(1_000)).length).toBeLessThan(60)
  })
})
