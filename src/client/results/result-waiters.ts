/**
 * Serves all pending `result()` calls of a client through shared polls. However many calls are waiting, at most one
 * poll is in flight, and polls start at least `GAP_MS` apart. A job is read immediately when it finishes in this
 * process or the store sends a notification. Polling with backoff is the fallback.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { closedError } from '../../actors/kernel/store-call.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { type Failure, isTerminal, type JobId, type JobState } from '../../core/job.ts'
import { ResultHints } from './result-hints.ts'
import { notFound, outcomeOf, resultLost, resultTimedOut } from './result-outcome.ts'

const PAUSE_FIRST_MS = 20
const PAUSE_MAX_MS = 1_000
const PAUSE_GROWTH = 1.5
/** A waiter joins a poll early if at most this fraction of its interval remains. */
const EARLY = 0.3
const GAP_MS = 20
const STATES_MAX = 1_000
/** Maximum number of jobs per read that includes outputs, which can be large. */
const JOBS_MAX = 50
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
  readonly untilMs: number
  wasSeen: boolean
  state: JobState | null
  pauseMs: number
  dueAt: number
  isLate: boolean
  readonly resolve: (output: unknown) => void
  readonly reject: (error: HoldfastError) => void
}

export interface ResultWaitersOptions {
  readonly namespace: string
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
}

