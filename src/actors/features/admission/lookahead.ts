/**
 * Keeps slow jobs from starting ahead of a big job that has a higher priority in the same queue.
 *
 * A reservation begins only after a claim has skipped the big job, and a claimed job cannot be returned without losing
 * its rate limit token. So the worker reads the front of the queue before a claim in which a slow job could take what
 * an omitted handler needs. A claim that names both handlers needs no read, because the order of the queue decides.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { type Amounts, type AnyHandler, amountOf } from './capacity.ts'
import { type Front, prioritiesOf, readFronts } from './priorities.ts'
import { checkIntervalMs, type Reservation, type ReservationOptions } from './reservation.ts'

interface Conflict {
  readonly slow: AnyHandler
  readonly big: AnyHandler
  /** What `slow` can use without delaying `big`. */
  readonly spare: Amounts
}

export class Lookahead {
  #fronts: ReadonlyMap<string, Front> | null = null
  #expiresAt = 0
  #timer: TimerHandle = null
  #isReading = false
  #isStopped = false

  constructor(
    private readonly options: ReservationOptions,
    private readonly reservation: Reservation,
  ) {}

  stop(): void {
    this.#isStopped = true
    this.options.env.timers.clear(this.#timer)
  }

  /**
   * Returns the most that each slow handler may use, if a more urgent job limits it. Returns null if the claim has to
   * wait for a read, which then wakes the worker. `named` lists the handlers that the claim would name if they fit.
   */
  limitsOf(
    candidates: readonly AnyHandler[],
    named: readonly AnyHandler[],
    free: Amounts,
  ): ReadonlyMap<AnyHandler, Amounts> | null {
    const { env, capacity, queues, wake } = this.options
    const limits = new Map<AnyHandler, Amounts>()
    const conflicts = capacity.hasDemands ? this.#conflictsAmong(candidates, named, free) : []
    for (const { slow, big, spare } of conflicts) {
      const front = this.#fronts?.get(big.contract.queue)
      if (front === undefined || env.clock.monotonic() >= this.#expiresAt) {
        if (!this.#isReading) void this.#read(conflicts)
        return null
      }
      const starts = countStartsBefore(big, slow, front)
      if (starts === null) continue
      const limit = new Map(limits.get(slow) ?? free)
      for (const [key, units] of capacity.demandOf(slow))
        limit.set(key, Math.min(amountOf(limit, key), Math.max(amountOf(spare, key), starts * units)))
      limits.set(slow, limit)
    }
    if (limits.size > 0) {
      // Nothing else reports that another worker has taken the big job, or that someone has cancelled it.
      env.timers.clear(this.#timer)
      this.#timer = env.timers.set(() => wake(), checkIntervalMs(queues), true)
    }
    return limits
  }

  /** Called with the handlers of the jobs that were claimed or have ended. A series of short jobs shares one read. */
  onJobsChanged(handlers: Iterable<AnyHandler>): void {
    if (this.#fronts === null) return
    const changed = [...handlers]
    if (changed.length === 0 || changed.some((handler) => this.#isSlow(handler))) this.#fronts = null
  }

  #isSlow(handler: AnyHandler): boolean {
    return this.options.capacity.demandOf(handler).size > 0 && this.reservation.isSlow(handler)
  }

  #conflictsAmong(candidates: readonly AnyHandler[], named: readonly AnyHandler[], free: Amounts): readonly Conflict[] {
    const { capacity, queues } = this.options
    const slowHandlers = candidates.filter(
      (handler) => this.#isSlow(handler) && capacity.shortageOf(handler, free) === null,
    )
    if (slowHandlers.length === 0) return []
    return candidates.flatMap((big) => {
      const { queue } = big.contract
      const shortage = capacity.shortageOf(big, free)
      // Free resources would not help a handler that waits for its own `concurrency` or for its model.
      const isOmitted = shortage === null ? !named.includes(big) : typeof shortage === 'string'
      if (!isOmitted || capacity.parallelismOf(big) === 0 || !queues.includes(queue)) return []
      return slowHandlers.flatMap((slow) => {
        if (slow.contract.queue !== queue || (shortage === null && !named.includes(slow))) return []
        const spare = this.reservation.spareBeforeUrgent(slow, big, free)
        const mayDelay = [...capacity.demandOf(slow).keys()].some((key) => amountOf(spare, key) < amountOf(free, key))
        return mayDelay ? { slow, big, spare } : []
      })
    })
  }

  async #read(conflicts: readonly Conflict[]): Promise<void> {
    const { env, queues, wake } = this.options
    this.#isReading = true
    const contested = conflicts.map(({ big }) => big.contract.queue)
    this.#fronts = await readFronts(env, contested)
    this.#expiresAt = env.clock.monotonic() + checkIntervalMs(queues)
    this.#isReading = false
    if (!this.#isStopped) wake()
  }
}

/** Returns how many jobs of `slow` are at least as urgent as the first job of `big`, or null if all of them are. */
function countStartsBefore(big: AnyHandler, slow: AnyHandler, front: Front): number | null {
  const urgency = Math.max(...prioritiesOf(big, front))
  // The jobs behind the front probably have the default priority, unless the front already has a lower one.
  const lowest = Math.min(0, ...front.map(({ priority }) => priority))
  return urgency > lowest ? prioritiesOf(slow, front).filter((priority) => priority >= urgency).length : null
}
