/** Tests how the dashboard reads typed limits, and words the frequency of a schedule. */
import { expect, test } from 'vitest'
import { toFields, toLimits } from '../../../src/dashboard/ui/limit-fields.ts'
import { describeFrequency } from '../../../src/dashboard/ui/schedule-frequency.ts'

test.each(['3-', '1e999', '1,000', '1.5', '0x10', '1 0', 'none', '9'.repeat(20)])('rejects the limit %s', (typo) => {
  const fields = toFields({})
  expect(() => toLimits({ ...fields, maxInFlight: typo })).toThrow('is not a whole number')
  expect(() => toLimits({ ...fields, rate: { ...fields.rate, limit: typo } })).toThrow('is not a whole number')
})

test.each([
  [{ limit: 1_000, burst: 200 }, '5', 5],
  [{ limit: 100, burst: 200 }, '5', 5],
  [{ limit: 1_000, burst: 200 }, '500', 200],
  [{ limit: 100, burst: 200 }, '150', 200],
])('the burst of %o after the limit becomes %s', (stored, limit, burst) => {
  const fields = toFields({ rate: { ...stored, perMs: 60_000 } })
  expect(toLimits({ ...fields, rate: { ...fields.rate, limit } }).rate).toEqual({
    limit: Number(limit),
    per: 60_000,
    burst,
  })
})

test.each([
  ['*/15 * * * *', 'every 15 minutes'],
  ['*/1 * * * *', 'every minute'],
  ['0 0 3 * * *', 'every day at 03:00'],
  ['*/45 * * * *', '*/45 * * * *'],
  ['*/10 * * * * *', '*/10 * * * * *'],
  ['30 0 3 * * *', '30 0 3 * * *'],
])('describes the cron expression %s as "%s"', (cron, text) => {
  expect(describeFrequency({ cron, everyMs: null })).toBe(text)
})

test('does not round the interval of a schedule', () => {
  expect(describeFrequency({ cron: null, everyMs: 150 * 60_000 })).toBe('every 150 min')
})
