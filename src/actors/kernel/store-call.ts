/**
 * One call to a store as the engine makes it: with its own deadline, repeated with full jitter while the store is away, and
 * only in ways that are safe. A call whose outcome is not known is sent again with the same ids and tokens, never as a new one.
 */
import type { Backend, FailedCallOutcome } from '../../backends/backend.ts'
import type { EndedParent, MessageType, Reply, Request, WithEndedParents } from '../../backends/protocol/index.ts'
import type { Clock, Timers } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import { InFlightSet, type Member } from '../../core/in-flight-set.ts'
import type { Random } from '../../core/random.ts'
import { Deadlines } from '../../core/time/deadlines.ts'
import { OutageTracker } from './outage-tracker.ts'

const BACKOFF_BASE_MS = 20
const BACKOFF_CAP_MS = 1_000
/** What a store that waits for a lock may take longer than the time before. */
const LOCK_SLACK_MS = 250

export interface StoreCallOptions {
  readonly backend: Backend
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
  /** How long one try may take. */
  readonly callDeadlineMs: number
  /** Told of ended parents that a reply names. */
  readonly onEndedParents?: (parents: readonly EndedParent[]) => void
}

/** A call, or the pause before its next try. */
interface UnderWay extends Member {
  readonly end: () => void
}

/** What is sent in place of a request whose outcome may be unknown, or that is not wanted any more as it was. */
export type Revise<Q> = (request: Q, mayBeDone: boolean) => Q

/** What the caller's side knows of the store, for `health()`. */
export interface StoreContact {
  readonly lastOkAt: number | null
  readonly failuresInARow: number
  readonly lastError: HoldfastError | null
}

/** A lock that somebody else held when the store last wanted it, and how long it waited before it said so. */
interface Locked {
  readonly at: number
  readonly tookMs: number
  readonly error: HoldfastError
}

/** Whoever brings more to a store without room must hear of it, and can bring it again; what ends jobs makes room, so it waits for some. */
const isToldAtOnce = (type: MessageType, { code }: HoldfastError): boolean =>
  code === 'STORE_FULL' && (type === 'job.enqueue' || type === 'queue.policy')

export class StoreCaller {
  readonly silence = new OutageTracker()
  private readonly options: StoreCallOptions
  private readonly contacts = new Map<MessageType, StoreContact>()
  private readonly locked = new Map<MessageType, Locked>()
  private readonly pending = new InFlightSet<UnderWay>()
  private readonly deadlines: Deadlines
  private isClosed = false

  constructor(options: StoreCallOptions) {
    this.options = options
    this.deadlines = new Deadlines(options.clock, options.timers)
  }

  contact(type: MessageType): StoreContact {
    return this.contacts.get(type) ?? { lastOkAt: null, failuresInARow: 0, lastError: null }
  }

  /** From now on every call, also one that waits to be repeated, fails with CLOSED. */
  close(): void {
    this.isClosed = true
  }

  /** Ends what is still under way, outcome unknown: nobody is left who could answer. */
  abandon(): void {
    this.close()
    this.deadlines.clear()
    for (const call of this.pending.list()) call.end()
  }

  /**
   * Repeats until `budgetMs` is used up. `revise` is asked before each try what to send; `mayBeDone`: the outcome of one before is not
   * known.
   */
  async call<T extends MessageType>(
    type: T,
    request: Request<T>,
    budgetMs: number,
    revise: Revise<Request<T>> = (same) => same,
  ): Promise<Reply<T>> {
    const { clock, random } = this.options
    const startedAt = clock.monotonic()
    let mayBeDone = false
    for (let failures = 0; ; failures += 1) {
      if (this.isClosed) throw closed()
      const sentAt = clock.monotonic()
      const leftMs = Math.max(1, startedAt + budgetMs - sentAt)
      const locked = this.lockInWayOf(type, { sentAt, leftMs, isFirst: failures === 0 })
      if (locked !== null) throw mayBeDone ? asUnknown(locked) : locked
      try {
        const reply = await this.once(type, revise(request, mayBeDone), Math.min(this.options.callDeadlineMs, leftMs))
        this.note(type, request, { lastOkAt: clock.now(), failuresInARow: 0, lastError: null })
        if (this.locked.size > 0) this.locked.delete(type)
        const { endedParents } = reply as WithEndedParents
        if (endedParents !== undefined) this.options.onEndedParents?.(endedParents)
        return reply
      } catch (thrown) {
        const error = toStoreError(thrown)
        if (error.code === 'STORE_BUSY')
          this.locked.set(type, { at: sentAt, tookMs: clock.monotonic() - sentAt, error })
        this.note(type, request, { ...this.contact(type), failuresInARow: failures + 1, lastError: error })
        const waitMs = random.next() * Math.min(BACKOFF_CAP_MS, BACKOFF_BASE_MS * 2 ** Math.min(failures, 10))
        const isOver = clock.monotonic() - startedAt + waitMs >= budgetMs
        mayBeDone ||= callOutcome(error) === 'unknown'
        // @guard store-call-reports-unknown-outcome
        if (!error.retryable || isOver || isToldAtOnce(type, error)) throw mayBeDone ? asUnknown(error) : error
        await this.pause(waitMs)
      }
    }
  }

