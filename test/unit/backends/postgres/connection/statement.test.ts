/**
 * Tests that every statement is loaded, declares its parameters, runs on the server, and selects the same columns as
 * on SQLite.
 */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import { TEXTS } from '#dist/src/backends/postgres/texts.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import type { Row } from '#dist/src/backends/sql/plan.js'
import { statementsIn } from '#dist/src/backends/sql/sql-texts.js'
import { POSTGRES_STATEMENTS, SHARED_STATEMENTS, type StatementName } from '#dist/src/backends/sql/statement-name.js'
import { statementsOf } from '#dist/src/backends/sqlite/statement.js'
import { openBackend } from '../../../../support/postgres/support.ts'
import { claimOf, claimOne, complete, put, release, sendAck } from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { openStore } from '../../../../support/sqlite/support.ts'

const NAMES: readonly StatementName[] = [...SHARED_STATEMENTS, ...POSTGRES_STATEMENTS]
const statements = new Statements('holdfast')
/** Utility commands, which take no parameters. */
const COMMANDS: readonly StatementName[] = ['queue_fence', 'savepoint_set', 'savepoint_undo']

let server: PostgresServer
let client: Client
let backend: PostgresBackend
let ns: number
let mark: string
const namespace = `test-${randomBytes(6).toString('hex')}`

beforeAll(async () => {
  server = await PostgresServer.start()
  backend = await openBackend(server.url, namespace)
  client = await server.connect({ options: '-c jit=off' })
  const { rows } = await client.query('SELECT namespace_id, mark FROM holdfast.namespace WHERE name = $1', [namespace])
  ns = rows[0].namespace_id
  mark = rows[0].mark
})
afterAll(async () => {
  await client.end()
  await backend.close()
  await server.stop()
})

const LIMITS = { max_attempts: 3, max_attempts_fixed: 0, max_crashes: 3 }
const ONE_JOB = { rows: [{ id: 'a/1', queue: 'a', type: 't', priority: 0, delay_ms: 0, payload: '{}', ...LIMITS }] }

/** Runs a statement with no rows and with arguments that match nothing, and returns its column names. */
function columnsIn(name: StatementName): Promise<readonly string[]> {
  const statement = statements.get(name)
  const values = valuesFor(statement, ns, {
    rows: [],
    args: {
      limit: 0,
      queues: [],
      force: 0,
      name: 'other',
      id: 'none',
      request: '{"changes": [], "windows": []}',
      ...(name === 'job_claim_limited' && { queue: 'none' }),
    },
  })
  // This statement takes the namespace's UUID and always inserts one job.
  if (name === 'job_enqueue_one') values.splice(0, values.length, mark, ...valuesFor(statement, ns, ONE_JOB).slice(1))
  return client
    .query({ text: statement.text, values, rowMode: 'array' })
    .then(({ fields }) => fields.map((field) => field.name))
}

