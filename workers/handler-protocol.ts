/**
 * What crosses between the main thread and a handler thread or process; types only, all of it plain data.
 * Tasks and replies travel through piscina. Services (progress, enqueue, log, abort) travel through one port a thread, made
 * by the thread and handed over once when it loads, so that a task that uses no service costs no message. To a process all of it goes through its one channel, in order.
 * `src/actors/pool/thread-host.ts` and `handler-process.ts` speak one side, the files beside this one the other.
 */
import type { MessagePort } from 'node:worker_threads'
import type { AbortReason, RunMessage } from '../src/actors/pool/run-message.ts'
import type { ErrorCode } from '../src/core/errors.ts'
import type { Failure, RetryPolicy } from '../src/core/job.ts'
import type { Interest } from '../src/core/steps/awaited.ts'
import type { LeftOut } from '../src/core/values/serializable-output.ts'
import type { EnqueueOptions } from '../src/definitions/job-definition.ts'
import type { CommitOrder } from '../src/transactions/step-commit.ts'

/** Handed to a thread at its start: the modules it may load. Tasks name them by position. */
export interface ThreadData {
  readonly modules: readonly string[]
}

/** A task that was given up before it could be sent. */
export type VoidMessage = readonly []

/** Import the module of this position and run its `setup()`, nothing more. */
export type LoadMessage = number

/** What is wrong with a module, or null when it is loaded. */
export type LoadReply = string | null

/**
 * How many service messages the attempt sent, so that none is overtaken by its outcome; then the outcome. `isUnloaded`: the module did not
 * load, so nothing of the handler has begun, and this thread or process may never load it.
 */
export type RunReply =
  | readonly [sent: number, output: unknown, failure?: undefined, leftOut?: LeftOut | null, isUnloaded?: undefined]
  | readonly [sent: number, output: undefined, failure: Failure, leftOut?: undefined, isUnloaded?: true]

/** The first message of a thread, through its `parentPort`. */
export interface PortMessage {
  readonly type: 'holdfast.port'
  readonly port: MessagePort
  /** One number in shared memory: the main thread adds the log lines it took. */
  readonly taken: Int32Array
}

/** Main to a handler process, before and beside `MainMessage`: its modules first, then one run at a time. */
export type ProcessMessage =
  | { readonly type: 'modules'; readonly modules: readonly string[] }
  | { readonly type: 'load'; readonly position: LoadMessage }
  | { readonly type: 'run'; readonly message: RunMessage }
  | MainMessage

/**
 * A handler process to main, beside `ThreadMessage`. `taken` is sent for each run before anything of it begins: without it, it has not
 * begun. `dying` tells of an exception that nobody caught, before it ends the process.
 */
export type FromProcess =
  | { readonly type: 'loaded'; readonly problem: LoadReply }
  | { readonly type: 'taken'; readonly task: number }
  | { readonly type: 'reply'; readonly task: number; readonly reply: RunReply }
  | { readonly type: 'dying'; readonly failure: Failure }

/** What a contract sets for jobs enqueued in a thread. Its schemas and a retry function stay in the thread. */
export interface ThreadContract {
  readonly queue: string
  readonly topic?: string
  readonly retry: RetryPolicy | null
  readonly timeoutMs: number | null
  readonly maxCrashes: number
  readonly keepResultMs: number | null
}

/**
 * The `options` that `ThreadServices.enqueue` is given. `contract` is null when the handler named the job by its type;
 * else the input has passed the contract's schema in the thread. `options` is what the handler wrote, unchecked.
 */
export interface ThreadEnqueue {
  readonly contract: ThreadContract | null
  readonly options: EnqueueOptions | null
  /** Absent outside of steps. */
  readonly step?: StepCallRef
}

/** One call of a step's function. Each retry has a new `id`. */
export interface StepCallRef {
  readonly id: number
  readonly name: string
}

export type LogLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal'

/** A step, sleep or wait as the handler named it, unchecked. */
export interface ThreadStep {
  readonly task: number
  readonly name: unknown
  /** What it was given beside: options, or until when it sleeps. */
  readonly options: unknown
  /** The step in which it was called; null: in none, as it should be. */
  readonly outer: string | null
}

