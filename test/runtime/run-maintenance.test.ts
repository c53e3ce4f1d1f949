/** Tests the time limit and the frequency of the maintenance in `runUntilEmpty`, in virtual time. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../support/virtual-client.ts'

const handlers = [handle(defineJob('a'), () => 1)]

test.each([false, true])('a run maintains once a minute, and for at most 5 s (the store hangs: %s)', async (hangs) => {
  let calls = 0
  const { client, world } = virtualClient((store) => ({
    call(type, request) {
      if (type === 'store.maintain') calls += 1
      return type === 'store.maintain' && hangs ? new Promise(() => {}) : store.call(type, request)
    },
  }))
  const run = () => settledAt(world, client.runUntilEmpty({ handlers }), 5_500)
  await settledAt(world, client.enqueue('a', 1))
  await run()
  expect(calls).toBe(0)
  await world.run(world.time + 61_000, () => false)
  await run()
  await run()
  expect(calls).toBe(1)
})
