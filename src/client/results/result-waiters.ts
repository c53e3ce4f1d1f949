/**
 * Serves all pending `result()` calls of a client through shared polls. However many calls are waiting, at most one
 * poll is in flight, and polls start at least `POLL_GAP_MS` apart. A job is read immediately when it finishes in this
 * process or the store sends a notification. Polling with backoff is the fallback.
 */
import { resultWaits } from '../../actors/attempt/result-waits.ts'
import { closedError } from '../../actors/kernel/store-call.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { type Failure, isTerminal, type JobId, type JobState } from '../../core/job.ts'
import type { Engine } from '../../worker/engine.ts'
import { ResultHints } from './result-hints.ts'
import { notFound, outputOrThrow, resultLost, resultTimedOut } from './result-outcome.ts'

const BACKOFF_FIRST_MS = 20
const BACKOFF_MAX_MS = 1_000
const BACKOFF_FACTOR = 1.5
/** A waiter joins a poll early if at most this fraction of its interval remains. */
const EARLY_POLL_FRACTION = 0.3
const POLL_GAP_MS = 20
const POLL_BATCH_MAX = 1_000
/** Maximum number of jobs per read that includes outputs, which can be large. */
const FETCH_BATCH_MAX = 50
/**
 * States in which a timeout error includes the job's last failure. Queued jobs can be numerous, so they are not read
 * for it.
 */
const MAY_HAVE_FAILED: ReadonlySet<JobState> = new Set(['running', 'retry_wait'])
/** Time limit for the final poll after a waiter's timeout has passed. */
const LAST_POLL_MS = 1_000

export interface Wait {
  readonly id: JobId
  readonly timeoutMs: number
  /** True if the job may be in a transaction that has not committed yet. */
  readonly mayAppear: boolean
  /** True if the job is known to have existed. If it is missing later, it has finished. */
  readonly wasSeen: boolean
}

interface Waiter {
  readonly wait: Wait
  /** This and `pollAt` are monotonic times. */
  readonly timeoutAt: number
  wasSeen: boolean
  /** The state from the last poll. */
  state: JobState | null
  backoffMs: number
  /** Infinity while the job is being fetched. */
  pollAt: number
  /** The waiter gets one more poll before it is rejected. */
  hasTimedOut: boolean
  readonly resolve: (output: unknown) => void
  readonly reject: (error: HoldfastError) => void
}

export interface ResultWaitersOptions extends Pick<Engine, 'backend' | 'clock' | 'timers'> {
  readonly namespace: string
}

export class ResultWaiters {
  private readonly waiters = new Map<JobId, Set<Waiter>>()
  private readonly idsToFetch = new Set<JobId>()
  private readonly hints: ResultHints
  private timer: TimerHandle = null
  private timerAt = Number.POSITIVE_INFINITY
  private polledAt = Number.NEGATIVE_INFINITY
  private isPolling = false
  private isFetching = false
  private isClosed = false

  constructor(private readonly options: ResultWaitersOptions) {
    const { clock } = options
    this.hints = new ResultHints({
      backend: options.backend.backend,
      clock,
      onHint: (queue, wakeAt) => this.pollEarly(`${queue}/`, wakeAt),
    })
  }

  /** Resolves with the job's output. Rejects as documented for `JobHandle.result`. */
  wait(wait: Wait): Promise<unknown> {
    if (this.isClosed) return Promise.reject(closedError())
    const output = new Promise((resolve, reject) => {
      const now = this.options.clock.monotonic()
      const { wasSeen, timeoutMs } = wait
      const times = { timeoutAt: now + timeoutMs, backoffMs: BACKOFF_FIRST_MS / BACKOFF_FACTOR, pollAt: now }
      this.add({ wait, wasSeen, state: null, hasTimedOut: false, ...times, resolve, reject })
      this.wakeBy(now)
    })
    return resultWaits(this.options.timers).track(wait.id, output)
  }

