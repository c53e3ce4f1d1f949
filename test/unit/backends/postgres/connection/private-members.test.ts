/** Removes each private member of pg that Holdfast uses, and checks the fallback. */
import { once } from 'node:events'
import { connect } from 'holdfast'
import { Client, Pool, type PoolClient, Query, types } from 'pg'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { bytesReadBy, dropConnection, resetConnection } from '#dist/src/backends/postgres/connection/driver-socket.js'
import {
  canPipeline,
  canReadBinary,
  sendInOrder,
  sendPipeline,
} from '#dist/src/backends/postgres/connection/pipeline.js'
import { withStallFallbacks } from '#dist/src/backends/postgres/connection/stall-fallbacks.js'
import { adaptPg } from '#dist/src/transactions/pg.js'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { without } from '../../../../support/without.ts'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start({ password: 'secret' })
})
afterAll(() => server.stop())

async function connected(client = new Client(server.url)): Promise<Client & PoolClient> {
  onTestFinished(() => client.end())
  await client.connect()
  return client as Client & PoolClient
}

test('sends statements one at a time, as text, if the connection lacks a member', async () => {
  const client = await connected()
  const featuresOf = (connection: unknown): boolean[] =>
    [canPipeline, canReadBinary].map((can) => can({ connection, constructor: Client } as never, []))
  expect(featuresOf(client.connection)).toEqual([true, true])
  expect(featuresOf(undefined)).toEqual([false, false])
  for (const member of ['stream', 'close', 'parse', 'bind', 'describe', 'execute', 'sync'])
    expect(featuresOf(without(client.connection, member)), member).toEqual([false, false])
  client.connection.removeAllListeners('readyForQuery')
  expect(featuresOf(client.connection)).toEqual([true, false])
})

test('sends statements one at a time if the driver calls other methods of a query', async () => {
  const { connection } = await connected()
  const accepts = (Query: unknown): boolean => canPipeline({ connection, constructor: { Query } } as never, [])
  expect([accepts(Query), accepts(undefined)]).toEqual([true, false])
  for (const event of ['RowDescription', 'DataRow', 'CommandComplete', 'Error', 'ReadyForQuery'])
    expect(accepts({ prototype: without(Query.prototype, `handle${event}`) }), event).toBe(false)
})

test('delivers the reply to a pipeline if the driver does not store its callback', async () => {
  const client = await connected()
  const submit = client.query.bind(client)
  Object.assign(client, { query: (query: Query) => submit(query) })
  const send = (text: string) =>
    new Promise((resolve) => sendPipeline(client, [{ text }], types, (error, results) => resolve(error ?? results)))
  expect(await send('SELECT 1 AS one')).toMatchObject([{ rows: [{ one: 1 }] }])
  expect(await send('SELECT 1 / 0')).toMatchObject({ code: '22012' })
})

test('closes a client without a socket', async () => {
  const client = without(await connected(), 'connection')
  expect(bytesReadBy(client)).toBe(0)
  dropConnection(client)
  await once(client, 'end')
})

test('leaves a client without a socket to be closed as usual after a timeout', async () => {
  const client = without(await connected(), 'connection')
  resetConnection(client)
  expect((await client.query('SELECT 1')).rowCount).toBe(1)
})

test("sends a step's keep-alives one at a time through a client without a socket", async () => {
  const client = await connected()
  expect(adaptPg(client)).toMatchObject({ acceptsScripts: true })
  expect(adaptPg(without(client, 'connection'))).toMatchObject({ acceptsScripts: false })
})

test('sends no query behind another without readyForQuery', async () => {
  const client = without(await connected(), 'readyForQuery')
  const sendNext = vi.fn()
  await sendInOrder(client, () => client.query('SELECT 1'), sendNext)
  expect(sendNext).toHaveBeenCalledWith(false)
})

test('sends no statement behind a pending ROLLBACK without readyForQuery', async () => {
  const client = without(await connected(), 'readyForQuery')
  await client.query('BEGIN')
  const rollback = client.query('ROLLBACK')
  await expect(adaptPg(client)?.execute('SELECT 1', [])).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
  await rollback
})

test('rejects a pool without options', async () => {
  const pool = without(new Pool({ connectionString: server.url }), 'options')
  await expect(connect(pool)).rejects.toMatchObject({ code: expect.stringMatching(/^INVALID_/) })
})

test.each(['connection', 'password', 'saslSession', '_getPassword', '_handleAuthSASLContinue'])(
  'logs in without %s',
  async (member) => {
    const client = await connected(withStallFallbacks(without(new Client(server.url), member)))
    expect((await client.query('SELECT 1')).rowCount).toBe(1)
  },
)

test('logs in if the SCRAM step uses a #private field', async () => {
  class SealedClient extends Client {
    readonly #answer = Reflect.get(Client.prototype, '_handleAuthSASLContinue')
    _handleAuthSASLContinue(message: unknown): unknown {
      return this.#answer(message)
    }
  }
  const client = await connected(withStallFallbacks(new SealedClient(server.url)))
  expect((await client.query('SELECT 1')).rowCount).toBe(1)
})

test('returns the result of a _getPassword that takes no callback', async () => {
  const client = Object.assign(new Client(server.url), { password: null, _getPassword: async () => 'secret' } as object)
  expect(await Reflect.get(withStallFallbacks(client), '_getPassword')()).toBe('secret')
})
