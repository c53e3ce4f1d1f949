/**
 * Groups claimed jobs into batches. A batch is *open* while it accepts jobs, and *ready* while it waits for a slot.
 *
 * Jobs share a batch if they have the same type, queue, timeout and attempt number, so retries never run with first
 * attempts. The buffer holds a bounded number of jobs, so that one worker cannot take a whole backlog.
 */
import { isLastChance, mayPrefetch } from '../../../backends/prefetch-rules.ts'
import type { AttemptCounts } from '../../../backends/rules.ts'
import type { BatchSettings } from '../../../definitions/batch-options.ts'
import { type AttemptEnvironment, crashCountsOf } from '../../attempt/attempt.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import { OpenBatch } from './open-batch.ts'

/** With `byKey`, the open batches may hold this many jobs, because no batch fills until many keys have been claimed. */
const KEYED_JOBS_MAX = 10_000

/** The part of the `Batcher` that its background checks use. */
export interface BufferAccess {
  readonly env: AttemptEnvironment
  readonly buffer: BatchBuffer
  readonly concurrency: () => number
  /** Releases the matching jobs that have not started, without using an attempt. Call `onChange` afterwards. */
  readonly release: (matches: (actor: JobActor) => boolean) => void
  readonly onChange: () => void
}

export class BatchBuffer {
  /** In the order in which they were opened. */
  private readonly open = new Map<string, OpenBatch>()
  private readyBatches: OpenBatch[] = []
  /** The room that the open and ready batches take, measured in full batches. */
  private load = 0
  /** False if no job on its last attempt was added since the buffer was last empty. */
  hasLastAttempts = false

  get isEmpty(): boolean {
    return this.open.size === 0 && this.readyBatches.length === 0
  }

  /** In the order in which they will start. */
  get ready(): readonly OpenBatch[] {
    return this.readyBatches
  }

  get opened(): Iterable<OpenBatch> {
    return this.open.values()
  }

  get readyCount(): number {
    return this.readyBatches.length
  }

  /** True while the batches take less room than `capacity` full batches. */
  hasRoom(capacity: number): boolean {
    return this.load < capacity
  }

  /** Adds a job to its batch. Returns the fraction of a slot that the job needs. */
  add(actor: JobActor, { size, maxWaitMs, byKey }: BatchSettings, now: number, capacity: number): number {
    const { job, env } = actor
    if (this.isEmpty) this.hasLastAttempts = false
    const { type, queue, attempt, crashes, timeoutMs, concurrencyKey = '' } = job
    // A job whose first attempt crashed has no stored retry policy yet. Another crash would apply the job's stored
    // limit, and a thrown error the handler's limit, so the lower one counts.
    const crashCounts = crashCountsOf(env, job)
    const { maxAttempts, maxCrashes } = attempt === 1 ? job : crashCounts
    const maxJobs = batchSizeOf(size, { attempt, maxAttempts, crashes, maxCrashes })
    const key = `${type}\n${queue}\n${attempt}\n${maxJobs}\n${timeoutMs}\n${byKey ? concurrencyKey : ''}`
    let batch = this.open.get(key)
    if (batch === undefined) {
      batch = new OpenBatch(queue, type, maxJobs, maxWaitMs)
      if (byKey) batch.jobsPerLoad = KEYED_JOBS_MAX / capacity
      this.open.set(key, batch)
    }
    const { weight: weightBefore, load: loadBefore } = batch
    // A crash would quarantine some waiting jobs, and a last attempt needs two writes. Neither gets extra room.
    // @guard last-attempts-get-no-extra-batch-room
    if (!mayPrefetch(crashCounts, 'safe')) batch.jobsPerLoad = null
    const isLastAttempt = isLastChance(crashCounts)
    this.hasLastAttempts ||= isLastAttempt
    batch.add(actor, now, isLastAttempt)
    const { weight } = batch
    this.load += batch.load - loadBefore
    if (weight === 1) this.close(key, batch, now)
    return weight - weightBefore
  }

  /** Returns the open batch of a queue that has the most jobs. */
  fullest(queue: string): OpenBatch | null {
    let fullest: OpenBatch | null = null
    for (const batch of this.open.values())
      if (batch.queue === queue && batch.actors.length > (fullest?.actors.length ?? 0)) fullest = batch
    return fullest
  }

  /**
   * Makes the due batches ready, and the oldest ones while the load of the open batches exceeds `capacity`. Returns the
   * time at which the next batch is due, or null if none is open.
   */
  closeDue(now: number, capacity: number, nextJobAt: (queue: string) => number): number | null {
    let excessLoad = -capacity
    for (const { load } of this.open.values()) excessLoad += load
    let nextAt: number | null = null
    for (const [key, batch] of this.open) {
      const startsAt = batch.startsAt(nextJobAt(batch.queue))
      if (startsAt <= now || excessLoad > 0) {
        excessLoad -= batch.load
        this.close(key, batch, now)
      } else nextAt = Math.min(nextAt ?? startsAt, startsAt)
    }
    return nextAt
  }

  /** Removes and returns the jobs of the batch that has been ready for longest. */
  takeReady(): readonly JobActor[] {
    const batch = this.readyBatches.shift()
    this.load = this.isEmpty ? 0 : this.load - (batch?.load ?? 0)
    return batch?.actors ?? []
  }

  /** Removes and returns the jobs that match, from open and ready batches. */
  takeMatching(matches: (actor: JobActor) => boolean): readonly JobActor[] {
    const batches = [...this.readyBatches, ...this.open.values()]
    const taken = batches.flatMap((batch) => batch.takeMatching(matches))
    this.readyBatches = this.readyBatches.filter(({ actors }) => actors.length > 0)
    for (const [key, { actors }] of this.open) if (actors.length === 0) this.open.delete(key)
    this.load = batches.reduce((sum, { load }) => sum + load, 0)
    return taken
  }

  private close(key: string, batch: OpenBatch, now: number): void {
    batch.readyAt = now
    this.open.delete(key)
    this.readyBatches.push(batch)
  }
}

/**
 * Decides how many jobs may share a batch. A thrown error or a crash fails the whole batch, so retries run in smaller
 * batches until the job that causes it is alone. A first attempt gets the full `size`. From there the size falls
 * geometrically, and at least by half, to 1 for the last attempt: 500 becomes 22 and 1 with three attempts.
 */
export function batchSizeOf(size: number, { attempt, maxAttempts, crashes, maxCrashes }: AttemptCounts): number {
  const failures = attempt - 1
  if (failures === 0) return size
  const crashesLeft = maxCrashes - crashes - 1
  // The crash limit counts only for a job that has crashed, or that a single crash would dead-letter.
  const isCrashLimited = crashes > 0 || crashesLeft <= 0
  const retriesLeft = Math.max(0, Math.min(maxAttempts - attempt, isCrashLimited ? crashesLeft : maxAttempts))
  const geometric = size ** (retriesLeft / (retriesLeft + failures))
  return Math.max(1, Math.floor(Math.min(geometric, size / 2 ** failures)))
}
