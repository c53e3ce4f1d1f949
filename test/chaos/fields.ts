/** Starts each store that several processes can share, by name. */
import * as postgres from '../postgres/dump.ts'
import * as redis from '../redis/stage.ts'
import { miscounts } from '../sqlite/dump.ts'
import { freshPath } from '../sqlite/support.ts'
import { PostgresServer } from '../support/postgres-server.ts'
import { RedisServer } from '../support/redis-server.ts'
import type { Field } from './processes.suite.ts'

export const FIELDS: Readonly<Record<string, () => Promise<Field>>> = {
  sqlite: async () => {
    const path = freshPath()
    return { url: `sqlite:${path}`, miscounts: async () => miscounts(path), stop: async () => {} }
  },
  postgres: async () => {
    const server = await PostgresServer.start()
    return { url: server.url, miscounts: () => postgres.miscounts(server), stop: () => server.stop() }
  },
  redis: async () => {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
    return { url: server.url, miscounts: (namespace) => redis.miscounts(server, namespace), stop: () => server.stop() }
  },
}