export class ResultWaiters {
  private readonly waiters = new Map<JobId, Set<Waiter>>()
  private readonly ended = new Set<JobId>()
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
      onHint: (queue, at) => this.hinted(`${queue}/`, at),
    })
  }

  /** Resolves with the job's output. Rejects as documented for `JobHandle.result`. */
  wait(wait: Wait): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) {
        reject(closedError())
        return
      }
      const now = this.options.clock.monotonic()
      const { wasSeen, timeoutMs } = wait
      const times = { untilMs: now + timeoutMs, pauseMs: PAUSE_FIRST_MS / PAUSE_GROWTH, dueAt: now }
      this.add({ wait, wasSeen, state: null, isLate: false, ...times, resolve, reject })
      this.armFor(now)
    })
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
    for (const waiters of this.waiters.values()) for (const waiter of waiters) waiter.reject(closedError())
    this.waiters.clear()
    this.ended.clear()
    this.hints.close()
  }

  private add(waiter: Waiter): void {
    const { id } = waiter.wait
    const waiters = this.waiters.get(id)
    if (waiters === undefined) this.waiters.set(id, new Set([waiter]))
    else waiters.add(waiter)
    this.hints.add(id)
  }

  private remove(waiter: Waiter): void {
    const { id } = waiter.wait
    const waiters = this.waiters.get(id)
    waiters?.delete(waiter)
    if (waiters?.size === 0) this.waiters.delete(id)
    this.hints.remove(id)
  }

  private hinted(prefix: string, at: number): void {
    for (const waiter of this.all()) {
      const isFetched = waiter.dueAt === Number.POSITIVE_INFINITY
      if (!isFetched && waiter.wait.id.startsWith(prefix)) waiter.dueAt = Math.min(waiter.dueAt, at)
    }
    this.armFor(at)
  }

  private *all(): Generator<Waiter> {
    for (const waiters of this.waiters.values()) yield* waiters
  }

  /** Sets the timer for the next poll or the next timeout, whichever is first. */
  private arm(): void {
    const { timers } = this.options
    let at = Number.POSITIVE_INFINITY
    for (const { dueAt, untilMs, isLate } of this.all()) {
      const isInFlight = this.isPolling || dueAt === Number.POSITIVE_INFINITY
      at = Math.min(at, isInFlight ? Number.POSITIVE_INFINITY : dueAt, isLate ? untilMs + LAST_POLL_MS : untilMs)
    }
    timers.clear(this.timer)
    this.timerAt = Number.POSITIVE_INFINITY
    if (at < Number.POSITIVE_INFINITY) this.armFor(at)
  }

  /** Sets the timer, unless it is already set for an earlier time. */
  private armFor(time: number): void {
    const { clock, timers } = this.options
    const at = Math.max(time, this.polledAt + GAP_MS)
    if (at >= this.timerAt) return
    timers.clear(this.timer)
    this.timerAt = at
    this.timer = timers.set(
      () => {
        this.timerAt = Number.POSITIVE_INFINITY
        this.tick()
      },
      Math.max(0, at - clock.monotonic()),
    )
  }

  private tick(): void {
    const now = this.options.clock.monotonic()
    for (const waiter of this.all()) {
      if (waiter.isLate && waiter.untilMs + LAST_POLL_MS <= now) this.giveUp(waiter)
      else if (!waiter.isLate && waiter.untilMs <= now) {
        waiter.isLate = true
        waiter.dueAt = now
      }
    }
    if (!this.isPolling) this.poll(now)
    this.arm()
  }

  private poll(now: number): void {
    const ids: JobId[] = []
    for (const [id, waiters] of this.waiters) {
      if (ids.length >= STATES_MAX) break
      if ([...waiters].some(({ dueAt, pauseMs }) => dueAt - pauseMs * EARLY <= now)) ids.push(id)
    }
    if (ids.length === 0) return
    this.isPolling = true
    this.polledAt = now
    const onDone = (): void => {
      this.isPolling = false
      this.arm()
    }
    this.options.backend.ask('job.states', { ids }).then(
      ({ states }) => {
        for (const [index, id] of ids.entries()) this.onPolled(id, states[index] ?? null)
        onDone()
      },
      (error: HoldfastError) => {
        this.failed(ids, error)
        onDone()
      },
    )
  }

  private onPolled(id: JobId, state: JobState | null): void {
    const waiters = this.waiters.get(id) ?? new Set()
    const hasFinished = state !== null && isTerminal(state)
    if (hasFinished) this.hints.ended(id)
    const needsFailure = state !== null && MAY_HAVE_FAILED.has(state) && [...waiters].some(({ isLate }) => isLate)
    if (hasFinished || needsFailure) this.fetch(id)
    else for (const waiter of waiters) this.keepWaiting(waiter, state)
  }

  /** Handles a job that is unfinished or missing. */
  private keepWaiting(waiter: Waiter, state: JobState | null, lastFailure: Failure | null = null): void {
    const { id, mayAppear } = waiter.wait
    if (state === null && waiter.wasSeen) this.end(waiter, resultLost(id))
    else if (state === null && !mayAppear) this.end(waiter, notFound(id, this.options.namespace))
    else {
      waiter.wasSeen ||= state !== null
      waiter.state = state
      if (waiter.isLate) this.giveUp(waiter, lastFailure)
      else this.backOff(waiter)
    }
  }

  private backOff(waiter: Waiter): void {
    waiter.pauseMs = Math.min(PAUSE_MAX_MS, waiter.pauseMs * PAUSE_GROWTH)
    waiter.dueAt = this.options.clock.monotonic() + waiter.pauseMs
  }

  private giveUp(waiter: Waiter, lastFailure: Failure | null = null): void {
    this.end(waiter, resultTimedOut(waiter.wait, waiter.state, lastFailure))
  }

  private end(waiter: Waiter, error: HoldfastError): void {
    this.remove(waiter)
    waiter.reject(error)
  }

  /** After a retryable error, such as an outage, waiters keep polling until their timeout. */
  private failed(ids: readonly JobId[], error: HoldfastError): void {
    for (const waiter of ids.flatMap((id) => [...(this.waiters.get(id) ?? [])])) {
      if (!error.retryable) this.end(waiter, error)
      else if (waiter.isLate) this.giveUp(waiter)
      else this.backOff(waiter)
    }
  }

  /** Reads a finished job. Jobs that finish in the same tick share one read. */
  private fetch(id: JobId): void {
    for (const waiter of this.waiters.get(id) ?? []) waiter.dueAt = Number.POSITIVE_INFINITY
    this.ended.add(id)
    if (this.isFetching) return
    this.isFetching = true
    this.options.timers.defer(() => this.fetchNext())
  }

  private fetchNext(): void {
    const ids = [...this.ended].slice(0, JOBS_MAX)
    for (const id of ids) this.ended.delete(id)
    this.isFetching = ids.length > 0
    if (ids.length === 0) {
      if (!this.isClosed) this.arm()
      return
    }
    this.options.backend.ask('job.get', { ids }).then(
      ({ jobs }) => {
        for (const [index, id] of ids.entries()) this.fetched(id, jobs[index] ?? null)
        this.fetchNext()
      },
      (error: HoldfastError) => {
        this.failed(ids, error)
        this.fetchNext()
      },
    )
  }

  private fetched(id: JobId, job: StoredJob | null): void {
    for (const waiter of this.waiters.get(id) ?? []) {
      if (job === null || !isTerminal(job.state)) {
        this.keepWaiting(waiter, job?.state ?? null, job?.lastFailure)
        continue
      }
      this.remove(waiter)
      try {
        waiter.resolve(outcomeOf(job))
      } catch (error) {
        waiter.reject(error as HoldfastError)
      }
    }
  }
}
