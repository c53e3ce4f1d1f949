/** The maintenance of `runUntilEmpty`, whose worker may not live until its first periodic maintenance. */
import { sweepBriefly } from '../actors/maintenance/type-retention.ts'
import type { RetentionCounts } from '../backends/protocol/index.ts'
import { finishOrder } from '../backends/shared/retention.ts'
import { succeedsWithin } from '../core/clock.ts'
import type { HoldfastError } from '../core/errors.ts'
import { TERMINAL_STATES } from '../core/job.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { retentionIn } from '../definitions/retention.ts'
import type { Engine } from '../worker/engine.ts'
import type { Publisher } from './hooks/worker-definitions.ts'
import { maintainJobs, type StoreOperationsContext } from './store-operations.ts'

/** The most time that maintenance adds to a run. */
const TIME_LIMIT_MS = 5_000
/** A count reads its whole surplus before it deletes any job, so a run lowers the count in growing steps. */
const FIRST_STEP_JOBS = 5_000

/** Settles like `work`, or resolves with undefined once `signal` is aborted. */
function untilAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T | undefined> {
  if (signal === undefined) return work
  return new Promise((resolve, reject) => {
    const onAbort = (): void => resolve(undefined)
    if (signal.aborted) onAbort()
    signal.addEventListener('abort', onAbort)
    work.finally(() => signal.removeEventListener('abort', onAbort)).then(resolve, reject)
  })
}

export class RunMaintenance {
  /** Wall-clock times by queue, because the monotonic clock may stop while a function's instance is frozen. */
  readonly #checkedAt = new Map<string, number>()

  constructor(private readonly context: StoreOperationsContext & Pick<Engine, 'timers'>) {}

  /** Call this before the run's worker starts, because its maintenance spares the jobs that finish from now on. */
  forNewRun(): (
    run: { readonly published: Publisher },
    idle: Promise<boolean>,
    signal?: AbortSignal,
  ) => Promise<boolean> {
    const { clock } = this.context
    const [monotonic, wall] = [clock.monotonic(), clock.now()]
    // The monotonic clock may stop, and the wall clock may be set back.
    const sparedMs = (): number => Math.max(clock.monotonic() - monotonic, clock.now() - wall)
    return ({ published }, idle, signal) => this.#accompany(published, sparedMs, idle, signal)
  }

  /**
   * Resolves like `idle`, or with false if `signal` is aborted first. A failed maintenance is only logged, because the
   * next run continues the work.
   */
  async #accompany(
    published: Publisher,
    sparedMs: () => number,
    idle: Promise<boolean>,
    signal?: AbortSignal,
  ): Promise<boolean> {
    const { clock, timers, warn } = this.context
    const onError = ({ code }: HoldfastError): void => {
      if (code !== 'CLOSED') warn({ code }, 'could not apply retention; the next run will try again')
    }
    const isActive = (): boolean => signal?.aborted !== true
    let endsAt = Number.POSITIVE_INFINITY
    let work: Promise<void> | undefined
    const start = (): Promise<void> => {
      const hasTime = (): boolean => isActive() && clock.monotonic() < endsAt
      work ??= this.#maintain(published.queues, sparedMs, hasTime).catch(onError)
      return work
    }
    const sweep = (): Promise<void> => sweepBriefly(this.context, published, isActive).catch(onError)
    // Under a backlog, every run may be aborted, so a run with a signal cannot leave its maintenance for the end.
    let sweeping = signal && sweep()
    if (signal !== undefined) void start()
    // A longer run adds more jobs, so it maintains beside them and gets more time to delete as many.
    const timer = timers.set(() => void start(), TIME_LIMIT_MS, true)
    const isIdle = await untilAborted(idle, signal).finally(() => {
      timers.clear(timer)
      endsAt = clock.monotonic() + TIME_LIMIT_MS
    })
    if (isIdle) {
      sweeping = sweeping?.then(sweep) ?? sweep()
      await untilAborted(sweeping, signal)
      endsAt = clock.monotonic() + TIME_LIMIT_MS
      if (!(await succeedsWithin(untilAborted(start(), signal), TIME_LIMIT_MS, timers)))
        warn(
          { code: 'MAINTENANCE_UNFINISHED' },
          'the maintenance of this run did not finish in time. If this repeats, call hf.maintain() after a run',
        )
    }
    // A call in flight may hold locks, and the platform may freeze the process after the run.
    if (!isActive()) await succeedsWithin(Promise.all([work, sweeping]), DEFAULTS.stopSilenceMs, timers)
    return isIdle === true
  }

  async #maintain(queues: readonly string[], sparedMs: () => number, hasTime: () => boolean): Promise<void> {
    const now = this.context.clock.now()
    for (const [queue, at] of this.#checkedAt)
      if (Math.abs(now - at) >= DEFAULTS.maintainMs) this.#checkedAt.delete(queue)
    const unchecked = queues.filter((queue) => !this.#checkedAt.has(queue))
    for (const queue of unchecked) this.#checkedAt.set(queue, now)
    let isDone = false
    try {
      const isOverdue = await this.#isOverdue(unchecked, hasTime)
      // Other services may also have only short runs, so a type without a live worker is not unknown.
      const context = { ...this.context, sparedMs, unknownTypeMs: null, fireSchedules: async () => 0 }
      for (const counts of isOverdue ? await this.#countSteps() : [])
        if (hasTime()) await maintainJobs(context, counts, hasTime)
      isDone = hasTime()
    } finally {
      if (!isDone) for (const queue of unchecked) this.#checkedAt.delete(queue)
    }
  }

  async #countSteps(): Promise<readonly (RetentionCounts | undefined)[]> {
    const { backend, sharedRetention } = this.context
    const counts = sharedRetention.hasCounts ? await sharedRetention.counts() : undefined
    if (counts === undefined) return [undefined]
    const { queues } = await backend.ask('queue.stats', { queues: Object.keys(counts.queues) })
    const steps: RetentionCounts[] = []
    for (const { queue, counts: stored } of queues)
      for (const state of TERMINAL_STATES) {
        const target = counts.queues[queue]?.[state] ?? Number.POSITIVE_INFINITY
        for (let deleted = FIRST_STEP_JOBS; stored[state] - deleted > target; deleted *= 2)
          steps.push({ ...counts, queues: { [queue]: { ...counts.all, [state]: stored[state] - deleted } } })
      }
    return [...steps, counts]
  }

  /** True if a permanent worker would have maintained the store since a job finished or lost its lease. */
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
    if (queues.length === 0 || !hasTime()) return false
    // A crash can leave a job in a queue without finished jobs. With no decisions, this call only reads.
    const { expired } = await backend.ask('lease.reap', { decisions: [], limit: 1, skipLocked: true })
    return expired.length > 0
  }
}
