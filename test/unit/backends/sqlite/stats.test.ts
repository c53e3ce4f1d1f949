/** Tests queue statistics: capped counts, and finding the oldest ready job among many priorities. */
import { expect, test } from 'vitest'
import { job, ManualClock, openStore } from '../../../support/sqlite/support.ts'

const COUNT = 130

test.each([undefined, 1, COUNT])('finds the oldest ready job among many priorities with atMost %s', (atMost) => {
  const clock = new ManualClock()
  const store = openStore({}, clock)
  const put = (priority: number): void => {
    store.call('job.enqueue', { jobs: [job(String(priority), { priority })] })
    clock.advance(1_000)
  }
  const reported = () => {
    const [queue] = store.call('queue.stats', { queues: null, ...(atMost !== undefined && { atMost }) }).queues
    return [queue?.counts.queued, queue?.oldestReadyMs]
  }
  for (let priority = 1; priority <= COUNT; priority += 1) put(priority)
  const isExact = atMost !== 1
  expect(reported()).toEqual([isExact ? COUNT : 2, isExact ? COUNT * 1_000 : expect.any(Number)])
  store.call('job.remove', { ids: Array.from({ length: 40 }, (_, index) => `mail/${index + 1}`) })
  expect(reported()).toEqual([isExact ? COUNT - 40 : 2, (COUNT - 40) * 1_000])
  store.close()
})

test('reports exactly the requested queues, including empty ones', () => {
  const store = openStore()
  store.call('job.enqueue', { jobs: ['a', 'b'].map((queue) => job('1', { id: `${queue}/1`, queue })) })
  const queuesOf = (queues: readonly string[] | null) =>
    store.call('queue.stats', { queues }).queues.map(({ queue, counts }) => [queue, counts.queued])
  expect(queuesOf(null)).toEqual([
    ['a', 1],
    ['b', 1],
  ])
  expect(queuesOf(['b', 'none', 'b'])).toEqual([
    ['b', 1],
    ['none', 0],
  ])
  store.close()
})
