/**
 * Makes calls to a store with a deadline, and retries them with full-jitter backoff while the store is unavailable. A
 * call with an unknown outcome is resent with the same ids and tokens, so a retry cannot apply it twice.
 */

import { type Backend, type FailedCallOutcome, isLockError } from '../../backends/backend.ts'
import type { FinishedParent, MessageType, Reply, Request, WithFinishedParents } from '../../backends/protocol/index.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import { InFlightSet, type Member } from '../../core/in-flight-set.ts'
import type { TimeAndRandom } from '../../core/random.ts'
import { Deadlines } from '../../core/time/deadlines.ts'
import type { SlowLink } from '../../core/time/slow-link.ts'

const BACKOFF_BASE_MS = 20
const BACKOFF_CAP_MS = 1_000
/** The next wait for a lock is assumed to take as long as the previous wait, plus this margin. */
const LOCK_SLACK_MS = 250

export interface StoreCallOptions extends TimeAndRandom {
  readonly backend: Backend
  /** The time limit for one try. */
  readonly callDeadlineMs: number
  readonly slowLink?: SlowLink | undefined
  /** Called with the finished parent jobs that a reply reports. */
  readonly onFinishedParents?: (parents: readonly FinishedParent[]) => void
}

/** A call in flight, or the backoff before its next try. */
interface PendingCall extends Member {
  readonly end: () => void
}

/** Returns the request to send for the next try. It can mark a resend, or withdraw a part that is no longer wanted. */
export type Revise<Q> = (request: Q, mayBeDone: boolean) => Q

/** The recent results of calls to the store, for `health()`. */
export interface StoreContact {
  readonly lastOkAt: number | null
  readonly failuresInARow: number
  readonly lastError: HoldfastError | null
}

/** A write that failed because the store was full, read-only or moved. */
export interface RejectedWrite {
  readonly error: HoldfastError
  readonly agoMs: number
}

interface NextTry {
  readonly sentAt: number
  readonly remainingMs: number
  readonly isFirstTry: boolean
}

/** The last STORE_BUSY failure, and how long the store waited for the lock before it failed. */
interface LockFailure {
  readonly at: number
  readonly tookMs: number
  readonly error: HoldfastError
}

/**
 * Calls that add data fail at once on a full store, so that the application can react. Other calls are retried, because
 * finishing jobs frees space. The signal of a large event fails too, because it would hold up all other triggers.
 */
const failsFast = (type: MessageType, { code, details }: HoldfastError): boolean =>
  code === 'STORE_FULL' &&
  ((type === 'job.signal' && details.reserve === 'used') ||
    type === 'job.enqueue' ||
    type === 'queue.policy' ||
    type === 'key.change')

/** These calls keep their deadline on a slow link, because the application decides whether to repeat them. */
const STRICT_DEADLINE: readonly MessageType[] = [
  'job.enqueue',
  'job.edit',
  'job.signal',
  'stream.publish',
  'store.health',
]

export class StoreCaller {
  readonly outages = new OutageTracker()
  private readonly contacts = new Map<MessageType, StoreContact>()
  private readonly lockFailures = new Map<MessageType, LockFailure>()
  private readonly pending = new InFlightSet<PendingCall>()
  private readonly deadlines: Deadlines
  private heartbeatsUnreachableSince: number | null = null
  private rejected: { readonly type: MessageType; readonly error: HoldfastError; readonly at: number } | null = null
  private isClosed = false

  constructor(private readonly options: StoreCallOptions) {
    this.deadlines = new Deadlines(options.clock, options.timers)
  }

  contact(type: MessageType): StoreContact {
    return this.contacts.get(type) ?? { lastOkAt: null, failuresInARow: 0, lastError: null }
  }

  rejectedWrite(): RejectedWrite | null {
    return this.rejected && { error: this.rejected.error, agoMs: this.options.clock.monotonic() - this.rejected.at }
  }

  /** Makes every later call and retry fail with CLOSED. */
  close(): void {
    this.isClosed = true
  }

  /** Rejects the calls in flight, whose outcome stays unknown. Used after the backend has closed and cannot reply. */
  abandon(): void {
    this.close()
    this.deadlines.clear()
    for (const call of this.pending.list()) call.end()
  }

