/**
 * Reads the credentials for a connection. Cloud services use tokens that expire within minutes, so the credentials of a
 * caller's client or pool are read again for each new connection.
 */
import { type Timers, withDeadline } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'

export interface Login {
  readonly username: string | undefined
  readonly password: string | undefined
}

/**
 * `isEarly` means that no connection needs the credentials yet. The last token is then returned in place of a new one,
 * because a password function can be slow, and would keep a short process from exiting.
 */
export type ReadLogin = (isEarly?: boolean) => Login | Promise<Login>

/** Resolves a password option, which is a string or a possibly asynchronous function of `args`. */
export async function resolvePassword(source: unknown, ...args: readonly unknown[]): Promise<string | undefined> {
  const password: unknown = typeof source === 'function' ? await source(...args) : source
  if (password === undefined || password === null) return undefined
  if (typeof password !== 'string') throw new TypeError(`the password must be a string, got ${typeof password}`)
  return password
}

class LoginTimeout extends Error {}

/** True if `readInTime` rejected because of its time limit. */
export const isLoginTimeout = (error: unknown): boolean => error instanceof Error && error.cause instanceof LoginTimeout

/** Reads the credentials, or rejects after `timeoutMs`. */
export async function readInTime(read: ReadLogin, timeoutMs: number, timers: Timers): Promise<Login> {
  const timeoutError = (): Error => new LoginTimeout(`timed out after ${timeoutMs} ms`)
  try {
    return await withDeadline(Promise.resolve(read()), timeoutMs, timers, timeoutError)
  } catch (cause) {
    throw new Error(`the password cannot be read: ${toFailure(cause).message}`, { cause })
  }
}
