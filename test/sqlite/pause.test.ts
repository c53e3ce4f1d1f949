/** What an earlier release leaves of a pause that it ends is told of none of its own. */
import { expect, test } from 'vitest'
import { openStore } from './support.ts'

test('the words about a pause that an earlier release has ended do not come back with the next', () => {
  const store = openStore()
  const policies = () => store.call('queue.policy', { changes: [] }).policies
  const set = (paused: number): unknown =>
    store.connection.database.prepare('UPDATE holdfast_lane SET paused = ?').run(paused)
  const pause = { by: 'anna', reason: 'provider down' }
  store.call('queue.policy', { changes: [{ queue: 'mail', paused: true, pause, maxInFlight: 3 }] })
  expect(policies()[0]).toMatchObject({ paused: true, pause })
  set(0)
  expect(policies()[0]).not.toHaveProperty('pause')
  store.call('store.maintain', { limit: 10, keepDeadMs: null })
  set(1)
  expect(policies()[0]).toMatchObject({ paused: true })
  expect(policies()[0]).not.toHaveProperty('pause')
  store.close()
})
