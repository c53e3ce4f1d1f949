/**
 * Keeps the other consumer handlers of a client from running next to a quarantined event, so that their crashes are not
 * blamed on it. Both waits are bounded, because a handler may run for long or depend on another handler.
 */
import type { Timers } from '../../core/clock.ts'
import { Pause } from './partition-wait.ts'

/** How long a quarantined call waits for running handlers, and how long it then holds back new ones. */
const WAIT_MS = 10_000

export class Quarantine {
  private readonly drained: Pause
  private running = 0
  /** Resolves when the current quarantine ends. Null if there is no quarantine. */
  private closed: Promise<void> | null = null

  constructor(private readonly timers: Timers) {
    this.drained = new Pause(timers)
  }

  /** The fast path of `enter` for an ordinary handler. Returns null during a quarantine. */
  tryEnter(): (() => void) | null {
    return this.closed === null ? this.admit() : null
  }

  /**
   * Waits until a handler may start, and returns the function to call when it has finished. Returns null if `cancelled`
   * resolves first.
   */
  async enter(isAlone: boolean, cancelled: Promise<void>): Promise<(() => void) | null> {
    while (this.closed !== null) if (await isFirst(cancelled, this.closed)) return null
    if (!isAlone) return this.admit()
    const reopen = this.close()
    if (this.running > 0 && (await isFirst(cancelled, this.drained.take(WAIT_MS)))) {
      this.drained.end()
      reopen()
      return null
    }
    const timer = this.timers.set(reopen, WAIT_MS, true)
    const leave = this.admit()
    return () => {
      this.timers.clear(timer)
      leave()
      reopen()
    }
  }

  private admit(): () => void {
    this.running += 1
    return this.leave
  }

  private readonly leave = (): void => {
    this.running -= 1
    if (this.running === 0) this.drained.end()
  }

  /** Returns the function that ends this quarantine. It may be called twice. */
  private close(): () => void {
    let open = (): void => {}
    const closed = new Promise<void>((resolve) => {
      open = resolve
    })
    this.closed = closed
    return () => {
      if (this.closed === closed) this.closed = null
      open()
    }
  }
}

const isFirst = (one: Promise<void>, other: Promise<void>): Promise<boolean> =>
  Promise.race([one.then(() => true), other.then(() => false)])
