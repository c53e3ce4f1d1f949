/** Tests which jobs the memory store deletes first, if one call of maintenance cannot delete all. */
import { defineJob, handle, type RetentionOptions } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../../../support/virtual-client.ts'

const handlers = [handle(defineJob('job'), () => {})]

/** The jobs of queue `b` are enqueued and finish first, although queue `a` is older. */
async function finishedJobs(retention: RetentionOptions) {
  const { client, world, store } = virtualClient(() => ({}), { retention })
  const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  await settle(client.pause('a'))
  const late = await settle(client.enqueue('job', 1, { queue: 'b', delay: '1s' }))
  await settle(client.enqueue('job', 2, { queue: 'b' }))
  const other = await settle(client.enqueue('job', 3, { queue: 'a', delay: '2s' }))
  await settle(client.resume('a'))
  const worker = await settle(client.worker({ handlers, queues: ['a', 'b'] }))
  await world.run(world.time + 10_000, () => false)
  await settle(worker.stop())
  await world.run(world.time + 60_000, () => false)
  const storedIds = async () => (await settle(client.list())).jobs.map(({ id }) => id).sort()
  return { store, storedIds, laterIds: [late.id, other.id].sort() }
}

test('an age deletes the job that finished first', async () => {
  const { store, storedIds, laterIds } = await finishedJobs({ completed: '30s' })
  await store.call('store.maintain', { limit: 1, deadRetentionMs: null })
  expect(await storedIds()).toEqual(laterIds)
})

test('a count starts with the queue that has the oldest job', async () => {
  const { store, storedIds, laterIds } = await finishedJobs({})
  const retentionCounts = { all: { completed: 0, cancelled: null, dlq: null }, queues: {} }
  await store.call('store.maintain', { limit: 1, deadRetentionMs: null, retentionCounts })
  expect(await storedIds()).toEqual(laterIds)
})
