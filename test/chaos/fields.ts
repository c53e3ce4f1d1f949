/** Starts each store that several processes can share, by name. */
import Database from 'better-sqlite3'
import * as postgres from '../postgres/dump.ts'
import * as redis from '../redis/stage.ts'
import { miscounts } from '../sqlite/dump.ts'
import { freshPath } from '../sqlite/support.ts'
import { PostgresServer } from '../support/servers/postgres-server.ts'
import { RedisServer } from '../support/servers/redis-server.ts'
import type { Field } from './processes.suite.ts'

interface CountedField extends Field {
  /** Counts the raw records of unique and debounce keys. On Redis, it reads the default queue only. */
  storedKeys(namespace: string): Promise<number>
}

function sqliteKeys(path: string): number {
  const database = new Database(path)
  try {
    return Number(database.prepare('SELECT count(*) FROM holdfast_deduplication').pluck().get())
  } finally {
    database.close()
  }
}

async function postgresKeys(server: PostgresServer): Promise<number> {
  const client = await server.connect()
  try {
    const tables = 'SELECT 1 FROM holdfast.deduplication UNION ALL SELECT 1 FROM holdfast.deduplication_deferred'
    return (await client.query(tables)).rows.length
  } finally {
    await client.end()
  }
}

export const FIELDS: Readonly<Record<string, () => Promise<CountedField>>> = {
  sqlite: async () => {
    const path = freshPath()
    return {
      url: `sqlite:${path}`,
      miscounts: async () => miscounts(path),
      storedKeys: async () => sqliteKeys(path),
      stop: async () => {},
    }
  },
  postgres: async () => {
    const server = await PostgresServer.start()
    return {
      url: server.url,
      miscounts: () => postgres.miscounts(server),
      storedKeys: () => postgresKeys(server),
      stop: () => server.stop(),
    }
  },
  redis: async () => {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
    return {
      url: server.url,
      miscounts: (namespace) => redis.miscounts(server, namespace),
      storedKeys: async (namespace) => Number(await server.command('HLEN', `hf:{${namespace}:default}:dedupe`)),
      stop: () => server.stop(),
    }
  },
}