  /** Called when a job has finished, to read its result immediately. */
  notify(id: JobId): void {
    // A lookup flattens and hashes the id string even if the map is empty.
    if (this.waiters.size === 0) return
    const waiters = this.waiters.get(id)
    if (waiters === undefined) return
    // A job that finished did exist, even if it was not retained.
    for (const waiter of waiters) waiter.wasSeen = true
    this.fetch(id)
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
    for (const waiter of this.allWaiters()) waiter.reject(closedError())
    this.waiters.clear()
    this.idsToFetch.clear()
    this.hints.close()
  }

  private add(waiter: Waiter): void {
    const { id } = waiter.wait
    this.waiters.set(id, (this.waiters.get(id) ?? new Set<Waiter>()).add(waiter))
    this.hints.add(id)
  }

  private remove(waiter: Waiter): void {
    const { id } = waiter.wait
    const waiters = this.waiters.get(id)
    waiters?.delete(waiter)
    if (waiters?.size === 0) this.waiters.delete(id)
    this.hints.remove(id)
  }

  private pollEarly(prefix: string, wakeAt: number): void {
    for (const waiter of this.allWaiters()) {
      const isBeingFetched = waiter.pollAt === Number.POSITIVE_INFINITY
      if (!isBeingFetched && waiter.wait.id.startsWith(prefix)) waiter.pollAt = Math.min(waiter.pollAt, wakeAt)
    }
    this.wakeBy(wakeAt)
  }

  private *allWaiters(): Generator<Waiter> {
    for (const waiters of this.waiters.values()) yield* waiters
  }

  /** Sets the timer for the next poll or the next timeout, whichever is first. */
  private resetTimer(): void {
    const { timers } = this.options
    let wakeAt = Number.POSITIVE_INFINITY
    for (const { pollAt, timeoutAt, hasTimedOut } of this.allWaiters()) {
      const isInFlight = this.isPolling || pollAt === Number.POSITIVE_INFINITY
      if (!isInFlight) wakeAt = Math.min(wakeAt, pollAt)
      wakeAt = Math.min(wakeAt, hasTimedOut ? timeoutAt + LAST_POLL_MS : timeoutAt)
    }
    timers.clear(this.timer)
    this.timerAt = Number.POSITIVE_INFINITY
    if (wakeAt < Number.POSITIVE_INFINITY) this.wakeBy(wakeAt)
  }

  /** Sets the timer, unless it is already set for an earlier time. */
  private wakeBy(time: number): void {
    const { clock, timers } = this.options
    const wakeAt = Math.max(time, this.polledAt + POLL_GAP_MS)
    if (wakeAt >= this.timerAt) return
    timers.clear(this.timer)
    this.timerAt = wakeAt
    this.timer = timers.set(
      () => {
        this.timerAt = Number.POSITIVE_INFINITY
        this.tick()
      },
      Math.max(0, wakeAt - clock.monotonic()),
    )
  }

  private tick(): void {
    const now = this.options.clock.monotonic()
    for (const waiter of this.allWaiters()) {
      if (waiter.hasTimedOut && waiter.timeoutAt + LAST_POLL_MS <= now) this.rejectTimedOut(waiter)
      else if (!waiter.hasTimedOut && waiter.timeoutAt <= now) {
        waiter.hasTimedOut = true
        waiter.pollAt = now
      }
    }
    if (!this.isPolling) this.poll(now)
    this.resetTimer()
  }

  private poll(now: number): void {
    const ids: JobId[] = []
    for (const [id, waiters] of this.waiters) {
      if (ids.length >= POLL_BATCH_MAX) break
      if ([...waiters].some(({ pollAt, backoffMs }) => pollAt - backoffMs * EARLY_POLL_FRACTION <= now)) ids.push(id)
    }
    if (ids.length === 0) return
    this.isPolling = true
    this.polledAt = now
    const onDone = (): void => {
      this.isPolling = false
      this.resetTimer()
    }
    this.options.backend.ask('job.states', { ids }).then(
      ({ states }) => {
        for (const [index, id] of ids.entries()) this.onPolled(id, states[index] ?? null)
        onDone()
      },
      (error: HoldfastError) => {
        this.onReadFailed(ids, error)
        onDone()
      },
    )
  }

