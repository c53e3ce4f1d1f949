/**
 * Middleware: its public types, its validation and its `enqueue` hook. `actors/attempt/middleware-chain.ts` calls the
 * `run` hook. Handler threads load this file, so it must not import the rest of the engine.
 */

import { invalidArgument } from '../core/errors.ts'
import type { JobId } from '../core/job.ts'
import type { Method } from '../core/options/method.ts'
import type { Unset } from '../core/options/unset.ts'
import type { Warn } from '../core/telemetry.ts'

/**
 * Code that runs for every job, when it is enqueued and around each attempt. Both hooks are optional. Hooks run in the
 * order of `connect`, the worker and the handler module, except that a module's `enqueue` hooks run first.
 *
 * `next()` also rejects with `Snooze` and `RateLimited`, which do not fail the job. After an abort it rejects with
 * TIMEOUT, DEADLINE_EXCEEDED, LEASE_LOST, JOB_CANCELLED or SHUTTING_DOWN, at the latest after `killGrace`. For a thread
 * or process, it rejects with a copy of the error and three levels of causes, or with PANIC if that dies. It does not
 * reject for `job.fail()` in a batch, where an error of the hook fails the unmarked jobs.
 */
export interface Middleware {
  /**
   * Called synchronously before a job is stored, in the async context of the caller. It can change `job.metadata`.
   * Assigning another field throws INVALID_ARGUMENT. If the hook throws, the enqueue fails with that error and nothing
   * is stored. It also runs for a job that is then deduplicated, and can run again for a sub-job when its caller
   * resumes.
   */
  enqueue?: Method<(job: EnqueuingJob) => void> | Unset
  /**
   * Wraps one attempt, and must call `next` once. `next()` resolves with the handler's output or rejects with its
   * error. If `run` throws, the attempt fails with that error. The return value is ignored, and an error that `run`
   * catches still fails the attempt. Returning without calling `next` fails the attempt with INVALID_STATE. Hooks count
   * towards the timeout, but a handler in a thread or process gets its full timeout. `run` is not called if the input
   * is invalid.
   */
  run?: Method<(job: RunningJob, next: () => Promise<unknown>) => unknown> | Unset
}

/** The job that the `enqueue` hook of a middleware receives. */
export interface EnqueuingJob {
  /** The job type. */
  readonly type: string
  /** The queue or topic of the job. */
  readonly queue: string
  /** The caller's own input, not a copy, before validation. Do not change its properties. */
  readonly input: unknown
  /** A copy of the caller's metadata, or an empty object. You can change or replace it. */
  metadata: Record<string, unknown>
}

/** The job that the `run` hook of a middleware receives. */
export interface RunningJob {
  /** The id of the job, or of the first job of a batch. */
  readonly id: JobId
  /** The job type. */
  readonly type: string
  /** The queue of the job. */
  readonly queue: string
  /** The number of this attempt, from 1. */
  readonly attempt: number
  /** The maximum number of attempts, as in `ctx.maxAttempts`. */
  readonly maxAttempts: number
  /** The input that the handler receives. Undefined for a batch. */
  readonly input: unknown
  /** The metadata of the job. Null if it has none, and for a batch, whose jobs can have different metadata. */
  readonly metadata: Readonly<Record<string, unknown>> | null
  /** The jobs of a batch. Null unless the handler is a batch handler. */
  readonly batch: readonly Pick<RunningJob, 'id' | 'attempt' | 'input' | 'metadata'>[] | null
  /** Aborted together with the handler's `ctx.signal`. */
  readonly signal: AbortSignal
  /** True if `next()` has resolved because the job was suspended. The job then continues in a later run. */
  readonly isSuspended: boolean
}

const NO_MIDDLEWARE: readonly Middleware[] = []

const HOOKS = ['enqueue', 'run'] as const
const READ_ONLY_FIELDS = ['type', 'queue', 'input'] as const

/** Other properties are allowed, because a middleware can be an instance of a class. Throws INVALID_ARGUMENT. */
export function parseMiddleware(value: unknown): readonly Middleware[] {
  if (value === undefined) return NO_MIDDLEWARE
  if (!Array.isArray(value)) throw invalidArgument('middleware', 'expected an array, such as [{ enqueue, run }]')
  return Array.from(value, (each: Middleware | null, index) => {
    const hooks = typeof each === 'object' ? HOOKS.filter((hook) => each?.[hook] !== undefined) : []
    if (each === null || hooks.length === 0)
      throw invalidArgument(`middleware[${index}]`, 'expected an object with enqueue(job), run(job, next) or both')
    for (const hook of hooks)
      if (typeof each[hook] !== 'function') throw invalidArgument(`middleware[${index}].${hook}`, 'expected a function')
    return each
  })
}

export const withHook = (middleware: readonly Middleware[], hook: keyof Middleware): readonly Middleware[] =>
  middleware.filter((each) => each[hook] !== undefined)

/** Setters throw in every script. An assignment to a frozen property is silently ignored outside strict mode. */
function withReadOnlyFields(fields: EnqueuingJob): EnqueuingJob {
  const job = {}
  for (const name of READ_ONLY_FIELDS) {
    const set = (): never => {
      throw invalidArgument('middleware', `an enqueue hook cannot assign job.${name}; it can change only job.metadata`)
    }
    Object.defineProperty(job, name, { enumerable: true, get: () => fields[name], set })
  }
  return Object.assign(job, { metadata: fields.metadata }) as EnqueuingJob
}

/** Calls the `enqueue` hooks in order. Returns the metadata, which the caller must validate. */
export function runEnqueueHooks(middleware: readonly Middleware[], fields: EnqueuingJob): unknown {
  const job = withReadOnlyFields(fields)
  for (const each of middleware) {
    const returned: unknown = each.enqueue?.(job)
    if (typeof Object(returned).then !== 'function') continue
    // The error below reports the mistake. A rejection of the promise must not also end the process.
    Promise.resolve(returned).catch(() => undefined)
    throw invalidArgument('middleware', 'an enqueue hook returned a promise; enqueue hooks must be synchronous')
  }
  return job.metadata
}

/**
 * Call this when an update or a replay has replaced a job's input. The hooks cannot run again, because they would take
 * metadata such as the tenant from the context of another caller.
 */
export function warnIfInputSkipsHooks(id: JobId, middleware: readonly Middleware[], warn: Warn): void {
  if (withHook(middleware, 'enqueue').length === 0) return
  warn(
    { code: 'INPUT_SKIPPED_MIDDLEWARE', job_id: id },
    'enqueue hooks do not run for the new input of an update or a replay. If a hook checks the input or derives metadata from it, enqueue a new job instead',
  )
}
