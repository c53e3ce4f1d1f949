/** Tests connecting: choosing among several servers, verifying TLS, and failing when no server is usable. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { Pool } from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { eventually } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { open, statement, type Warning } from '../../../support/postgres/opening.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { freePort } from '../../../support/servers/free-port.ts'
import { PostgresServer, type PostgresServerOptions } from '../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: D12, P1, P5.

const servers: PostgresServer[] = []
async function start(options?: PostgresServerOptions): Promise<PostgresServer> {
  const server = await PostgresServer.start(options)
  servers.push(server)
  return server
}
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()))
})

/** Restarts the server as a standby, which it remains until it is promoted. */
async function becomeStandby(server: PostgresServer): Promise<void> {
  await server.shutDown()
  await writeFile(join(server.folder, 'data', 'standby.signal'), '')
  await server.restart()
}

const portOf = async (db: PostgresDatabase): Promise<unknown> =>
  (await db.query(statement('SELECT current_setting($1)', { isClaiming: true }), ['port'], 'array')).rows[0]

describe('with several servers', () => {
  it('uses the first primary, and switches after a failover', async () => {
    const [first, second] = await Promise.all([start(), start()])
    const dead = await freePort()
    await becomeStandby(first)
    const warnings: Warning[] = []
    const db = await open(
      `postgres://holdfast@127.0.0.1:${dead},127.0.0.1:${first.port},127.0.0.1:${second.port}/postgres`,
      {},
      warnings,
    )
    expect(await portOf(db)).toEqual([String(second.port)])
    let notified = 0
    db.onChange(async () => {
      notified += 1
    })
    await second.kill()
    await first.query('SELECT pg_promote()')
    const port = await eventually(() => portOf(db).catch(() => null), 'the other server')
    expect(port).toEqual([String(first.port)])
    expect(notified).toBe(1)
    expect(warnings.filter(({ code }) => code === 'WRITES_MAY_BE_LOST')).toHaveLength(1)
    expect(warnings.filter(({ code }) => code === 'POOLER')).toEqual([])
  })

  it('fails if the only server is a standby', async () => {
    const server = await start()
    await becomeStandby(server)
    const warnings: Warning[] = []
    const failure = await failureOf(open(server.url, { openDeadlineMs: 500 }, warnings))
    expect(warnings).toEqual([])
    expect(failure).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    expect(failure.message).toContain('is a standby')
  })

  it('leaves a primary that became a standby', async () => {
    const [first, second] = await Promise.all([start(), start()])
    const db = await open(`postgres://holdfast@127.0.0.1:${first.port},127.0.0.1:${second.port}/postgres`)
    expect(await portOf(db)).toEqual([String(first.port)])
    await becomeStandby(first)
    expect(await eventually(() => portOf(db).catch(() => null), 'the other server')).toEqual([String(second.port)])
  })
})

describe('losing a connection while opening a store', () => {
  /** Opens a store and cuts the connection at request number `last`. Resolves with the number of requests seen. */
  async function openedThrough(proxy: FaultProxy, url: string, last: number): Promise<number> {
    let seen = 0
    const when = (): boolean => {
      seen += 1
      return seen === last
    }
    proxy.set({ mode: 'cutRequest', times: 1, when })
    const store = await openBackend(url, 'first')
    await store.close()
    return seen
  }

  it('retries after a loss at any request, both during and after migration', async () => {
    const server = await start()
    const proxy = await FaultProxy.start({ upstream: server.port })
    try {
      for (const last of [3, 5, 7]) {
        const parameters = { schema: `cut${last}` }
        await openedThrough(proxy, server.urlOf({ port: proxy.port, parameters }), last)
      }
      const url = server.urlOf({ port: proxy.port, parameters: { schema: 'cut3' } })
      const requests = await openedThrough(proxy, url, Number.POSITIVE_INFINITY)
      expect(requests).toBeGreaterThan(5)
      for (let last = 1; last <= requests; last += 1) await openedThrough(proxy, url, last)
    } finally {
      await proxy.close()
    }
  })
})

describe('an unusable server', () => {
  it('is retried until the timeout', async () => {
    const port = await freePort()
    const failure = await failureOf(open(`postgres://h4x:s3cr3t@127.0.0.1:${port}/db`, { openDeadlineMs: 300 }))
    expect(failure).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    expect(failure.message).toMatch(/no connection within 300 ms: .*ECONNREFUSED/)
    expect(failure.message).not.toContain('s3cr3t')
  })

  it('is used if it comes up before the timeout', async () => {
    const server = await start()
    await server.shutDown()
    const opening = open(server.url)
    await server.restart()
    expect(await portOf(await opening)).toEqual([String(server.port)])
  })

  it('fails without retrying if the password or database is wrong', async () => {
    const server = await start({ password: 's3cr3t' })
    const refused = { code: 'STORE_DENIED', outcome: 'refused' }
    expect(await failureOf(open(server.urlOf({ password: 'sesame' })))).toMatchObject({ ...refused, sqlState: '28P01' })
    const plain = `postgres://holdfast@127.0.0.1:${server.port}/postgres`
    expect(await failureOf(open(plain))).toMatchObject(refused)
    expect(await failureOf(open(server.urlOf({ database: 'nowhere' })))).toMatchObject({
      code: 'INVALID_URL',
      outcome: 'refused',
      sqlState: '3D000',
    })
    expect(await portOf(await open(server.url))).toEqual([String(server.port)])
  })

  it('is rejected if its encoding is not UTF8', async () => {
    const server = await start()
    await server.query("CREATE DATABASE latin ENCODING 'SQL_ASCII' TEMPLATE template0 LC_COLLATE 'C' LC_CTYPE 'C'")
    const failure = await failureOf(open(server.urlOf({ database: 'latin' })))
    expect(failure).toMatchObject({ code: 'UNSUPPORTED', outcome: 'refused' })
    expect(failure.message).toContain("ENCODING 'UTF8'")
  })
})

