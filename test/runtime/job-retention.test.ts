/** Tests the validation of a job definition's `retention`, and its periodic sweep in virtual time. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../support/virtual-client.ts'

test.each([true, false, 1000, { age: 3600 }, { count: -1 }, { limit: 1 }, null])('rejects %j', (completed) => {
  expect(() => defineJob('a', { retention: { completed: completed as never } })).toThrow('retention.completed')
})

test('rejects a worker whose definition retains dead letters for longer than their queue', async () => {
  const { client } = virtualClient(() => ({}), { keepDead: '1d' })
  const handlers = [handle(defineJob('a', { retention: { dead: 'forever' } }), () => 1)]
  await expect(client.worker({ handlers })).rejects.toThrow('retention.dead')
})

test('workers apply a count by themselves, also after the oldest one has stopped', async () => {
  const { client, world } = virtualClient(() => ({}))
  const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const job = defineJob('a', { retention: { completed: { count: 510 } } })
  const start = () => settle(client.worker({ handlers: [handle(job, () => 1)] }))
  for (const worker of [await start(), await start()]) {
    await settle(client.enqueueMany(Array.from({ length: 600 }, (_, input) => ({ job, input }))))
    await world.run(world.time + 240_000, () => false)
    expect(await settle(client.stats())).toMatchObject({ total: 510 })
    await settle(worker.stop())
  }
})
