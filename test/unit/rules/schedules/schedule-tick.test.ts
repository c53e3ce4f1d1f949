/** Tests tick times: time zones, daylight saving changes, month lengths, and expressions that never match. */
import { describe, expect, it } from 'vitest'
import { parseCron, parseTimeZone } from '#dist/src/rules/schedules/cron.js'
import { countTicks, type Timing, tickAfter, tickUntil } from '#dist/src/rules/schedules/tick.js'
import { CLOCK_CHANGES } from '../../../../scripts/clock-changes.mjs'

const cronOf = (cron: string, timeZone = 'UTC'): Timing => ({
  ...{ rule: { cron: parseCron(cron), timeZone: parseTimeZone(timeZone) }, startAt: null, endAt: null },
})
const at = (text: string): number => Date.parse(text)

/** The first ticks after an instant, as text. */
function ticks(timing: Timing, after: string, count: number): readonly (string | undefined)[] {
  const found: string[] = []
  for (let next = tickAfter(timing, at(after)); next !== null && found.length < count; next = tickAfter(timing, next))
    found.push(new Date(next).toISOString().replace(':00.000Z', 'Z'))
  return found
}

describe('a cron expression', () => {
  it.each(CLOCK_CHANGES)('$cron in $timeZone, when the clocks change: $meaning', (row) => {
    const until = at(row.until)
    const found = ticks(cronOf(row.cron, row.timeZone), row.after, 20).filter((tick) => at(tick ?? '') <= until)
    expect(found).toEqual(row.ticks)
  })

  it.each([
    ['C081 0 6 * * 1', 'America/New_York', '2021-11-05T00:00Z', ['2021-11-08T11:00Z']],
    ['C084 0 9 * * *', 'Asia/Kathmandu', '2025-01-01T00:00Z', ['2025-01-01T03:15Z']],
    ['C087 0 0 31 * *', 'UTC', '2025-04-01T00:00Z', ['2025-05-31T00:00Z']],
    [
      'C087 0 0 31 2,3,4,5 *',
      'UTC',
      '2025-01-01T00:00Z',
      ['2025-03-31T00:00Z', '2025-05-31T00:00Z', '2026-03-31T00:00Z'],
    ],
    ['C087 0 0 29 2 *', 'UTC', '2025-03-01T00:00Z', ['2028-02-29T00:00Z', '2032-02-29T00:00Z']],
    ['C087 0 2 29 2 0', 'UTC', '2025-02-16T02:00Z', ['2025-02-23T02:00Z', '2026-02-01T02:00Z']],
    ['C088 0 8 * * *', 'America/New_York', '2025-03-08T00:00Z', ['2025-03-08T13:00Z', '2025-03-09T12:00Z']],
    ['L 0 0 L 2 *', 'UTC', '2027-01-01T00:00Z', ['2027-02-28T00:00Z', '2028-02-29T00:00Z']],
    ['# 0 9 * * MON#2', 'UTC', '2025-03-01T00:00Z', ['2025-03-10T09:00Z', '2025-04-14T09:00Z']],
    ['@ @weekly', 'UTC', '2025-03-08T00:00Z', ['2025-03-09T00:00Z']],
  ] as const)('%s in %s', (named, zone, after, expected) => {
    const cron = named.slice(named.indexOf(' ') + 1)
    expect(ticks(cronOf(cron, zone), after, expected.length)).toEqual(expected)
  })

  it('keeps its frequency across a daylight saving change', () => {
    const changes = ['2025-03-09T07:00Z', '2025-11-02T06:00Z'].map((change) => ['America/New_York', change] as const)
    for (const [zone, change] of [...changes, ['Australia/Lord_Howe', '2025-04-05T15:00Z'] as const]) {
      const [from, until] = [at(change) - 1_800_000, at(change) + 3 * 3_600_000]
      for (const [cron, everyMs] of [
        ['* * * * *', 60_000],
        ['*/30 * * * * *', 30_000],
      ] as const) {
        const timing = cronOf(cron, zone)
        let count = 0
        for (let next = tickAfter(timing, from); next !== null && next <= until; count += 1)
          next = tickAfter(timing, next)
        expect([zone, cron, count]).toEqual([zone, cron, (until - from) / everyMs])
      }
    }
  })

  it.each(['0 0 30 2 *', '0 0 31 4 *', '0 0 31 2,4,6 *', '* * * 30 2 *', '0 0 0 30 2 * 2030'])(
    'quickly rejects %s, which never matches',
    (cron) => {
      const startedAt = performance.now()
      expect(() => parseCron(cron)).toThrow('no date ever matches')
      // Without a bound the search goes on to the year 10,000.
      expect(performance.now() - startedAt).toBeLessThan(1_000)
    },
  )

  it.each([
    '',
    '* * * *',
    '* * * * * * * *',
    'a b c d e',
    '60 * * * *',
    '@reboot',
    '2030-01-01T00:00:00',
    '/5 * * * *',
    null,
    7,
  ])('rejects %j', (cron) => {
    expect(() => parseCron(cron)).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }))
  })

  it.each(['Mars/Phobos', 'EST5', '+02:00', '', null])('rejects the time zone %j', (zone) => {
    expect(() => parseTimeZone(zone)).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }))
  })

  it('finds the same ticks backwards and forwards, and counts them', () => {
    for (const [cron, zone] of [
      ['0 3 * * *', 'Europe/Berlin'],
      ['30 2 * * *', 'America/New_York'],
      ['0 * * * *', 'Europe/Berlin'],
    ] as const) {
      const timing = cronOf(cron, zone)
      const all = ticks(timing, '2025-03-01T00:00Z', 251).map((tick) => at(tick ?? ''))
      for (const index of [0, 1, 7, 250]) {
        const [first = 0, last = 0] = [all[0], all[index]]
        expect([cron, tickUntil(timing, last, first), tickUntil(timing, last + 59_000, first)]).toEqual([
          cron,
          last,
          last,
        ])
        expect([cron, countTicks(timing, [first, last], 1_000)]).toEqual([cron, index + 1])
      }
    }
  })
})

describe('an interval', () => {
  const from = at('2025-01-01T00:00:00Z')
  const timing: Timing = { rule: { everyMs: 900_000, from }, startAt: null, endAt: null }

  it('ticks at multiples of its length', () => {
    expect(tickAfter(timing, from)).toBe(from + 900_000)
    expect(tickAfter(timing, from + 900_000 - 1)).toBe(from + 900_000)
    expect(tickAfter(timing, from + 5_000_000)).toBe(from + 5_400_000)
    expect(tickUntil(timing, from + 5_000_000, from)).toBe(from + 4_500_000)
  })

  it('begins with startAt and ends with endAt', () => {
    const bounded = { ...timing, startAt: from, endAt: from + 1_800_000 }
    expect(ticks(bounded, '2024-01-01T00:00Z', 9)).toEqual([
      '2025-01-01T00:00Z',
      '2025-01-01T00:15Z',
      '2025-01-01T00:30Z',
    ])
  })
})
