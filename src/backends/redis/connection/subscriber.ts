/**
 * Subscribes to channels on a dedicated connection, which is opened for the first listener and then maintained. If
 * the server denies SUBSCRIBE, the subscriber gives up, because the messages are only hints.
 *
 * States: idle → connecting → listening → (lost) pausing → connecting …, and given up or closed from any state.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { replyWordOf } from './errors.ts'
import { ReconnectingConnection } from './reconnecting-connection.ts'
import type { Destination, Wiring } from './wiring.ts'

const RECONNECT_MS = 1_000

/** Receives a message, or null if messages may have been missed. */
export type OnMessage = (message: string | null) => void

export class Subscriber {
  private connection: ReconnectingConnection | null = null
  private onMessage: OnMessage | null = null
  private channels: readonly string[] = []
  /** The channels that the connection has asked for. Null until it is ready. */
  private subscribed: Set<string> | null = null
  private timer: TimerHandle = null
  private isClosed = false

  constructor(
    private readonly targetFor: (channel: string) => Destination,
    private readonly wiring: Wiring,
  ) {}

  /** Replaces the channels. The first one selects the server. Changes within one tick are applied together. */
  listen(channels: readonly string[], onMessage: OnMessage): void {
    const isFirst = this.onMessage === null
    this.channels = channels
    this.onMessage = onMessage
    if (this.isClosed) return
    if (isFirst) this.open()
    else this.wiring.timers.defer(() => this.updateSubscriptions())
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.wiring.timers.clear(this.timer)
    await this.disconnect()
  }

  /** Creates a new connection each time, because another node may own the channel by now. */
  private open(): void {
    try {
      const onLost = (): void => {
        if (this.connection === connection) this.reconnectLater()
      }
      const connection = new ReconnectingConnection(this.targetFor(this.channels[0] ?? ''), this.wiring, {
        onReady: () => {
          this.subscribed = new Set()
          this.updateSubscriptions()
        },
        onLost,
        onMessage: (message) => this.onMessage?.(message),
      })
      this.connection = connection
      connection.nextAttempt().catch(onLost)
    } catch {
      this.reconnectLater()
    }
  }

  private updateSubscriptions(): void {
    const { connection, subscribed, channels } = this
    if (connection === null || subscribed === null) return
    const added = channels.filter((channel) => !subscribed.has(channel))
    const isFirst = subscribed.size === 0
    for (const channel of added) subscribed.add(channel)
    if (subscribed.size > channels.length) {
      // The documented ACL does not allow UNSUBSCRIBE, so only a new connection can drop a channel.
      void this.disconnect()
      this.open()
      return
    }
    // An ACL may allow only the first channel, so that one has its own command.
    if (isFirst) this.subscribe(connection, added.splice(0, 1), () => void this.disconnect())
    if (added.length > 0) this.subscribe(connection, added)
  }

  private subscribe(connection: ReconnectingConnection, channels: readonly string[], onDenied?: () => void): void {
    // ioredis recognizes the reply only if the command name is lowercase.
    connection.send('subscribe', channels).then(
      () => this.onMessage?.(null),
      // Other failures also close the connection, and `onLost` handles them.
      (error: unknown) => {
        if (replyWordOf(error) === 'NOPERM') onDenied?.()
      },
    )
  }

  private async disconnect(): Promise<void> {
    const { connection } = this
    this.connection = null
    this.subscribed = null
    await connection?.close()
  }

  private reconnectLater(): void {
    void this.disconnect()
    if (this.isClosed) return
    this.wiring.timers.clear(this.timer)
    this.timer = this.wiring.timers.set(() => this.open(), RECONNECT_MS, true)
  }
}
