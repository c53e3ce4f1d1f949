/**
 * A private Redis master with replicas and Sentinels. The master can be killed, frozen or demoted, so that clients must
 * find the new one. The old master returns as a replica, or still acts as master for a while.
 */

import { retryUntil } from '../event.ts'
import { StartupError } from '../startup-error.ts'
import { RedisServer, type RedisServerOptions } from './redis-server.ts'
import { service } from './services.ts'

export interface RedisSentinelsOptions extends Omit<RedisServerOptions, 'cluster' | 'replicaOf'> {
  readonly replicas?: number
  readonly sentinels?: number
  /**
   * How long a master may be unresponsive before a Sentinel marks it as down. Keep it well above 1 s: a Sentinel can
   * take that long to connect to a new master, and would then replace it too.
   */
  readonly downAfterMs?: number
}

const NAME = 'holdfast'
/**
 * Shorter Sentinel periods than in production, because a returning master is only demoted after four publish periods.
 * The ping period is unchanged, because a replica that misses five pings cannot be promoted.
 */
const HASTE = ['INFO-PERIOD', 250, 'PUBLISH-PERIOD', 200, 'ASK-PERIOD', 200] as const
/**
 * A Sentinel that is stalled for 2 s, or sees its clock go back, enters TILT mode and starts no failover for 30 s. That
 * can happen on a busy test machine, and is as long as a test may take.
 */
export const SHORT_TILT = ['TILT-PERIOD', 500] as const

export class RedisSentinels {
  /** The name that Sentinels know the master by. */
  readonly name = NAME
  readonly servers: readonly RedisServer[]
  readonly sentinels: readonly RedisServer[]

  private constructor(servers: readonly RedisServer[], sentinels: readonly RedisServer[]) {
    this.servers = servers
    this.sentinels = sentinels
  }

  /** Resolves when every Sentinel knows all others and all replicas, so that a failover can succeed. */
  static async start(options: RedisSentinelsOptions = {}): Promise<RedisSentinels> {
    await service('redis') // A missing program is not a startup error.
    const { replicas = 1, sentinels = 3, downAfterMs = 2000, ...server } = options
    const started: RedisServer[] = []
    const start = async (each: RedisServerOptions): Promise<RedisServer> => {
      const one = await RedisServer.start(each)
      started.push(one)
      return one
    }
    try {
      // The master needs this too, because it can become a replica.
      const auth = server.password === undefined ? [] : [`masterauth ${JSON.stringify(server.password)}`]
      const each = { ...server, config: [...(server.config ?? []), ...auth] }
      const master = await start(each)
      const followers = await all(replicas, () => start({ ...each, replicaOf: master }))
      const watch = watching({ port: master.port, password: server.password, sentinels, downAfterMs })
      const guards = await all(sentinels, () => start({ config: watch, args: ['--sentinel'] }))
      for (const guard of guards) await guard.command('SENTINEL', 'DEBUG', ...HASTE, ...SHORT_TILT)
      const made = new RedisSentinels([master, ...followers], guards)
      await made.#ready()
      return made
    } catch (error) {
      await Promise.all(started.map((each) => each.stop()))
      throw new StartupError('Redis Sentinel', error)
    }
  }

  async stop(): Promise<void> {
    await Promise.all([...this.sentinels, ...this.servers].map((each) => each.stop()))
  }

  /** The logs of the Sentinels, which explain a failover that did not happen. */
  async log(): Promise<string> {
    return (await Promise.all(this.sentinels.map((each) => each.log()))).join('\n')
  }

  /** The master according to a majority of the running Sentinels. */
  async master(): Promise<RedisServer> {
    return retryUntil(async () => {
      const running = this.sentinels.filter(({ pid }) => pid !== null)
      const ports = await Promise.all(
        running.map(async (sentinel) => {
          const [, port] = (await sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', NAME)) as [string, string]
          return Number(port)
        }),
      )
      return this.servers.find(({ port }) => ports.filter((each) => each === port).length * 2 > this.sentinels.length)
    }, 'Sentinels agree on a master')
  }

  /**
   * Forces a failover and resolves when there is a new master. `kill` ends the process. `pause` freezes it, and it
   * briefly acts as master after resuming. `order` demotes it while it runs.
   */
  async failover(how: 'kill' | 'pause' | 'order' = 'kill'): Promise<{ old: RedisServer; promoted: RedisServer }> {
    const old = await this.master()
    if (how === 'kill') await old.kill()
    else if (how === 'pause') await old.pause()
    else await this.sentinels[0]?.command('SENTINEL', 'FAILOVER', NAME)
    const promoted = await retryUntil(async () => {
      const found = await this.master()
      if (found === old) return undefined
      const [role] = (await found.command('ROLE')) as readonly unknown[]
      return role === 'master' ? found : undefined
    }, 'another master')
    return { old, promoted }
  }

  /** Resolves when a server follows the master, has its data and receives its writes. */
  async follows(replica: RedisServer): Promise<void> {
    const master = await retryUntil(async () => {
      const found = await this.master()
      const [role, , port, state] = (await replica.command('ROLE')) as readonly unknown[]
      return role === 'slave' && port === found.port && state === 'connected' ? found : undefined
    }, 'a replica has its data')
    // After a diskless sync, the master holds writes back until the replica's next acknowledgement, for up to a second.
    await master.command('PUBLISH', 'replicated', '')
    const [, written] = (await master.command('ROLE')) as [string, number]
    await retryUntil(async () => {
      const [, , , , received] = (await replica.command('ROLE')) as readonly unknown[]
      return Number(received) >= written ? true : undefined
    }, 'a replica receives writes')
  }

  async #ready(): Promise<void> {
    for (const replica of this.servers.slice(1)) await this.follows(replica)
    await retryUntil(async () => {
      const states = await Promise.all(
        this.sentinels.map((each) => each.command('SENTINEL', 'MASTER', NAME) as Promise<string[]>),
      )
      const isReady = states.every(
        (state) =>
          field(state, 'num-other-sentinels') === String(this.sentinels.length - 1) &&
          field(state, 'num-slaves') === String(this.servers.length - 1),
      )
      return isReady ? true : undefined
    }, 'Sentinels know each other')
  }
}

interface Watch {
  readonly port: number
  readonly password: string | undefined
  readonly sentinels: number
  readonly downAfterMs: number
}

function watching({ port, password, sentinels, downAfterMs }: Watch): readonly string[] {
  return [
    `sentinel monitor ${NAME} 127.0.0.1 ${port} ${Math.floor(sentinels / 2) + 1}`,
    `sentinel down-after-milliseconds ${NAME} ${downAfterMs}`,
    `sentinel failover-timeout ${NAME} 1500`,
    ...(password === undefined ? [] : [`sentinel auth-pass ${NAME} ${JSON.stringify(password)}`]),
  ]
}

const all = <T>(count: number, make: () => Promise<T>): Promise<T[]> => Promise.all(Array.from({ length: count }, make))

/** Reads a field from a flat list of names and values. */
const field = (pairs: readonly string[], name: string): string | undefined => pairs[pairs.indexOf(name) + 1]
