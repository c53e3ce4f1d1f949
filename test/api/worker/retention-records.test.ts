/** Tests when a worker records its retention. Runs in virtual time. */
import { defineJob, HoldfastError, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000

it('records its retention after an outage at its start, and then once an hour', async () => {
  let isAvailable = false
  let records = 0
  const { world, client } = virtualClient((store) => ({
    call: async (type, request) => {
      if (!isAvailable) throw new HoldfastError('STORE_UNAVAILABLE', 'down', { details: { outcome: 'notDone' } })
      if (type === 'retention.record') records += 1
      return store.call(type, request)
    },
  }))
  await client.worker({ handlers: [handle(defineJob('charge'), () => {})] })
  await world.run(MINUTE)
  isAvailable = true
  const counts: number[] = []
  for (const minute of [2, 59, 63]) {
    await world.run(minute * MINUTE)
    counts.push(records)
  }
  expect(counts).toEqual([1, 1, 2])
})
