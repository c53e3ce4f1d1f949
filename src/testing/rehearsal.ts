/** The options and the result of `rehearse()`. */
import type { AppContext } from '../definitions/job-definition.ts'
import type { StepRecord } from '../definitions/step.ts'

export interface RehearseOptions<Context = AppContext> {
  /**
   * Stubbed results, keyed by step or transaction name. A stubbed function is not called. An `Error` value is thrown.
   */
  readonly results?: Readonly<Record<string, unknown>>
  /**
   * Signals to send before the first run: values keyed by name, or `[name, value]` pairs if a name repeats. Any other
   * `waitFor` times out.
   */
  readonly signals?: Readonly<Record<string, unknown>> | readonly (readonly [name: string, value: unknown])[]
  /** Runs the job again with a simulated crash after each checkpoint, and rejects at the first difference. */
  readonly crash?: 'everywhere'
  /** The value of `ctx.context` in the handler. */
  readonly context?: Context
  /**
   * Calls `work` with the transaction to pass to `ctx.transaction` callbacks. Without this option, each transaction
   * needs an entry in `results`.
   */
  readonly transaction?: (work: (transaction: unknown) => never) => unknown
}

/** The result of `rehearse()`. */
export interface Rehearsal {
  /** The output of the job. */
  readonly output: unknown
  /** The stored steps and waits of the job, in order. */
  readonly steps: readonly StepRecord[]
  /** The number of times the handler was called. With `crash`, this counts the pass with simulated crashes. */
  readonly runs: number
}
