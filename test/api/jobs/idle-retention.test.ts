/** Tests that the periodic sweep for a job definition's `retention` also runs in an idle queue. */
import { defineJob, handle, type JobRetentionOptions } from 'holdfast'
import { expect, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000

async function startWorker(retention: JobRetentionOptions) {
  let sweepCount = 0
  const { client, world } = virtualClient((store) => ({
    call: ((type, request) => {
      if (type === 'job.list' && (request as Request<'job.list'>).type === 'a') sweepCount += 1
      return store.call(type, request)
    }) as Backend['call'],
  }))
  const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  await settle(client.worker({ handlers: [handle(defineJob('a', { retention }), () => 1)], poll: '1m', reap: '1m' }))
  /** Returns the number of sweeps in that time. */
  async function wait(minutes: number): Promise<number> {
    const before = sweepCount
    await world.run(world.time + minutes * MINUTE, () => false)
    return sweepCount - before
  }
  const storedIds = async () => (await settle(client.list())).jobs.map(({ id }) => id)
  return { client, world, settle, wait, storedIds }
}

// A transaction can commit a job that is older than the newest one, so no cheap read proves that a queue was idle.
test('sweeps an idle queue about once a minute', async () => {
  const { client, settle, wait } = await startWorker({ completed: { count: 2 } })
  for (const input of [1, 2, 3]) await settle(client.enqueue('a', input))
  await wait(10)
  expect(await wait(10)).toBeGreaterThanOrEqual(8)
})

test('applies a count to a new job in a queue that was idle', async () => {
  const { client, settle, wait, storedIds } = await startWorker({ completed: { count: 1 } })
  await settle(client.enqueue('a', 1))
  await wait(10)
  const { id } = await settle(client.enqueue('a', 2))
  await wait(4)
  expect(await storedIds()).toEqual([id])
})

test('applies a count when an older job finishes in a queue that was idle', async () => {
  const { client, settle, wait, storedIds } = await startWorker({ completed: { count: 1 } })
  const { id } = await settle(client.enqueue('a', 1, { delay: '10m' }))
  await settle(client.enqueue('a', 2))
  await wait(15)
  expect(await storedIds()).toEqual([id])
})

test('deletes a dead letter that reaches its age in an idle queue', async () => {
  const { client, world, settle, wait, storedIds } = await startWorker({ dead: '10m' })
  // A deadline dead-letters the job without an attempt, so only a sweep can expire it.
  await settle(client.pause('default'))
  const { id } = await settle(client.enqueue('a', 1, { deadline: world.time + 1_000 }))
  await wait(9)
  expect(await storedIds()).toEqual([id])
  await wait(7)
  expect(await storedIds()).toEqual([])
})
