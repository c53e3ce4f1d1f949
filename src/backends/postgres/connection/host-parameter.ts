/**
 * Parameters that hosts and other clients write into the URLs of PostgreSQL, in our own terms: a URL is handed out for Prisma, psql or a
 * framework, and the same text is to open a store. What concerns only those clients is left out.
 */
import { refuseUrl } from '../../shared/url-parts.ts'
import type { Endpoint } from './location.ts'

/** They speak of connections that other clients make, or of what ours do anyway: calls have deadlines, text is UTF-8. */
const OF_OTHERS: ReadonlySet<string> = new Set([
  // Ours binds no channel, and neither does the driver of most applications: what `require` adds is libpq's.
  'channel_binding',
  'client_encoding',
  'connect_timeout',
  'fallback_application_name',
  'gssencmode',
  'keepalives',
  'keepalives_count',
  'keepalives_idle',
  'keepalives_interval',
  'pool_timeout',
  'socket_timeout',
  'sslaccept',
  'sslnegotiation',
  'sslsni',
  'statement_cache_size',
  'supa',
  'tcp_user_timeout',
  'uselibpqcompat',
  'workaround',
])

/** As the drivers of Node read `ssl`. */
const SSL: Readonly<Record<string, string>> = {
  true: 'verify-full',
  1: 'verify-full',
  false: 'disable',
  0: 'disable',
  'no-verify': 'no-verify',
}

/** Words in `options` by which the proxies of Neon and Supabase route a connection. */
const ROUTING = /(?:^|\s)(?:endpoint|project|reference)=[\w-]+(?=\s|$)/g

/** The part of `options` that also applies to another host of the same database. */
export const withoutRouting = (options: string): string => options.replace(ROUTING, '').trim()

const CONNECTIONS_MAX = 100

const SUPAVISOR = /\.pooler\.supabase\.com$/i
const SUPAVISOR_TRANSACTION_PORT = 6543

export type PoolerMode = 'transaction' | 'session'

/** The pooler that an address names. Supavisor says nothing of the settings that it passes over. */
export function poolerAt({ host, port }: Endpoint): PoolerMode | undefined {
  if (!SUPAVISOR.test(host)) return undefined
  return port === SUPAVISOR_TRANSACTION_PORT ? 'transaction' : 'session'
}

/** A parameter as ours, by name and value; null: nothing that concerns us; undefined: not one of these. */
export function ofHost(name: string, value: string): readonly [string, string] | null | undefined {
  if (OF_OTHERS.has(name)) return null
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
