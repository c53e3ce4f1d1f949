/** Sees each call of a step in one worker, for metrics, traces and `explain`. What is handed over from an earlier run never comes here. */
import type { ClaimedJob, Heartbeat } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { MeterSwitch } from '../kernel/meter.ts'
import type { SpanSwitch, StepTry } from '../kernel/spans.ts'

/** A younger step is likely to be over before anybody reads of it. */
const TOLD_FROM_MS = 250
/** Of one beat, which every other worker may read. */
const TOLD_MAX = 50

export interface StepWatchOptions {
  readonly clock: Clock
  readonly meter: MeterSwitch
  readonly spans: SpanSwitch
}

interface Attempt {
  readonly job: ClaimedJob
  readonly isOver: boolean
}

export class StepWatch {
  readonly #options: StepWatchOptions
  /** The oldest first. */
  readonly #running = new Set<{ readonly of: Attempt; readonly name: string; readonly startedAt: number }>()

  constructor(options: StepWatchOptions) {
    this.#options = options
  }

  call<T>(of: Attempt, step: StepTry, run: () => Promise<T>): Promise<T> {
    const { clock, meter, spans } = this.#options
    const entry = { of, name: step.name, startedAt: clock.monotonic() }
    const called = spans.on === null ? run() : spans.on.step(of.job, step, run)
    const ended = (outcome: 'done' | 'failed') => (): void => {
      this.#running.delete(entry)
      meter.on?.stepped(of.job, outcome, clock.monotonic() - entry.startedAt)
    }
    this.#running.add(entry)
    called.then(ended('done'), ended('failed'))
    return called
  }

  /** For the beat that the worker sends anyway, so that no step costs a write for saying that it has begun. */
  told(): Pick<Heartbeat, 'steps'> {
    const now = this.#options.clock.monotonic()
    // The function of a step may never end, as in a thread that was stopped.
    for (const entry of this.#running) if (entry.of.isOver) this.#running.delete(entry)
    const steps = [...this.#running]
      .slice(0, TOLD_MAX)
      .map(({ of, name, startedAt }) => ({ id: of.job.id, name, forMs: Math.round(now - startedAt) }))
      .filter(({ forMs }) => forMs >= TOLD_FROM_MS)
    return steps.length === 0 ? {} : { steps }
  }
}
