/** Fake Redis connections. The test sees each request, supplies each reply, and ends blocking waits. */
import type {
  RedisArgument,
  RedisReply,
  RedisServers,
  ServerFacts,
} from '#dist/src/backends/redis/connection/servers.js'
import type { LuaScript } from '#dist/src/lua/script.js'

export interface Sent {
  readonly name: string
  readonly keys: readonly string[]
  readonly args: readonly RedisArgument[]
}

interface Wait {
  readonly lists: readonly string[]
  /** Ends the wait with an element from `list`, or with a timeout if `list` is null. */
  end(list: string | null): void
  fail(error?: Error): void
}

const FACTS: ServerFacts = {
  version: '7.0.0',
  isCluster: false,
  maxmemoryPolicy: 'noeviction',
  isAofEnabled: true,
  appendFsync: 'always',
  waitReplicas: 0,
}

export class ScriptedServers implements RedisServers {
  readonly sent: Sent[] = []
  /** All blocking waits so far. The last one may still be pending. */
  readonly waits: Wait[] = []
  /** Produces the reply to a script or command. */
  answer: (sent: Sent) => Promise<RedisReply> = () => Promise.resolve(1)
  isWaiting = false
  settled: () => Promise<void> = () => Promise.resolve()
  private readonly known: ServerFacts

  constructor(facts: Partial<ServerFacts> = {}) {
    this.known = { ...FACTS, ...facts }
  }

  run({ name }: LuaScript, keys: readonly string[], args: readonly RedisArgument[]): Promise<RedisReply> {
    return this.command(name, keys[0] ?? '', [...keys, ...args], keys.length)
  }

  command(name: string, _key: string, args: readonly RedisArgument[], keyCount = 1): Promise<RedisReply> {
    const sent = { name, keys: args.slice(0, keyCount).map(String), args: args.slice(keyCount) }
    this.sent.push(sent)
    return this.answer(sent)
  }

  pop(lists: readonly string[]): Promise<{ readonly list: string; readonly value: string } | null> {
    return new Promise((resolve, reject) => {
      this.waits.push({
        lists,
        end: (list) => resolve(list === null ? null : { list, value: '1' }),
        fail: (error = new Error('cut')) => reject(error),
      })
    })
  }

  listen(): void {}

  /** How often a script or command was sent. */
  count(name: string): number {
    return this.sent.filter((each) => each.name === name).length
  }

  onChange(): () => void {
    return () => {}
  }

  facts(): ServerFacts {
    return this.known
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
