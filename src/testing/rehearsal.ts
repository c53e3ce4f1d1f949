/** What a rehearsal is given and what it gives. */
import type { AppContext } from '../definitions/job-definition.ts'
import type { StepRecord } from '../definitions/step.ts'

export interface RehearseOptions<Context = AppContext> {
  /** By the name of a step or transaction: its result, in place of a call of its function. An `Error` is thrown. */
  readonly results?: Readonly<Record<string, unknown>>
  /** Sent before the first run: values by name, or pairs where a name comes more than once. Every other `waitFor` times out. */
  readonly signals?: Readonly<Record<string, unknown>> | readonly (readonly [name: string, value: unknown])[]
  /** Does the job a second time, killed behind each record, and rejects with the first difference. */
  readonly crash?: 'everywhere'
  /** What the handler gets as `ctx.context`. */
  readonly context?: Context
  /** Calls `work` with what the function of a `ctx.transaction` is to be given. Without it each needs an entry in `results`. */
  readonly transaction?: (work: (transaction: unknown) => never) => unknown
}

export interface Rehearsal {
  readonly output: unknown
  readonly steps: readonly StepRecord[]
  /** How often the handler was called; with `crash`, in the job that was killed. */
  readonly runs: number
}
