/**
 * Keeps one slot of a worker free of tasks. Otherwise long promises could take every slot, and the events and timeouts
 * that would cancel them could not run. A claim cannot tell tasks from messages, so a surplus task is postponed.
 */
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { delay } from '../../core/clock.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'

/** A surplus task waits in the free slot, until no task has started for this long. Short tasks are never postponed. */
const STALLED_AFTER_MS = 500
const CHECK_INTERVAL_MS = 5

interface Attempt {
  readonly job: ClaimedJob
  readonly isOver: boolean
}

export class TaskSlots {
  /** The running and the waiting tasks, in the order of their arrival. */
  #attempts: readonly Attempt[] = []
  #lastStartedAt = 0

  constructor(
    private readonly services: Pick<ActorServices, 'clock' | 'timers'>,
    private readonly concurrency: () => number,
  ) {}

  /** True if the worker has a single slot, which tasks and messages must share. */
  get isShared(): boolean {
    return this.concurrency() === 1
  }

  get jobs(): readonly ClaimedJob[] {
    return this.#attempts.map(({ job }) => job)
  }

  /** Resolves to false if the task must be postponed. The slot is free again when the attempt is over. */
  async acquire(attempt: Attempt): Promise<boolean> {
    const { clock, timers } = this.services
    this.#attempts = [...this.#attempts, attempt]
    while (!this.#hasSlot(attempt)) {
      if (attempt.isOver || clock.monotonic() - this.#lastStartedAt >= STALLED_AFTER_MS) return false
      await delay(CHECK_INTERVAL_MS, timers)
    }
    this.#lastStartedAt = clock.monotonic()
    return true
  }

  #hasSlot(attempt: Attempt): boolean {
    this.#attempts = this.#attempts.filter(({ isOver }) => !isOver)
    return !attempt.isOver && this.#attempts.indexOf(attempt) < Math.max(1, this.concurrency() - 1)
  }
}
