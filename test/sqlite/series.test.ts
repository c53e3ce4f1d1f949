/** Buckets of a series go once their time is over, with the beats that add to later ones. */
import { expect, test } from 'vitest'
import { SERIES_BUCKETS } from '#dist/src/backends/protocol/index.js'
import { ManualClock, openStore } from './support.ts'

test.each(SERIES_BUCKETS)('a bucket of $everyMs ms is kept for $keepMs ms, and what ends fills no file', (kind) => {
  const { everyMs, keepMs } = kind
  const clock = new ManualClock()
  const store = openStore({}, clock)
  const beat = (): unknown =>
    store.call('worker.heartbeat', {
      workers: [],
      gone: [],
      forgetAfterMs: 1,
      series: ['a', 'b'].map((type) => ({ queue: 'mail', type, numbers: [1] })),
    })
  const first = clock.now()
  const isThere = (): boolean => store.call('store.series', { everyMs, since: 0 }).buckets[0]?.at === first
  for (let at = 0; at <= keepMs; at += everyMs, clock.advance(everyMs)) beat()
  expect(isThere()).toBe(true)
  beat()
  expect(isThere()).toBe(false)
  expect(store.call('store.series', { everyMs, since: 0 }).buckets).toHaveLength(keepMs / everyMs + 1)
  store.close()
})
