/**
 * The one mechanism behind every wait in the tests. A wait fails after a period without progress, so a slow machine
 * only delays it. Progress is an observed value that the wait has not seen before. Import the waits from `event.ts`.
 */
import { inspect } from 'node:util'

/** Shorter than the default lease and stop deadline, so that neither can end a wait that expects a faster path. */
export const IDLE_MS = 20_000
/** The idle period of a wait that must outlast a lease, a failover or the restart of a server. */
export const RECOVERY_MS = 40_000
/** Ends a livelock that keeps producing new values. It is below the test timeout, which would not name the wait. */
export const TOTAL_MS = 240_000
/** The last resort behind the waits. A test of configurable size adds time for its workload. */
export const TEST_TIMEOUT_MS = 300_000
/** The options of a wait for a chaos workload, which stands still during a fault and can be configured to be large. */
export const UNDER_FAULTS = { idleMs: RECOVERY_MS, isUnbounded: true }
/** Time is counted in ticks, so a stall of the test process counts as one tick at most. */
const TICK_MS = 1_000

export interface WaitClock {
  now(): number
  set(run: () => void, delayMs: number): unknown
  clear(timer: unknown): void
  defer(run: () => void): void
}

export interface WaitOptions {
  /** Reads a value that changes while the work advances, such as a count of finished jobs. */
  readonly progress?: () => unknown
  /** Replaces the idle period. Set it only for work that cannot show progress, and say why. */
  readonly idleMs?: number
  /** Lifts the limit on the total time, for a workload of configurable size. Its test has its own timeout. */
  readonly isUnbounded?: boolean
}

/** Records a value as the state of the wait, and returns it. */
export type See = <T>(value: T) => T
type Check<T> = (see: See) => T | Promise<T>
type Found<T> = Exclude<T, false | null | undefined>

/** A wait gave up. That shows a hang or an overloaded machine, so an audit must not report it as a broken rule. */
export class WaitError extends Error {
  override readonly name = 'WaitError'
}

export const textOf = (value: unknown): string =>
  value instanceof Error ? String(value) : inspect(value, { depth: 4, breakLength: Number.POSITIVE_INFINITY })

/** The values from one source of a wait: its check, or its `progress` option. */
class Observations {
  readonly #seen = new Set<string>()
  last: string | undefined

  /** The first value is the starting point, and not progress. */
  get changes(): number {
    return Math.max(0, this.#seen.size - 1)
  }

  readonly see: See = (value) => {
    this.last = textOf(value)
    this.#seen.add(this.last)
    return value
  }
}

export function waitsOn(clock: WaitClock) {
  async function watch<T>(work: PromiseLike<T>, what: string, options: WaitOptions, values: Observations): Promise<T> {
    const { progress, idleMs = IDLE_MS, isUnbounded } = options
    const samples = new Observations()
    const sample = async (): Promise<unknown> => samples.see(await progress?.())
    let timer: unknown
    const gaveUp = new Promise<string>((resolve) => {
      let [totalMs, progressAtMs, changes] = [0, 0, 0]
      const tickMs = Math.min(TICK_MS, idleMs)
      const tick = (): void => {
        totalMs += tickMs
        if (values.changes + samples.changes > changes) progressAtMs = totalMs
        changes = values.changes + samples.changes
        if (totalMs - progressAtMs >= idleMs) resolve(`no progress for ${idleMs} ms`)
        else if (totalMs >= TOTAL_MS && !isUnbounded) resolve(`still changing after ${TOTAL_MS} ms`)
        else {
          if (progress !== undefined) sample().catch(samples.see)
          timer = clock.set(tick, tickMs)
        }
      }
      timer = clock.set(tick, tickMs)
    })
    const outcome = await Promise.race([Promise.resolve(work).then((value) => ({ value })), gaveUp]).finally(() =>
      clock.clear(timer),
    )
    if (typeof outcome !== 'string') return outcome.value
    const seen = [values.last, samples.last].filter((text) => text !== undefined)
    throw new WaitError(`${what}: ${outcome}${seen.length > 0 ? `. Last saw: ${seen.join(', ')}` : ''}`)
  }

  async function poll<T>(check: Check<T>, what: string, options: WaitOptions, pauseAfter: (ms: number) => number) {
    const values = new Observations()
    const startedAt = clock.now()
    let isOver = false
    const repeat = async (): Promise<T | undefined> => {
      while (!isOver) {
        const value = await check(values.see)
        if (value !== false && value !== null && value !== undefined) return value
        const pauseMs = pauseAfter(clock.now() - startedAt)
        await new Promise<void>((resolve) => (pauseMs === 0 ? clock.defer(resolve) : clock.set(resolve, pauseMs)))
      }
    }
    try {
      return (await watch(repeat(), what, options, values)) as Found<T>
    } finally {
      isOver = true
    }
  }

  return {
    /** Settles as `work` does. */
    within: <T>(work: PromiseLike<T>, what: string, options: WaitOptions = {}): Promise<T> =>
      watch(work, what, options, new Observations()),

    /**
     * Polls until `check` returns something other than false, null or undefined. An error of `check` ends the wait. The
     * pause is a tenth of the elapsed time, so polling adds little latency.
     */
    eventually: <T>(check: Check<T>, what: string, options: WaitOptions = {}): Promise<Found<T>> =>
      poll(check, what, options, (passedMs) => (passedMs < 5 ? 0 : Math.min(50, passedMs / 10))),

    /**
     * Like `eventually`, for a server or a process that may be unavailable. An error of `check` is only observed. The
     * longer pause leaves the CPU to the server.
     */
    retryUntil: <T>(check: Check<T>, what: string, options: WaitOptions = {}): Promise<Found<T>> => {
      const attempt = async (see: See): Promise<T | undefined> => {
        try {
          return await check(see)
        } catch (error) {
          see(error)
        }
      }
      return poll(attempt, what, { idleMs: RECOVERY_MS, ...options }, () => 25)
    },

    /** Whether `work` is still unsettled after `ms`. A slow machine can make it true, so never assert that it is false. */
    isPendingAfter: async (work: PromiseLike<unknown>, ms: number): Promise<boolean> => {
      let timer: unknown
      const elapsed = new Promise<boolean>((resolve) => {
        timer = clock.set(() => resolve(true), ms)
      })
      return Promise.race([Promise.resolve(work).then(() => false), elapsed]).finally(() => clock.clear(timer))
    },
  }
}
