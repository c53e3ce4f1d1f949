/** Checks that polling and reaping never become a busy loop. */

import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { virtualClient } from '../../../support/virtual-client.ts'

it('an idle worker with poll and reap intervals of 0 ms still waits between calls', async () => {
  let calls = 0
  const { client, world } = virtualClient((inner) => ({
    call: (type, request) => {
      calls += 1
      return inner.call(type, request)
    },
  }))
  await client.worker({ handlers: [handle(defineJob('task'), () => {})], poll: 0, reap: 0 })
  await world.run(10_000)
  // One poll and one reap every 50 ms, with jitter, plus the heartbeats.
  expect(calls).toBeLessThan(600)
})
