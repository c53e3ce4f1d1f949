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

const AGAIN_MS = 1_000

/** Receives a message, or null if messages may have been missed. */
export type OnMessage = (message: string | null) => void

export class Subscriber {
  private readonly targetFor: (channel: string) => Target
  private readonly wiring: Wiring
  private link: ReconnectingConnection | null = null
  private onMessage: OnMessage | null = null
  private timer: TimerHandle = null
  private isClosed = false

  constructor(targetFor: (channel: string) => Target, wiring: Wiring) {
    this.targetFor = targetFor
    this.wiring = wiring
  }

  /** Does nothing if there is already a listener. */
  listen(channel: string, onMessage: OnMessage): void {
    if (this.isClosed || this.onMessage !== null) return
    this.onMessage = onMessage
    this.open(channel)
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.wiring.timers.clear(this.timer)
    await this.link?.close()
  }

  /** Creates a new connection each time, because another node may own the channel by now. */
  private open(channel: string): void {
    try {
      const link: ReconnectingConnection = new ReconnectingConnection(this.targetFor(channel), this.wiring, {
        onReady: () => this.subscribe(link, channel),
        onLost: () => this.again(channel),
        onMessage: (message) => this.onMessage?.(message),
      })
      this.link = link
      link.nextAttempt().catch(() => this.again(channel))
    } catch {
      this.again(channel)
    }
  }

  private subscribe(link: ReconnectingConnection, channel: string): void {
    // ioredis recognizes the reply only if the command name is lowercase.
    link.send('subscribe', [channel]).then(
      () => this.onMessage?.(null),
      // Other failures also close the connection, and `onLost` handles them.
      (error: unknown) => {
        if (replyWordOf(error) === 'NOPERM') void link.close()
      },
    )
  }

  private again(channel: string): void {
    void this.link?.close()
    this.link = null
    if (this.isClosed) return
    this.wiring.timers.clear(this.timer)
    this.timer = this.wiring.timers.set(() => this.open(channel), AGAIN_MS, true)
  }
}
