/**
 * The interface between the test runner and a feature. Every file in `features/` exports one `Feature` as its default.
 * A feature contributes any of three building blocks, which the generator mixes with those of all other features.
 */

import type { ConnectOptions, ContractOptions, EnqueueOptions, Handler, JobContext } from 'holdfast'
import { fc } from '../../../support/fast-check.ts'
import type { Job } from './application.ts'
import type { Execution, Run } from './run.ts'

/** The values available to a statement while its handler runs. */
export interface Scope {
  readonly run: Run
  readonly ctx: JobContext
  readonly execution: Execution
  /** The position of the statement in its handler. It is unique and the same in every attempt, so it can name a step. */
  readonly path: string
}

/** A piece of handler code. */
export interface Statement {
  /** Pseudocode for the failure report. */
  readonly lines: readonly string[]
  execute(scope: Scope): Promise<void>
}

/** A property of one job, such as its parents or its topic. */
export interface Trait {
  /** Returns null if the trait has no effect on this job. */
  describe(job: Job): string | null
  /** Runs before the job is defined. */
  configure?(
    job: Job,
    options: { contract: Mutable<ContractOptions>; enqueue: Mutable<EnqueueOptions> },
    run: Run,
  ): void
  /** Runs after the job is defined and before the workers start. */
  setUp?(job: Job, run: Run): Promise<void>
  /** Runs after all jobs are enqueued. The application does not finish before the promise resolves. */
  operate?(job: Job, run: Run): Promise<void>
  /** Runs at the start of each execution of the handler. */
  beforeHandler?(scope: Scope): Promise<void>
}

/** A property of the whole application, such as its retention. */
export interface Setting {
  readonly text: string
  /** Runs before any client connects. */
  configure?(run: Run): void
  /** Runs after all jobs are enqueued. The application does not finish before the promise resolves. */
  operate?(run: Run): Promise<void>
}

export interface Feature {
  /** `nested` generates a short block of statements from all features. */
  readonly statement?: {
    readonly weight: number
    /** Set if the statement is pointless without nested statements. It is then not generated at the deepest level. */
    readonly needsNested?: boolean
    arbitrary(nested: fc.Arbitrary<Statement[]>): fc.Arbitrary<Statement>
  }
  /** Generates null for jobs that do not use the feature. */
  readonly trait?: fc.Arbitrary<Trait | null>
  /** Generates null for applications that do not use the feature. */
  readonly setting?: fc.Arbitrary<Setting | null>
  /** Options that the feature needs in every `connect` call. */
  readonly connect?: ConnectOptions
  /** Handlers for additional job types. */
  handlers?(run: Run): Handler[]
  /** By default every job must complete exactly once. Returns true if this feature prevents the job from completing. */
  prevents?(job: Job, run: Run): boolean
  /** Compares the finished run with the expected behaviour, and reports differences through `run.expect`. */
  check?(run: Run): void | Promise<void>
}

export type Mutable<T> = { -readonly [Key in keyof T]: T[Key] }

/** Generates a value in one of `oneIn` cases and null in the others. Values shrink to null. */
export const sometimes = <T>(oneIn: number, arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | null> =>
  fc.oneof({ withCrossShrink: true }, { weight: oneIn - 1, arbitrary: fc.constant(null) }, { weight: 1, arbitrary })

/** Returns an accessor for state that a feature keeps during one run. */
export function perRun<State>(create: () => State): (run: Run) => State {
  const states = new WeakMap<Run, State>()
  return (run) => {
    const state = states.get(run) ?? create()
    states.set(run, state)
    return state
  }
}

export async function executeBlock(statements: readonly Statement[], scope: Scope, path: string): Promise<void> {
  for (const [index, statement] of statements.entries()) await statement.execute({ ...scope, path: `${path}${index}` })
}

export const indented = (statements: readonly Statement[]): string[] =>
  statements.flatMap(({ lines }) => lines.map((line) => `  ${line}`))
