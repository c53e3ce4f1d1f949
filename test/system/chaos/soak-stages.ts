/** The stores of the soak test: how to reach each one, which faults apply to it, and how to count its connections. */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { miscounts } from '../../support/redis/stage.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../support/servers/proxy.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { type Outage, postgresOutages, redisOutages } from './faults.ts'

export interface SoakStage {
  readonly url: string
  /** A URL that bypasses the fault proxy. */
  readonly directUrl: string
  /** Whether other processes can use the store. */
  readonly isShared: boolean
  readonly faults: readonly Outage[]
  /** Maximum connections per client, if it opens them on demand. 0 means that it opens all of them at startup. */
  readonly connectionsMax: number
  /** Counts the connections on the server. Returns 0 if there is no server. */
  connections(): Promise<number>
  /** Returns any inconsistencies in the store's indexes and counters. */
  miscounts(namespace: string): Promise<readonly string[]>
  close(): Promise<void>
}

const nothing = async (): Promise<readonly string[]> => []

async function openMemory(): Promise<SoakStage> {
  return {
    url: 'memory:',
    directUrl: 'memory:',
    isShared: false,
    faults: [],
    connectionsMax: 0,
    connections: async () => 0,
    miscounts: nothing,
    close: async () => {},
  }
}

/** Another connection holds a write lock or an exclusive lock on the file. */
function locked(path: string, how: 'IMMEDIATE' | 'EXCLUSIVE'): Outage {
  let db: Database.Database | null = null
  return {
    name: `${how.toLowerCase()} lock`,
    isTotal: false,
    begin: async () => {
      db = new Database(path, { timeout: 10_000 })
      db.exec(`BEGIN ${how}`)
    },
    heal: async () => {
      db?.exec('ROLLBACK')
      db?.close()
    },
  }
}

async function openSqlite(folder: string): Promise<SoakStage> {
  const path = join(folder, 'jobs.db')
  const url = `sqlite:${path}`
  return {
    url,
    directUrl: url,
    isShared: true,
    faults: [locked(path, 'IMMEDIATE'), locked(path, 'EXCLUSIVE')],
    connectionsMax: 0,
    connections: async () => 0,
    miscounts: nothing,
    close: async () => {},
  }
}

async function openRedis(_folder: string, seed: number): Promise<SoakStage> {
  const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
  const proxy = await FaultProxy.start({ upstream: server.port, seed })
  return {
    url: proxy.url,
    directUrl: server.url,
    isShared: true,
    faults: redisOutages(server, proxy),
    connectionsMax: 0,
    connections: async () =>
      String(await server.command('CLIENT', 'LIST'))
        .split('\n')
        .filter((line) => line.includes('name=holdfast')).length,
    miscounts: (namespace) => miscounts(server, namespace),
    close: async () => {
      await proxy.close()
      await server.stop()
    },
  }
}

async function openPostgres(_folder: string, seed: number): Promise<SoakStage> {
  const server = await PostgresServer.start()
  const proxy = await FaultProxy.start({ upstream: server.port, seed })
  return {
    url: server.urlOf({ port: proxy.port }),
    directUrl: server.url,
    isShared: true,
    faults: postgresOutages(server, proxy),
    // The pool, the LISTEN connection, and the connection of the lease renewal thread.
    connectionsMax: 4 + 1 + 1,
    connections: async () => {
      const [row] = await server.query<{ n: number }>(
        'SELECT count(*)::int AS n FROM pg_stat_activity WHERE backend_type = $1 AND pid <> pg_backend_pid()',
        ['client backend'],
      )
      return row?.n ?? 0
    },
    miscounts: nothing,
    close: async () => {
      await proxy.close()
      await server.stop()
    },
  }
}

export const STAGES: readonly { readonly name: string; open(folder: string, seed: number): Promise<SoakStage> }[] = [
  { name: 'memory', open: openMemory },
  { name: 'sqlite', open: openSqlite },
  { name: 'postgres', open: openPostgres },
  { name: 'redis', open: openRedis },
]
