/** The maintenance at the end of `runUntilEmpty`, whose worker may not live until its first periodic maintenance. */
import { sweepBriefly } from '../actors/maintenance/type-retention.ts'
import { finishOrder } from '../backends/shared/retention.ts'
import { succeedsWithin } from '../core/clock.ts'
import type { HoldfastError } from '../core/errors.ts'
import { TERMINAL_STATES } from '../core/job.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { retentionIn } from '../definitions/retention.ts'
import type { Engine } from '../worker/engine.ts'
import type { Publisher } from './hooks/worker-definitions.ts'
import { maintainJobs, type StoreOperationsContext } from './store-operations.ts'

const TIME_LIMIT_MIN_MS = 5_000

export class RunMaintenance {
  /** Wall-clock times by queue, because the monotonic clock may stop while a function's instance is frozen. */
  readonly #checkedAt = new Map<string, number>()

  constructor(private readonly context: StoreOperationsContext & Pick<Engine, 'timers'>) {}

  /** Never rejects, because the run's jobs have finished, and the next run continues the work. */
  async after(worker: Publisher, runMs: number): Promise<void> {
    const { clock, timers, warn } = this.context
    const onError = ({ code }: HoldfastError): void => {
      if (code !== 'CLOSED') warn({ code }, 'could not apply retention; the next run will try again')
    }
    await sweepBriefly(this.context, worker).catch(onError)
    // A longer run adds more jobs, so it needs more time to delete as many.
    const limitMs = Math.min(Math.max(TIME_LIMIT_MIN_MS, runMs), DEFAULTS.maintainMs)
    const endsAt = clock.monotonic() + limitMs
    const work = this.#maintain(worker.queues, () => clock.monotonic() < endsAt)
    await succeedsWithin(work.catch(onError), limitMs, timers)
  }

  async #maintain(queues: readonly string[], hasTime: () => boolean): Promise<void> {
    const now = this.context.clock.now()
    for (const [queue, at] of this.#checkedAt)
      if (Math.abs(now - at) >= DEFAULTS.maintainMs) this.#checkedAt.delete(queue)
    const unchecked = queues.filter((queue) => !this.#checkedAt.has(queue))
    for (const queue of unchecked) this.#checkedAt.set(queue, now)
    let isDone = false
    try {
      if (await this.#isOverdue(unchecked, hasTime))
        // Other services may also have only short runs, so a type without a live worker is not unknown.
        await maintainJobs({ ...this.context, unknownTypeMs: null, fireSchedules: async () => 0 }, hasTime)
      isDone = hasTime()
    } finally {
      if (!isDone) for (const queue of unchecked) this.#checkedAt.delete(queue)
    }
  }

  /** True if a permanent worker would have maintained the store since one of the oldest jobs finished. */
  async #isOverdue(queues: readonly string[], hasTime: () => boolean): Promise<boolean> {
    const { backend, retention } = this.context
    // Such jobs leave no finish time, but their receipts, events and pinned parents still need maintenance.
    if (queues.some((queue) => retentionIn(retention, queue).completedMs === 0)) return true
    for (const state of TERMINAL_STATES)
      for (const queue of queues) {
        if (!hasTime()) return false
        const { jobs, nowMs } = await backend.ask('queue.finished', { queue, state, after: null })
        if (jobs.some(({ finishedAt }) => nowMs - finishOrder(finishedAt, nowMs) > DEFAULTS.maintainMs)) return true
      }
    return false
  }
}