  private onPolled(id: JobId, state: JobState | null): void {
    const waiters = this.waiters.get(id) ?? new Set()
    const hasFinished = state !== null && isTerminal(state)
    if (hasFinished) this.hints.resetBackoff(id)
    const needsFailure =
      state !== null && MAY_HAVE_FAILED.has(state) && [...waiters].some(({ hasTimedOut }) => hasTimedOut)
    if (hasFinished || needsFailure) this.fetch(id)
    else for (const waiter of waiters) this.keepWaiting(waiter, state)
  }

  /** Handles a job that is unfinished or missing. */
  private keepWaiting(waiter: Waiter, state: JobState | null, lastFailure: Failure | null = null): void {
    const { id, mayAppear } = waiter.wait
    if (state === null && waiter.wasSeen) this.rejectWaiter(waiter, resultLost(id))
    else if (state === null && !mayAppear) this.rejectWaiter(waiter, notFound(id, this.options.namespace))
    else {
      waiter.wasSeen ||= state !== null
      waiter.state = state
      if (waiter.hasTimedOut) this.rejectTimedOut(waiter, lastFailure)
      else this.backOff(waiter)
    }
  }

  private backOff(waiter: Waiter): void {
    waiter.backoffMs = Math.min(BACKOFF_MAX_MS, waiter.backoffMs * BACKOFF_FACTOR)
    waiter.pollAt = this.options.clock.monotonic() + waiter.backoffMs
  }

  private rejectTimedOut(waiter: Waiter, lastFailure: Failure | null = null): void {
    this.rejectWaiter(waiter, resultTimedOut(waiter.wait, waiter.state, lastFailure))
  }

  private rejectWaiter(waiter: Waiter, error: HoldfastError): void {
    this.remove(waiter)
    waiter.reject(error)
  }

  /** After a retryable error, such as an outage, waiters keep polling until their timeout. */
  private onReadFailed(ids: readonly JobId[], error: HoldfastError): void {
    for (const waiter of ids.flatMap((id) => [...(this.waiters.get(id) ?? [])])) {
      if (!error.retryable) this.rejectWaiter(waiter, error)
      else if (waiter.hasTimedOut) this.rejectTimedOut(waiter)
      else this.backOff(waiter)
    }
  }

  /** Reads a finished job. Jobs that finish in the same tick share one read. */
  private fetch(id: JobId): void {
    for (const waiter of this.waiters.get(id) ?? []) waiter.pollAt = Number.POSITIVE_INFINITY
    this.idsToFetch.add(id)
    if (this.isFetching) return
    this.isFetching = true
    this.options.timers.defer(() => this.fetchNext())
  }

  private fetchNext(): void {
    const ids = [...this.idsToFetch].slice(0, FETCH_BATCH_MAX)
    for (const id of ids) this.idsToFetch.delete(id)
    this.isFetching = ids.length > 0
    if (ids.length === 0) {
      if (!this.isClosed) this.resetTimer()
      return
    }
    this.options.backend.ask('job.get', { ids }).then(
      ({ jobs }) => {
        for (const [index, id] of ids.entries()) this.onFetched(id, jobs[index] ?? null)
        this.fetchNext()
      },
      (error: HoldfastError) => {
        this.onReadFailed(ids, error)
        this.fetchNext()
      },
    )
  }

  private onFetched(id: JobId, job: StoredJob | null): void {
    for (const waiter of this.waiters.get(id) ?? []) {
      if (job === null || !isTerminal(job.state)) {
        this.keepWaiting(waiter, job?.state ?? null, job?.lastFailure)
        continue
      }
      this.remove(waiter)
      try {
        waiter.resolve(outputOrThrow(job))
      } catch (error) {
        waiter.reject(error as HoldfastError)
      }
    }
  }
}
