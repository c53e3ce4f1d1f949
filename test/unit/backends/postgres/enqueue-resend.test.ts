/** Tests that resending an enqueue does not create a duplicate, even while the original job is finishing. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import { FINISH_DEFAULTS, finishRow } from '#dist/src/backends/sql/jobs/finish.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claimOne, put } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { claim, job } from '../../../support/sqlite/support.ts'

let server: PostgresServer
let backend: PostgresBackend

beforeAll(async () => {
  server = await PostgresServer.start()
  backend = await openBackend(server.url, 'again')
})
afterAll(async () => {
  await backend.close()
  await server.stop()
})

it.each([null, 'k'])(
  'a resend during a concurrent finish creates no duplicate (idempotency key: %s)',
  async (idempotencyKey) => {
    const queue = `lane-${idempotencyKey}`
    const feed = { stream: '$jobs', partitions: 1, keep: null, isFeedEnabled: true, reportsAllChanges: true }
    await backend.call('stream.describe', { changes: [feed], names: [] })
    const sent = await put(backend, { queue, idempotencyKey })
    const { id, token } = await claimOne(backend, { queues: [queue] })
    const ending = await server.connect()
    const { rows } = await ending.query("SELECT namespace_id FROM holdfast.namespace WHERE name = 'again'")
    const end = new Statements('holdfast').get('job_finish')
    const row = finishRow({ ...FINISH_DEFAULTS, id, from: 'running', token, to: 'completed', retentionMs: null })
    await ending.query('BEGIN')
    await ending.query(end.text, valuesFor(end, rows[0].namespace_id, { rows: [row] }) as unknown[])
    const again = backend.call('job.enqueue', { jobs: [sent], resend: true })
    if (idempotencyKey === null) await eventually(isWaiting, 'the enqueue waits for the row')
    await ending.query('COMMIT')
    await ending.end()
    expect((await again).results).toEqual([{ outcome: 'created', id, state: expect.any(String) }])
    const { jobs } = await backend.call('job.list', { queue, states: null, type: null, limit: 10, cursor: null })
    expect(jobs.map((each) => [each.id, each.state])).toEqual([[id, 'completed']])
    const { pages } = await backend.call('stream.read', {
      reads: [{ stream: '$jobs', partition: 0, after: 0, limit: 99 }],
    })
    const notified = pages[0]?.events.filter(({ key }) => key === id).map(({ type }) => type)
    expect(notified).toEqual(['queued', 'running', 'completed'])
  },
)

const isWaiting = async (): Promise<boolean> =>
  (await server.query("SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'")).length > 0

it('inserts a new batch in order, and inserts only the new jobs of a batch with existing ids', async () => {
  const queue = 'batch'
  const jobs = Array.from({ length: 50 }, (_, n) =>
    job(String(n), { id: `${queue}/${n}`, queue, delayMs: n % 7 === 0 ? 60_000 : 0 }),
  )
  const [known, fresh] = [jobs.slice(0, 10), jobs.slice(10)]
  const first = await backend.call('job.enqueue', { jobs: known, resend: false })
  expect(first.results).toEqual(known.map((each) => created(each)))
  const held = await claimOne(backend, { queues: [queue] })
  const { results } = await backend.call('job.enqueue', { jobs: [...fresh, ...known], resend: false })
  const running = { outcome: 'created', id: held.id, state: 'running' }
  expect(results).toEqual([...fresh, ...known].map((each) => (each.id === held.id ? running : created(each))))
  const claims = [claim({ queues: [queue], limit: 100, nonce: 'rest' })]
  const { claimResults } = await backend.call('job.ackAndClaim', { acks: [], claims, resend: false })
  const ready = jobs.filter(({ id, delayMs }) => id !== held.id && delayMs === 0)
  expect(claimResults[0]?.jobs.map(({ id }) => id)).toEqual(ready.map(({ id }) => id))
})

const created = ({ id, delayMs }: JobDefinition) => ({
  outcome: 'created',
  id,
  state: delayMs > 0 ? 'scheduled' : 'queued',
})
