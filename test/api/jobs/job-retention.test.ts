/** Tests the validation of a job definition's `retention`, and its periodic sweep in virtual time. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { decline } from '../../support/hooks.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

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

test.each([{ dead: '30d' }, { dead: { count: 100 } }, {}] as const)(
  'an older worker does not delete the jobs that a deployment retains with %j',
  async (retention) => {
    const { client, world } = virtualClient(() => ({}))
    const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
    const wait = () => world.run(world.time + 240_000, () => false)
    const strict = [handle(defineJob('a', { retention: { dead: { age: 0, count: 1 } } }), decline)]
    await settle(client.worker({ handlers: strict }))
    await settle(client.worker({ handlers: [handle(defineJob('unrelated'), decline)] }))
    await wait()
    const deployed = await settle(client.worker({ handlers: [handle(defineJob('a', { retention }), decline)] }))
    // A deadline dead-letters the jobs without an attempt, so only a sweep can expire them.
    await settle(client.pause('default'))
    for (const n of [1, 2, 3]) await settle(client.enqueue('a', n, { deadline: world.time + 1_000 }))
    await wait()
    await settle(client.runUntilEmpty({ handlers: strict }))
    await settle(client.maintain())
    expect(await settle(client.stats())).toMatchObject({ total: 3 })
    await settle(deployed.stop())
    await wait()
    expect(await settle(client.stats())).toMatchObject({ total: 0 })
  },
)