  /**
   * Sends a request and retries it for up to `timeLimitMs`. Before each try, `revise` returns the request to send. Its
   * `mayBeDone` argument is true if an earlier try has an unknown outcome.
   */
  async call<T extends MessageType>(
    type: T,
    request: Request<T>,
    timeLimitMs: number,
    revise: Revise<Request<T>> = (unchanged) => unchanged,
  ): Promise<Reply<T>> {
    const { clock, random } = this.options
    const startedAt = clock.monotonic()
    let mayBeDone = false
    for (let failures = 0; ; failures += 1) {
      if (this.isClosed) throw closedError()
      const sentAt = clock.monotonic()
      const remainingMs = Math.max(1, startedAt + timeLimitMs - sentAt)
      const lockError = this.blockingLockError(type, { sentAt, remainingMs, isFirstTry: failures === 0 })
      if (lockError !== null) throw mayBeDone ? withUnknownOutcome(lockError) : lockError
      try {
        const timeoutMs = Math.min(this.options.callDeadlineMs, remainingMs)
        const reply = await this.tryOnce(type, revise(request, mayBeDone), timeoutMs)
        this.recordContact(type, request, { lastOkAt: clock.now(), failuresInARow: 0, lastError: null })
        this.trackHeartbeatServer(type, null)
        if (this.lockFailures.size > 0) this.lockFailures.delete(type)
        // Other calls, such as a claim that finds no job, can succeed without writing.
        if (type === 'job.enqueue' && this.rejected?.type === type) this.rejected = null
        const { finishedParents } = reply as WithFinishedParents
        if (finishedParents !== undefined) this.options.onFinishedParents?.(finishedParents)
        return reply
      } catch (thrown) {
        const error = toStoreError(thrown)
        if (error.retryable) this.trackHeartbeatServer(type, sentAt)
        if (error.code === 'STORE_FULL' || error.code === 'STORE_READONLY' || error.code === 'STORE_MOVED')
          this.rejected = { type, error, at: clock.monotonic() }
        // The caller regroups the request. An enqueue that may have been applied must be resent as it is.
        const canRegroup = type !== 'job.enqueue' || (!mayBeDone && callOutcome(error) === 'notDone')
        if (request.lockWaitMs !== undefined && isLockError(error) && canRegroup) throw error
        if (error.code === 'STORE_BUSY')
          this.lockFailures.set(type, { at: sentAt, tookMs: clock.monotonic() - sentAt, error })
        this.recordContact(type, request, { ...this.contact(type), failuresInARow: failures + 1, lastError: error })
        const waitMs = random.next() * Math.min(BACKOFF_CAP_MS, BACKOFF_BASE_MS * 2 ** failures)
        const isOutOfTime = clock.monotonic() - startedAt + waitMs >= timeLimitMs
        mayBeDone ||= callOutcome(error) === 'unknown'
        // @guard store-call-reports-unknown-outcome
        if (!error.retryable || isOutOfTime || failsFast(type, error))
          throw mayBeDone ? withUnknownOutcome(error) : error
        await this.backOff(waitMs)
      }
    }
  }

  /**
   * Decides whether to skip a try because the store was recently locked. Returns the last STORE_BUSY error to skip it,
   * or null to send it. A try is skipped if its deadline is shorter than the expected wait for the lock, because a
   * timeout during that wait would leave its outcome unknown.
   *
   * The first try of a call is sent anyway if the error is old, or if no try could ever wait long enough. Otherwise,
   * calls with short deadlines would never discover that the lock is free again.
   */
  private blockingLockError(type: MessageType, { sentAt, remainingMs, isFirstTry }: NextTry): HoldfastError | null {
    const lockFailure = this.lockFailures.get(type)
    if (lockFailure === undefined) return null
    const neededMs = lockFailure.tookMs + LOCK_SLACK_MS
    if (remainingMs >= neededMs) return null
    const isOld = sentAt - lockFailure.at > 2 * neededMs
    return isFirstTry && (isOld || neededMs > this.options.callDeadlineMs) ? null : lockFailure.error
  }

  /**
   * On a sharded store, other calls are answered while the server with the heartbeats is down. That time is still an
   * outage for the crash detector. `failedAt` is null for a call that succeeded.
   */
  private trackHeartbeatServer(type: MessageType, failedAt: number | null): void {
    const { backend, clock } = this.options
    if (backend.limits.isSharded !== true || (type !== 'worker.heartbeat' && type !== 'lease.reap')) return
    const since = this.heartbeatsUnreachableSince
    this.heartbeatsUnreachableSince = failedAt === null ? null : (since ?? failedAt)
    if (failedAt === null && since !== null) this.outages.add(since, clock.monotonic())
  }

  /** Ignores calls with only acks, because they do not show whether jobs can be claimed. */
  private recordContact(type: MessageType, request: object, contact: StoreContact): void {
    if ('claims' in request && Array.isArray(request.claims) && request.claims.length === 0) return
    this.contacts.set(type, contact)
  }

