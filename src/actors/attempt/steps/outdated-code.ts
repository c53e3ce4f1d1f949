/**
 * Stops a run whose code is older than its job: it lacks a guard that was true, or its schema rejects a signal or an
 * event that the sender's schema has accepted. The job goes to the other workers, and fails if they all refuse it.
 */
import { decodeValue } from '../../../backends/codec.ts'
import { delay } from '../../../core/clock.ts'
import type { Failure } from '../../../core/job.ts'
import { skippedGuardFailure } from '../../../rules/steps/errors.ts'
import { COPIED_EPOCH } from '../../../rules/steps/waterfall.ts'
import { abortReason } from '../abort-reason.ts'
import type { Checkpoints } from './checkpoints.ts'
import { BRANCH_WAIT } from './required-step.ts'

interface SkippedGuard {
  readonly marker: string
  /** True if the job has stored a call after the guard, so that the old path could repeat or contradict its work. */
  readonly isEntered: boolean
  /** True if this job is a redrive or a replay, and has the answer from its source. */
  readonly isInherited: boolean
}

/** Starts no new call, and returns a promise if steps are still running. */
type Drain = (failure: Failure) => Promise<unknown> | null

export class OutdatedCode {
  #guardCheck: Promise<void> | null = null
  #isPastGuards = false

  constructor(
    private readonly checkpoints: Checkpoints,
    private readonly drain: Drain,
  ) {}

  /**
   * Call this before new work, and before the job completes. Returns null if the run may go on at once. The promise
   * never settles if the run is stopped.
   */
  checkGuards(): Promise<void> | null {
    this.#isPastGuards ||= this.#guardCheck === null && this.#skippedGuards().length === 0
    if (this.#isPastGuards) return null
    this.#guardCheck ??= this.#awaitGuards().then(() => {
      this.#isPastGuards = true
    })
    return this.#guardCheck
  }

  rejectValue(failure: Failure): Promise<never> {
    return this.#stop(failure, this.#mayLeave(failure))
  }

  /** Returns the true guards for which this run has reached neither the guard nor any call that was stored after it. */
  #skippedGuards(): readonly SkippedGuard[] {
    const { cache } = this.checkpoints
    return cache.patchMarkers.flatMap((marker) => {
      const decision = cache.stored.get(marker)?.end
      if (cache.isUsed(marker) || decision == null || decodeValue(decision.step.value) !== true) return []
      const later = cache.calls.filter(({ number }) => number > decision.step.number)
      if (later.some(({ name }) => cache.isUsed(name))) return []
      return { marker, isEntered: later.length > 0, isInherited: decision.head.leaseEpoch === COPIED_EPOCH }
    })
  }

  async #awaitGuards(): Promise<void> {
    const { owner, order } = this.checkpoints
    for (let polls = 0; ; polls += 1) {
      await order.whenEmpty()
      const [first] = this.#skippedGuards()
      if (first === undefined || owner.abortedBy !== null || owner.isOver) return
      if (polls === BRANCH_WAIT.polls) return this.#refuse(first)
      await delay(BRANCH_WAIT.intervalMs, owner.env.timers)
    }
  }

  async #refuse({ marker, isEntered, isInherited }: SkippedGuard): Promise<void> {
    const { job } = this.checkpoints.owner
    const failure = skippedGuardFailure(marker)
    const isLeft = await this.#mayLeave(failure)
    // Only the failing path may have called the guard, as in a `catch` block. A retry or a replay takes another path.
    const followsFailure = job.attempt > 1 || isInherited
    if (isLeft || (isEntered && !followsFailure)) await this.#stop(failure, isLeft)
  }

  #mayLeave(failure: Failure): Promise<boolean> | false {
    const { env, job } = this.checkpoints.owner
    return env.ownFaults?.leavesRejected(job, failure) ?? false
  }

  /** The handler gets no error, because its `catch` could undo work that another worker is about to continue. */
  async #stop(failure: Failure, mayLeave: Promise<boolean> | boolean): Promise<never> {
    const { owner } = this.checkpoints
    const [isLeft] = await Promise.all([mayLeave, this.drain(failure)])
    const reason = abortReason('SUSPENDED', failure.message, owner.job.id)
    // The delay puts the job behind the ready jobs, which this worker may be able to run.
    owner.abort(reason, isLeft ? { kind: 'release', delayMs: 0 } : { kind: 'fail', failure })
    return new Promise(() => undefined)
  }
}
