/** Some workers must watch the next rate limit token, although the store says that other workers wait for it. */
import { defineJob, handle, handleBatch } from 'holdfast'
import { expect, it } from 'vitest'
import type { Reply } from '#dist/src/backends/protocol/index.js'
import { delay } from '#dist/src/core/clock.js'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')

/** Six jobs that may start 100 ms apart, in a store that gives every throttled claim this turn. */
async function backlogWith(turnInMs: number | null): Promise<VirtualClient> {
  const scene = virtualClient((store) => ({
    async call(type, request) {
      const reply = await store.call(type, request)
      if (type === 'job.ackAndClaim')
        for (const { throttled = [] } of (reply as Reply<'job.ackAndClaim'>).claimResults)
          for (const throttle of throttled) Object.assign(throttle, { turnInMs })
      return reply
    },
  }))
  const { client, world } = scene
  await settledAt(world, client.setPolicy('default', { rate: { limit: 10, per: '1s', burst: 1 } }))
  await settledAt(world, client.enqueueMany([1, 2, 3, 4, 5, 6].map((input) => ({ job: task, input }))))
  return scene
}

it.each([null, 900])('runUntilEmpty waits for the next token with a turn of %s', async (turnInMs) => {
  const { client, world } = await backlogWith(turnInMs)
  const run = client.runUntilEmpty({ handlers: [handle(task, () => 1)], waitForDue: '500ms' })
  await settledAt(world, run)
  expect(await run).toBe(6)
})

it.each([null, 900])('a batch fills from the next tokens with a turn of %s', async (turnInMs) => {
  const { client, world, process } = await backlogWith(turnInMs)
  const sizes: number[] = []
  const handler = handleBatch(
    task,
    (jobs) => {
      sizes.push(jobs.length)
      for (const job of jobs) job.complete(1)
    },
    { size: 6, maxWait: '1s' },
  )
  await settledAt(world, client.worker({ handlers: [handler] }))
  await settledAt(world, delay(2_000, process))
  expect(sizes).toEqual([6])
})
