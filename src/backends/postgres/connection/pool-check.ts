/** Warns about an application's pool that would hang after a silent failover. Holdfast must not change the pool. */
import type { Pool } from 'pg'
import type { Warn } from '../../../core/telemetry.ts'
import { warnOnce } from '../../../core/warnings.ts'

const KEEP_ALIVE = 'keepAlive: true, keepAliveInitialDelayMillis: 10000'
const CONNECT_TIMEOUT = 'connectionTimeoutMillis: 5000'

export function checkPool(pool: Pool, server: string, warn: Warn): void {
  const { keepAlive, connectionTimeoutMillis } = pool.options
  const missing = [...(connectionTimeoutMillis ? [] : [CONNECT_TIMEOUT]), ...(keepAlive ? [] : [KEEP_ALIVE])]
  if (missing.length === 0 || !usesTcp(pool)) return
  const message = `the pg pool can hang for minutes if its server vanishes, as in a failover; add { ${missing.join(', ')} } to the pool's options`
  warnOnce(pool, { warn }, { code: 'POOL_MAY_HANG', server }, message)
}

/** Follows the driver's order of precedence. A custom stream has its own transport and settings. */
function usesTcp({ options }: Pool): boolean {
  if (options.stream !== undefined) return false
  const { connectionString, host } = options
  return !((connectionString ? hostIn(connectionString) : host) || process.env.PGHOST)?.startsWith('/')
}

/** Returns the host or the socket's directory, or an empty string. `URL` rejects some forms that the driver accepts. */
function hostIn(connectionString: string): string {
  if (/^(\/|socket:)/.test(connectionString)) return '/'
  const [address = '', query] = connectionString.split('?')
  const authority = address.split('/')[2] ?? ''
  return new URLSearchParams(query).get('host') || authority.replace(/^.*@|:\d*$/g, '').replace(/^%2f/i, '/')
}
