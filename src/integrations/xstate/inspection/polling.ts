/** Runs the polls of one inspection within the client's read budget, and delivers their results to its observer. */
import type { Inspect } from '../../../actors/attempt/lifecycle.ts'
import type { BackendActor } from '../../../actors/kernel/backend-actor.ts'
import { PacedReader } from '../../../actors/kernel/paced-reader.ts'
import type { Holdfast } from '../../../client/client.ts'
import { clientInternals } from '../../../client/client-internals.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { type HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { Unset } from '../../../core/options/unset.ts'
import { caughtCode } from '../../../core/telemetry.ts'
import type { DurableSubscription } from '../subscription.ts'
import type { Report } from './reported-actor.ts'

/** A long pause must not delay the exit of a process whose client has closed. */
const CLOSE_CHECK_MS = 1_000
/**
 * A store answers one read with several requests in a row, such as a search and then its rows. Their latency does not
 * load the store, and would use up the budget of a distant client.
 */
const ROUND_TRIPS = 3

/** An observer of inspection events, such as `inspector.inspect` of `@statelyai/inspect`. */
export interface JobInspector {
  /** Receives each inspection event. If it throws, the subscription ends. */
  readonly next?: Inspect | Unset
  /** Receives `JOB_NOT_FOUND`, an error of `next`, and the first error of a store outage. Default: logs a warning. */
  readonly error?: ((error: unknown) => void) | Unset
  /** Called once for each reason why jobs or steps are left out, as on a busy queue. Default: logs a warning. */
  readonly notice?: ((message: string) => void) | Unset
  /** Called when the job with `id` has finished or was removed. */
  readonly complete?: (() => void) | Unset
}

export interface InspectionHost {
  /** Charges each read to the client's read budget. */
  readonly reader: Pick<BackendActor, 'ask'> & { spend<T>(read: () => Promise<T>): Promise<T> }
  readonly report: Report
  /** Tells the user what the inspector leaves out. A repeated message is ignored. */
  readonly notify: (message: string) => void
}

/** An error as the result ends the inspection. After a rejection, the poll is repeated. */
export type Poll = () => Promise<'active' | 'ended' | HoldfastError>

export function startPolling(
  hf: Holdfast,
  observer: JobInspector,
  pollMs: number,
  createPoll: (host: InspectionHost) => Poll,
): DurableSubscription {
  const { backend, timers, warn } = clientInternals(hf).engine
  const paced = new PacedReader(backend)
  const reader: InspectionHost['reader'] = {
    spend: (read) => paced.spend(read, ROUND_TRIPS),
    ask: (type, request) => reader.spend(() => backend.ask(type, request)),
  }
  const notices = new Set<string>()
  let isActive = true
  let isFailing = false
  let lastDurationMs = 0
  let timer: TimerHandle | undefined

  const unsubscribe = (): void => {
    isActive = false
    if (timer !== undefined) timers.clear(timer)
  }
  const log = (error: unknown): void => {
    const failure = toFailure(error)
    warn({ code: caughtCode(failure), err: failure.message }, 'an inspection of jobs had an error')
  }
  const onError = observer.error?.bind(observer) ?? log
  const onNotice = observer.notice?.bind(observer) ?? ((text: string) => warn({ code: 'INSPECTION_INCOMPLETE' }, text))
  const deliver = (call: () => void): void => {
    try {
      if (isActive) call()
    } catch (error) {
      unsubscribe()
      onError(error)
    }
  }
  const read = createPoll({
    reader,
    report: (event) => deliver(() => observer.next?.(event)),
    notify: (message) => {
      if (!notices.has(message)) deliver(() => onNotice(message))
      notices.add(message)
    },
  })
  const onReadError = (error: unknown): 'failed' => {
    if (isHoldfastError(error) && error.code === 'CLOSED') unsubscribe()
    if (isActive && !isFailing) onError(error)
    return 'failed'
  }
  const poll = async (): Promise<void> => {
    const startedAt = backend.clock.monotonic()
    const status = await read().catch(onReadError)
    const durationMs = backend.clock.monotonic() - startedAt
    // One stalled poll must not freeze the page. Its cost is repaid by the pauses after later polls.
    const pauseMs = paced.budget.pauseAfter(Math.min(durationMs, lastDurationMs))
    lastDurationMs = durationMs
    isFailing = status === 'failed'
    if (!isActive) return
    if (status === 'ended') observer.complete?.()
    else if (status instanceof Error) onError(status)
    else pollAfter(Math.max(pollMs, pauseMs))
  }
  const pollAfter = (ms: number): void => {
    const partMs = Math.min(ms, CLOSE_CHECK_MS)
    timer = timers.set(
      () => (ms > partMs && !backend.isClosed ? pollAfter(ms - partMs) : void poll().catch(log)),
      partMs,
    )
  }
  return { ready: poll().catch(log), unsubscribe }
}
