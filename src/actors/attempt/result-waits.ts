/**
 * Tracks the pending waits for a job's result, progress or live output, and finds the handler that awaits each of them.
 *
 * An `AsyncLocalStorage` around every handler would slow down all promises of the process before Node 24. Instead, a
 * stalled worker awaits each of its handlers in a function with a unique name. A probed wait then finds that name in
 * its async stack trace, which lists the functions that await it. Nothing is done per job until a worker stalls.
 */
import type { Timers } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'
import { currentStepOwner } from './steps/step-call.ts'

const MARKER_PREFIX = 'holdfastHandler'
const MARKER_PATTERN = new RegExp(`${MARKER_PREFIX}\\d+`)
const STACK_FRAMES_MAX = 100
/** Each probe captures a stack trace, so further waits are left for the next round. */
const PROBES_MAX = 500

export interface ResultWait {
  readonly id: JobId
  /** As of the last probe: the marker of the awaiting handler, or the attempt whose step made the call. */
  awaitedBy: string | object | null
  wake: () => void
}

let markerCount = 0
const markers = new WeakMap<PromiseLike<unknown>, string>()

/**
 * Awaits the handler in a function with a unique name, and returns that name: the handler's marker. Each handler is
 * awaited only once, because a stack trace ends at a promise with two listeners.
 */
export function markHandler(finished: PromiseLike<unknown>): string {
  const known = markers.get(finished)
  if (known !== undefined) return known
  const marker = `${MARKER_PREFIX}${++markerCount}`
  markers.set(finished, marker)
  const awaitHandler = async (): Promise<void> => void (await finished)
  Object.defineProperty(awaitHandler, 'name', { value: marker })
  awaitHandler().catch(() => {})
  return marker
}

function findMarker(): string | null {
  const { stackTraceLimit } = Error
  // Unlike an assignment, this does not throw under `--frozen-intrinsics`.
  Reflect.set(Error, 'stackTraceLimit', STACK_FRAMES_MAX)
  const { stack } = new Error()
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  return MARKER_PATTERN.exec(String(stack))?.[0] ?? null
}

interface MarkableAttempt {
  readonly inlineResult: PromiseLike<unknown> | null
  readonly otherResults: readonly PromiseLike<unknown>[]
}

/** Returns true if the handler, a step or a middleware of one of the attempts awaits the caller. */
export async function isAwaitedByHandler(attempts: readonly MarkableAttempt[]): Promise<boolean> {
  const results = attempts.flatMap(({ inlineResult, otherResults }) => [inlineResult, ...otherResults])
  const own: readonly unknown[] = [...attempts, ...results.filter((result) => result !== null).map(markHandler)]
  // A stack trace lists the awaiting functions only after an `await`.
  await Promise.resolve()
  return own.includes(findMarker() ?? currentStepOwner())
}

export class ResultWaits {
  /** Least recently probed first. */
  readonly pending = new Set<ResultWait>()
  /** One per running worker. Each is called when a wait starts. */
  readonly listeners = new Set<() => void>()

  /** Returns a promise that settles like `outcome`. Without a running worker, the wait need not be tracked. */
  track<T>(id: JobId, outcome: Promise<T>): Promise<T> {
    return this.listeners.size === 0 ? outcome : this.#answerProbes(id, outcome)
  }

  /** Updates `awaitedBy` of the pending waits. */
  async probe(): Promise<void> {
    for (const wait of [...this.pending].slice(0, PROBES_MAX)) {
      this.pending.delete(wait)
      this.pending.add(wait)
      wait.wake()
    }
    // The woken waits are ahead in the microtask queue.
    await Promise.resolve()
  }

  async #answerProbes<T>(id: JobId, outcome: Promise<T>): Promise<T> {
    const wait: ResultWait = { id, awaitedBy: null, wake: () => {} }
    const end = (): void => {
      this.pending.delete(wait)
      wait.wake()
    }
    this.pending.add(wait)
    outcome.then(end, end)
    for (const listener of this.listeners) listener()
    for (;;) {
      await new Promise<void>((resolve) => {
        wait.wake = resolve
      })
      if (!this.pending.has(wait)) return await outcome
      wait.awaitedBy = findMarker() ?? currentStepOwner()
    }
  }
}

const waitsByTimers = new WeakMap<Timers, ResultWaits>()

/** A handler may wait through any client, so all clients of a process share one instance. Simulated processes do not. */
export function resultWaits(timers: Timers): ResultWaits {
  let waits = waitsByTimers.get(timers)
  if (waits === undefined) {
    waits = new ResultWaits()
    waitsByTimers.set(timers, waits)
  }
  return waits
}
