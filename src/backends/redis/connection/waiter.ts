/**
 * Runs the store's single blocking pop on a dedicated connection, which is opened on first use and then maintained. If
 * the server does not reply in time, the socket is dropped. A failed pop rejects, and the caller backs off.
 */
import { HoldfastError } from '../../../core/errors.ts'
import { closed, replyWordOf } from './errors.ts'
import { ReconnectingConnection } from './reconnecting-connection.ts'
import type { RedisReply } from './servers.ts'
import type { Destination, Wiring } from './wiring.ts'

/** How much longer than the server's timeout the client waits. */
const GRACE_MS = 2000

export interface Popped {
  readonly list: string
  readonly value: string
}

export class Waiter {
  private connection: ReconnectingConnection | undefined
  private isBusy = false
  private isBlocked = false
  private isClosed = false

  /** `targetFor` selects the server before each pop. `onFailure` receives the error of a failed pop. */
  constructor(
    private readonly targetFor: (list: string) => Destination,
    private readonly wiring: Wiring,
    private readonly onFailure: (list: string, error: unknown) => void = () => {},
  ) {}

  get isWaiting(): boolean {
    return this.isBlocked && this.connection?.isReady === true
  }

  /** Returns null if the pop timed out, or if the server interrupted it with UNBLOCKED. */
  async pop(lists: readonly string[], timeoutMs: number): Promise<Popped | null> {
    if (this.isBusy) throw new HoldfastError('INTERNAL', 'a blocking pop is already in flight')
    this.isBusy = true
    try {
      return await this.block(lists, timeoutMs)
    } catch (error) {
      if (replyWordOf(error) === 'UNBLOCKED') return null
      if (this.isClosed) throw closed('the store')
      this.onFailure(lists[0] ?? '', error)
      throw error
    } finally {
      this.isBusy = false
      this.isBlocked = false
    }
  }

  async close(): Promise<void> {
    this.isClosed = true
    await this.connection?.close()
  }

  private async block(lists: readonly string[], timeoutMs: number): Promise<Popped | null> {
    const connection = this.connectionFor(lists[0] ?? '')
    await connection.reach()
    this.isBlocked = true
    // A timeout of zero would block forever.
    return readPop(await connection.send('BLPOP', [...lists, Math.max(timeoutMs, 1) / 1000], timeoutMs + GRACE_MS))
  }

  private connectionFor(list: string): ReconnectingConnection {
    if (this.isClosed) throw closed('the store')
    const target = this.targetFor(list)
    if (this.connection?.server !== target.server) {
      void this.connection?.close()
      this.connection = new ReconnectingConnection(target, this.wiring)
    }
    return this.connection
  }
}

function readPop(reply: RedisReply): Popped | null {
  if (!Array.isArray(reply)) return null
  const [list, value] = reply
  return { list: String(list), value: String(value) }
}
