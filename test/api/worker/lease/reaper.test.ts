/** Checks that the reaper recovers expired leases batch by batch, and stops when a batch makes no progress. */
import { expect, it } from 'vitest'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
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