/** What a step gives that is over. `hasThrown`: what its function threw last, which the thread has. */
export type StepAnswer = { readonly value: unknown } | { readonly hasThrown: true }

/**
 * Thread to main. `task` says for which attempt, `call` which answer belongs to it. `unbegun`: it was aborted while its module
 * loads, so the handler will not be called; its outcome comes when the module is there.
 */
export type ThreadMessage =
  | { readonly type: 'started'; readonly task: number }
  | { readonly type: 'unbegun'; readonly task: number }
  | { readonly type: 'progress'; readonly task: number; readonly call: number; readonly value: unknown }
  | { readonly type: 'parents'; readonly task: number; readonly call: number }
  | ({ readonly type: 'step'; readonly call: number } & ThreadStep)
  | ({ readonly type: 'transaction'; readonly call: number } & ThreadStep)
  /** That transaction is about to write its record. */
  | { readonly type: 'number'; readonly task: number; readonly call: number; readonly step: number }
  /** The handler has failed while steps of it run. `lost` names the steps that have lost a race. */
  | { readonly type: 'lastWords'; readonly task: number; readonly call: number; readonly lost: readonly string[] }
  /** The handler has ended and never waited for that step. */
  | { readonly type: 'unawaited'; readonly task: number; readonly name: string }
  | { readonly type: 'turned'; readonly task: number }
  /** The function of that step has ended; `failure` undefined: well. */
  | {
      readonly type: 'stepped'
      readonly task: number
      readonly step: number
      readonly value: unknown
      readonly failure: Failure | undefined
    }
  /** A sleep or a wait for a signal begins. It is answered to `awaited`. */
  | ({ readonly type: 'wait'; readonly wait: number; readonly isSleep: boolean } & ThreadStep)
  | { readonly type: 'awaited'; readonly task: number; readonly call: number; readonly wait: number }
  /** The handler has started to await that wait, or the wait has lost a race. */
  | {
      readonly type: 'interest'
      readonly task: number
      readonly wait: number
      readonly interest: Interest
      readonly isNew: boolean
    }
  | {
      readonly type: 'publish'
      readonly task: number
      readonly call: number
      readonly stream: string
      /** Its type. */
      readonly event: string
      readonly value: unknown
      readonly options: unknown
    }
  | {
      readonly type: 'enqueue'
      readonly task: number
      readonly call: number
      readonly jobType: string
      readonly input: unknown
      readonly options: ThreadEnqueue
    }
  | {
      readonly type: 'log'
      readonly task: number
      readonly level: LogLevel
      readonly fields: object
      readonly message: string | undefined
    }

/** A HoldfastError, or the refusal of the result of a step, as data. */
export interface ErrorMessage {
  readonly code: ErrorCode | 'BAD_OUTPUT'
  readonly permanent?: true
  readonly message: string
  readonly details: Readonly<Record<string, unknown>>
  /** Plain data; absent: none that matters to the handler. */
  readonly cause?: unknown
}

/** Main to thread. `step`: call the function of that step; `late`: its signal fires. `forget` ends an `abort` that was sent to every thread because its own was not known. */
export type MainMessage =
  | { readonly type: 'abort'; readonly task: number; readonly reason: AbortReason }
  | { readonly type: 'forget'; readonly task: number }
  | { readonly type: 'step'; readonly call: number; readonly key: string; readonly attempt: number }
  /** Run that transaction; answered by `stepped`. */
  | { readonly type: 'commit'; readonly call: number; readonly order: CommitOrder }
  /** Answered by `turned`, when the handler has done what it does at once with all that came before. */
  | { readonly type: 'turn'; readonly task: number }
  | { readonly type: 'late'; readonly call: number; readonly reason: AbortReason }
  | { readonly type: 'resolve'; readonly call: number; readonly value: unknown }
  | { readonly type: 'reject'; readonly call: number; readonly error: ErrorMessage }
