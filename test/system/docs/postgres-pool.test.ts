/** Runs the manual's `pg` pool unchanged, and checks that every example sets up its pool in the same way. */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { connect } from 'holdfast'
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { recordWarnings } from '../../support/warnings.ts'

// Guarantees: P18.

const ROOT = fileURLToPath(new URL('../../../', import.meta.url))
const read = (path: string): string => readFileSync(`${ROOT}${path}`, 'utf8')

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

/** Runs the snippet and then `rest` in a new process. Rejects if the process fails. */
async function runSnippet(rest: string): Promise<{ stdout: string; stderr: string }> {
  const [, snippet] = /## Using your own pool\s+```ts\n(.*?)```/s.exec(read('docs/operations/postgres.md')) ?? []
  const program = `${snippet}\n${rest}\nawait hf.close()\nawait pool.end()`
  const env = { ...process.env, DATABASE_URL: server.url, HOLDFAST_LOG: 'warn' }
  return promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], { cwd: ROOT, env })
}

/** Ends the session of `client` from another connection. */
const LOSE_CLIENT = `
  const admin = new pg.Client(process.env.DATABASE_URL)
  await admin.connect()
  const ended = new Promise((resolve) => client.once('end', resolve))
  await admin.query('SELECT pg_terminate_backend($1)', [client.processID])
  await Promise.all([ended, admin.end()])`

test("the manual's pool causes no warning", async () => {
  expect(await runSnippet('')).toEqual({ stdout: '', stderr: '' })
})

test("the manual's pool survives the loss of an idle connection, also after the client has closed", async () => {
  // Until it closes, the client has an error listener of its own on the pool.
  const rest = `await hf.close(); const client = await pool.connect(); client.release()
    ${LOSE_CLIENT}
    console.log((await pool.query("SELECT 'alive' AS state")).rows[0].state)`
  expect(await runSnippet(rest)).toEqual({ stdout: 'alive\n', stderr: expect.stringContaining('was lost') })
})

test("the manual's pool survives the loss of a connection inside a transaction", async () => {
  const rest = `const client = await pool.connect(); await client.query('BEGIN')
    ${LOSE_CLIENT}
    client.release()
    console.log((await hf.get((await hf.enqueue('mail', {})).id)).type)`
  expect((await runSnippet(rest)).stdout).toBe('mail\n')
})

test('connect() warns once about a default pool, and leaves its options unchanged', async () => {
  const pool = new Pool({ connectionString: server.url })
  onTestFinished(() => pool.end())
  const options = { ...pool.options }
  const { logger, warnings } = recordWarnings()
  for (const namespace of ['a', 'b']) await (await connect(pool, { namespace, logger })).close()
  expect(warnings.map(({ code }) => code)).toEqual(['POOL_MAY_HANG'])
  expect(pool.options).toEqual(options)
})

test('every pool in the manual and the examples has the three options and both error listeners', () => {
  const files = ['docs', 'examples']
    .flatMap((folder) => readdirSync(`${ROOT}${folder}`, { recursive: true }).map((path) => `${folder}/${path}`))
    .filter((path) => /\.(md|m?[jt]s)$/.test(path) && !path.includes('node_modules'))
  const pools = ['README.md', ...files].flatMap((path) =>
    read(path)
      .split(/new (?:pg\.)?Pool\(/)
      .slice(1)
      .map((text) => ({ path, setup: text.slice(0, 500) })),
  )
  expect(pools.length).toBeGreaterThan(0)
  const parts = ['connectionTimeoutMillis:', 'keepAlive: true', 'keepAliveInitialDelayMillis:']
  for (const { path, setup } of pools)
    for (const part of [...parts, "pool.on('error'", "client.on('error'"]) expect(setup, path).toContain(part)
})
