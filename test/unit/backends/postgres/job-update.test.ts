/** Tests that a job update arriving late on another connection never overwrites the final value. */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, claimOf, complete, put } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

let server: PostgresServer
let other: Client

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  other = await server.connect()
})
afterAll(async () => {
  await other.end()
  await server.stop()
})

const waiting = (count: number) =>
  eventually(async (see) => {
    // Inside a transaction, this view omits the sessions that connected after its first read.
    const rows = await server.query("SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
    return see(rows.length) === count
  }, `${count} wait for the job`)

it.each([true, false])(
  'a late progress update does not overwrite the value sent with the ack (with a claim: %s)',
  async (isClaiming) => {
    const namespace = `note-${randomBytes(6).toString('hex')}`
    const backend = await openBackend(server.url, namespace)
    // A second client is needed, because one client could send both in order on the same connection.
    const elsewhere = await openBackend(server.url, namespace)
    const { id } = await put(backend)
    const [job] = await claim(backend)
    if (job === undefined) throw new Error('no job')
    const update = { progress: '99', lines: [], maxLogLines: 10 }
    await other.query('BEGIN')
    await other.query('SELECT 1 FROM holdfast.job WHERE id = $1 FOR UPDATE', [id])
    const acks = [{ ...complete(job), update }]
    const ended = backend.call('job.ackAndClaim', { acks, claims: isClaiming ? [claimOf()] : [], resend: false })
    await waiting(1)
    const late = elsewhere.call('job.update', { updates: [{ id, token: job.token, ...update, progress: '1' }] })
    await waiting(2)
    await other.query('COMMIT')
    expect((await ended).ackResults).toEqual(['applied'])
    expect((await late).ackResults).not.toEqual(['applied'])
    expect((await backend.call('job.get', { ids: [id] })).jobs[0]).toMatchObject({ state: 'completed', progress: '99' })
    await Promise.all([backend.close(), elsewhere.close()])
  },
)
