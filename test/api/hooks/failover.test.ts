/** Tests failure hooks whose store fails over between two of their writes, on the memory store and in virtual time. */

import { defineJob, handle, PermanentError } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const refund = defineJob('refund', { queue: 'refunds' })
const order = defineJob('order', { onDead: refund })

/** The hook's writes, in their order. */
const WRITES = ['job.enqueue', 'dependency.create', 'dependency.due']

it.each([
  ['during the enqueue of the hook job', 1, true],
  ['before the marker arrives', 1, false],
  ['before the confirmation of the trigger arrives', 2, false],
])('runs a hook if the server changes %s', async (_, lostCount, isSeenAtOnce) => {
  const oldServer = virtualClient(() => ({})).store
  const failover = { lost: 0, changes: 0 }
  const { world, client } = virtualClient((store) => ({
    call(type, request) {
      const hasBegun = failover.lost > 0 || JSON.stringify(request).includes('"refunds/')
      if (failover.changes > 0 || !hasBegun || type !== WRITES[failover.lost]) return store.call(type, request)
      const isLost = failover.lost++ < lostCount
      if (!isLost || isSeenAtOnce) failover.changes = 1
      return (isLost ? oldServer : store).call(type, request)
    },
    serverChanges: () => failover.changes,
  }))
  const refunded: string[] = []
  const handlers = [
    handle(order, () => Promise.reject(new PermanentError('sold out'))),
    handle(refund, ({ id }) => void refunded.push(id)),
  ]
  await settledAt(world, client.worker({ handlers }))
  const enqueued = client.enqueue(order, null)
  await world.run(world.time + 120_000)
  expect([failover.changes, refunded]).toEqual([1, [(await enqueued).id]])
})
