/**
 * Observes every call of a step's function in one worker, for metrics, traces and `explain`. Results restored from
 * checkpoints do not pass through here.
 */
import type { ClaimedJob, Heartbeat } from '../../../backends/protocol/index.ts'
import type { Clock } from '../../../core/clock.ts'
import { snoozeScopeOf } from '../../../core/failure.ts'
import type { MeterSwitch } from '../../kernel/meter.ts'
import type { SpanSwitch, StepTry } from '../../kernel/spans.ts'

/** Younger steps are left out of heartbeats, because they will probably finish before the heartbeat is read. */
const REPORTED_FROM_MS = 250
/** The maximum number of steps in one heartbeat, which every other worker may read. */
const REPORTED_MAX = 50

export interface StepObserverOptions {
  readonly clock: Clock
  readonly meter: MeterSwitch
  readonly spans: SpanSwitch
}

interface Attempt {
  readonly job: ClaimedJob
  readonly isOver: boolean
}

export class StepObserver {
  readonly #options: StepObserverOptions
  /** The running steps, oldest first. */
  readonly #running = new Set<{ readonly jobAttempt: Attempt; readonly name: string; readonly startedAt: number }>()

  constructor(options: StepObserverOptions) {
    this.#options = options
  }

  call<T>(jobAttempt: Attempt, step: StepTry, run: () => Promise<T>): Promise<T> {
    const { clock, meter, spans } = this.#options
    const entry = { jobAttempt, name: step.name, startedAt: clock.monotonic() }
    const result = spans.on === null ? run() : spans.on.step(jobAttempt.job, step, run)
    const onSettled =
      (outcome: 'done' | 'failed') =>
      (settledValue: unknown): void => {
        this.#running.delete(entry)
        if (outcome === 'failed' && snoozeScopeOf(settledValue) !== undefined) return
        meter.on?.stepped(jobAttempt.job, outcome, clock.monotonic() - entry.startedAt)
      }
    this.#running.add(entry)
    result.then(onSettled('done'), onSettled('failed'))
    return result
  }

  /** Lists the running steps for the worker's heartbeat, so that starting a step costs no write of its own. */
  heartbeatFields(): Pick<Heartbeat, 'steps'> {
    const now = this.#options.clock.monotonic()
    // A step's function may never finish, for example in a thread that was terminated.
    for (const entry of this.#running) if (entry.jobAttempt.isOver) this.#running.delete(entry)
    const steps = [...this.#running]
      .slice(0, REPORTED_MAX)
      .map(({ jobAttempt, name, startedAt }) => ({ id: jobAttempt.job.id, name, forMs: Math.round(now - startedAt) }))
      .filter(({ forMs }) => forMs >= REPORTED_FROM_MS)
    return steps.length === 0 ? {} : { steps }
  }
}
