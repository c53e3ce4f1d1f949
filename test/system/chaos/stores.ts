/** Starts each store that several processes can share, by name. */
import Database from 'better-sqlite3'
import * as postgres from '../../support/postgres/dump.ts'
import { recount } from '../../support/redis/recount/recount.ts'
import * as redis from '../../support/redis/stage.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisCluster, type RedisClusterOptions } from '../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { miscounts } from '../../support/sqlite/dump.ts'
import { freshPath } from '../../support/sqlite/support.ts'
import { dumpOf } from '../faults/cluster/cluster-scene.ts'
import type { ChaosStore } from './processes.suite.ts'

export interface InspectedStore extends ChaosStore {
  /** Empty on SQLite. */
  readonly servers: readonly (PostgresServer | RedisServer)[]
  /** Names the tables that have rows, or the keys that exist, apart from those that describe queues and workers. */
  storedJobData(namespace: string): Promise<readonly string[]>
}

interface CountedStore extends InspectedStore {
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

const QUEUE_TABLE =
  /^(holdfast_)?(namespace|queue_policy|start_log|counter|series|worker|member|task_lock|retention_owner|type_record|migration)$/
const QUEUE_KEY =
  /:(meta|types:expiry|lanes|linked|keyspace(:provisional)?|workers|beats|members|member_changes|member_expiry|task_locks|task_lock_expiry|clock|series_names|series:.*|wake:.*|nudge:.*)$/

const isJobTable = (name: string): boolean => !QUEUE_TABLE.test(name)

function sqliteJobTables(path: string): readonly string[] {
  const database = new Database(path)
  try {
    const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE 'holdfast%'")
    const hasRows = (name: string) => database.prepare(`SELECT 1 FROM ${name} LIMIT 1`).get() !== undefined
    return (tables.pluck().all() as string[]).filter((name) => isJobTable(name) && hasRows(name))
  } finally {
    database.close()
  }
}

async function postgresJobTables(server: PostgresServer): Promise<readonly string[]> {
  const client = await server.connect()
  try {
    const { rows } = await client.query("SELECT tablename FROM pg_tables WHERE schemaname = 'holdfast'")
    const found: string[] = []
    for (const name of rows.map(({ tablename }) => String(tablename)).filter(isJobTable))
      if ((await client.query(`SELECT 1 FROM holdfast.${name} LIMIT 1`)).rows.length > 0) found.push(name)
    return found
  } finally {
    await client.end()
  }
}

async function redisJobKeys(server: RedisServer, namespace: string): Promise<readonly string[]> {
  const keys = (await server.command('KEYS', `hf:{${namespace}[:}]*`)) as readonly string[]
  return keys.filter((key) => !QUEUE_KEY.test(key))
}

export const CHAOS_STORES: Readonly<Record<string, () => Promise<CountedStore>>> = {
  sqlite: async () => {
    const path = freshPath()
    return {
      url: `sqlite:${path}`,
      servers: [],
      miscounts: async () => miscounts(path),
      storedKeys: async () => sqliteKeys(path),
      storedJobData: async () => sqliteJobTables(path),
      stop: async () => {},
    }
  },
  postgres: async () => {
    const server = await PostgresServer.start()
    return {
      url: server.url,
      servers: [server],
      miscounts: () => postgres.miscounts(server),
      storedKeys: () => postgresKeys(server),
      storedJobData: () => postgresJobTables(server),
      stop: () => server.stop(),
    }
  },
  redis: async () => {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
    return {
      url: server.url,
      servers: [server],
      miscounts: (namespace) => redis.miscounts(server, namespace),
      storedKeys: async (namespace) => Number(await server.command('HLEN', `hf:{${namespace}:default}:dedupe`)),
      storedJobData: (namespace) => redisJobKeys(server, namespace),
      stop: () => server.stop(),
    }
  },
}

/** A Redis Cluster of three primaries. */
export async function clusterStore(options: RedisClusterOptions = {}): Promise<InspectedStore> {
  const cluster = await RedisCluster.start({ ...options, replicas: 0 })
  return {
    url: cluster.url,
    servers: cluster.nodes,
    miscounts: async (namespace) => recount(await dumpOf(cluster, namespace), namespace),
    storedJobData: async (namespace) =>
      (await Promise.all(cluster.nodes.map((node) => redisJobKeys(node, namespace)))).flat(),
    stop: () => cluster.stop(),
  }
}
