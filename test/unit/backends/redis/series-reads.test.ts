/** Redis runs pipelined calls back to back, so a long chart must not send all of its calls at once. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { readSeries } from '#dist/src/backends/redis/maintenance/series.js'

const EVERY_MS = 600_000
const BUCKETS = 1_000

test.each([
  [1, 2],
  [200, 50],
])('reads a week of %i series in %i rounds of at most 4,000 fields', async (nameCount, expectedRounds) => {
  const names = Array.from({ length: nameCount }, (_, index) => Buffer.from(`tenant-${index}\nsync`))
  const rounds: number[] = []
  let inFlight = 0
  const run = async (_script: unknown, [, ...buckets]: readonly string[]) => {
    rounds.push((inFlight === 0 ? 0 : (rounds.pop() ?? 0)) + buckets.length * nameCount)
    inFlight += 1
    await setImmediate()
    inFlight -= 1
    return [names, ...buckets.map(() => [Buffer.from('1')])]
  }
  const time = async () => [(BUCKETS * EVERY_MS) / 1_000, 0]
  const session = { namespace: 'test', scripts: {}, servers: { run, command: time } }
  const { buckets } = await readSeries(session as never, { everyMs: EVERY_MS, since: 1 })
  expect(buckets.map(({ at }) => at / EVERY_MS)).toEqual(Array.from({ length: BUCKETS }, (_, index) => index + 1))
  expect(rounds).toHaveLength(expectedRounds)
  expect(Math.max(...rounds)).toBeLessThanOrEqual(4_000)
})
