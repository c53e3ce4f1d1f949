/**
 * Manages the lease thread of a Redis or PostgreSQL backend from the main thread. The thread renews leases over its own
 * connection and does not keep the process alive. While no thread is ready, only the main thread renews.
 *
 * States:
 * - not started: no worker has registered a lease table yet.
 * - starting, then ready: the thread is running. It is not ready while its connection is down.
 * - backing off: the thread exited, and a timer will start a new one.
 * - given up: Node or the store refused the thread, or it exited too often.
 * - closed: the backend was closed.
 */

import { type Clock, sharedMonotonic, type TimerHandle, type Timers } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'
import type { Random } from '../../core/random.ts'
import type { Warn } from '../../core/telemetry.ts'
import { isError } from '../../core/values/type-checks.ts'
import { type StoreThread, startStoreThread } from '../../worker-file.ts'
import type { LeaseTracking } from '../backend.ts'
import { CONNECT_LIMIT_MAX_MS } from '../shared/connect-limit.ts'
import { type ReadLogin, readInTime } from '../shared/login.ts'
import type { LeaseTerms } from './lease-policy.ts'
import { LeaseTables } from './lease-tables.ts'
import type { FromLeaseThread, LeaseConnection, LeaseThreadData, ToLeaseThread } from './lease-thread-messages.ts'

const BACK_OFF_BASE_MS = 100
const BACK_OFF_MAX_MS = 10_000
/** Give up after this many consecutive threads have exited before they were ready. */
const FAILED_STARTS_MAX = 5
/** How long `close` waits for the thread to close its connection before terminating it. */
const CLOSE_WAIT_MS = 500
/** How long `close` waits in total. A stopped thread exits only after libuv's pool has run the thread's tasks. */
const EXIT_WAIT_MS = 3_000

export interface LeaseThreadOptions {
  /** The connection settings of the store. */
  readonly place: LeaseConnection
  readonly clock: Pick<Clock, 'monotonic'>
  readonly timers: Timers
  readonly random: Random
  readonly warn: Warn
  /** Provides credentials that can change, in place of the fixed ones in `place`. */
  readonly login?: ReadLogin | undefined
}

export class LeaseThread {
  private readonly tables: LeaseTables
  private thread: StoreThread | null = null
  private isReady = false
  private isAbandoned = false
  private isClosed = false
  private isReadingLogin = false
  private hasWarnedOfLogin = false
  private failures = 0
  private timer: TimerHandle = null

  constructor(private readonly options: LeaseThreadOptions) {
    this.tables = new LeaseTables({
      post: (message) => this.post(message),
      isReady: () => this.isReady,
    })
  }

  /** Registers a worker's lease table, and starts the thread if necessary. */
  keep(terms: LeaseTerms, scope?: number): LeaseTracking {
    const tracking = this.tables.open(terms, scope)
    this.start()
    return tracking
  }

  /** Asks the thread to close its connection, and waits for it to exit. */
  async close(): Promise<void> {
    this.isClosed = true
    this.options.timers.clear(this.timer)
    const { thread } = this
    if (thread === null) return
    const { timers } = this.options
    const waits = [timers.set(thread.terminateIfSafe, CLOSE_WAIT_MS)]
    await new Promise<void>((resolve) => {
      thread.worker.once('exit', () => resolve())
      waits.push(timers.set(resolve, EXIT_WAIT_MS))
      this.post({ kind: 'close' })
    })
    for (const wait of waits) timers.clear(wait)
  }

  private post(message: ToLeaseThread): void {
    this.thread?.worker.postMessage(message)
  }

