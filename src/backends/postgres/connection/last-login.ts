/** Remembers the last token of a pool with a password function. `connect()` loads this file even if `pg` is missing. */
import type { Pool } from 'pg'
import type { Login } from '../../shared/login.ts'

interface UsedClient {
  readonly user?: string | undefined
  /** The driver replaces a password function with its token, unless the server asks for no password. */
  readonly password?: unknown
}

const lastClients = new WeakMap<Pool, UsedClient>()

export function rememberLogin(pool: Pool, client: object): void {
  if (typeof pool.options.password === 'function') lastClients.set(pool, client)
}

export function lastLoginOf(pool: Pool): Login | undefined {
  const { user, password } = lastClients.get(pool) ?? {}
  return user ? { username: user, password: typeof password === 'string' ? password : undefined } : undefined
}
