/**
 * Removes cancelled jobs from the waiting lists of named limits, so that the jobs behind them get earlier times. A
 * failure never fails the cancellation: the limit's own checks drop such entries later.
 */
import type { LimitCalls } from '../../actors/attempt/limits/limit-calls.ts'
import { readStoredWait } from '../../actors/attempt/limits/stored-wait.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { LimitTicket, StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { batchesOf } from '../../core/values/chunks.ts'

const BATCH_SIZE = 1_000

interface Waiter {
  readonly job: JobId
  readonly limitId: string
  readonly ticket: LimitTicket
}

/** A waiter has run before. It is `queued` once it has been woken. */
const mayWait = (job: StoredJob | null): job is StoredJob =>
  (job?.state === 'scheduled' || job?.state === 'queued') && Boolean(job.leaseEpoch)

export class CancelledWaiters {
  readonly #deferred: Waiter[] = []
  #deferrals = 0

  constructor(
    private readonly backend: BackendActor,
    private readonly limits: LimitCalls,
  ) {}

  /** Call this before the cancellation, which may delete the checkpoints. */
  async find(jobs: readonly (StoredJob | null)[]): Promise<readonly Waiter[]> {
    return (await Promise.all(jobs.filter(mayWait).map((job) => this.#read(job).catch(() => [])))).flat()
  }

  async findByIds(ids: readonly JobId[]): Promise<readonly Waiter[]> {
    const reply = await this.backend.ask('job.get', { ids, ...WITHOUT_VALUES }).catch(() => null)
    return this.find(reply?.jobs ?? [])
  }

  /** Defers this client's removals until `work` has ended. */
  async deferDuring<T>(work: () => Promise<T>): Promise<T> {
    this.#deferrals += 1
    try {
      return await work()
    } finally {
      this.#deferrals -= 1
      for (const batch of batchesOf(this.#deferred.splice(0), BATCH_SIZE)) await this.remove(batch)
    }
  }

  /** Waits for the wake-ups too, because the caller may be a command that exits next. */
  async remove(waiters: readonly Waiter[]): Promise<void> {
    if (waiters.length === 0) return
    if (this.#deferrals > 0) {
      this.#deferred.push(...waiters)
      return
    }
    await Promise.allSettled(
      waiters.map(({ job, limitId, ticket }) =>
        this.limits.send({ id: limitId, windows: [] }, { kind: 'leave', ticket, job, isCancelled: true }),
      ),
    )
    await this.limits.waker.flush()
  }

  async #read({ id: job, leaseEpoch }: StoredJob): Promise<readonly Waiter[]> {
    const wait = await readStoredWait(this.backend, job, leaseEpoch)
    return (wait?.limitTickets ?? []).map(([limitId, ticket]) => ({ job, limitId, ticket }))
  }
}
