/** Faults for the server of a long run. The test starts each fault, lets it last for a while, and heals it. */
import { setTimeout } from 'node:timers/promises'
import type { PostgresServer } from '../../support/servers/postgres-server.ts'
import type { Fault, FaultProxy } from '../../support/servers/proxy.ts'
import type { RedisServer } from '../../support/servers/redis-server.ts'

export interface Outage {
  readonly name: string
  /** True if no request gets through, so `health()` must report a failure. */
  readonly isTotal: boolean
  /** True if a request can get neither a reply nor an error, so that only the client's timeout ends it. */
  readonly losesRequests?: boolean
  begin(): Promise<void>
  /** Resolves once the server can be reached again. */
  heal(): Promise<void>
}

function networkOutages(proxy: FaultProxy): readonly Outage[] {
  const network = (
    name: string,
    fault: Fault,
    options: { readonly isTotal: boolean; readonly cuts?: true },
  ): Outage => ({
    name,
    isTotal: options.isTotal,
    losesRequests: fault.mode === 'blackhole' || fault.mode === 'dropReplies',
    begin: async () => {
      proxy.set(fault)
      if (options.cuts) proxy.reset()
    },
    heal: async () => proxy.set('pass'),
  })
  return [
    network('cut', { mode: 'refuse' }, { isTotal: true, cuts: true }),
    network('black hole', { mode: 'blackhole' }, { isTotal: true }),
    network('replies lost', { mode: 'dropReplies' }, { isTotal: true }),
    network('stall', { mode: 'stall' }, { isTotal: true }),
    network('delay', { mode: 'delay', ms: 200, jitterMs: 300 }, { isTotal: false }),
    network('half close', { mode: 'halfClose' }, { isTotal: false }),
    network('flapping', { mode: 'flapping', upMs: 400, downMs: 300 }, { isTotal: false }),
    network('replies cut', { mode: 'cutReply' }, { isTotal: false }),
  ]
}

export function redisOutages(server: RedisServer, proxy: FaultProxy): readonly Outage[] {
  return [
    ...networkOutages(proxy),
    { name: 'restart', isTotal: true, begin: () => server.kill(), heal: () => server.restart() },
    { name: 'freeze', isTotal: true, begin: () => server.pause(), heal: () => server.resume() },
  ]
}

const TERMINATE_ALL = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'`
const AGAIN_MS = 300

export function postgresOutages(server: PostgresServer, proxy: FaultProxy): readonly Outage[] {
  const restart = (name: string, begin: () => Promise<void>): Outage => ({
    name,
    isTotal: true,
    begin,
    heal: () => server.restart(),
  })
  return [
    repeated('connections terminated', () => server.query(TERMINATE_ALL)),
    restart('postmaster killed', () => server.kill()),
    repeated('backend killed', () => killBackend(server)),
    { name: 'freeze', isTotal: true, begin: () => server.pause(), heal: () => server.resume() },
    restart('immediate shutdown', () => server.shutDown('immediate')),
    ...networkOutages(proxy),
    restart('fast shutdown', () => stopped(server)),
  ]
}

/** Tries a clean shutdown, and kills the server if that takes over a minute, as it can on a busy disk. */
const stopped = (server: PostgresServer): Promise<void> => server.shutDown('fast').catch(() => server.kill())

/** Repeats `act` until the outage is healed. The server may be healthy between repetitions. */
function repeated(name: string, act: () => Promise<unknown>): Outage {
  let isOver = false
  let acting = Promise.resolve()
  const go = async (): Promise<void> => {
    while (!isOver) {
      await act().catch(() => {}) // The server may still be recovering from the previous repetition.
      await setTimeout(AGAIN_MS)
    }
  }
  return {
    name,
    isTotal: false,
    begin: async () => {
      isOver = false
      acting = go()
    },
    heal: () => {
      isOver = true
      return acting
    },
  }
}

/**
 * Kills the backend process of a new connection. PostgreSQL then ends all other connections and runs crash recovery.
 */
async function killBackend(server: PostgresServer): Promise<void> {
  const client = await server.connect()
  const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')
  const isEnded = new Promise<void>((resolve) => client.once('end', resolve))
  await server.killBackend(rows[0]?.pid ?? 0)
  await isEnded
}
