/**
 * Runs in the lease thread and asks the main thread for credentials. While the main thread is blocked, the last known
 * credentials are used.
 */
import { type Timers, withDeadline } from '../../core/clock.ts'
import type { Login } from '../shared/login.ts'

/** A main thread that is not blocked replies within this time. */
const REPLY_TIMEOUT_MS = 250

export class RemoteLogin {
  private last: Login | null = null
  private waiting: ((login: Login) => void)[] = []

  constructor(
    private readonly requestLogin: () => void,
    private readonly timers: Timers,
  ) {}

  async read(): Promise<Login> {
    const reply = new Promise<Login>((resolve) => {
      this.waiting.push(resolve)
    })
    this.requestLogin()
    const { last } = this
    if (last === null) return reply
    return withDeadline(reply, REPLY_TIMEOUT_MS, this.timers, () => new Error('the main loop is blocked')).catch(
      () => last,
    )
  }

  receive(login: Login): void {
    this.last = login
    for (const resolve of this.waiting.splice(0)) resolve(login)
  }
}
