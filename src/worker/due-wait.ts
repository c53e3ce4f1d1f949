/**
 * Implements `waitForDue`. A claim reports only when the next job of its queues is due, and that job may be for another
 * service. The wait therefore also ends when it has brought no job for `waitMs`.
 */
import type { Collaborator } from '../actors/dispatch/collaborators.ts'
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import type { Claim, ClaimedJob, ClaimResult } from '../backends/protocol/index.ts'
import { spanOf } from '../backends/shared/start-log.ts'
import { originOf } from '../core/origin.ts'

export class DueWait implements Collaborator {
  /** Null from the claim of a job until the worker is idle again. */
  #beganAt: number | null = null
  #hasWaited = false
  /** For each schedule, the time of the last tick whose job extends the wait. */
  readonly #lastTicks = new Map<string, number>()

  constructor(
    private readonly dispatcher: Dispatcher,
    private readonly waitMs: number,
    private readonly isOver: () => boolean,
  ) {}

  onClaimResult(_claim: Claim, { jobs }: ClaimResult): boolean {
    for (const job of jobs) if (this.#extendsWait(job)) this.#beganAt = null
    return false
  }

  /** Returns false if no job is due in time. Otherwise waits for the next claim, at the due time or before. */
  async next(): Promise<boolean> {
    const { dispatcher } = this
    const { clock } = dispatcher.options.env
    const { started } = dispatcher.counts
    this.#hasWaited = true
    this.#beganAt ??= clock.monotonic()
    const waitedMs = clock.monotonic() - this.#beganAt
    // The last claim may not have seen a retry that the same call has stored.
    const refreshed = this.#nextEmptyClaim()
    dispatcher.wake()
    await refreshed
    // A claim that has begun since then has cleared the due time.
    if (dispatcher.counts.started > started || !dispatcher.isIdle) return true
    const { nextDueAt, waitsForToken } = dispatcher.claims.queues
    // A start counts slightly longer than `per`, but a wait of one minute must outlast a limit per minute.
    const waitMs = waitsForToken ? spanOf({ perMs: this.waitMs }) : this.waitMs
    if (waitedMs > waitMs || nextDueAt - clock.monotonic() > waitMs) return false
    await this.#nextEmptyClaim()
    return true
  }

  /** Other workers may keep firing a schedule, so ticks that repeat during the wait must not extend it. */
  #extendsWait({ metadata }: ClaimedJob): boolean {
    const tick = originOf(metadata)?.schedule
    if (tick === undefined) return true
    const lastAt = this.#lastTicks.get(tick.id) ?? tick.at
    if (this.#hasWaited && tick.at > lastAt) return false
    this.#lastTicks.set(tick.id, Math.max(lastAt, tick.at))
    return true
  }

  #nextEmptyClaim(): Promise<void> {
    const { answered } = this.dispatcher.counts
    return this.dispatcher.until(({ isIdle, counts }) => (isIdle && counts.answered > answered) || this.isOver())
  }
}
