/** The options and the result of `rehearse()`. */

import type { Unset } from '../../core/options/unset.ts'
import type { AppContext } from '../../definitions/app-context.ts'
import type { EventDefinition, EventKey } from '../../definitions/event.ts'
import type { Middleware } from '../../definitions/middleware.ts'
import type { Resources } from '../../definitions/resources.ts'
import type { StepRecord } from '../../definitions/step.ts'

/** Declared as a method, so that a stub can annotate its input with a narrower type. */
interface StubFunction {
  run(input: unknown, index: number): unknown
}

/**
 * Replaces the sub-jobs of one call: an output, an `Error`, or a function that is called with each input and its index.
 * For `ctx.invokeMany`, outputs are given as an array with one element per input.
 */
export type SubJobStub = StubFunction['run'] | NonNullable<unknown> | null | undefined

/** One `ctx.invoke` or `ctx.invokeMany` call of a rehearsed handler. */
export interface Invocation {
  /** The step name of the call. */
  readonly step: string
  /** The job type of the sub-jobs. */
  readonly type: string
  /** The queue of the sub-jobs. */
  readonly queue: string
  /** The input of each sub-job, as the handler passed it. A call of `ctx.invoke` has one input. */
  readonly inputs: readonly unknown[]
}

export interface RehearseOptions<Context = AppContext> {
  /**
   * Stubbed results, keyed by step or transaction name. The function of a stubbed step is not called. If the stubbed
   * value is an `Error`, the step throws it. `rehearse()` rejects a name that the handler never uses, as it does in
   * `subJobs` and `signals`.
   */
  readonly results?: Readonly<Record<string, unknown>> | Unset
  /**
   * Stubs for `invoke`, `invokeMany` and `ask`, keyed by step name. Every call with inputs needs one. A sub-job fails,
   * without retries, if its stub is an `Error`, returns one or throws. Inputs are validated, but the outputs of stubs
   * are not. Stubs run one at a time and ignore `delay`.
   */
  readonly subJobs?: Readonly<Record<string, SubJobStub>> | Unset
  /**
   * Signals to send before the first run, as an object that maps signal names to values. To send the same name more
   * than once, pass an array of `[name, value]` pairs. A `ctx.waitFor` without a matching signal times out.
   */
  readonly signals?: Readonly<Record<string, unknown>> | readonly (readonly [name: string, value: unknown])[] | Unset
  /** Events to send before the first run. They do not expire. A `ctx.waitForEvent` without an event times out. */
  readonly events?: readonly (readonly [event: EventDefinition, key: EventKey, value?: unknown])[] | Unset
  /** The bodies that answer `ctx.callback`, keyed by callback name. A callback without a body times out. */
  readonly callbacks?: Readonly<Record<string, unknown>> | Unset
  /**
   * The steps of a real job, from which the handler continues: the result of `hf.steps(id)`, or the output of
   * `holdfast steps ID --json` as text or parsed, which has dates as strings. `rehearse()` rejects with BAD_STEP if a
   * step would run again or out of order, so filter out steps that you removed on purpose. An entry in `results`
   * replaces a stored value. The rehearsed job has its own id, and its open waits and the tries of a step start again.
   */
  readonly checkpoints?: readonly object[] | { readonly steps: readonly object[] } | string | Unset
  /**
   * Runs the job again with a simulated crash after each checkpoint. `rehearse()` rejects as soon as the handler
   * behaves differently than it did without crashes. Steps are called in both runs with the same `key`, and the handler
   * gets the first run's results. If a result differs, the job is repeated up to 19 times to find out whether it is
   * random. Lost state is detected only if it changes a deterministic result. Stub a step that depends on a module-level
   * variable or a race.
   */
  readonly crash?: 'everywhere' | Unset
  /** Middleware, as in `connect`. Its `enqueue` hook also receives the rehearsed job, and `run` wraps every run. */
  readonly middleware?: readonly Middleware[] | Unset
  /** The value of `ctx.context` in the handler. */
  readonly context?: Context
  /**
   * The worker's `resources`, such as `{ gpu: ['0'] }`, so that `ctx.resources` names devices. A resource that is
   * omitted gets the amount that the handler needs.
   */
  readonly resources?: Resources | Unset
  /**
   * A function that calls `work` with a transaction. The callbacks of `ctx.transaction` receive that transaction.
   * Without this option, each transaction needs an entry in `results`.
   */
  readonly transaction?: ((work: (transaction: unknown) => never) => unknown) | Unset
}

/** The result of `rehearse()`. */
export interface Rehearsal {
  /** The output of the job. */
  readonly output: unknown
  /** The stored steps and waits of the job, in order. */
  readonly steps: readonly StepRecord[]
  /** The calls of `ctx.invoke` and `ctx.invokeMany`, in order. A call is listed once, however often the job runs. */
  readonly invocations: readonly Invocation[]
  /** The values of `ctx.emit` from all attempts, in order. Values that simulated crashes repeat are not included. */
  readonly emitted: readonly unknown[]
  /**
   * The number of times the handler was called. With the `crash` option, this is the number of calls in the test run
   * that simulates crashes.
   */
  readonly runs: number
}
