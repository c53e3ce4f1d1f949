/**
 * Subscribes to one channel on a dedicated connection, which is opened for the first listener and then maintained. If
 * the server denies SUBSCRIBE, the subscriber gives up, because the messages are only hints.
 *
 * States: idle → connecting → listening → (lost) pausing → connecting …, and given up or closed from any state.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { replyWordOf } from './errors.ts'
import { ReconnectingConnection } from './reconnecting-connection.ts'
import type { Target, Wiring } from './wiring.ts'

const RECONNECT_MS = 1_000

/** Receives a message, or null if messages may have been missed. */
export type OnMessage = (message: string | null) => void

export class Subscriber {
  private connection: ReconnectingConnection | null = null
  private onMessage: OnMessage | null = null
  private timer: TimerHandle = null
  private isClosed = false

  constructor(
    private readonly targetFor: (channel: string) => Target,
    private readonly wiring: Wiring,
  ) {}

  /** Does nothing if there is already a listener. */
  listen(channel: string, onMessage: OnMessage): void {
    if (this.isClosed || this.onMessage !== null) return
    this.onMessage = onMessage
    this.open(channel)
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.wiring.timers.clear(this.timer)
    await this.connection?.close()
  }

  /** Creates a new connection each time, because another node may own the channel by now. */
  private open(channel: string): void {
    try {
      const connection: ReconnectingConnection = new ReconnectingConnection(this.targetFor(channel), this.wiring, {
        onReady: () => this.subscribe(connection, channel),
        onLost: () => this.reconnectLater(channel),
        onMessage: (message) => this.onMessage?.(message),
      })
      this.connection = connection
      connection.nextAttempt().catch(() => this.reconnectLater(channel))
    } catch {
      this.reconnectLater(channel)
    }
  }

  private subscribe(connection: ReconnectingConnection, channel: string): void {
    // ioredis recognizes the reply only if the command name is lowercase.
    connection.send('subscribe', [channel]).then(
      () => this.onMessage?.(null),
      // Other failures also close the connection, and `onLost` handles them.
      (error: unknown) => {
        if (replyWordOf(error) === 'NOPERM') void connection.close()
      },
    )
  }

  private reconnectLater(channel: string): void {
    void this.connection?.close()
    this.connection = null
    if (this.isClosed) return
    this.wiring.timers.clear(this.timer)
    this.timer = this.wiring.timers.set(() => this.open(channel), RECONNECT_MS, true)
  }
}
