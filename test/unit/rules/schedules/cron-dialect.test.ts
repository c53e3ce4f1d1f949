/** Cron expressions written for other schedulers. */
import { Cron } from 'croner'
import { describe, expect, it } from 'vitest'
import { cronAfter, parseCron } from '#dist/src/rules/schedules/cron.js'
import { rejectQuartzWeekday, withoutQuartzForm } from '#dist/src/rules/schedules/cron-dialect.js'

/** The first three ticks after Monday, 1 March 2027, 00:00 UTC, as `MM-DD hh:mm`. */
function firstTicks(expression: string): string {
  const rule = { cron: parseCron(expression), timeZone: 'UTC' }
  let at = Date.UTC(2027, 2, 1)
  return Array.from({ length: 3 }, () => {
    at = cronAfter(rule, at) ?? Number.NaN
    return new Date(at).toISOString().slice(5, 16).replace('T', ' ')
  }).join(', ')
}

describe('cron dialects', () => {
  it.each([
    ['0/7 * * * *', '*/7 * * * *'],
    ['0 10/20 8/6 * * ?', '0 10-59/20 8-23/6 * * ?'],
    ['0 0 6 1/1 * ? *', '0 0 6 */1 * ? *'],
    ['0 6 3/10 feb/4 *', '0 6 3-31/10 2-12/4 *'],
    ['0 6 * * TUE/3', '0 6 * * 2-6/3'],
    ['0 0 6 1 1 * 2028/4', '0 0 6 1 1 * 2028-9999/4'],
    ['5 21-3 * OCT-FEB SAT-TUE', '5 21-23,0-3 * 10-12,1-2 6-6,0-2'],
    ['5 6 * * 7-2', '5 6 * * 0-2'],
    ['5 6 * * FRI-SUN', '5 6 * * FRI-SUN'],
    [' 5  6 * * 1-5 ', '5 6 * * 1-5'],
    ['5 6 1-31 * 0-7', '5 6 1-31 * 0-7'],
    ['5 6 1-31 * +2', '5 6 1-31 * +2'],
    ['@Minutely', '* * * * *'],
    ['@weekends', '0 0 * * SAT,SUN'],
  ])('stores %j as %j, which workers of earlier releases can run', (written, stored) => {
    expect(parseCron(written)).toBe(stored)
    expect(new Cron(stored).nextRun(new Date(0))).not.toBeNull()
  })

  it.each([
    ['0 10/20 * * * *', '03-01 00:10, 03-01 00:30, 03-01 00:50'],
    ['5 6 * * SAT-MON', '03-01 06:05, 03-06 06:05, 03-07 06:05'],
    ['0 5 6 ? * 2', '03-02 06:05, 03-09 06:05, 03-16 06:05'],
    ['5 6 3 * FRI', '03-03 06:05, 03-05 06:05, 03-12 06:05'],
    ['5 6 20 * 0-6', '03-01 06:05, 03-02 06:05, 03-03 06:05'],
    ['5 6 1-7 * +FRI', '03-05 06:05, 04-02 06:05, 05-07 06:05'],
    ['5 6 * * 3-3', '03-03 06:05, 03-10 06:05, 03-17 06:05'],
    ['5 6 31W * *', '03-31 06:05, 05-31 06:05, 07-30 06:05'],
  ])('runs %j at %s', (expression, ticks) => {
    expect(firstTicks(expression)).toBe(ticks)
  })

  it.each([
    ['45 7 * * ? *', /EventBridge.*write '45 7 \* \* \*'/],
    ['45 7 ? * 2-6 *', /EventBridge.*write '45 7 \* \* MON-FRI'/],
    ['cron(45 7 ? * 3#2 2031)', /EventBridge.*write '0 45 7 \* \* TUE#2 2031'/],
    ['45 7 1-31 * WED', /day of month covers every day/],
    ['45 7 1-15,16-31 * 3', /day of month covers every day/],
    ['45 7 12 * MON-SUN', /day of week covers every day/],
    ['0 45 7 ? * 3 *', /means WED in Holdfast.*TUE in Quartz/],
    ['45 7 * * 3/4', /includes Sunday/],
    ['45 20-4/3 * * *', /range that wraps around/],
    ['H 7 * * *', /jitter/],
    ['TZ=Europe/Oslo 45 7 * * *', /timeZone/],
    ['@every 90s', /every option/],
    ['*/75 * * * *', /minute field.*every option/],
    ['45 7 L-3 * *', /offsets from the last day/],
    ['45 7 * * L3', /5L/],
    ['45 7 * * * run.sh', /day of week field \("run.sh"\)/],
    ['50-10 7 * * *', /minute field/],
    ['75/5 7 * * *', /minute field/],
    ['5/0 7 * * *', /minute field/],
  ])('rejects %j and names the cause', (expression, message) => {
    expect(() => parseCron(expression)).toThrow(
      expect.objectContaining({ code: 'INVALID_ARGUMENT', message: expect.stringMatching(message) }),
    )
  })

  it('rejects only weekday numbers that could come from Quartz', () => {
    expect(() => rejectQuartzWeekday('0 45 7 ? * 2-6')).toThrow(/TUE-SAT in Holdfast.*MON-FRI in Quartz/)
    for (const expression of ['0 45 7 ? * MON#2', '0 45 7 * * 2', '0 45 7 ? * 0,6', '45 7 ? * 2', '0 45 7 ? * */2'])
      expect(() => rejectQuartzWeekday(expression), expression).not.toThrow()
    expect(withoutQuartzForm('0 45 7 ? * 2-6')).toBe('0 45 7 * * 2-6')
  })
})