describe('PostgreSQL statements', () => {
  it('the .sql files match the list of statement names', () => {
    expect(Object.keys(statementsIn(TEXTS)).sort()).toEqual(NAMES.toSorted())
  })

  it.each(NAMES)('%s does not depend on standard_conforming_strings', (name) => {
    const literals = statements.get(name).text.match(/E?'(?:[^']|'')*'/g) ?? []
    expect(literals.filter((literal) => literal.includes('\\') && !literal.startsWith('E'))).toEqual([])
  })

  it.each(NAMES)('%s uses exactly the parameters in its header', (name) => {
    const { text, args, rows } = statements.get(name)
    const used = new Set([...text.matchAll(/\$(\d+)/g)].map(([, number]) => Number(number)))
    if (COMMANDS.includes(name)) return expect([used.size, args.length, rows.length]).toEqual([0, 0, 0])
    const given = Array.from({ length: 1 + args.length + rows.length }, (_, index) => index + 1)
    expect([...used].sort((a, b) => a - b)).toEqual(given)
  })

  it.each(NAMES)('%s runs on the server', async (name) => {
    await client.query('BEGIN; SAVEPOINT holdfast_savepoint')
    await columnsIn(name)
    await client.query('ROLLBACK')
  })

  it('reads select the same columns in both dialects', async () => {
    const store = openStore()
    // The SELECT of `job_refund_start` only calls a function that writes.
    const reads = SHARED_STATEMENTS.filter(
      (name) =>
        name !== 'job_refund_start' && /^\s*(?:--.*\n)*\s*(?:SELECT|WITH RECURSIVE)/.test(statements.get(name).text),
    )
    expect(reads.length).toBeGreaterThan(10)
    for (const name of reads) {
      const last = statementsOf(name).at(-1)?.text ?? ''
      const theirs = store.connection.database.prepare(last).columns()
      expect([...(await columnsIn(name))].sort(), name).toEqual(theirs.map((column) => column.name).sort())
    }
    store.close()
  })

  it('the enqueue fast paths write the same columns as job_enqueue, except for unsupported fields', async () => {
    const insertedBy = (text: string): readonly string[] => {
      const [, columns = ''] = /INSERT INTO "?holdfast"?\.job \(([^)]*)\)/.exec(text) ?? []
      return columns.split(',').map((column) => column.trim())
    }
    const written = (name: StatementName): readonly string[] => insertedBy(statements.get(name).text)
    const given = (name: StatementName) => [...statements.get(name).args, ...statements.get(name).rows]
    /** Fields that the bulk insert does not support. It also skips rate-limited queues, so it has no `admitted`. */
    const none = [
      'idempotency_key',
      'key',
      'concurrency_key',
      'retry',
      'trace_id',
      'replay_of',
      'admitted',
      'deduplication',
      'sequence',
      'has_dependencies',
      'is_parent',
    ]
    // The bulk insert skips a fair queue, which parks new jobs.
    const isThere = (name: string): boolean => !none.includes(name) && name !== 'parked'
    expect(written('job_enqueue_bulk').length).toBeGreaterThan(15)
    expect(written('job_enqueue_bulk').toSorted()).toEqual(written('job_enqueue').filter(isThere).toSorted())
    const { rows } = await client.query("SELECT prosrc FROM pg_proc WHERE proname = 'job_enqueue_tx'")
    expect(insertedBy(rows[0].prosrc).toSorted()).toEqual(written('job_enqueue').toSorted())
    const names = (name: StatementName) => given(name).map((column) => `${column.name} ${column.type}`)
    expect(names('job_enqueue_bulk').toSorted()).toEqual(
      names('job_enqueue')
        .filter((text) => isThere(text.split(' ', 1)[0] ?? ''))
        .toSorted(),
    )
  })

  it('clearing a reaped token does not clear the token of a later claim', async () => {
    await put(backend, { id: 'mail/1', queue: 'mail' })
    const first = await claimOne(backend, { queues: ['mail'] })
    await sendAck(backend, release(first))
    const second = await claimOne(backend, { queues: ['mail'] })
    await sendAck(backend, release(second))
    const forget = async (row: Row): Promise<void> => {
      const statement = statements.get('lease_clear_token')
      await client.query(statement.text, valuesFor(statement, ns, { rows: [row] }))
    }
    const tokenOf = async (): Promise<unknown> =>
      (await client.query('SELECT token FROM holdfast.job WHERE id = $1', [first.id])).rows[0]
    await forget({ id: first.id, token: first.token })
    expect(await tokenOf()).toEqual({ token: second.token })
    await forget({ id: first.id, token: second.token })
    expect(await tokenOf()).toEqual({ token: null })
  })

  it('ack-and-claim rejects the token of an earlier claim, even if that claim recorded no attempt', async () => {
    const queues = ['turned']
    await put(backend, { id: 'turned/1', queue: 'turned' })
    const first = await claimOne(backend, { queues })
    await sendAck(backend, { ...release(first), started: false } as Ack)
    const second = await claimOne(backend, { queues })
    const end = (job: ClaimedJob) =>
      backend.call('job.ackAndClaim', { acks: [complete(job)], claims: [claimOf({ queues })], resend: false })
    expect((await end(first)).ackResults).toEqual(['leaseLost'])
    expect((await end(second)).ackResults).toEqual(['applied'])
  })
})
