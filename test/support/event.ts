/** Helpers that wait for worker events, conditions and gates. `wait.ts` explains when a wait fails. */
import type { Worker, WorkerEvents } from 'holdfast'
import { waitsOn } from './wait.ts'

// The functions are captured here, so that a wait keeps real time after a test has installed fake timers.
export const { eventually, isPendingAfter, retryUntil, within } = waitsOn({
  now: performance.now.bind(performance),
  set: setTimeout,
  clear: clearTimeout as (timer: unknown) => void,
  defer: setImmediate,
})

/** A promise and the means to settle it from outside. */
export interface Gate<T = void> {
  readonly passed: Promise<T>
  open(value: T): void
}

export function gate<T = void>(): Gate<T> {
  let open: (value: T) => void = () => {}
  const passed = new Promise<T>((resolve) => {
    open = resolve
  })
  return { passed, open }
}

/** Resolves with the payload of the next event of that name. */
export function nextEvent<E extends keyof WorkerEvents>(worker: Worker, event: E): Promise<WorkerEvents[E][0]> {
  const next = new Promise<WorkerEvents[E][0]>((resolve) => {
    worker.once(event, ((reported: WorkerEvents[E][0]) => resolve(reported)) as never)
  })
  return within(next, `event ${event}`)
}

/** Collects every event of that name. */
export function eventsOf<E extends keyof WorkerEvents>(worker: Worker, event: E): WorkerEvents[E][0][] {
  const seen: WorkerEvents[E][0][] = []
  worker.on(event, ((reported: WorkerEvents[E][0]) => seen.push(reported)) as never)
  return seen
}

/** The error that `work` rejects with; a success fails the test. */
export async function rejection(work: Promise<unknown> | (() => unknown)): Promise<Error & { code?: string }> {
  try {
    await (typeof work === 'function' ? work() : work)
  } catch (error) {
    return error as Error & { code?: string }
  }
  throw new Error('expected a rejection')
}

/** The code that `work` rejects with. */
export async function codeOf(work: Promise<unknown> | (() => unknown)): Promise<string | undefined> {
  return (await rejection(work)).code
}
