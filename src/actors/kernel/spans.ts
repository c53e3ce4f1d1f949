/**
 * What joins jobs to the traces of an application. Where it has none `on` is null, and jobs carry nothing of it.
 */
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import type { JobDefinition } from '../../core/job.ts'

/** One call of the function of a step; `attempt` counts from 1 in each run. */
export interface StepTry {
  readonly name: string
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
}

export interface SpanSwitch {
  on: Spans | null
}

export const traced = <T>(
  { on }: SpanSwitch,
  jobs: readonly JobDefinition[],
  store: (jobs: readonly JobDefinition[]) => T,
): T => (on === null ? store(jobs) : on.enqueue(jobs, store))
