/** Helpers that open Redis store connections and build scripts for tests. */
import { createHash } from 'node:crypto'
import { afterEach } from 'vitest'
import type { ServersOptions } from '#dist/src/backends/redis/connection/connect.js'
import { openServers } from '#dist/src/backends/redis/connection/connect.js'
import type { RedisLocation } from '#dist/src/backends/redis/connection/location.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import type { LuaScript } from '#dist/src/lua/script.js'
import { storeOptions } from '../store-options.ts'

export interface Warning {
  readonly code: unknown
  readonly message: string
}

const opened = new Set<RedisServers>()

afterEach(async () => {
  await Promise.all([...opened].map((servers) => servers.close()))
  opened.clear()
})

/** Opens connections that are closed after the test. */
export async function open(
  where: string | RedisLocation,
  options: Partial<ServersOptions> = {},
  warnings: Warning[] = [],
): Promise<RedisServers> {
  const location = typeof where === 'string' ? parseRedisUrl(where) : where
  const warn: ServersOptions['warn'] = ({ code }, message) => warnings.push({ code, message })
  const servers = await openServers(location, { ...storeOptions('test', { warn }), ...options })
  opened.add(servers)
  return servers
}

export function scriptOf(body: string, isWriting = true): LuaScript {
  const source = `#!lua\n${body}`
  const sha1 = createHash('sha1').update(source).digest('hex')
  return { name: 'test', source, sha1, optionalKey: null, keys: ['key'], repeatedKeys: [], args: [], isWriting }
}

/** Increments the key, so that a test can count how often the script ran. */
export const INCREMENT = scriptOf("return redis.call('INCR', KEYS[1])")

/** Returns its first argument. */
export const ECHO = scriptOf('return ARGV[1]', false)
