/**
 * Translates the URL parameters that hosting providers and other clients use. A URL written for Prisma, psql or a
 * framework should open a store unchanged. Parameters that apply only to those clients are ignored.
 */
import { refuseUrl } from '../../shared/url-parts.ts'
import type { Endpoint } from './location.ts'

/**
 * Ignored parameters. They configure other clients, or behaviour that is fixed here: calls have timeouts and text is
 * UTF-8.
 */
const IGNORED_PARAMETERS: ReadonlySet<string> = new Set([
  'client_encoding',
  'connect_timeout',
  'fallback_application_name',
  'keepalives',
  'keepalives_count',
  'keepalives_idle',
  'keepalives_interval',
  'pool_timeout',
  'socket_timeout',
  'sslsni',
  'statement_cache_size',
  'supa',
  'tcp_user_timeout',
  'uselibpqcompat',
  'workaround',
])

/** Maps `ssl`, as Node drivers interpret it, to `sslmode`. */
const SSL: Readonly<Record<string, string>> = {
  true: 'verify-full',
  1: 'verify-full',
  false: 'disable',
  0: 'disable',
  'no-verify': 'no-verify',
}

/** Entries in `options` that the proxies of Neon and Supabase use to route a connection. */
const ROUTING = /(?:^|\s)(?:endpoint|project|reference)=[\w-]+(?=\s|$)/g

/** The part of `options` that also applies to another host of the same database. */
export const withoutRouting = (options: string): string => options.replace(ROUTING, '').trim()

/** Must match the limit in `url.ts`. A larger `connection_limit` is capped, so that the URL is still accepted. */
const CONNECTIONS_MAX = 100

const SUPAVISOR = /\.pooler\.supabase\.com$/i
const SUPAVISOR_TRANSACTION_PORT = 6543

export type PoolerMode = 'transaction' | 'session'

/** Infers the pooler mode from the address. Supavisor ignores startup settings without reporting it. */
export function poolerAt({ host, port }: Endpoint): PoolerMode | undefined {
  if (!SUPAVISOR.test(host)) return undefined
  return port === SUPAVISOR_TRANSACTION_PORT ? 'transaction' : 'session'
}

/**
 * Translates a parameter to Holdfast's name and value. Returns null if it is ignored, and undefined if it is unknown.
 */
export function translateParameter(name: string, value: string): readonly [string, string] | null | undefined {
  if (IGNORED_PARAMETERS.has(name)) return null
  switch (name) {
    case 'ssl': {
      const mode = SSL[value.toLowerCase()]
      if (mode === undefined) throw refuseUrl('ssl must be true, false or no-verify')
      return ['sslmode', mode]
    }
    case 'pgbouncer':
      return value === 'true' ? ['pooler', 'transaction'] : null
    case 'connection_limit':
      return ['connections', /^\d+$/.test(value) ? String(Math.min(Number(value), CONNECTIONS_MAX)) : value]
    default:
      return undefined
  }
}
