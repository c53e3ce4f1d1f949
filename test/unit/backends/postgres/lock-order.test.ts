/**
 * Statements lock running jobs in claim order. A second session plays a claim that holds a lock on the first job and is about to
 * wait for the later ones. If the blocked statement held any of those, the two would deadlock.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, LeaseRef } from '#dist/src/backends/protocol/index.js'
import { retryUntil } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { ACKS, claim, claimOf, complete, definition } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterAll(() => server.stop())

/** Sends one message for all leases and returns the result for each. */
type Send = (backend: Backend, leases: readonly LeaseRef[]) => Promise<readonly string[]>

const ack =
  (ackOf: (lease: LeaseRef) => Ack, claims = 0): Send =>
  async (backend, leases) => {
    const request = {
      acks: leases.map((lease) => ackOf(lease)),
      claims: Array.from({ length: claims }, () => claimOf()),
    }
    return (await backend.call('job.ackAndClaim', { ...request, resend: false })).ackResults
  }
const renew: Send = async (backend, leases) => (await backend.call('lease.renew', { leases, leaseMs: 30_000 })).outcomes
const update: Send = async (backend, leases) => {
  const updates = leases.map((lease) => ({ ...lease, progress: '1', lines: [], maxLogLines: 10 }))
  return (await backend.call('job.update', { updates })).ackResults
}

it.each<readonly [string, Send, string]>([
  ['an ack-and-claim', ack(complete, 1), 'applied'],
  ['an ack with zero retention', ack((lease) => ({ ...complete(lease), retentionMs: 0 })), 'applied'],
  ...Object.entries(ACKS).map(([kind, of]) => [`an ack (${kind})`, ack(of), 'applied'] as const),
  ['a lease renewal', renew, 'renewed'],
  ['a progress update', update, 'applied'],
])('%s that waits for a job holds no lock on a later job', async (_name, send, result) => {
  const backend = await openBackend(server.url, `t${randomBytes(5).toString('hex')}`)
  const other = await server.connect()
  try {
    // Rising priorities make the claim order the reverse of the id order. Twelve in one claim give two-digit ordinals.
    const jobs = Array.from({ length: 15 }, (_, priority) => definition({ priority }))
    await backend.call('job.enqueue', { jobs })
    const claimed = [...(await claim(backend, { limit: 12 })), ...(await claim(backend, { limit: 2 }))]
    const leases = claimed.map(({ id, token }) => ({ id, token }))
    const later = jobs.slice(0, -3).map(({ id }) => id)
    await other.query('BEGIN')
    await other.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [leases[2]?.id])

    // One stale token checks that each result is reported for the right lease after sorting.
    const sent = [...leases].reverse().map((lease, at) => (at === 1 ? { ...lease, token: `${lease.token}0` } : lease))
    const results = send(backend, sent)
    await retryUntil(
      async () => (await server.query('SELECT FROM pg_locks WHERE NOT granted'))[0],
      'the statement waits',
    )
    const free = await other.query('SELECT FROM holdfast.job WHERE id = ANY ($1) FOR UPDATE SKIP LOCKED', [later])
    await other.query('COMMIT')

    expect(await results).toEqual(sent.map((_, at) => (at === 1 ? 'leaseLost' : result)))
    expect(free.rowCount).toBe(later.length)
  } finally {
    await Promise.all([other.end(), backend.close()])
  }
})
