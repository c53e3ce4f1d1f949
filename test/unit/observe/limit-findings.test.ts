/** Tests the findings about a named limit with keys. */
import { expect, test } from 'vitest'
import type { LimitUsage } from '#dist/src/observe/explain/limit-status.js'
import { limitFindings } from '#dist/src/observe/findings/named-limits.js'
import { HOUR } from '../../support/keys.ts'

const FULL = {
  name: 'api',
  key: null,
  windows: [{ limit: 10, perMs: 60_000, used: 10 }],
  waiting: 5,
  pausedUntil: null,
}
const DAILY = [{ limit: 1_000, perMs: 24 * HOUR, used: 1_100 }]

test.each<[string, Partial<LimitUsage>, string[]]>([
  ['a backlog of one hour', { waiting: 600 }, []],
  ['a backlog of three hours', { waiting: 1_800 }, ['warn limit_backlog']],
  ['a spent daily quota with waiters', { windows: DAILY }, ['warn limit_backlog']],
  ['a spent daily quota without waiters', { windows: DAILY, waiting: 0 }, []],
  ['a pause of one minute', { pausedUntil: 60_000 }, []],
  ['a long pause without waiters', { pausedUntil: 24 * HOUR, waiting: 0 }, ['warn limit_paused']],
  ['a long pause with a backlog', { pausedUntil: 24 * HOUR, waiting: 1_800 }, ['warn limit_paused']],
])('judges %s once for all keys', (_, usage, expected) => {
  const keys = ['a', 'b'].map((key) => ({ ...FULL, ...usage, key }))
  expect(limitFindings(keys, 0).map(({ level, kind }) => `${level} ${kind}`)).toEqual(expected)
})

test('a long pause with a backlog is critical only without a key', () => {
  expect(limitFindings([{ ...FULL, pausedUntil: 24 * HOUR }], 0)).toMatchObject([
    { kind: 'limit_paused', level: 'bad' },
  ])
})
