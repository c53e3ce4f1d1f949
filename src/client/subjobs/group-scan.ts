/**
 * Tracks which sub-jobs of one group have finished. It scans the group in order, and stops as soon as it knows of
 * enough unfinished jobs: `concurrency` of them, or one if the group has no limit. Each of those runs its own trigger
 * later, so the total number of reads stays close to the size of the group.
 *
 * A scan is only a cache. A job never leaves a finished state, so a new scan in any process reaches the same position,
 * and several processes together never start more jobs than the limit allows. Only a failover that loses
 * writes breaks this rule, so it discards the scans.
 */
import { isTerminal, type JobId, type JobState } from '../../core/job.ts'
import { type Group, subJobId, subJobIds } from '../../rules/steps/sub-jobs.ts'

export type States = ReadonlyMap<JobId, JobState | null>

export interface ScanReads {
  readonly states: (ids: readonly JobId[]) => Promise<States>
  /** Returns true if the caller will enqueue no more sub-jobs. A missing job has then been deleted. */
  readonly isEnqueued: () => Promise<boolean>
}

const RECHECKED_MAX = 100
const PAGE = { first: 16, max: 500 } as const

export class GroupScan {
  /** The first sub-job that was seen to be dead-lettered, cancelled or removed. */
  failedId: JobId | null = null
  /** True once the job that invoked the group has been signalled to resume. */
  isSignalled = false
  /** The last id that existed when the group's unfinished jobs were cancelled. */
  cancelledThrough: JobId | null = null
  readonly #group: Group
  readonly #window: number
  /** The scanned jobs that had not finished, least recently checked first. */
  readonly #unfinished = new Set<JobId>()
  /** The jobs after the scanned ones whose triggers have run in this process. Their states need not be read. */
  readonly #finishedAhead = new Set<JobId>()
  #position = 0
  #isEnqueued = false

  constructor(group: Group) {
    this.#group = group
    this.#window = group.concurrency < group.size ? group.concurrency : 1
  }

  get isComplete(): boolean {
    return this.#position === this.#group.size && this.#unfinished.size === 0
  }

  /** Returns true if the concurrency limit allows this sub-job to start. */
  hasReached(id: JobId): boolean {
    return id < subJobId(this.#group, this.#position)
  }

  /** Records finished jobs. Returns the ids whose states `advance` will probably need, so that one call can read them. */
  onFinished(ids: readonly JobId[]): readonly JobId[] {
    for (const id of ids) {
      if (this.hasReached(id)) this.#unfinished.delete(id)
      else this.#finishedAhead.add(id)
    }
    return [...this.#nextToRecheck(), ...this.#nextPage(PAGE.first)]
  }

  /** Returns the waiting jobs that may start now. `known` must have been read after the last `onFinished`. */
  async advance(known: States, reads: ScanReads): Promise<readonly JobId[]> {
    const statesFor = (ids: readonly JobId[]) => (ids.every((id) => known.has(id)) ? known : reads.states(ids))
    await this.#recheck(statesFor)
    const startable: JobId[] = []
    for (let size: number = PAGE.first; this.#hasRoom; size = Math.min(4 * size, PAGE.max)) {
      const ids = this.#nextPage(size)
      if (this.#scanPage(ids, await statesFor(ids), startable)) continue
      if (!(await reads.isEnqueued())) break
      // The missing job may have been stored after its state was read, so the states are read again.
      this.#isEnqueued = true
      return [...startable, ...(await this.advance(new Map(), reads))]
    }
    return startable
  }

  /** Drops the jobs that finished in other processes. Stops at the first page that still has an unfinished job. */
  async #recheck(statesFor: (ids: readonly JobId[]) => States | Promise<States>): Promise<void> {
    for (let foundUnfinished = false; !foundUnfinished && this.#unfinished.size > 0; ) {
      const ids = this.#nextToRecheck()
      const states = await statesFor(ids)
      for (const id of ids) {
        this.#unfinished.delete(id)
        if (this.#track(id, states.get(id) ?? null)) foundUnfinished = true
      }
    }
  }

  /** Returns false if it stopped at a job that may not be enqueued yet. */
  #scanPage(ids: readonly JobId[], states: States, startable: JobId[]): boolean {
    for (const id of ids) {
      // @guard sub-jobs-respect-concurrency
      if (!this.#hasRoom) break
      const state = states.get(id) ?? null
      if (state === null && !this.#isEnqueued) return false
      this.#position += 1
      this.#finishedAhead.delete(id)
      this.#track(id, state)
      // Without a limit, a waiting job is in a sequence, which releases it.
      if (state === 'waiting' && this.#group.concurrency < this.#group.size) startable.push(id)
    }
    return true
  }

  /** Returns true if the job is unfinished. */
  #track(id: JobId, state: JobState | null): boolean {
    const isUnfinished = state !== null && !isTerminal(state)
    if (isUnfinished) this.#unfinished.add(id)
    else if (state !== 'completed') this.failedId ??= id
    return isUnfinished
  }

  get #hasRoom(): boolean {
    return this.#position < this.#group.size && this.#unfinished.size < this.#window
  }

  /** Moves past the jobs that are known to have finished, and returns the ids that follow. */
  #nextPage(minimum: number): readonly JobId[] {
    while (this.#finishedAhead.delete(subJobId(this.#group, this.#position))) this.#position += 1
    const size = Math.min(Math.max(minimum, this.#window - this.#unfinished.size), PAGE.max)
    return subJobIds(this.#group, this.#position, this.#position + size)
  }

  #nextToRecheck(): readonly JobId[] {
    const ids: JobId[] = []
    for (const id of this.#unfinished) if (ids.push(id) >= RECHECKED_MAX) break
    return ids
  }
}
