/** A rate limit releases its starts in bursts. The workers that hold turns come for them without a wake-up. */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import type { Reply } from '#dist/src/backends/protocol/index.js'
import { delay } from '#dist/src/core/clock.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')

it.each([
  // Each worker fills its four slots with claims of 2, 1 and 1 jobs. The first two leave jobs for its peer.
  { arePeersComing: false, wakeUps: 4 },
  { arePeersComing: true, wakeUps: 0 },
])('a burst sends $wakeUps wake-ups if arePeersComing is $arePeersComing', async ({ arePeersComing, wakeUps }) => {
  let [started, sent] = [0, 0]
  const { client, world, process } = virtualClient((store) => ({
    subscribe: (...subscription) => ({ ...store.subscribe(...subscription), joinGroup: () => () => sent++ }),
    async call(type, request) {
      const reply = await store.call(type, request)
      if (type === 'job.ackAndClaim' && arePeersComing)
        for (const result of (reply as Reply<'job.ackAndClaim'>).claimResults) Object.assign(result, { arePeersComing })
      return reply
    },
  }))
  const handler = handle(task, () => {
    started += 1
    return delay(60_000, process)
  })
  await settledAt(world, client.setPolicy('default', { rate: { limit: 8, per: '1h' } }))
  await settledAt(world, Promise.all([1, 2].map(() => client.worker({ handlers: [handler], concurrency: 4 }))))
  // The workers learn of each other from their heartbeats.
  await settledAt(world, delay(15_000, process))

  await settledAt(world, client.enqueueMany(Array.from({ length: 20 }, (_, input) => ({ job: task, input }))))
  await settledAt(world, delay(100, process))

  expect({ started, sent }).toEqual({ started: 8, sent: wakeUps })
})
