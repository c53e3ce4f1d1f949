/**
 * The messages that control the life of a pool member, which is a handler thread or process: loading modules, reporting
 * programs and ending. `handler-protocol.ts` has the messages of attempts.
 */
import type { Failure } from '../src/core/job.ts'
import type { MetricReading } from '../src/core/prom-metrics.ts'
import type { LateReturn } from '../src/core/steps/late-return.ts'
import type { ProcessLimits } from '../src/core/values/value-limits.ts'

/** The data with which a member starts. */
export interface MemberData {
  /** Unique on this machine. It is part of the marker of every program that the member starts. */
  readonly id: string
  /** The URLs of the modules that it may load. Messages refer to them by index. */
  readonly modules: readonly string[]
  readonly uses: readonly ModuleUse[]
  readonly limits: ProcessLimits
  /** The preloads that it has inherited from the worker's command line. */
  readonly preloads: readonly string[]
  /** The environment variables to restore after these preloads. Undefined removes a variable. */
  readonly variables: Readonly<Record<string, string | undefined>>
}

/** What one `inThread()` call expects of its module. `entity` is undefined for a job definition. */
export interface ModuleUse {
  readonly href: string
  readonly entity: EntityIdentity | undefined
}

/** The part of an entity definition on which a worker and its handler module must agree. */
export interface EntityIdentity {
  readonly name: string
  readonly version: number
  readonly job: { readonly queue: string }
}

/** The stages of a load that precede `setup()`. */
export type LoadStage = 'preloads' | 'import'

/**
 * `load` imports a module and runs its `setup()`. `teardown` runs the `teardown()` of every loaded module. `flush`
 * exports the data that OpenTelemetry has buffered.
 */
export type MemberRequest =
  | { readonly type: 'load'; readonly moduleIndex: number; readonly stopAfter?: LoadStage | undefined }
  | { readonly type: 'teardown' }
  | { readonly type: 'flush'; readonly timeoutMs: number }

/** `start` does nothing but make piscina create the thread. `exit` makes it run its exit listeners and end. */
export type ThreadCommand = { readonly type: 'start' } | { readonly type: 'exit' }

export interface MemberReply {
  /** Why the request failed, or null if it succeeded. */
  readonly problem: string | null
  /** Set if Node's flags may be the reason why a load failed. `resolve` means that Node cannot find or read a file. */
  readonly failedAt?: 'resolve' | 'import' | 'exit' | 'preloadExit' | 'preloadTimeout' | undefined
  /** How long the `setup()` of the loaded module took. Null if it exports none. */
  readonly setupMs?: number | null
  readonly hasTeardown?: boolean
  /** True if an OpenTelemetry provider is registered after the module's `setup()`. */
  readonly hasTelemetry?: boolean
}

/**
 * `task` is the number of the running attempt, or 0 outside of attempts. `programStarting` precedes the first program of
 * a task, because a synchronous call reports no process id. The worker sets `watched` to 1 when its watcher knows the
 * member's marker. `wasKilled` means that a program died of a signal that the member did not send. `programSignalled`
 * means that the signal of a shutdown has probably ended a program. `browserFolder` names a new temporary folder.
 */
export type ProgramMessage =
  | { readonly type: 'programStarting'; readonly task: number; readonly watched?: Int32Array }
  | { readonly type: 'programStarted'; readonly task: number; readonly pid: number; readonly isDetached: boolean }
  | { readonly type: 'programExited'; readonly pid: number; readonly wasKilled: boolean }
  | { readonly type: 'browserFolder'; readonly path: string }
  | { readonly type: 'programSignalled' }

/** A thread has loaded the package `addon`, which can abort the process when the thread is terminated. */
export interface AddonMessage {
  readonly type: 'unsafeAddon'
  readonly addon: string
}

/** The member has an uncaught error, and exits after `PRELOAD_REPORT_MS`. */
export interface CrashMessage {
  readonly type: 'crashing'
  readonly failure: Failure
  /** True for an unhandled rejection. If an exception follows, the member sends a second message. */
  readonly isRejection: boolean
}

/** A handler has returned after its job was suspended. Its run has ended, so the message belongs to no task. */
export interface LateReturnMessage extends LateReturn {
  readonly type: 'lateReturn'
}

/** A thread got a run after an unhandled rejection, and does not start it. */
export interface DeclinedMessage {
  readonly type: 'declined'
}

/**
 * `metric` has the increase of a cumulative metric since its last report, or the current values of any other.
 * `metricList` has the ids of all registered metrics. It announces a registry, and ends the answer to a `scrape`.
 * `invalidRegistry` reports a `holdfastMetrics` export that is not a registry.
 */
export type MetricsMessage =
  | { readonly type: 'metric'; readonly id: number; readonly metric: MetricReading }
  | { readonly type: 'metricFailed'; readonly id: number; readonly name: string; readonly failure: Failure }
  | { readonly type: 'metricList'; readonly ids: readonly number[] }
  | { readonly type: 'invalidRegistry' }
