/** Tests a worker whose queue becomes a topic while it runs. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

test('serves a queue that became a topic after the worker started', async () => {
  // Virtual time does not wait for the worker's own import of this library.
  await loadRendezvous()
  const { client, store, world, process } = virtualClient(() => ({}))
  const task = defineJob<null, string>('task', { queue: 'orders' })
  const scene = async () => {
    await client.worker({ handlers: [handle(task, () => 'done')] })
    await delay(1_000, process)
    const changes = [{ kind: 'register', topic: 'orders', partitions: 2 }] as const
    await store.call('topic.describe', { changes, backlogs: [] })
    const { id } = await client.enqueue('task', null, { topic: 'orders', key: 'a' })
    await delay(70_000, process)
    return client.get(id)
  }
  const job = scene()
  await settledAt(world, job)
  expect(await job).toMatchObject({ state: 'completed', output: 'done' })
})