describe('TLS', () => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await PostgresServer.start({ tls: 'required', password: 's3cr3t' })
  })
  afterAll(() => server.stop())
  const opening = (parameters: Readonly<Record<string, string>>) => open(server.urlOf({ parameters }))
  const isEncrypted = async (db: PostgresDatabase): Promise<unknown> =>
    (await db.query(statement('SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()'), [], 'array')).rows[0]

  it.each(['require', 'verify-ca', 'verify-full'])('encrypts the connection with sslmode=%s', async (sslmode) => {
    const db = await opening({ sslmode, ...(sslmode === 'require' ? {} : { sslrootcert: server.certificatePath }) })
    expect(await isEncrypted(db)).toEqual([true])
  })

  it("reads a pool's rotating password for each connection, including the lease thread's", async () => {
    await server.query("CREATE ROLE app SUPERUSER LOGIN PASSWORD 'token-1'")
    let token = 'token-1'
    const ssl = { rejectUnauthorized: false }
    const where = { host: 'localhost', port: server.port, user: 'app', database: 'postgres', ssl }
    const pool = new Pool({ ...where, password: async () => token })
    pool.on('error', () => {})
    const hf = await connect(pool, { logger: silent })
    try {
      token = 'token-2'
      await server.query("ALTER ROLE app PASSWORD 'token-2'")
      const own = "FROM pg_stat_activity WHERE usename = 'app'"
      await server.query(`SELECT pg_terminate_backend(pid, 5000) ${own}`)
      await hf.worker({ handlers: [handle(defineJob('task'), () => '')] })
      const ofThread = `SELECT 1 ${own} AND application_name = 'holdfast leases'`
      await eventually(async () => (await server.query(ofThread)).length === 1, 'the thread')
    } finally {
      await hf.close()
      await pool.end()
    }
  })

  it('reports that the server requires TLS', async () => {
    const failure = await failureOf(opening({}))
    expect(failure).toMatchObject({ code: 'STORE_DENIED', outcome: 'refused', sqlState: '28000' })
    expect(failure.message).toContain('sslmode=verify-full')
  })

  it('rejects a certificate from an unknown authority', async () => {
    for (const sslmode of ['verify-ca', 'verify-full'])
      expect(await failureOf(opening({ sslmode }))).toMatchObject({ code: 'STORE_DENIED', outcome: 'refused' })
  })

  it('accepts a certificate for another host with verify-ca but not with verify-full', async () => {
    const query = `sslrootcert=${encodeURIComponent(server.certificatePath)}`
    const url = `postgres://holdfast:s3cr3t@127.0.0.1:${server.port}/postgres?${query}`
    expect(await isEncrypted(await open(`${url}&sslmode=verify-ca`))).toEqual([true])
    expect(await failureOf(open(`${url}&sslmode=verify-full`))).toMatchObject({ code: 'STORE_DENIED' })
  })

  it('throws INVALID_URL if a certificate file is missing', async () => {
    const failure = await failureOf(opening({ sslmode: 'verify-full', sslrootcert: '/nowhere' }))
    expect(failure).toMatchObject({ code: 'INVALID_URL' })
    expect(failure.message).toContain('sslrootcert')
  })

  it('fails if the server does not support TLS', async () => {
    const plain = await start()
    const failure = await failureOf(open(plain.urlOf({ parameters: { sslmode: 'require' } })))
    expect(failure).toMatchObject({ code: 'STORE_DENIED', outcome: 'refused' })
  })
})

describe('server settings', () => {
  it('that can lose jobs are warned about once and reported in the facts', async () => {
    const server = await start({ settings: { fsync: 'off', synchronous_commit: 'off' } })
    const warnings: Warning[] = []
    const db = await open(server.url, {}, warnings)
    expect(warnings.map(({ code }) => code)).toEqual(['NO_FSYNC', 'ASYNCHRONOUS_COMMIT'])
    expect(db.facts).toMatchObject({
      isFsync: false,
      synchronousCommit: 'off',
      version: expect.stringMatching(/^\d+\.\d+$/),
    })
    await server.restart()
    await eventually(() => portOf(db).catch(() => null), 'the server')
    expect(warnings.length).toBe(2)
  })
})
