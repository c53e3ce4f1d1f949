/**
 * Sends hints about finished jobs, but only while a client is waiting for results. A waiting client sets an expiring
 * marker in the queue and keeps refreshing it. A worker whose ack finds the marker publishes the queue's name on the
 * namespace's channel. Finishing a job therefore costs nothing extra without waiters, and a lost hint delays a waiter
 * only until its next poll. Stream events use the same mechanism, with a marker in each partition.
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { LuaScript } from '../../../lua/script.ts'
import { streamHint } from '../../protocol/index.ts'
import { FinishListeners } from '../../shared/finish-listeners.ts'
import { finishChannel } from '../key.ts'
import type { RedisSession } from '../session.ts'

const MARKER_REFRESH_MS = 10_000
const MARKER_TTL_MS = 30_000
/** The minimum interval between two hints from this process about one queue. */
const PUBLISH_INTERVAL_MS = 20

export interface FinishNotificationOptions {
  readonly session: RedisSession
  readonly clock: Clock
  readonly timers: Timers
  /** Returns the pseudo-queue names of a stream's partitions. */
  readonly placesOf: (stream: string) => Promise<readonly string[]>
}

const STREAM = streamHint('')

export class FinishNotifications {
  private readonly listeners = new FinishListeners()
  /** Sets the marker. The script is flagged as not writing, so that it does not wait for replicas. */
  private readonly wait: LuaScript
  private readonly pending = new Set<string>()
  private timer: TimerHandle = null
  private isArmed = false
  private isPublishing = false
  private isClosed = false

  constructor(private readonly options: FinishNotificationOptions) {
    this.wait = { ...options.session.scripts.queue_wait, isWriting: false }
  }

  /** Returns a function that removes the listener. */
  add(queue: string, listener: () => void): () => void {
    const { session } = this.options
    session.servers.listen(finishChannel(session.namespace), (message) => {
      this.listeners.notify(message === null ? null : [message])
    })
    this.mark(queue)
    this.arm()
    return this.listeners.add(queue, listener)
  }

  /** Called when this process has finished jobs in a queue with waiters. Hints in quick succession are coalesced. */
  ended(queue: string): void {
    this.pending.add(queue)
    if (this.isPublishing) return
    this.isPublishing = true
    this.publish()
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
  }

  private publish(): void {
    const { session, timers } = this.options
    if (this.isClosed || this.pending.size === 0) {
      this.isPublishing = false
      return
    }
    const channel = finishChannel(session.namespace)
    for (const queue of this.pending) {
      // If the hint is denied or lost, waiters find the result by polling.
      session.servers.command('PUBLISH', channel, [channel, queue]).catch(() => {})
    }
    this.pending.clear()
    timers.set(() => this.publish(), PUBLISH_INTERVAL_MS, true)
  }

  private mark(queue: string): void {
    if (queue.startsWith(STREAM)) this.markStream(queue.slice(STREAM.length)).catch(() => {})
    else this.markQueue(queue)
  }

  private async markStream(stream: string): Promise<void> {
    for (const place of await this.options.placesOf(stream)) this.markQueue(place)
  }

  private markQueue(queue: string): void {
    const { session } = this.options
    session.servers.run(this.wait, session.keys(queue).of(session.scripts.queue_wait), [MARKER_TTL_MS]).catch(() => {})
  }

  private arm(): void {
    if (this.isArmed) return
    this.isArmed = true
    this.timer = this.options.timers.set(
      () => {
        this.isArmed = false
        if (!this.listeners.isAwaited) return
        for (const queue of this.listeners.awaited) this.mark(queue)
        this.arm()
      },
      MARKER_REFRESH_MS,
      true,
    )
  }
}