  /**
   * A try that is cut off while the store waits for a lock would leave open what became of it, so none is made for which too little time is left.
   * But nobody would hear that the lock is free if all calls had so little: then the first try of one goes out now and then.
   */
  private lockInWayOf(
    type: MessageType,
    { sentAt, leftMs, isFirst }: { readonly sentAt: number; readonly leftMs: number; readonly isFirst: boolean },
  ): HoldfastError | null {
    const locked = this.locked.get(type)
    if (locked === undefined) return null
    const neededMs = locked.tookMs + LOCK_SLACK_MS
    if (leftMs >= neededMs) return null
    const isOld = sentAt - locked.at > 2 * neededMs
    return isFirst && (isOld || neededMs > this.options.callDeadlineMs) ? null : locked.error
  }

  /** A turn that only settles says nothing of whether jobs can be claimed. */
  private note(type: MessageType, request: object, contact: StoreContact): void {
    if ('claims' in request && Array.isArray(request.claims) && request.claims.length === 0) return
    this.contacts.set(type, contact)
  }

  private once<T extends MessageType>(type: T, request: Request<T>, deadlineMs: number): Promise<Reply<T>> {
    const { backend, clock } = this.options
    return new Promise((resolve, reject) => {
      this.silence.asked(clock.monotonic())
      const work = backend.call(type, request)
      const underWay = { place: -1, end: () => reject(closed()) }
      const deadline = this.deadlines.add(deadlineMs, () => {
        this.pending.delete(underWay)
        reject(unanswered(backend.name, type, deadlineMs))
      })
      this.pending.add(underWay)
      const over = (): void => {
        this.deadlines.delete(deadline)
        this.pending.delete(underWay)
      }
      work.then(
        (reply) => {
          over()
          this.silence.answered(clock.monotonic(), this.pending.size > 0)
          resolve(reply)
        },
        (error: unknown) => {
          over()
          // A refusal for good is an answer too.
          if (!toStoreError(error).retryable) this.silence.answered(clock.monotonic(), this.pending.size > 0)
          reject(error)
        },
      )
    })
  }

  private pause(waitMs: number): Promise<void> {
    const { timers } = this.options
    return new Promise((resolve) => {
      const underWay = {
        place: -1,
        end: (): void => {
          timers.clear(timer)
          this.pending.delete(underWay)
          resolve()
        },
      }
      const timer = timers.set(underWay.end, waitMs)
      this.pending.add(underWay)
    })
  }
}

export function unanswered(name: string, type: MessageType, deadlineMs: number): HoldfastError {
  return new HoldfastError('STORE_TIMEOUT', `${name}: ${type} was not answered within ${Math.round(deadlineMs)} ms`, {
    details: { outcome: 'unknown' satisfies FailedCallOutcome, message: type },
  })
}

/** It waited behind calls that were not answered. */
export function unsent(name: string, type: MessageType, deadlineMs: number): HoldfastError {
  const message = `${name}: ${type} was not sent within ${deadlineMs} ms, since calls before it were not answered`
  return new HoldfastError('STORE_TIMEOUT', message, {
    details: { outcome: 'notDone' satisfies FailedCallOutcome, message: type },
  })
}

export const closed = (): HoldfastError => new HoldfastError('CLOSED', 'the client was closed')

/** What an error of a call says about its effect; unknown unless the store said more. */
function callOutcome(error: HoldfastError): FailedCallOutcome {
  const { outcome } = error.details
  return outcome === 'notDone' || outcome === 'refused' ? outcome : 'unknown'
}

/** The last try was not done, but one before it may have been: the call as a whole is unknown. */
function asUnknown(error: HoldfastError): HoldfastError {
  if (callOutcome(error) === 'unknown') return error
  return new HoldfastError(error.code, `${error.message}; an earlier try may have been done`, {
    details: { ...error.details, outcome: 'unknown' satisfies FailedCallOutcome },
    cause: error,
  })
}

function toStoreError(thrown: unknown): HoldfastError {
  if (isHoldfastError(thrown)) return thrown
  return new HoldfastError('INTERNAL', 'the store failed in a way it should have explained', { cause: thrown })
}
