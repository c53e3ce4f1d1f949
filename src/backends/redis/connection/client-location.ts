/**
 * Derives the server location from a caller's ioredis client. Only its options are read: the store opens its own
 * connections, and never uses or closes the caller's.
 */
import type { RedisOptions } from 'ioredis'
import { invalidArgument } from '../../../core/errors.ts'
import { type Login, type ReadLogin, resolvePassword } from '../../shared/login.ts'
import { type ClientOptions, type ClientSettings, parseClientOptions } from './client-options.ts'
import { DRIVER_OPTIONS, type Endpoint, endpointOf, type RedisLocation } from './location.ts'

/**
 * The parts of an ioredis client that are read. Clients are recognized by shape, because they may come from another
 * copy of ioredis.
 */
export interface RedisClient {
  readonly options: object
  duplicate(...override: readonly never[]): unknown
}

export function isRedisClient(value: unknown): value is RedisClient {
  if (typeof value !== 'object' || value === null || !('options' in value) || !('duplicate' in value)) return false
  return typeof value.options === 'object' && value.options !== null && typeof value.duplicate === 'function'
}

/** Throws INVALID_ARGUMENT for an invalid option. */
export function locationOfClient(client: RedisClient, clientOptions?: ClientOptions): RedisLocation {
  return { ...readClientLocation(client), ...parseClientOptions(clientOptions) }
}

type ClientLocation = Omit<RedisLocation, keyof ClientSettings>

function readClientLocation(client: RedisClient): ClientLocation {
  if ('startupNodes' in client && Array.isArray(client.startupNodes))
    return clusterLocation(client.startupNodes, client)
  if ('nodes' in client && typeof client.nodes === 'function')
    return clusterLocation(addressesOf(client.nodes()), client)
  const options: RedisOptions = client.options
  rejectKeyPrefix(options.keyPrefix)
  const sentinels = options.sentinels ?? []
  return {
    ...readSettings(options),
    login: loginOf(() => client.options),
    topology: sentinels.length > 0 ? 'sentinel' : 'single',
    endpoints:
      sentinels.length > 0
        ? sentinels.map(({ host = 'localhost', port = 26_379 }) => ({ host, port }))
        : [{ host: options.host ?? 'localhost', port: options.port ?? 6379 }],
    database: options.db ?? 0,
  }
}

/** A Cluster's `startupNodes` is private to the driver. The public list is empty until the client has connected. */
function addressesOf(nodes: readonly RedisClient[]): readonly object[] {
  if (nodes.length > 0) return nodes.map(({ options }) => options)
  throw invalidArgument('store', 'the Cluster client knows no node; connect it first, or pass a redis+cluster:// URL')
}

function clusterLocation(nodes: readonly unknown[], client: RedisClient): ClientLocation {
  const options: { redisOptions?: RedisOptions; natMap?: RedisOptions['natMap']; keyPrefix?: string } = client.options
  rejectKeyPrefix(options.keyPrefix ?? options.redisOptions?.keyPrefix)
  const { driver, ...settings } = readSettings(options.redisOptions ?? {})
  return {
    ...settings,
    login: loginOf(() => options.redisOptions ?? {}),
    topology: 'cluster',
    endpoints: nodes.map(startupNode),
    database: 0,
    driver: { ...driver, ...(options.natMap ? { natMap: options.natMap } : {}) },
  }
}

function readSettings(options: RedisOptions): Omit<ClientLocation, 'topology' | 'endpoints' | 'database'> {
  const driver = Object.fromEntries(
    DRIVER_OPTIONS.map((name) => [name, options[name]]).filter(([, value]) => value !== undefined && value !== null),
  )
  return {
    username: options.username ?? undefined,
    password: typeof options.password === 'string' ? options.password : undefined,
    driver,
    caFile: undefined,
  }
}

/**
 * Reads the current credentials. Applications with token passwords update the options, or set a function that fetches
 * one.
 */
function loginOf(readOptions: () => RedisOptions): ReadLogin {
  let last: Login | undefined
  return async (isEarly) => {
    const { username, password } = readOptions()
    if (isEarly && typeof password === 'function' && last !== undefined) return last
    last = { username: username ?? undefined, password: await resolvePassword(password) }
    return last
  }
}

/** A node is given as a port, as `host:port` or a URL, or as an object. */
function startupNode(node: unknown): Endpoint {
  if (typeof node === 'number') return { host: '127.0.0.1', port: node }
  if (typeof node === 'string') {
    const address = node
      .replace(/^rediss?:\/\//, '')
      .replace(/^.*@/, '')
      .replace(/[/?].*$/, '')
    return /:\d+$/.test(address) ? endpointOf(address) : { host: address, port: 6379 }
  }
  const { host, port } = (node ?? {}) as { host?: unknown; port?: unknown }
  return { host: typeof host === 'string' ? host : '127.0.0.1', port: Number(port ?? 6379) }
}

function rejectKeyPrefix(prefix: string | undefined): void {
  if (prefix) throw invalidArgument('store', 'a client with keyPrefix is not supported; use the namespace option')
}
