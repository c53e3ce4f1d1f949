/** On 28 March 2026, clocks in Nuuk go from 23:00 to midnight, at 01:00 UTC on the next day. */
import { expect, test } from 'vitest'
import { cronAfter, cronBefore } from '#dist/src/rules/schedules/cron.js'

test.each([
  ['30 23 * * *', 'America/Nuuk', ['03-28T01:30', '03-29T01:00', '03-30T00:30']],
  ['0 0,30 23 * * *', 'America/Nuuk', ['03-28T01:30', '03-29T01:00', '03-30T00:00']],
  ['0 0,22-23 * * *', 'America/Nuuk', ['03-28T02:00', '03-29T00:00', '03-29T01:00', '03-29T23:00']],
  ['30 23 * * SAT', 'America/Nuuk', ['03-22T01:30', '03-29T01:00', '04-05T00:30']],
  ['30 23 * * FRI', 'America/Nuuk', ['03-28T01:30', '04-04T00:30']],
  ['*/30 23 * * *', 'America/Nuuk', ['03-28T01:30', '03-30T00:00']],
  ['30 23 * * *', 'Europe/Berlin', ['03-27T22:30', '03-28T22:30', '03-29T21:30']],
  ['30 23 * * *', 'America/Santiago', ['09-05T03:30', '09-06T03:30', '09-07T02:30']],
])('a fixed time that is skipped at the end of the day runs after the change: %s in %s', (cron, timeZone, times) => {
  const ticks = times.map((time) => Date.parse(`2026-${time}Z`))
  const rule = { cron, timeZone }
  expect(ticks.slice(0, -1).map((at) => cronAfter(rule, at))).toEqual(ticks.slice(1))
  expect(ticks.slice(1).map((at) => cronBefore(rule, at))).toEqual(ticks.slice(0, -1))
  expect(ticks.map((at) => cronBefore(rule, at + 1))).toEqual(ticks)
})
