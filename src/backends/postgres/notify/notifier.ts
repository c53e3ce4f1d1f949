/**
 * Notifies other processes of new jobs, in a separate statement after the jobs are committed. NOTIFY takes a
 * database-wide lock at commit, so notifications are merged and sent at most once per 10 ms. A job that is enqueued
 * after a quiet period is announced immediately. A lost notification only adds latency, because workers also poll.
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { Database, Prepared, SendBehind } from '../connection/database.ts'
import { CANCELLED, payloadOf } from './channel.ts'

const SEND_INTERVAL_MS = 10
/**
 * The quiet period lasts from the previous `notify` until the next enqueue starts. It excludes the enqueue itself,
 * because a busy producer on a slow server would otherwise look idle and send one notification per job.
 */
const QUIET_MS = 2

/**
 * Takes the channel and the payload. On its own, NOTIFY writes no WAL, so its commit does not wait for the disk (500
 * notifications caused 3 flushes). Inside a transaction, it is delivered only on commit.
 */
export const NOTIFY: Prepared = { name: 'notify', text: 'SELECT pg_notify($1, $2)' }

export interface NotifierOptions {
  readonly db: Pick<Database, 'query'>
  readonly channel: string
  readonly clock: Clock
  readonly timers: Timers
  /** Encodes the pending entries. The default announces queues that may have ready jobs. */
  readonly payloadOf?: (pending: ReadonlySet<string | null>) => string
  /** Takes the channel and the encoded entries. The default is `NOTIFY`. */
  readonly statement?: Prepared
}

export class Notifier {
  private readonly queues = new Set<string | null>()
  private hasPendingCancel = false
  private sentAt = Number.NEGATIVE_INFINITY
  private requestedAt = Number.NEGATIVE_INFINITY
  private timer: TimerHandle = null
  private isScheduled = false
  private isSending = false
  /** Unlike `isSending`, this delays no other notification, because the insert in front may wait for a lock. */
  private isSendingEarly = false
  private isClosed = false
  private lastSend: Promise<void> | undefined

  constructor(private readonly options: NotifierOptions) {}

  /**
   * Announces that the queue may have ready jobs. null means any queue. An enqueue passes the monotonic time at which it
   * started.
   */
  notify(queue: string | null, enqueueStartedAt?: number): void {
    if (this.isClosed) return
    if (enqueueStartedAt !== undefined && enqueueStartedAt - this.requestedAt >= QUIET_MS) this.endInterval()
    this.requestedAt = this.options.clock.monotonic()
    this.queues.add(queue)
    this.scheduleSend()
  }

  /**
   * Notifies behind an insert that is in flight, but only after a quiet period, when `notify` would not wait either. If it
   * does, it returns a function to call in place of `notify` once that insert has stored the jobs.
   */
  notifyEarly(queue: string, sendBehind: SendBehind): (() => void) | undefined {
    const { channel, clock } = this.options
    const isBusy = this.isScheduled || this.isSending || this.isSendingEarly
    if (this.isClosed || isBusy || clock.monotonic() - this.requestedAt < QUIET_MS) return undefined
    this.isSendingEarly = true
    const sent = sendBehind(NOTIFY, [channel, payloadOf(new Set([queue]))]).finally(() => {
      this.isSendingEarly = false
    })
    return () => {
      this.requestedAt = clock.monotonic()
      this.sentAt = this.requestedAt
      void sent.then((hasSucceeded) => {
        if (!hasSucceeded) this.notify(queue)
      })
    }
  }

  /** Sends these entries in one notification. It does not wait for the interval, because peers act on it at once. */
  notifyTogether(entries: readonly string[]): void {
    if (this.isClosed) return
    for (const entry of entries) this.queues.add(entry)
    this.endInterval()
    this.scheduleSend()
  }

  /** Announces that a running job was asked to stop, or was cancelled by force. */
  notifyCancelled(): void {
    if (this.isClosed) return
    this.hasPendingCancel = true
    this.scheduleSend()
  }

  /** Sends the pending notifications without waiting for the interval. Resolves once the server has answered them. */
  async flush(): Promise<void> {
    while (!this.isClosed && (this.isScheduled || this.isSending)) {
      this.endInterval()
      this.scheduleSend()
      await this.lastSend
    }
  }

  close(): void {
    this.isClosed = true
    this.hasPendingCancel = false
    this.queues.clear()
    this.options.timers.clear(this.timer)
  }

  private endInterval(): void {
    this.sentAt = Number.NEGATIVE_INFINITY
    this.isScheduled = false
    this.options.timers.clear(this.timer)
  }

  /**
   * Sends now, or when the interval has passed. Only one notification is in flight, so a slow server gets no extra
   * load.
   */
  private scheduleSend(): void {
    if (this.isScheduled || this.isSending) return
    if (this.queues.size === 0 && !this.hasPendingCancel) return
    const { clock, timers } = this.options
    const waitMs = this.sentAt + SEND_INTERVAL_MS - clock.monotonic()
    if (waitMs <= 0) {
      this.send()
      return
    }
    this.isScheduled = true
    this.timer = timers.set(() => {
      this.isScheduled = false
      this.send()
    }, waitMs)
  }

  private send(): void {
    const { db, channel, clock } = this.options
    const payload = this.hasPendingCancel ? CANCELLED : (this.options.payloadOf ?? payloadOf)(this.queues)
    if (this.hasPendingCancel) this.hasPendingCancel = false
    else this.queues.clear()
    this.sentAt = clock.monotonic()
    this.isSending = true
    // Errors are ignored, because idle workers find the jobs by polling.
    const sent = db.query(this.options.statement ?? NOTIFY, [channel, payload]).catch(() => {})
    this.lastSend = sent.then(() => {
      this.isSending = false
      if (!this.isClosed) this.scheduleSend()
    })
  }
}
