/** Tests that connections to PostgreSQL need no thread of libuv's pool, with a host name, TLS and a SCRAM password. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect } from 'holdfast'
import { Client, Pool } from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { temporaryFolder, worksWithFullPool } from '../../../support/full-pool-scene.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

/** SASLprep changes the ligature and the soft hyphen, and a password file must escape the colon. */
const PASSWORD = 'ﬁ:s\u00ADecret'

let server: PostgresServer
let url: string
beforeAll(async () => {
  server = await PostgresServer.start({ password: PASSWORD, tls: 'required' })
  url = server.urlOf({ parameters: { sslmode: 'verify-full', sslrootcert: server.certificatePath } })
})
afterAll(() => server.stop())

const OTHERS = "FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"

async function cut(): Promise<void> {
  expect(
    await server.query(`SELECT pg_terminate_backend(pid) ${OTHERS} AND application_name <> 'application'`),
  ).not.toEqual([])
}

test('a worker reconnects its pool, its listener and its lease thread, replaces that thread, and closes', async () => {
  const child = await worksWithFullPool({ url: `${url}&application_name=full`, ownUrl: url, cut })
  const listeners = `SELECT pid ${OTHERS} AND application_name LIKE 'full%' AND query ~ '^LISTEN|pg_listening_channels'`
  await eventually(async () => (await server.query(listeners)).length === 1, 'the listener is back')
  child.send('crash')
  await child.line('replaced')
  await child.line('closed')
})

test("a worker with the application's pool reconnects its own connections, with channel binding", async () => {
  await worksWithFullPool({ url, source: 'pool', cut })
})

test("the application's pool and its connections keep the driver's methods", async () => {
  const pool = new Pool({ connectionString: url })
  const replaced: string[] = []
  pool.on('connect', (client) => replaced.push(...Object.keys(client).filter((name) => name in Client.prototype)))
  const hf = await connect(pool, { logger: silent })
  await hf.enqueue('task', null)
  await hf.close()
  await pool.end()
  expect(Reflect.get(pool, 'Client')).toBe(Client)
  expect(replaced.filter((name) => /auth|password/i.test(name))).toEqual([])
})

test('a worker reconnects with a password from a password file', async () => {
  const file = join(temporaryFolder(), 'pgpass')
  const lines = ['# comment', 'localhost:1:*:*:wrong', `localhost:${server.port}:*:*:${PASSWORD.replace(':', '\\:')}`]
  writeFileSync(file, lines.join('\n'), { mode: 0o600 })
  const withoutPassword = new URL(url)
  withoutPassword.password = ''
  await worksWithFullPool({ url: withoutPassword.href, ownUrl: url, env: { PGPASSFILE: file }, cut })
})
