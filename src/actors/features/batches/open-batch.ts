/** A batch that has not started. Its jobs are leased, and the lease keeper renews their leases while they wait. */

import { loadedLength } from '../../../backends/value/blob-ref.ts'
import type { JobActor } from '../../attempt/job-actor.ts'

/** A batch is full when its encoded inputs reach this size, so it exceeds it by less than one input. */
const BATCH_BYTES_MAX = 16 * 1024 * 1024
/** How long a batch may keep filling from a backlog, unless its `maxWait` is longer. */
const FILL_MS = 250
/** A nearly empty batch still needs a handler call, so it counts as at least this fraction of a full one. */
const WEIGHT_MIN = 1 / 16

export class OpenBatch {
  actors: JobActor[] = []
  /** The monotonic time of the last reply which showed that none of the jobs is paused. */
  unpausedAt = Number.POSITIVE_INFINITY
  /** The monotonic time at which the batch became ready. */
  readyAt = Number.POSITIVE_INFINITY
  /** True once a check has found that a rate limit applies to one of the jobs. */
  hasUsedTokens = false
  /**
   * If set, this many jobs take the room of one full batch in the buffer, however small their batches are. The buffer
   * sets it for `byKey`.
   */
  jobsPerLoad: number | null = null
  /** The last attempts whose log says, or may soon say, that they are waiting. See `WaitingLog`. */
  readonly loggedAsWaiting = new Set<JobActor>()
  /** The other last attempts. The reaper would assume that they have started. */
  private readonly assumedStarted = new Set<JobActor>()
  /** True once the logs of this batch and of the batches that were waiting with it are stored. */
  isClearedToStart = false
  private bytes = 0
  /** The monotonic time at which the oldest job has waited `maxWait`. */
  private dueAt = Number.POSITIVE_INFINITY
  /** The monotonic time at which the batch starts even if the store has more jobs for it. */
  private filledBy = Number.POSITIVE_INFINITY

  constructor(
    readonly queue: string,
    readonly type: string,
    readonly size: number,
    private readonly maxWaitMs: number,
  ) {}

  add(actor: JobActor, now: number, isLastAttempt: boolean): void {
    if (isLastAttempt) this.assumedStarted.add(actor)
    const { payload, waitedMs = 0, deadlineInMs } = actor.job
    // Leave the handler at least half of the time until the job's deadline.
    const waitMaxMs = deadlineInMs === null ? Number.POSITIVE_INFINITY : deadlineInMs / 2
    this.dueAt = Math.min(this.dueAt, now + Math.min(this.maxWaitMs - waitedMs, waitMaxMs))
    this.filledBy = Math.min(this.filledBy, now + Math.min(Math.max(this.maxWaitMs, FILL_MS), waitMaxMs))
    this.unpausedAt = Math.min(this.unpausedAt, now)
    this.bytes += loadedLength(payload)
    this.actors.push(actor)
  }

  /**
   * Returns when to start the batch, given when the store will have its next job. Both times are monotonic. The batch
   * waits past `dueAt` if that job arrives in time: the jobs of a backlog are all overdue, so it would never fill
   * otherwise.
   */
  startsAt(nextJobAt: number): number {
    return nextJobAt < this.filledBy ? this.filledBy : this.dueAt
  }

  /** How full the batch is: 0 if it is empty, and 1 if it is full. */
  get weight(): number {
    const { length } = this.actors
    return length === 0 ? 0 : Math.min(1, Math.max(WEIGHT_MIN, length / this.size, this.bytes / BATCH_BYTES_MAX))
  }

  /** The room that the batch takes in the buffer, in full batches. It never exceeds the weight. */
  get load(): number {
    if (this.jobsPerLoad === null) return this.weight
    return Math.min(this.weight, Math.max(this.actors.length / this.jobsPerLoad, this.bytes / BATCH_BYTES_MAX))
  }

  /** Removes and returns the jobs that match. */
  takeMatching(matches: (actor: JobActor) => boolean): readonly JobActor[] {
    const taken = this.actors.filter(matches)
    if (taken.length === 0) return taken
    this.actors = this.actors.filter((actor) => !matches(actor))
    for (const actor of taken) {
      this.bytes -= loadedLength(actor.job.payload)
      this.loggedAsWaiting.delete(actor)
      this.assumedStarted.delete(actor)
    }
    return taken
  }

  /** Returns the last attempts that need a waiting line, and counts them as logged. */
  markWaiting(): readonly JobActor[] {
    const actors = [...this.assumedStarted]
    for (const actor of actors) this.loggedAsWaiting.add(actor)
    this.assumedStarted.clear()
    this.isClearedToStart = false
    return actors
  }

  /** Records that no job's log says any longer that it is waiting, so the handler may be called. */
  clearToStart(): void {
    for (const actor of this.loggedAsWaiting) this.assumedStarted.add(actor)
    this.loggedAsWaiting.clear()
    this.isClearedToStart = true
  }
}
