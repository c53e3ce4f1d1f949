/**
 * Jobs that may end the process they run in, and how a worker keeps them from taking each other along. A dangerous one starts alone of its
 * kind: the others that were granted with it have gone back first, and nothing is claimed while it is on trial, since whatever was
 * claimed might be another one, whose lease would then end with the process.
 * States: `free`; `held` (one was granted, and waits until the store knows of all that goes back); `running` (it runs, for less than
 * `TRIAL_MS`; after that it is no different from the others).
 */
import type { Ack, ClaimedJob } from '../../backends/protocol/index.ts'
import type { TimerHandle, Timers } from '../../core/clock.ts'
import { ackRelease } from '../attempt/attempt.ts'
import type { JobActor } from '../attempt/job-actor.ts'

/** How long a dangerous job has to run before others of its kind may start beside it. */
export const TRIAL_MS = 10_000
/** From so many crashes in a row on it is not taken for chance, however many a job may have. */
const SUSPECT_CRASHES = 2

/** True for a job that has crashed, and would be dead with one more crash or has done so twice in a row. */
export function isSuspect({
  crashes,
  maxCrashes,
  attempt,
  maxAttempts,
}: Pick<ClaimedJob, 'crashes' | 'maxCrashes' | 'attempt' | 'maxAttempts'>): boolean {
  const isLastChance = crashes + 1 >= maxCrashes || attempt >= maxAttempts
  return crashes > 0 && (isLastChance || crashes >= SUSPECT_CRASHES)
}

export class Quarantine {
  private readonly timers: Timers
  private readonly over: () => void
  private held: JobActor | null = null
  private running: JobActor | null = null
  private timer: TimerHandle = null

  /** `over` is called when one has run for so long that others may start. */
  constructor(timers: Timers, over: () => void) {
    this.timers = timers
    this.over = over
  }

  /** True while nothing may be claimed. */
  get isOn(): boolean {
    return this.held !== null || this.running !== null
  }

  /** True while one waits for its start, for which a slot is kept. */
  get isHolding(): boolean {
    return this.held !== null
  }

  /** False if another one is held or on trial. */
  hold(actor: JobActor): boolean {
    if (this.isOn) return false
    this.held = actor
    return true
  }

  /** The one that is held, to be started now. */
  start(): JobActor | null {
    const actor = this.held
    if (actor === null) return null
    this.held = null
    this.running = actor
    const over = (): void => {
      this.running = null
      this.over()
    }
    this.timer = this.timers.set(over, TRIAL_MS, true)
    return actor
  }

  /** A lease that was given up on trial may still stand in the store, where the death that the next one brings would be charged to it. */
  releaseOfLost(actor: JobActor): Ack | null {
    const isLost = actor === this.running && actor.abortedBy?.code === 'LEASE_LOST'
    return isLost ? ackRelease(actor.env, actor.job, actor.durationMs) : null
  }

  /** Told of each attempt that is over; true if that was on trial. */
  ended(actor: JobActor): boolean {
    if (actor !== this.running) return false
    this.timers.clear(this.timer)
    this.running = null
    return true
  }

  /** Removes and returns the job that waits for its start, if there is one and it matches. */
  takeHeld(matches: (actor: JobActor) => boolean = () => true): readonly JobActor[] {
    const actor = this.held
    if (actor === null || !matches(actor)) return []
    this.held = null
    return [actor]
  }
}
