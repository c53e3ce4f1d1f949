/** Moves a released store with `holdfast move`, so that the checks of its scenes run on the target. */
import { join } from 'node:path'
import { moveStore } from '#dist/src/cli/move/move.js'
import { miscounts as postgresMiscounts } from '../../../support/postgres/dump.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { ServerFolder } from '../../../support/servers/server-process.ts'
import { silent } from '../../../support/silent.ts'
import { miscounts as sqliteMiscounts } from '../../../support/sqlite/dump.ts'
import { type ReleasedStore, redisMiscounts, type STORES } from './store.ts'

/** The stores through which `holdfast move` takes the data before the checks continue. */
export type Route = readonly (keyof typeof STORES | 'cluster')[]

export type Target = Pick<ReleasedStore, 'url' | 'close'> & Partial<ReleasedStore>

export const TARGETS: Readonly<Record<Route[number], () => Promise<Target>>> = {
  async sqlite() {
    const folder = await ServerFolder.make('moved')
    const path = join(folder.path, 'jobs.db')
    return { url: `sqlite:${path}`, miscounts: async () => sqliteMiscounts(path), close: () => folder.remove() }
  },
  async postgres() {
    const server = await PostgresServer.start()
    return { url: server.url, miscounts: () => postgresMiscounts(server), close: () => server.stop() }
  },
  async redis() {
    const server = await RedisServer.start()
    return { url: server.url, miscounts: (names) => redisMiscounts(server, names), close: () => server.stop() }
  },
  async cluster() {
    const cluster = await RedisCluster.start({ replicas: 0 })
    return { url: cluster.url, close: () => cluster.stop() }
  },
}

/** Keeps the order within each queue. Stores differ in how they order policies, and simultaneous jobs of two queues. */
export const byQueue = <Item>(items: readonly Item[], of: (item: Item) => { readonly queue: string }): Item[] =>
  items.toSorted((a, b) => of(a).queue.localeCompare(of(b).queue))

/** Moves a namespace through all targets, and returns the last store. */
export async function moved(
  source: ReleasedStore,
  targets: readonly Target[],
  namespace: string,
): Promise<ReleasedStore> {
  for (const [index, { url: to }] of targets.entries())
    await moveStore({ from: (targets[index - 1] ?? source).url, to, namespace, logger: silent })
  return { ...source, ...targets.at(-1) }
}
