/**
 * Sends hints about finished jobs, but only while a client is waiting for results. A waiting client sets an expiring
 * marker in the queue and keeps refreshing it. A worker whose ack finds the marker publishes the queue's name on the
 * namespace's channel. Finishing a job therefore costs nothing extra without waiters, and a lost hint delays a waiter
 * only until its next poll. Stream events use the same mechanism, with a marker in each partition.
 *
 * Hints about live output and signals share the channel. They need no marker, because ordinary jobs do
 * not cause them.
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { Random } from '../../../core/random.ts'
import type { LuaScript } from '../../../lua/script.ts'
import { isJobHint, streamHint } from '../../protocol/index.ts'
import { FinishListeners } from '../../shared/finish-listeners.ts'
import { replyWordOf } from '../connection/errors.ts'
import { finishChannel } from '../key.ts'
import type { RedisSession } from '../session.ts'

const MARKER_REFRESH_MS = 10_000
const MARKER_TTL_MS = 30_000
/** The minimum interval between two hints from this process about one queue. */
const PUBLISH_INTERVAL_MS = 20
/** Every denied command is an entry in the server's ACL log, so a denied PUBLISH is retried only after this delay. */
const DENIED_RETRY_MS = 30_000

export interface FinishNotificationOptions {
  readonly session: RedisSession
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
  /** Returns the pseudo-queue names of a stream's partitions. */
  readonly partitionQueuesOf: (stream: string, mustReread: boolean) => Promise<readonly string[]>
}

const STREAM_PREFIX = streamHint('')

export class FinishNotifications {
  private readonly listeners = new FinishListeners()
  /** Sets the marker. The script is flagged as not writing, so that it does not wait for replicas. */
  private readonly markerScript: LuaScript
  private readonly jobHintPublisher: JobHintPublisher
  private readonly unpublishedQueues = new Set<string>()
  private timer: TimerHandle = null
  private isRefreshScheduled = false
  private isPublishing = false
  private isClosed = false

  constructor(private readonly options: FinishNotificationOptions) {
    this.markerScript = { ...options.session.scripts.queue_wait, isWriting: false }
    this.jobHintPublisher = new JobHintPublisher(options.session, options.clock, options.random)
  }

  /** Returns a function that removes the listener. */
  add(queue: string, listener: () => void): () => void {
    const { session } = this.options
    session.servers.listen(finishChannel(session.namespace), (message) => {
      if (message === null) this.listeners.notify(null)
      else if (!this.jobHintPublisher.isOwnMessage(message)) this.listeners.notify(message.split('\n'))
    })
    this.setMarker(queue)
    this.scheduleRefresh()
    return this.listeners.add(queue, listener)
  }

  /** Called when this process has finished jobs in a queue with waiters. Hints in quick succession are coalesced. */
  ended(queue: string): void {
    this.unpublishedQueues.add(queue)
    if (this.isPublishing) return
    this.isPublishing = true
    this.publish()
  }

  /** Announces live output or signals. This process's own listeners do not depend on the channel. */
  announceJobHints(hints: readonly string[]): void {
    if (this.isClosed) return
    this.jobHintPublisher.publish(hints)
    this.listeners.notify(hints)
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
  }

  private publish(): void {
    const { session, timers } = this.options
    if (this.isClosed || this.unpublishedQueues.size === 0) {
      this.isPublishing = false
      return
    }
    const channel = finishChannel(session.namespace)
    for (const queue of this.unpublishedQueues) {
      // If the hint is denied or lost, waiters find the result by polling.
      session.servers.command('PUBLISH', channel, [channel, queue]).catch(() => {})
    }
    this.unpublishedQueues.clear()
    timers.set(() => this.publish(), PUBLISH_INTERVAL_MS, true)
  }

  private setMarker(queue: string, isRefresh = false): void {
    if (isJobHint(queue)) return
    if (queue.startsWith(STREAM_PREFIX))
      this.setStreamMarkers(queue.slice(STREAM_PREFIX.length), isRefresh).catch(() => {})
    else this.setQueueMarker(queue)
  }

  /** A refresh rereads the stream's record, so that it does not recreate the keys of a deleted stream. */
  private async setStreamMarkers(stream: string, isRefresh: boolean): Promise<void> {
    for (const partitionQueue of await this.options.partitionQueuesOf(stream, isRefresh))
      this.setQueueMarker(partitionQueue)
  }

  private setQueueMarker(queue: string): void {
    const { session } = this.options
    session.servers
      .run(this.markerScript, session.keys(queue).of(session.scripts.queue_wait), [MARKER_TTL_MS])
      .catch(() => {})
  }

  private scheduleRefresh(): void {
    if (this.isRefreshScheduled) return
    this.isRefreshScheduled = true
    this.timer = this.options.timers.set(
      () => {
        this.isRefreshScheduled = false
        if (!this.listeners.isAwaited) return
        for (const queue of this.listeners.awaited) this.setMarker(queue, true)
        this.scheduleRefresh()
      },
      MARKER_REFRESH_MS,
      true,
    )
  }
}

/**
 * Publishes job hints to other processes. A message has one line for the sender, and one for each hint. The
 * client publishes it after the write, so a denied channel cannot fail the write: listeners then rely on polling.
 */
class JobHintPublisher {
  private readonly senderLine: string
  private readonly unpublishedHints = new Set<string>()
  private isPublishing = false
  private deniedUntil = Number.NEGATIVE_INFINITY

  constructor(
    private readonly session: RedisSession,
    private readonly clock: Clock,
    random: Random,
  ) {
    this.senderLine = `#${Buffer.from(random.bytes(9)).toString('base64url')}\n`
  }

  isOwnMessage(message: string): boolean {
    return message.startsWith(this.senderLine)
  }

  /** Hints that arrive while a message is in flight share the next message. */
  publish(hints: readonly string[]): void {
    if (this.clock.monotonic() < this.deniedUntil) return
    for (const hint of hints) this.unpublishedHints.add(hint)
    if (!this.isPublishing) void this.publishAll()
  }

  private async publishAll(): Promise<void> {
    const channel = finishChannel(this.session.namespace)
    this.isPublishing = true
    while (this.unpublishedHints.size > 0) {
      const message = this.senderLine + [...this.unpublishedHints].join('\n')
      this.unpublishedHints.clear()
      try {
        await this.session.servers.command('PUBLISH', channel, [channel, message])
      } catch (error) {
        if (replyWordOf(error) === 'NOPERM') this.deniedUntil = this.clock.monotonic() + DENIED_RETRY_MS
      }
    }
    this.isPublishing = false
  }
}
