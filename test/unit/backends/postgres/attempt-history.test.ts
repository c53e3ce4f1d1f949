/** Tests the attempt history, which PostgreSQL reads in two statements. */
import { expect, it } from 'vitest'
import { FreshStore } from '../../../support/postgres/fresh-store.ts'
import { claimOne, dead, history, release, retryIn, sendAck } from '../../../support/protocol.ts'

const store = new FreshStore()

it.each([
  ['released', release],
  ['failed', (job) => retryIn(job, 1_000)],
  ['failed', dead],
])('lists an attempt once if it ends as %s during the read (%#)', async (outcome, ackOf) => {
  await store.add(1)
  const job = await claimOne(store.backend)
  const reader = await store.open()
  const [beforeAck, afterAck] = [await store.server.connect(), await store.server.connect()]
  const lock = 'BEGIN; LOCK TABLE holdfast.attempt'
  try {
    // The lock is granted in the order of the requests, so the ack commits between the reader's two statements.
    await beforeAck.query(lock)
    const acked = sendAck(store.backend, ackOf(job))
    await store.untilWaiting(1)
    const passed = afterAck.query(`${lock}; COMMIT`)
    await store.untilWaiting(2)
    const attempts = history(reader, job.id)
    await store.untilWaiting(3)
    await beforeAck.query('COMMIT')
    expect((await Promise.all([acked, passed]))[0]).toBe('applied')
    expect((await attempts).map((attempt) => attempt.outcome)).toEqual([outcome])
  } finally {
    await Promise.all([beforeAck.end(), afterAck.end()])
  }
})