  private start(): void {
    if (this.thread !== null || this.isAbandoned || this.isClosed || this.timer !== null) return
    const { place, clock, login } = this.options
    const workerData: LeaseThreadData = {
      place,
      originMs: sharedMonotonic() - clock.monotonic(),
      tables: this.tables.list(),
      requestsLogin: login !== undefined,
    }
    const thread = this.startThread(workerData, (error) => onEnd(error))
    if (thread === null) return
    const { worker } = thread
    worker.unref()
    this.thread = thread
    // An error ends the thread, but a full libuv pool can delay its exit event for minutes.
    const onEnd = (cause: unknown): void => {
      if (this.thread === thread) this.handleExit(cause)
    }
    worker.on('message', (message: FromLeaseThread) => {
      if (this.thread !== thread) return
      if (message.kind === 'ready') this.becomeReady()
      else if (message.kind === 'login') void this.sendLogin()
      else if (message.kind === 'down') this.isReady = false
      else if (message.kind === 'denied') this.warnOfLogin(message.message)
      else if (message.kind === 'refused') this.giveUp(message.message)
    })
    // The first job may block the event loop before the thread asks.
    void this.sendLogin(true)
    worker.once('exit', () => onEnd(null))
  }

  /** Gives up and returns null if Node's permission model forbids threads. The main thread still renews leases. */
  private startThread(data: LeaseThreadData, onError: (error: Error) => void): StoreThread | null {
    try {
      return startStoreThread('lease-keeper', data, onError)
    } catch (error) {
      if (!isError(error) || !('code' in error) || error.code !== 'ERR_ACCESS_DENIED') throw error
      this.giveUp("Node's permission model forbids threads; start Node with --allow-worker")
      return null
    }
  }

  /** Sends nothing if the credentials cannot be read. The thread asks again later. */
  private async sendLogin(isEarly = false): Promise<void> {
    const { login, timers } = this.options
    if (login === undefined || this.isReadingLogin) return
    this.isReadingLogin = true
    // A token function that hangs must not keep the process alive.
    const background: Timers = { ...timers, set: (callback, delayMs) => timers.set(callback, delayMs, true) }
    try {
      this.post({ kind: 'login', login: await readInTime(() => login(isEarly), CONNECT_LIMIT_MAX_MS, background) })
    } catch (error) {
      this.warnOfLogin(toFailure(error).message)
    } finally {
      this.isReadingLogin = false
    }
  }

  /** Warns once until the thread has connected again. */
  private warnOfLogin(problem: string): void {
    if (this.hasWarnedOfLogin || this.isClosed) return
    this.hasWarnedOfLogin = true
    const message = `the lease thread cannot log in, and keeps trying: ${problem}`
    this.options.warn({ code: 'LEASE_KEEPER', err: problem }, message)
  }

  private becomeReady(): void {
    if (!this.isReady) this.hasWarnedOfLogin = false
    this.isReady = true
    this.failures = 0
  }

  private giveUp(problem: string): void {
    if (this.isAbandoned) return
    this.isAbandoned = true
    const fields = { code: 'LEASE_KEEPER', err: problem } as const
    this.options.warn(fields, 'the lease thread cannot run; leases are not renewed while the event loop is blocked')
  }

  private handleExit(cause: unknown): void {
    this.thread = null
    this.isReady = false
    if (this.isClosed || this.isAbandoned) return
    const { timers, random, warn } = this.options
    this.failures += 1
    const problem = isError(cause) ? cause.message : 'the thread exited without an error'
    if (this.failures > FAILED_STARTS_MAX) {
      this.giveUp(problem)
      return
    }
    warn({ code: 'LEASE_KEEPER', err: problem }, 'the lease thread exited and will be restarted')
    const waitMs = random.next() * Math.min(BACK_OFF_MAX_MS, BACK_OFF_BASE_MS * 2 ** this.failures)
    this.timer = timers.set(
      () => {
        this.timer = null
        if (this.tables.size > 0) this.start()
      },
      waitMs,
      true,
    )
  }
}

/**
 * Creates the lease thread's manager. If `place` is instead the name of an option that cannot be cloned to a thread,
 * such as a function, it warns and returns null.
 */
export function openLeaseThread(
  place: LeaseConnection | string,
  options: Omit<LeaseThreadOptions, 'place'>,
): LeaseThread | null {
  if (typeof place !== 'string') return new LeaseThread({ ...options, place: structuredClone(place) })
  options.warn(
    { code: 'LEASE_KEEPER' },
    `the option '${place}' of the client or pool cannot be cloned to the lease thread, so leases are not renewed while the event loop is blocked; remove the option, or connect with a URL`,
  )
  return null
}
