/**
 * Tests that the job event feed is enabled atomically. A finish in flight commits before `stream.describe` returns, and
 * every later finish writes an event.
 */
import { randomBytes } from 'node:crypto'
import { connect } from 'holdfast'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { grantsFor } from '#dist/src/backends/postgres/migrate.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import { FINISH_DEFAULTS, finishRow } from '#dist/src/backends/sql/jobs/finish.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claimOne, complete, put, sendAck } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

process.env.HOLDFAST_LOG ??= 'silent'

const statements = new Statements('holdfast')

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterAll(() => server.stop())

const isWaiting = async (): Promise<boolean> =>
  Number((await server.query('SELECT count(*) AS n FROM pg_locks WHERE NOT granted'))[0]?.n) > 0

it.each(['job_ack_and_claim', 'job_delete', 'job_finish'] as const)(
  'enabling the feed waits for a %s in flight',
  async (name) => {
    const namespace = `feed-${randomBytes(6).toString('hex')}`
    const [raw, other] = [await openBackend(server.url, namespace), await server.connect()]
    const ns = Number(
      (await other.query('SELECT namespace_id FROM holdfast.namespace WHERE name = $1', [namespace])).rows[0]
        .namespace_id,
    )
    const jobs = [await put(raw), await put(raw)]
    const [first, second] = [await claimOne(raw), await claimOne(raw)]
    const { id, token } = first
    const ending = { ...FINISH_DEFAULTS, id, token, from: 'running', to: 'completed', retentionMs: null } as const
    const completion = { id, token, keep_ms: null, duration_ms: 1, output: null, keep_output_ms: null }
    const claim = { queues: [], limit: 0, worker_id: 'w', nonce: 'n', lease_ms: 1, force: 1, ordinal: 0 }
    const row = {
      job_ack_and_claim: completion,
      job_delete: { id, token, from: 'running' },
      job_finish: finishRow(ending),
    }[name]
    await other.query('BEGIN')
    const statement = statements.get(name)
    const { rows } = await other.query(statement.text, valuesFor(statement, ns, { rows: [row], args: claim }))
    expect(rows.length).toBeGreaterThan(0)

    let isOn = false
    const change = { stream: '$jobs', partitions: 1, keep: null, isFeedEnabled: true }
    const turnedOn = raw.call('stream.describe', { changes: [change], names: [] }).then(() => {
      isOn = true
    })
    await eventually(isWaiting, 'the feed to wait')
    const settled = sendAck(raw, complete(second))
    expect(isOn).toBe(false)
    await other.query('COMMIT')
    await turnedOn
    expect(await settled).toBe('applied')
    const { pages } = await raw.call('stream.read', { reads: [{ stream: '$jobs', partition: 0, after: 0, limit: 9 }] })
    expect(pages[0]?.events.map(({ key }) => key)).toEqual([jobs[1]?.id])
    await Promise.all([raw.close(), other.end()])
  },
)

it('a non-owner role can enable all changes for one namespace after an open transaction, and disabling them drops the triggers', async () => {
  const [other, client] = [await connect(server.url, { namespace: 'other' }), await server.connect()]
  await client.query(`CREATE ROLE app LOGIN; ${grantsFor('holdfast', 'app')}`)
  const url = new URL(`${server.url}?migrate=off`)
  url.username = 'app'
  await client.query('BEGIN')
  await other.enqueueTx(client, 'task', 1)
  const connecting = connect(url.href, { feed: { changes: 'all' } })
  await eventually(isWaiting, 'the feed to wait')
  // The pending trigger creation yields to this enqueue and then retries.
  await other.enqueue('task', 2)
  await client.query('COMMIT')
  const hf = await connecting
  await other.enqueue('task', 3)
  const { id } = await hf.enqueue('task', 4)
  expect((await hf.stream('$jobs').readNext('audit')).map(({ key }) => key)).toEqual([id])
  const ends = await connect(url.href, { feed: { changes: 'ends' } })
  expect(await server.query("SELECT tgname FROM pg_trigger WHERE tgrelid = 'holdfast.job'::regclass")).toEqual([])
  await Promise.all([hf.close(), ends.close(), other.close(), client.end()])
})
