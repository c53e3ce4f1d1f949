/**
 * Who to log in as. Passwords of cloud services are tokens that last for minutes, so what a caller's client or pool says is read again
 * for each connection.
 */
import { type Timers, withDeadline } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'

export interface Login {
  readonly username: string | undefined
  readonly password: string | undefined
}

export type ReadLogin = () => Login | Promise<Login>

/** What is given as a password: text, or a function that gives it, now or later. */
export async function passwordIn(given: unknown): Promise<string | undefined> {
  const password: unknown = typeof given === 'function' ? await given() : given
  if (password === undefined || password === null) return undefined
  if (typeof password !== 'string') throw new TypeError(`the password is a ${typeof password}`)
  return password
}

/** Rejects when it cannot be told within `timeoutMs`. */
export async function readInTime(read: ReadLogin, timeoutMs: number, timers: Timers): Promise<Login> {
  const late = (): Error => new Error(`not told within ${timeoutMs} ms`)
  try {
    return await withDeadline(Promise.resolve(read()), timeoutMs, timers, late)
  } catch (cause) {
    throw new Error(`the password cannot be read: ${toFailure(cause).message}`, { cause })
  }
}
