/** The worker counts each finished attempt once for the charts, within the point limit of a heartbeat. */
import { expect, test } from 'vitest'
import { AttemptCounts } from '#dist/src/actors/maintenance/attempt-counts.js'
import { SERIES_POINTS_MAX, type SeriesPoint } from '#dist/src/backends/protocol/index.js'
import { outcomeIn, quantileIn, SERIES_OUTCOMES } from '#dist/src/core/series.js'

const countsOf = ({ queue, type, numbers }: SeriesPoint) => [
  `${queue}/${type}`,
  ...SERIES_OUTCOMES.map((outcome) => outcomeIn(numbers, outcome)),
]

test('counts finished attempts by queue and type until they are taken', () => {
  const count = new AttemptCounts()
  expect(count.take()).toEqual([])
  const mail = { queue: 'a', type: 'mail', waitedMs: 900 }
  for (const state of ['completed', 'retry_wait', 'dlq', 'cancelled', 'completed', 'queued'] as const)
    count.ended(mail, 40, state)
  count.ended({ queue: 'b', type: 'mail' }, 3, 'completed')
  count.others('dlq', 2)
  const points = count.take()
  expect(points.map(countsOf)).toEqual([
    ['a/mail', 2, 1, 1, 1],
    ['b/mail', 1, 0, 0, 0],
    ['/', 0, 0, 2, 0],
  ])
  const [first, second] = points.map(({ numbers }) => numbers)
  expect(quantileIn(first ?? [], 'wait', 0.5)).toBeGreaterThan(500)
  expect(quantileIn(first ?? [], 'run', 0.5)).toBeLessThan(50)
  expect(quantileIn(second ?? [], 'wait', 0.5)).toBeNull()
  expect(count.take()).toEqual([])
  count.ended(mail, 1, 'completed')
  count.putBack(points)
  expect(count.take().map(countsOf)[0]).toEqual(['a/mail', 3, 1, 1, 1])
})

test('counts that exceed the point limit lose their labels but are not dropped', () => {
  const count = new AttemptCounts()
  for (let type = 0; type < SERIES_POINTS_MAX + 50; type += 1)
    for (let times = 0; times <= type; times += 1) count.ended({ queue: 'a', type: `${type}` }, 1, 'completed')
  const points = count.take()
  expect(points).toHaveLength(SERIES_POINTS_MAX)
  expect(points[0]?.type).toBe(`${SERIES_POINTS_MAX + 49}`)
  expect(points.at(-1)).toMatchObject({ queue: '', type: '' })
  const all = ((SERIES_POINTS_MAX + 50) * (SERIES_POINTS_MAX + 51)) / 2
  expect(points.reduce((sum, { numbers }) => sum + outcomeIn(numbers, 'completed'), 0)).toBe(all)
})
