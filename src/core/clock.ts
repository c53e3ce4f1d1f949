/**
 * The wall clock, the monotonic clock and the timers that are injected into the engine. The engine never uses the
 * platform's clock or timers directly, so tests can run a whole system deterministically in virtual time. Only this
 * file uses `Date`, `performance` and `setTimeout`.
 *
 * The timer functions are captured at load time, but `Date` is looked up on every call. A test that installs fake
 * timers later can therefore make jobs in the memory store due without stalling the engine.
 */
import { RUNTIME } from './runtime.ts'

const { setTimeout, clearTimeout, setImmediate } = globalThis
const sinceStart = performance.now.bind(performance)
const { timeOrigin } = performance
const highResolution = process.hrtime.bigint

/** The platform's `queueMicrotask`, captured at load time. */
export const { queueMicrotask } = globalThis

/** Returns false if fake timers were installed before this file was loaded. No wait would ever finish in that case. */
export function areTimersReal(): boolean {
  // Bun and Deno do not list their timers. The common fake timer libraries attach their clock to the function.
  if (RUNTIME !== 'Node') return !('clock' in setTimeout)
  const countTimers = (): number => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length
  const before = countTimers()
  const handle = setTimeout(() => undefined, 1_000)
  const isReal = countTimers() > before
  clearTimeout(handle)
  return isReal
}

export interface Clock {
  /** Milliseconds since the epoch; may jump. */
  now(): number
  /** Milliseconds since an arbitrary origin; never decreases. Use it only to measure elapsed time. */
  monotonic(): number
}

export type TimerHandle = unknown

export interface Timers {
  /** Calls `run` once after `delayMs`. The timer does not keep the process alive when `background` is true. */
  set(run: () => void, delayMs: number, background?: boolean): TimerHandle
  clear(handle: TimerHandle): void
  /** Calls `run` after pending I/O has been processed, so that work arriving in the meantime can be batched. */
  defer(run: () => void): void
}

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => sinceStart(),
}

/** The longest delay that `setTimeout` accepts. With a longer delay it fires immediately. */
const TIMER_DELAY_MAX_MS = 2 ** 31 - 1

/** Chains timers to wait longer than `setTimeout` allows. */
class LongTimer {
  private handle: NodeJS.Timeout | undefined

  constructor(run: () => void, delayMs: number, background: boolean) {
    this.wait(run, delayMs, background)
  }

  private wait(run: () => void, leftMs: number, background: boolean): void {
    const stepMs = Math.min(leftMs, TIMER_DELAY_MAX_MS)
    const next = leftMs > stepMs ? () => this.wait(run, leftMs - stepMs, background) : run
    this.handle = setTimeout(next, stepMs)
    if (background) this.handle.unref()
  }

  clear(): void {
    clearTimeout(this.handle)
  }
}

export const systemTimers: Timers = {
  set(run, delayMs, background = false) {
    if (delayMs > TIMER_DELAY_MAX_MS) return new LongTimer(run, delayMs, background)
    const handle = setTimeout(run, Math.max(0, delayMs))
    if (background) handle.unref()
    return handle
  },
  clear(handle) {
    if (handle instanceof LongTimer) handle.clear()
    else clearTimeout(handle as NodeJS.Timeout)
  },
  defer(run) {
    setImmediate(run)
  },
}

/** Settles as `work` does, or rejects with `onTimeout()` after `timeoutMs`. Every wait in the engine goes through here. */
export function withDeadline<T>(
  work: Promise<T>,
  timeoutMs: number,
  timers: Timers,
  onTimeout: () => Error,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = timers.set(() => reject(onTimeout()), timeoutMs)
    work.then(
      (value) => {
        timers.clear(timer)
        resolve(value)
      },
      (error: unknown) => {
        timers.clear(timer)
        reject(error)
      },
    )
  })
}

/** Resolves after `delayMs`. */
export function delay(delayMs: number, timers: Timers, background = false): Promise<void> {
  return new Promise((resolve) => {
    timers.set(resolve, delayMs, background)
  })
}

/**
 * Monotonic milliseconds that are comparable between threads and processes. `performance.now()` has a separate origin
 * per thread. In Bun and Deno, so has `process.hrtime`, and the origins are aligned with the wall clock instead.
 */
export const sharedMonotonic: () => number =
  RUNTIME === 'Node' ? () => Number(highResolution()) / 1e6 : () => timeOrigin + sinceStart()

/** Waits for cleanup that may hang. Resolves with false if `work` fails or takes longer than `timeoutMs`. */
export const succeedsWithin = (work: Promise<unknown>, timeoutMs: number, timers: Timers): Promise<boolean> =>
  withDeadline(work, timeoutMs, timers, () => new Error('timed out')).then(
    () => true,
    () => false,
  )
