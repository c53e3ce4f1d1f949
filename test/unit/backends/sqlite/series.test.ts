/** Tests that heartbeats delete expired time series buckets. */
import { expect, test } from 'vitest'
import { SERIES_BUCKETS } from '#dist/src/backends/protocol/index.js'
import { ManualClock, openStore } from '../../../support/sqlite/support.ts'

test.each(SERIES_BUCKETS)('retains buckets of $everyMs ms for $retentionMs ms and then deletes them', (kind) => {
  const { everyMs, retentionMs } = kind
  const clock = new ManualClock()
  const store = openStore({}, clock)
  const heartbeat = (): unknown =>
    store.call('worker.heartbeat', {
      workers: [],
      stoppedWorkerIds: [],
      forgetAfterMs: 1,
      series: ['a', 'b'].map((type) => ({ queue: 'mail', type, numbers: [1] })),
    })
  const first = clock.now()
  const isThere = (): boolean => store.call('store.series', { everyMs, since: 0 }).buckets[0]?.at === first
  for (let at = 0; at <= retentionMs; at += everyMs, clock.advance(everyMs)) heartbeat()
  expect(isThere()).toBe(true)
  heartbeat()
  expect(isThere()).toBe(false)
  expect(store.call('store.series', { everyMs, since: 0 }).buckets).toHaveLength(retentionMs / everyMs + 1)
  store.close()
})
