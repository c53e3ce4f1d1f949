/**
 * The dependencies and settings that all connections of a store share, and the description of a server to connect to.
 */

import { isIP } from 'node:net'
import type { RedisOptions } from 'ioredis'
import type { Random, TimeAndRandom } from '../../../core/random.ts'
import type { SlowLink } from '../../../core/time/slow-link.ts'
import type { ReadLogin } from '../../shared/login.ts'
import { addressOf, type Endpoint, type RedisLocation } from './location.ts'
import type { SettingsCheck } from './settings-check.ts'

export interface Wiring extends TimeAndRandom {
  /** The timeout for one call. */
  readonly callTimeoutMs: number
  /** The name shown by CLIENT LIST. */
  readonly clientName: string
  readonly settings: SettingsCheck
  readonly slowLink?: SlowLink | undefined
}

/** The address and credentials of one server. */
export interface Target {
  /** The server's name in error messages. It never contains a secret. */
  readonly server: string
  readonly login: ReadLogin
  readonly database: number
  /**
   * Returns the driver options for a connection attempt. With several Sentinels, their order differs on each attempt.
   */
  driver(attempt: number): RedisOptions
}

/** Returns the target for a server, or for the primary that the Sentinels report. */
export function targetOf(location: RedisLocation, endpoint?: Endpoint): Target {
  const { endpoints, driver, username, password, database, login = () => ({ username, password }) } = location
  if (location.topology === 'sentinel') {
    const server = `${driver.name} (by Sentinel ${endpoints.map(addressOf).join(', ')})`
    return { login, database, server, driver: (attempt) => ({ ...driver, sentinels: rotated(endpoints, attempt) }) }
  }
  const { host, port } = endpoint ?? endpoints[0] ?? { host: 'localhost', port: 6379 }
  const server = driver.path ?? addressOf({ host, port })
  // `name` applies only to Sentinel, and `ClusterNodes` has already applied `natMap` to the address of a node.
  const { name: _, natMap: __, ...options } = driver
  return { login, database, server, driver: () => ({ ...options, ...withServerName(options.tls, host), host, port }) }
}

/**
 * Sets the TLS server name (SNI). Node does not send it by default, and hosts that route by SNI drop connections
 * without it.
 */
function withServerName(tls: RedisOptions['tls'] | string, host: string): Pick<RedisOptions, 'tls'> {
  if (typeof tls !== 'object' || isIP(host) !== 0) return {}
  return { tls: { servername: host, ...tls } }
}

/** Rotates the list, so that an unreachable Sentinel is not always tried first. */
function rotated<T>(items: readonly T[], offset: number): T[] {
  return items.map((_, index) => items[(index + offset) % items.length] as T)
}

/** Exponential backoff with full jitter. */
export function backOffMs(failures: number, random: Random): number {
  return random.next() * Math.min(BACK_OFF_MAX_MS, BACK_OFF_BASE_MS * 2 ** Math.min(failures, 10))
}

const BACK_OFF_BASE_MS = 50
const BACK_OFF_MAX_MS = 1000
