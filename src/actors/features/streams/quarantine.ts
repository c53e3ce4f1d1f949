/**
 * Runs a quarantined event, which is suspected of crashing the process, apart from the client's other consumer
 * handlers, so that their crashes are not blamed on it. The event waits for running handlers, and new handlers wait for
 * the event. Both waits are bounded, because a handler may run for long or depend on another handler.
 */
import type { Timers } from '../../../core/clock.ts'
import { Pause } from './partition-wait.ts'

/** How long a quarantined call waits for running handlers, and how long it then holds back new ones. */
const WAIT_MS = 10_000

export class Quarantine {
  private readonly drained: Pause
  private running = 0
  /** Resolves when the current quarantine ends. Null if there is no quarantine. */
  private quarantineEnded: Promise<void> | null = null

  constructor(private readonly timers: Timers) {
    this.drained = new Pause(timers)
  }

  /** The fast path of `enter` for an ordinary handler. Returns null during a quarantine. */
  tryEnter(): (() => void) | null {
    return this.quarantineEnded === null ? this.admit() : null
  }

  /**
   * Waits until a handler may start, and returns the function to call when it has finished. Returns null if `cancelled`
   * resolves first.
   */
  async enter(isQuarantined: boolean, cancelled: Promise<void>): Promise<(() => void) | null> {
    while (this.quarantineEnded !== null) if (await resolvesFirst(cancelled, this.quarantineEnded)) return null
    if (!isQuarantined) return this.admit()
    const endQuarantine = this.beginQuarantine()
    if (this.running > 0 && (await resolvesFirst(cancelled, this.drained.wait(WAIT_MS)))) {
      this.drained.end()
      endQuarantine()
      return null
    }
    const timer = this.timers.set(endQuarantine, WAIT_MS, true)
    const leave = this.admit()
    return () => {
      this.timers.clear(timer)
      leave()
      endQuarantine()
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
  private beginQuarantine(): () => void {
    let resolveEnded = (): void => {}
    const quarantineEnded = new Promise<void>((resolve) => {
      resolveEnded = resolve
    })
    this.quarantineEnded = quarantineEnded
    return () => {
      if (this.quarantineEnded === quarantineEnded) this.quarantineEnded = null
      resolveEnded()
    }
  }
}

const resolvesFirst = (candidate: Promise<void>, other: Promise<void>): Promise<boolean> =>
  Promise.race([candidate.then(() => true), other.then(() => false)])
