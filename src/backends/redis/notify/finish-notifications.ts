/**
 * Sends hints about finished jobs, but only while a client is waiting for results. A waiting client sets an expiring
 * marker in the queue and keeps refreshing it. A worker whose ack finds the marker publishes the queue's name on the
 * namespace's channel. Finishing a job therefore costs nothing extra without waiters, and a lost hint delays a waiter
 * only until its next poll. Stream events use the same mechanism, with a marker in each partition. Each partition also
 * has its own channel, so that an event wakes only the consumers of that partition.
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
import { partitionQueueName } from '../streams/stream-partition.ts'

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

const isPartition = (name: string): boolean => name.startsWith(STREAM_PREFIX) && name.includes('/')
/** Returns the stream of a `streamHint` or a `partitionQueueName`. */
const streamOf = (name: string): string => name.slice(STREAM_PREFIX.length).split('/')[0] ?? ''

export class FinishNotifications {
  private readonly listeners = new FinishListeners()
  /** Keyed by `partitionQueueName`. */
  private readonly partitionListeners = new FinishListeners()
  /** The same listeners by `streamHint`, because a hint on the namespace's channel names no partition. */
  private readonly streamListeners = new FinishListeners()
  private readonly jobHintPublisher: JobHintPublisher
  private readonly unpublishedQueues = new Set<string>()
  private timer: TimerHandle = null
  private isListening = false
  private isRefreshScheduled = false
  private isPublishing = false
  private isClosed = false

  constructor(private readonly options: FinishNotificationOptions) {
    this.jobHintPublisher = new JobHintPublisher(options.session, options.clock, options.random)
  }

  /** Returns a function that removes the listener. A listener of a stream must name its partition. */
  add(queue: string, listener: () => void, partition?: number): () => void {
    this.scheduleRefresh()
    if (partition !== undefined) return this.addForPartition(queue, partition, listener)
    if (!this.isListening) this.listen()
    this.setMarker(queue)
    return this.listeners.add(queue, listener)
  }

  private addForPartition(hint: string, partition: number, listener: () => void): () => void {
    const name = partitionQueueName(streamOf(hint), partition)
    const removals = [this.streamListeners.add(hint, listener), this.partitionListeners.add(name, listener)]
    this.listen()
    this.setPartitionMarkers(hint, [name], false).catch(() => {})
    return () => {
      for (const remove of removals) remove()
      this.listen()
    }
  }

  private listen(): void {
    const { servers, namespace } = this.options.session
    const partitionChannels = this.partitionListeners.awaited.map((name) => this.channelOf(name))
    this.isListening = true
    servers.listen([finishChannel(namespace), ...partitionChannels], (message) => {
      if (message !== null && this.jobHintPublisher.isOwnMessage(message)) return
      const names = message?.split('\n') ?? null
      for (const listeners of [this.listeners, this.streamListeners, this.partitionListeners]) listeners.notify(names)
    })
  }

  private channelOf(name: string): string {
    const channel = finishChannel(this.options.session.namespace)
    return isPartition(name) ? `${channel}:${name}` : channel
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
    for (const queue of this.unpublishedQueues) {
      const channel = this.channelOf(queue)
      // If the hint is denied or lost, waiters find the result by polling.
      session.servers.command('PUBLISH', channel, [channel, queue]).catch(() => {})
    }
    this.unpublishedQueues.clear()
    timers.set(() => this.publish(), PUBLISH_INTERVAL_MS, true)
  }

  private setMarker(queue: string): void {
    if (!isJobHint(queue)) this.runMarkerScript(this.options.session.scripts.queue_wait, queue)
  }

  /** A refresh rereads the stream's record, so that it does not recreate the keys of a deleted stream. */
  private async setPartitionMarkers(hint: string, names: readonly string[], isRefresh: boolean): Promise<void> {
    const { session, partitionQueuesOf } = this.options
    for (const name of await partitionQueuesOf(streamOf(hint), isRefresh))
      if (names.includes(name)) this.runMarkerScript(session.scripts.stream_wait, name)
  }

  /** The script is flagged as not writing, so that it does not wait for replicas. */
  private runMarkerScript(script: LuaScript, queue: string): void {
    const { session } = this.options
    session.servers
      .run({ ...script, isWriting: false }, session.keys(queue).of(script), [MARKER_TTL_MS])
      .catch(() => {})
  }

  private scheduleRefresh(): void {
    if (this.isRefreshScheduled) return
    this.isRefreshScheduled = true
    this.timer = this.options.timers.set(
      () => {
        this.isRefreshScheduled = false
        if (!this.listeners.isAwaited && !this.streamListeners.isAwaited) return
        for (const queue of this.listeners.awaited) this.setMarker(queue)
        for (const hint of this.streamListeners.awaited)
          this.setPartitionMarkers(hint, this.partitionListeners.awaited, true).catch(() => {})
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
