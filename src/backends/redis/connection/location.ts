/** The connection settings of a Redis store, derived from a URL or from a caller's client. */
import type { RedisOptions } from 'ioredis'
import type { ReadLogin } from '../../shared/login.ts'
import type { ClientSettings } from './client-options.ts'

export interface Endpoint {
  readonly host: string
  readonly port: number
}

/** The endpoints are the server itself for `single`, the Sentinels for `sentinel`, and seed nodes for `cluster`. */
export type Topology = 'single' | 'sentinel' | 'cluster'

/** The ioredis options other than address and credentials: TLS, Sentinel names and address translation. */
export const DRIVER_OPTIONS = [
  'tls',
  'path',
  'family',
  'keepAlive',
  'natMap',
  'name',
  'sentinelUsername',
  'sentinelPassword',
  'sentinelTLS',
  'enableTLSForSentinelMode',
] as const
export type DriverOptions = Pick<RedisOptions, (typeof DRIVER_OPTIONS)[number]>

export interface RedisLocation extends ClientSettings {
  readonly topology: Topology
  /** Never empty. */
  readonly endpoints: readonly Endpoint[]
  readonly username: string | undefined
  readonly password: string | undefined
  /** Returns the current username and password, for credentials that can change. */
  readonly login?: ReadLogin
  readonly database: number
  readonly driver: DriverOptions
  /** A file with the certificates to trust, read when the store is opened. */
  readonly caFile: string | undefined
}

/** Formats `host:port`, with brackets around an IPv6 address. */
export function addressOf({ host, port }: Endpoint): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/** Applies `natMap` to an address that a Sentinel has announced. */
export function translated(announced: Endpoint, { natMap }: DriverOptions): Endpoint {
  const key = `${announced.host}:${announced.port}`
  const { host, port } = (typeof natMap === 'function' ? natMap(key) : natMap?.[key]) ?? announced
  return { host, port }
}

/** Parses `host:port`, `[::1]:port` and the `::1:port` form that Redis uses. */
export function endpointOf(address: string): Endpoint {
  const colon = address.lastIndexOf(':')
  return { host: address.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(address.slice(colon + 1)) }
}
