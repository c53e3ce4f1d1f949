/** Release 0.1.0 resumes a queue without clearing the pause columns, so a stored file may contain stale values. */
import { expect, test } from 'vitest'
import { openStore } from '../../../support/sqlite/support.ts'

test('ignores the pause details of a queue that release 0.1.0 resumed', () => {
  const store = openStore()
  const policies = () => store.call('queue.policy', { changes: [] }).policies
  const set = (paused: number): unknown =>
    store.connection.database.prepare('UPDATE holdfast_queue_policy SET paused = ?').run(paused)
  const pause = { by: 'anna', reason: 'provider down' }
  store.call('queue.policy', { changes: [{ queue: 'mail', paused: true, pause, maxInFlight: 3 }] })
  expect(policies()[0]).toMatchObject({ paused: true, pause })
  set(0)
  expect(policies()[0]).not.toHaveProperty('pause')
  store.close()
})
