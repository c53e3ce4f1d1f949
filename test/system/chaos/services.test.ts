/** Runs the two-service scenario on every shared store. */
import Database from 'better-sqlite3'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../support/servers/proxy.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { freshPath } from '../../support/sqlite/support.ts'
import { storesToRun } from './fixed-stores.ts'
import { type SharedStore, servicesSuite } from './services.suite.ts'

/** Puts a server behind a proxy that can cut it off. */
async function behindProxy(
  server: { readonly port: number; readonly url: string; stop(): Promise<void> },
  urlOf: (proxy: FaultProxy) => string,
): Promise<SharedStore> {
  const proxy = await FaultProxy.start({ upstream: server.port, seed: 1 })
  return {
    url: urlOf(proxy),
    directUrl: server.url,
    begin: async () => {
      proxy.set({ mode: 'refuse' })
      proxy.reset()
      return async () => proxy.set('pass')
    },
    stop: async () => {
      await proxy.close()
      await server.stop()
    },
  }
}

/** Uses a SQLite file that another connection can lock. */
async function onFile(): Promise<SharedStore> {
  const path = freshPath()
  const url = `sqlite:${path}`
  return {
    url,
    directUrl: url,
    begin: async () => {
      const rival = new Database(path)
      rival.pragma('busy_timeout = 10000')
      rival.exec('BEGIN EXCLUSIVE')
      return async () => {
        rival.exec('ROLLBACK')
        rival.close()
      }
    },
    stop: async () => {},
  }
}

const PLACES: Readonly<Record<string, () => Promise<SharedStore>>> = {
  redis: async () => behindProxy(await RedisServer.start({ appendOnly: true }), ({ url }) => url),
  sqlite: onFile,
  postgres: async () => {
    const server = await PostgresServer.start()
    return behindProxy(server, ({ port }) => server.urlOf({ port }))
  },
}

for (const [store, make] of storesToRun(PLACES)) servicesSuite(store, make)
