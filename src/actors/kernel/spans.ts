/**
 * What joins jobs to the traces of an application. Where it has none `on` is null, and jobs carry nothing of it.
 */
import type { ClaimedJob, StoredEvent } from '../../backends/protocol/index.ts'
import type { JobDefinition } from '../../core/job.ts'

/** One call of the function of a step; `attempt` counts from 1 in each run. */
export interface StepTry {
  readonly name: string
  readonly attempt: number
}

/** One call of a consumer's handler. */
export interface ConsumeAttempt {
  readonly stream: string
  readonly group: string
  readonly partition: number
  readonly attempt: number
}

export interface Spans {
  /** Runs `store` under a span, with jobs that know it; gives what `store` does, at once or later. */
  enqueue<T>(jobs: readonly JobDefinition[], store: (jobs: readonly JobDefinition[]) => T): T
  /** An attempt of the job begins: its span ends when the attempt is settled or lost. */
  begin(job: ClaimedJob): void
  /** What `call` does belongs to the span of the attempt. */
  within<T>(job: ClaimedJob, call: () => T): T
  /** Runs `call` under a span of its own, below that of the attempt. */
  step<T>(job: ClaimedJob, step: StepTry, call: () => T): T
  /** Runs `store` in a producer span. `trace` is the context to store with each event. */
  publish<T>(stream: string, count: number, store: (trace: string) => T): T
  /** Runs `call` in a consumer span that continues the trace of the events. */
  consume<T>(events: readonly StoredEvent[], attempt: ConsumeAttempt, call: () => T): T
}

export interface SpanSwitch {
  on: Spans | null
}

export const traced = <T>(
  { on }: SpanSwitch,
  jobs: readonly JobDefinition[],
  store: (jobs: readonly JobDefinition[]) => T,
): T => (on === null ? store(jobs) : on.enqueue(jobs, store))