  private tryOnce<T extends MessageType>(type: T, request: Request<T>, deadlineMs: number): Promise<Reply<T>> {
    const { backend, clock } = this.options
    return new Promise((resolve, reject) => {
      this.outages.asked(clock.monotonic())
      const pendingReply = backend.call(type, request)
      const pendingCall = { setIndex: -1, end: () => reject(closedError()) }
      const expire = (): void => {
        const extensionMs = STRICT_DEADLINE.includes(type) ? 0 : (this.options.slowLink?.remainingMs ?? 0)
        if (extensionMs > 0) {
          deadline = this.deadlines.add(extensionMs, expire)
          return
        }
        this.pending.delete(pendingCall)
        reject(replyTimeoutError(backend.name, type, deadlineMs))
      }
      let deadline = this.deadlines.add(deadlineMs, expire)
      this.pending.add(pendingCall)
      const cleanUp = (): void => {
        this.deadlines.delete(deadline)
        this.pending.delete(pendingCall)
      }
      pendingReply.then(
        (reply) => {
          cleanUp()
          this.outages.answered(clock.monotonic(), this.pending.size > 0)
          resolve(reply)
        },
        (error: unknown) => {
          cleanUp()
          // A non-retryable error or a locked row also shows that the store is responding.
          if (!toStoreError(error).retryable || (request.lockWaitMs !== undefined && isLockError(error)))
            this.outages.answered(clock.monotonic(), this.pending.size > 0)
          reject(error)
        },
      )
    })
  }

  private backOff(waitMs: number): Promise<void> {
    const { timers } = this.options
    return new Promise((resolve) => {
      const pendingCall = {
        setIndex: -1,
        end: (): void => {
          timers.clear(timer)
          this.pending.delete(pendingCall)
          resolve()
        },
      }
      const timer = timers.set(pendingCall.end, waitMs)
      this.pending.add(pendingCall)
    })
  }
}

export function replyTimeoutError(name: string, type: MessageType, deadlineMs: number): HoldfastError {
  return new HoldfastError('STORE_TIMEOUT', `${name}: ${type} timed out after ${Math.round(deadlineMs)} ms`, {
    details: { outcome: 'unknown' satisfies FailedCallOutcome, message: type },
  })
}

/** The error for a request that timed out while it was queued behind unanswered calls. */
export function sendTimeoutError(name: string, type: MessageType, deadlineMs: number): HoldfastError {
  const message = `${name}: ${type} was not sent within ${deadlineMs} ms, because earlier calls are still waiting for the store`
  return new HoldfastError('STORE_TIMEOUT', message, {
    details: { outcome: 'notDone' satisfies FailedCallOutcome, message: type },
  })
}

export const closedError = (): HoldfastError => new HoldfastError('CLOSED', 'the client was closed')

/** Returns the outcome that an error reports. The outcome is unknown unless the backend has set one. */
function callOutcome(error: HoldfastError): FailedCallOutcome {
  const { outcome } = error.details
  return outcome === 'notDone' || outcome === 'refused' ? outcome : 'unknown'
}

/** Marks the outcome as unknown. The last try had no effect, but an earlier try may have been applied. */
function withUnknownOutcome(error: HoldfastError): HoldfastError {
  if (callOutcome(error) === 'unknown') return error
  return new HoldfastError(error.code, `${error.message}; an earlier try may have been applied`, {
    details: { ...error.details, outcome: 'unknown' satisfies FailedCallOutcome },
    cause: error,
  })
}

function toStoreError(thrown: unknown): HoldfastError {
  if (isHoldfastError(thrown)) return thrown
  return new HoldfastError('INTERNAL', 'the backend threw an unexpected error', { cause: thrown })
}

// Records the periods in which the store did not respond to this process. A period lasts from the first unanswered
// call until the next reply to any call. The crash detector uses these periods, so that it does not blame a worker for
// heartbeats missed during an outage. All times are monotonic.

interface Outage {
  readonly from: number
  readonly to: number
}

/** Shorter outages are ignored. They cannot cost a worker its lease, because the shortest lease is 100 ms. */
const OUTAGE_MIN_MS = 30
const OUTAGES_MAX = 20

export class OutageTracker {
  private readonly recentOutages: Outage[] = []
  private unansweredSince: number | null = null

  /** Records that a call was sent. */
  asked(now: number): void {
    this.unansweredSince ??= now
  }

  /** Records a reply. `isWaiting` means that other calls are still unanswered, which starts a new period. */
  answered(now: number, isWaiting: boolean): void {
    if (this.unansweredSince !== null) this.add(this.unansweredSince, now)
    this.unansweredSince = isWaiting ? now : null
  }

  /** Records a period without contact to the store, for example while this process was paused. */
  add(from: number, to: number): void {
    if (to - from < OUTAGE_MIN_MS) return
    this.recentOutages.push({ from, to })
    if (this.recentOutages.length > OUTAGES_MAX) this.recentOutages.shift()
  }

  /** Returns the full length in milliseconds of the longest outage that overlaps the given period. */
  longest(from: number, to: number): number {
    const overlapping = this.recentOutages.filter((outage) => outage.from < to && outage.to > from)
    return Math.max(0, ...overlapping.map((outage) => outage.to - outage.from))
  }
}
