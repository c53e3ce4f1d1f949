/**
 * Isolates suspected poison jobs, which may crash the process, so that one is not blamed for the crash of another.
 *
 * A process runs one suspect at a time, until its attempt ends. Each worker has a `Quarantine`, and all of them share
 * one `ProcessQuarantine`. A suspect goes through these phases:
 *
 * 1. It waits until no worker of the process can still hold the lease of another suspect.
 * 2. It runs, and its worker claims nothing for `CLAIM_PAUSE_MS`. Short suspects thus follow each other without a delay.
 * 3. It runs next to ordinary jobs. Claims are marked, so that a crash does not count against other suspects that they
 *    return. Those are postponed, because the next claim would otherwise return them again.
 */

import { isQuarantineClaim, isSuspect, markQuarantineNonce } from '../../backends/prefetch-rules.ts'
import type { Ack, Claim } from '../../backends/protocol/index.ts'
import { type Clock, succeedsWithin, type TimerHandle } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'
import { ackRelease, crashCountsOf } from '../attempt/attempt.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import type { ResultWait } from '../attempt/result-waits.ts'
import type { WaitingRoom } from './collaborators.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'

/** The longest time for which a suspect stops the claims of a worker. */
export const CLAIM_PAUSE_MS = 10_000
/** Within these limits, a suspect is postponed by a quarter of the time that the current one has taken. */
const POSTPONE_MS = { min: 1_000, max: 60_000 }

interface Suspect {
  readonly actor: JobActor
  /** The waits for other jobs that were pending when the suspect started. Null until it has started. */
  earlierWaits: ReadonlySet<ResultWait> | null
}

interface ProcessQuarantine {
  readonly workers: Set<Quarantine>
  /** There are several only if each waits for the next, because postponing an awaited job would be a deadlock. */
  suspects: Suspect[]
  /** The last awaited suspect that a marked claim returned. It needs an unmarked claim to start. */
  awaitedId: JobId | null
}

/** All clients of a process share one clock. Keying by clock keeps simulated processes apart. */
const processes = new WeakMap<Clock, ProcessQuarantine>()

export interface QuarantineHost {
  /** True if no call is in flight and the store has every ack. */
  readonly isFlushed: boolean
  until(condition: () => boolean): Promise<void>
  wake(): void
}

export class Quarantine implements WaitingRoom {
  private readonly process: ProcessQuarantine
  private waiting: Suspect | null = null
  /** The running suspect that stops this worker's claims. */
  private pausedBy: JobActor | null = null
  /** True while the suspect of another worker waits for this worker's calls. */
  private isFlushing = false
  private timer: TimerHandle = null

  constructor(
    private readonly options: Pick<DispatcherOptions, 'env' | 'waits'>,
    private readonly host: QuarantineHost,
  ) {
    this.process = processes.get(options.env.clock) ?? { workers: new Set(), suspects: [], awaitedId: null }
    processes.set(options.env.clock, this.process)
  }

  join(): void {
    this.process.workers.add(this)
  }

  /** A stopped worker no longer learns when its attempts end, so they must not block the other workers. */
  leave(): void {
    this.process.workers.delete(this)
    this.remove(({ env }) => env === this.options.env)
  }

  get stopsClaims(): boolean {
    return this.waiting !== null || this.pausedBy !== null || this.isFlushing
  }

  /** A suspect has its slot reserved while it waits to start. */
  get slotsWanted(): number {
    return this.waiting === null ? 0 : 1
  }

  /** Marks a new claim if the process has no room for a suspect. */
  mark(claim: Claim | null): Claim | null {
    if (claim === null || this.hasRoomFor(this.process.awaitedId)) return claim
    return { ...claim, nonce: markQuarantineNonce(claim.nonce) }
  }

  /** Accepts a suspect. Returns false if it must be released. */
  add(actor: JobActor): boolean {
    const { id, token } = actor.job
    // @guard process-runs-one-suspect
    if (!this.hasRoomFor(id)) return false
    this.process.awaitedId = id
    if (isQuarantineClaim(token)) return false
    this.waiting = { actor, earlierWaits: null }
    this.process.suspects.push(this.waiting)
    for (const worker of this.process.workers) if (worker !== this) void worker.flush()
    return true
  }

  /** Returns the ack for a job that has not started. It postpones a suspect that this worker would claim again in vain. */
  release({ env, job }: JobActor): Ack {
    const ack = ackRelease(env, job, null)
    if (this.waiting !== null || !isSuspect(crashCountsOf(env, job)) || this.hasRoomFor(job.id)) return ack
    const backoffMs = Math.round((this.process.suspects.at(-1)?.actor.durationMs ?? 0) / 4)
    return { ...ack, delayMs: Math.min(POSTPONE_MS.max, Math.max(POSTPONE_MS.min, backoffMs)) }
  }

  /** Returns the waiting suspect if it may start now. The caller starts the job. */
  start(): JobActor | null {
    const suspect = this.waiting
    if (suspect === null || !this.host.isFlushed) return null
    for (const worker of this.process.workers) if (worker.isFlushing) return null
    const { env, waits } = this.options
    suspect.earlierWaits = new Set(waits.pending)
    this.waiting = null
    this.pausedBy = suspect.actor
    const onElapsed = (): void => {
      this.pausedBy = null
      this.host.wake()
    }
    this.timer = env.timers.set(onElapsed, CLAIM_PAUSE_MS, true)
    return suspect.actor
  }

  /**
   * Returns a release for a quarantined job whose lease the worker gave up. The store may still have that lease, and
   * the job would then be blamed if the next suspect crashes the process.
   */
  releaseIfLeaseLost(actor: JobActor): Ack | null {
    const isLost = actor.abortedBy?.code === 'LEASE_LOST' && this.process.suspects.some((each) => each.actor === actor)
    return isLost ? ackRelease(actor.env, actor.job, actor.durationMs) : null
  }

  /** Called when a job that has crashed before ends. Returns true if it had stopped this worker's claims. */
  onAttemptFinished(actor: JobActor): boolean {
    this.remove((each) => each === actor)
    if (actor !== this.pausedBy) return false
    this.options.env.timers.clear(this.timer)
    this.pausedBy = null
    return true
  }

  /** Removes and returns the job that waits for its start, if there is one and it matches. */
  takeMatching(matches: (actor: JobActor) => boolean): readonly JobActor[] {
    const actor = this.waiting?.actor
    if (actor === undefined || !matches(actor)) return []
    this.waiting = null
    this.remove((each) => each === actor)
    return [actor]
  }

  private remove(matches: (actor: JobActor) => boolean): void {
    this.process.suspects = this.process.suspects.filter(({ actor }) => !matches(actor))
  }

  /** The current suspect may depend on any wait that began after its start, also through an ordinary job. */
  private hasRoomFor(id: JobId | null): boolean {
    const current = this.process.suspects.at(-1)
    if (current === undefined) return true
    if (current.actor.job.id === id) return false
    return [...this.options.waits.pending].some((wait) => wait.id === id && current.earlierWaits?.has(wait) === false)
  }

  /**
   * Stops claiming until this worker's calls are done, because they may lease or acknowledge a suspect. The wait is
   * bounded, so that an unavailable store does not stop the workers of other stores.
   */
  private async flush(): Promise<void> {
    const { host, options } = this
    if (this.isFlushing || host.isFlushed) return
    this.isFlushing = true
    const flushed = host.until(() => host.isFlushed)
    await succeedsWithin(flushed, CLAIM_PAUSE_MS, options.env.timers)
    this.isFlushing = false
    for (const worker of this.process.workers) worker.options.env.inContext(() => worker.host.wake())
  }
}
