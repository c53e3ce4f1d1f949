/**
 * Lets the PostgreSQL stores of a test process reuse their pooled connections. A new connection must load the catalogue
 * and plan each statement, which costs the server more CPU than most tests do. When a store closes its pool, each idle
 * connection stays open for the next pool that has the same settings. A connection that a store discards is closed.
 */
import { type Client, Pool } from 'pg'

type PoolWithFactory = Pool & { Client: new (options: unknown) => Client }

const connect = Pool.prototype.connect
const idle = new Map<Client, { readonly settings: string; close(): Promise<void> }>()
const owners = new WeakMap<Client, Pool>()
const adaptedPools = new WeakSet<Pool>()

const settingsOf = (client: Client): string => JSON.stringify(Reflect.get(client, 'connectionParameters'))

/** Replaces `end` on a new client. */
function keepOpenAfterUse(client: Client): Client {
  const end = client.end.bind(client) as (done?: () => void) => Promise<void>
  let isBroken = false
  let isInTransaction = false
  client.connection.on('readyForQuery', ({ status }) => {
    isInTransaction = status !== 'I'
  })
  const forget = (): void => {
    isBroken = true
    idle.delete(client)
  }
  client.on('error', forget).on('end', forget)
  return Object.assign(client, {
    end(done?: () => void) {
      const isIdle = Reflect.get(client, 'readyForQuery') === true && !isInTransaction
      if (isBroken || !isIdle || owners.get(client)?.ending !== true) return end(done)
      client.removeAllListeners('error').on('error', forget)
      Object.assign(client, { connect: (connected: () => void) => setImmediate(connected) })
      idle.set(client, { settings: settingsOf(client), close: () => end() })
      done?.()
    },
  })
}

function adapt(pool: PoolWithFactory): void {
  adaptedPools.add(pool)
  pool.Client = new Proxy(pool.Client, {
    construct(PoolClient, [options]) {
      const fresh = new PoolClient(options)
      const wanted = settingsOf(fresh)
      const client = [...idle].find(([, { settings }]) => settings === wanted)?.[0] ?? keepOpenAfterUse(fresh)
      idle.delete(client)
      owners.set(client, pool)
      return client
    },
  })
}

/** Applies to every pool that this process opens from now on. */
export function reusePoolConnections(): void {
  Object.assign(Pool.prototype, {
    connect(this: PoolWithFactory, ...args: unknown[]) {
      if (!adaptedPools.has(this)) adapt(this)
      return Reflect.apply(connect, this, args)
    },
  })
}

/** Call this before the server stops or restarts. */
export async function closeIdleConnections(): Promise<void> {
  const connections = [...idle.values()]
  idle.clear()
  await Promise.all(connections.map(({ close }) => close()))
}
