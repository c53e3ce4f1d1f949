/** Opens the backend for a store URL. Each backend and its driver are loaded only when they are needed. */
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { type HoldfastError, invalidArgument } from '../core/errors.ts'
import type { Backend, BackendOptions } from './backend.ts'
import type { PostgresLocation } from './postgres/connection/location.ts'
import type { PoolOptions } from './postgres/connection/pool-options.ts'
import { isPostgresUrl, parsePostgresUrl } from './postgres/connection/url.ts'
import type { ClientOptions } from './redis/connection/client-options.ts'
import type { RedisLocation } from './redis/connection/location.ts'
import { isRedisUrl, parseRedisUrl } from './redis/connection/url.ts'
import { withPg } from './shared/package-advice.ts'
import { refuseUrl } from './shared/url-parts.ts'

export type StoreLocation =
  | { readonly kind: 'memory'; readonly name: string }
  | { readonly kind: 'sqlite'; readonly path: string; readonly mode: SqliteMode }
  | { readonly kind: 'redis'; readonly location: RedisLocation }
  | { readonly kind: 'postgres'; readonly location: PostgresLocation }

/** `rwc` creates a missing file, `rw` does not, `ro` only reads. */
export type SqliteMode = 'rwc' | 'rw' | 'ro'

const SCHEMES =
  'memory:, sqlite:PATH, sqlite::memory:, postgres://HOST/DATABASE, redis://HOST:PORT, rediss:, redis+cluster://, redis+sentinel://'

function invalidUrl(problem: string): HoldfastError {
  return refuseUrl(`${problem}; valid values: ${SCHEMES}`)
}

/** Parses a store URL, or throws INVALID_URL. The message never repeats the URL, because it may contain a password. */
export function parseStoreUrl(input: unknown): StoreLocation {
  const url = input instanceof URL ? input.href : trimUrl(input)
  if (typeof url !== 'string' || url === '') throw invalidUrl('expected the URL of a store')
  if (url === 'memory' || url === 'in-memory') return { kind: 'memory', name: '' }
  if (isRedisUrl(url)) return { kind: 'redis', location: parseRedisUrl(url) }
  if (isPostgresUrl(url)) return { kind: 'postgres', location: parsePostgresUrl(url) }
  const scheme = /^([a-z][a-z\d+-]*):/i.exec(url)?.[1]?.toLowerCase()
  if (scheme === undefined) throw invalidUrl('missing scheme')
  const afterScheme = url.slice(scheme.length + 1)
  if (scheme === 'memory') return { kind: 'memory', name: afterScheme.replace(/^\/\//, '') }
  if (scheme === 'sqlite') return parseSqlite(afterScheme)
  throw invalidUrl(`unknown scheme '${scheme}:'`)
}

/** Strips the characters that an `.env` file can leave around a value: spaces, a Windows CR, and quotes. */
function trimUrl(input: unknown): unknown {
  if (typeof input !== 'string') return input
  const text = input.trim()
  const quoted = /^(["'`])(.*)\1$/s.exec(text)
  return quoted?.[2]?.trim() ?? text
}

function parseSqlite(afterScheme: string): StoreLocation {
  const [location = '', query = ''] = afterScheme.split(/\?(.*)/s)
  const path = location.replace(/^\/\//, '')
  const parameters = new URLSearchParams(query)
  const mode = parameters.get('mode') ?? 'rwc'
  for (const name of parameters.keys())
    if (name !== 'mode') throw refuseUrl(`unknown parameter '${name}'; valid options: mode`)
  if (mode !== 'rwc' && mode !== 'rw' && mode !== 'ro') throw refuseUrl("mode must be one of 'rwc', 'rw', 'ro'")
  if (path === '') throw refuseUrl('sqlite: needs a path, or sqlite::memory:')
  if (path.includes('\0')) throw refuseUrl('the path has a NUL character')
  return { kind: 'sqlite', path, mode }
}

/** Options for a caller's own pool or client. With a URL, the same options are query parameters. */
export interface CallerOptions {
  readonly pool?: PoolOptions | undefined
  readonly client?: ClientOptions | undefined
}

/** Opens a store from a URL, an ioredis client or a pg pool. Holdfast never closes the caller's client or pool. */
export async function openBackend(url: unknown, options: BackendOptions, caller: CallerOptions = {}): Promise<Backend> {
  if (typeof url === 'object' && !(url instanceof URL)) return openClient(url, options, caller)
  rejectOption(caller, 'pool', 'applies only to a pg pool; with a URL, use query parameters')
  rejectOption(caller, 'client', 'applies only to an ioredis client; with a URL, use query parameters')
  const location = parseStoreUrl(url)
  if (location.kind === 'redis') return openRedis(location.location, options)
  if (location.kind === 'postgres') return openPostgres(location.location, options)
  if (location.kind === 'memory') {
    const { MemoryBackend } = await import('./memory/backend.ts')
    return new MemoryBackend(location.name, options)
  }
  const { path, mode } = location
  const { SqliteBackend } = await import('./sqlite/backend.ts')
  return SqliteBackend.open({ ...options, path: unescapedPath(path), readonly: mode === 'ro', create: mode === 'rwc' })
}

function rejectOption(caller: CallerOptions, name: keyof CallerOptions, problem: string): void {
  if (caller[name] !== undefined) throw invalidArgument(name, problem)
}

/** Decodes the percent escapes in the path of a file URL, unless a file or folder has the literal, escaped name. */
export function unescapedPath(path: string): string {
  if (!/%[0-9a-f]{2}/i.test(path) || existsSync(path)) return path
  try {
    const decoded = decodeURIComponent(path)
    const exists = existsSync(decoded) || (!existsSync(dirname(path)) && existsSync(dirname(decoded)))
    return exists ? decoded : path
  } catch {
    return path
  }
}

async function openRedis(location: RedisLocation, options: BackendOptions): Promise<Backend> {
  const { RedisBackend } = await import('./redis/backend.ts')
  return RedisBackend.open({ ...options, location })
}

async function openPostgres(location: PostgresLocation, options: BackendOptions): Promise<Backend> {
  const { PostgresBackend } = await withPg(import('./postgres/backend.ts'))
  return PostgresBackend.open({ ...options, location })
}

async function openClient(client: unknown, options: BackendOptions, caller: CallerOptions): Promise<Backend> {
  const { isPostgresPool, locationOfPool } = await import('./postgres/connection/caller-pool.ts')
  if (isPostgresPool(client)) {
    rejectOption(caller, 'client', 'applies only to an ioredis client; with a pg pool, use the pool option')
    return openPostgres(locationOfPool(client, caller.pool), options)
  }
  const { isRedisClient, locationOfClient } = await import('./redis/connection/client-location.ts')
  if (!isRedisClient(client)) throw invalidUrl('expected a store URL, an ioredis client or a pg pool')
  rejectOption(caller, 'pool', 'applies only to a pg pool; with an ioredis client, use the client option')
  return openRedis(locationOfClient(client, caller.client), options)
}
