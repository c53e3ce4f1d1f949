/** Searches everything that a store holds for the secrets of a workload, with and without encryption. */
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect } from 'holdfast'
import { Redis } from 'ioredis'
import { expect, it } from 'vitest'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { keyed, storeEveryKind } from '../../support/suites/codec/workload.ts'
import type { OpenedStore } from '../../support/suites/harness.ts'

interface DumpedStore extends Pick<OpenedStore, 'transact' | 'remove'> {
  readonly url: string
  dump(): Promise<Buffer>
}

async function openSqlite(): Promise<DumpedStore> {
  const folder = await mkdtemp(join(tmpdir(), 'holdfast-dump-'))
  const path = join(folder, 'jobs.db')
  return {
    url: `sqlite:${path}`,
    transact: async (work) => {
      const database = new Database(path)
      database.exec('BEGIN IMMEDIATE')
      await work(database)
      database.exec('COMMIT').close()
    },
    dump: async () =>
      Buffer.concat(await Promise.all((await readdir(folder)).map((name) => readFile(join(folder, name))))),
    remove: () => rm(folder, { recursive: true, force: true }),
  }
}

async function openPostgres(): Promise<DumpedStore> {
  const server = await PostgresServer.start()
  return {
    url: server.url,
    transact: async (work) => {
      const client = await server.connect()
      await client.query('BEGIN')
      await work(client)
      await client.query('COMMIT')
      await client.end()
    },
    dump: async () => {
      const tables = await server.query("SELECT tablename FROM pg_tables WHERE schemaname = 'holdfast'")
      const selects = tables.map(({ tablename }) => `SELECT each::text FROM holdfast."${tablename}" AS each`)
      return Buffer.from(JSON.stringify(await server.query(selects.join(' UNION ALL '))))
    },
    remove: () => server.stop(),
  }
}

const READ_BY_TYPE: Readonly<Record<string, readonly [string, ...string[]]>> = {
  string: ['GET'],
  hash: ['HGETALL'],
  set: ['SMEMBERS'],
  list: ['LRANGE', '0', '-1'],
  zset: ['ZRANGE', '0', '-1'],
  stream: ['XRANGE', '-', '+'],
}

async function openRedis(): Promise<DumpedStore> {
  const server = await RedisServer.start()
  return {
    url: server.url,
    // The DUMP command would compress the values.
    dump: async () => {
      const client = new Redis(server.url)
      const contents: unknown[] = []
      for (const key of await client.keys('*')) {
        const [command, ...rest] = READ_BY_TYPE[await client.type(key)] ?? ['GET']
        contents.push(key, await client.call(command, key, ...rest))
      }
      client.disconnect()
      return Buffer.from(JSON.stringify(contents))
    },
    remove: () => server.stop(),
  }
}

/** The secret as text, in hex, and in base64 at each of the three alignments. */
function encodings(secret: string): readonly string[] {
  const base64 = [0, 1, 2].map((shift) =>
    Buffer.from(' '.repeat(shift) + secret)
      .toString('base64')
      .slice(4, -4),
  )
  return [secret, Buffer.from(secret).toString('hex'), ...base64]
}

it.each([
  ['SQLite', openSqlite],
  ['PostgreSQL', openPostgres],
  ['Redis', openRedis],
])('%s holds every secret without encryption, and none with it', async (_, open) => {
  const store = await open()
  const run = async (namespace: string, options: object) => {
    const hf = await connect(store.url, { ...options, namespace, logger: silent, feed: { changes: 'all' } })
    const secrets = await storeEveryKind(hf, store.transact ? store : null).finally(() => hf.close())
    const dump = await store.dump()
    return { secrets, found: secrets.filter((secret) => encodings(secret).some((text) => dump.includes(text))) }
  }
  try {
    expect((await run('encrypted', keyed(1))).found).toEqual([])
    const { secrets, found } = await run('plain', {})
    expect(found).toEqual(secrets)
    expect(secrets).toHaveLength(store.transact ? 32 : 28)
  } finally {
    await store.remove()
  }
})
