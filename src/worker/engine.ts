/** What a worker is made from: its own settings, and what it shares with the client that made it. Plain data and functions. */

import type { ParentsReader } from '../actors/attempt/attempt.ts'
import type { Inspect } from '../actors/attempt/lifecycle.ts'
import type { DependencyResolver } from '../actors/dependencies/dependency-resolver.ts'
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { MeterSwitch } from '../actors/kernel/meter.ts'
import type { SpanSwitch } from '../actors/kernel/spans.ts'
import type { EndCount } from '../actors/maintenance/attempt-counts.ts'
import type { Scheduler } from '../actors/schedules/scheduler.ts'
import { type InContext, keepContext, timersIn } from '../core/async-context.ts'
import type { Clock, Timers } from '../core/clock.ts'
import type { JobId } from '../core/job.ts'
import type { Random } from '../core/random.ts'
import type { Logger, LogLevel, Warn } from '../core/telemetry.ts'
import type { ParentJob } from '../definitions/dependencies.ts'
import type { EnqueueOptions, Handler, JobContract, RetryOption } from '../definitions/job-definition.ts'
import type { Retention } from '../definitions/retention.ts'
import type { PublishEvent } from '../definitions/stream.ts'
import type { OpenTransaction } from '../transactions/caller-transaction.ts'

export interface WorkerSettings {
  readonly id: string
  readonly queues: readonly string[]
  /** Those of the queues that the application calls topics. */
  readonly topics: readonly string[]
  /** It is there until nothing is left, whoever else works. */
  readonly isPassing: boolean
  readonly concurrency: number
  readonly leaseMs: number
  /** Of the types whose contract says another one than the worker's. */
  readonly typeLeases: ReadonlyMap<string, number>
  readonly maxBlockedMs: number
  readonly prefetch: number
  readonly pollMs: number
  readonly reapMs: number
  readonly killGraceMs: number
  readonly handlers: ReadonlyMap<string, Handler<unknown>>
  readonly context: unknown
  readonly retry: RetryOption | null
  readonly queueRetry: ReadonlyMap<string, RetryOption>
  readonly keepLogs: KeepLogs
  readonly transaction: OpenTransaction | null
}

/** Which lines of `ctx.log` are stored with the job. */
export interface KeepLogs {
  /** The newest of a job; 0: none. */
  readonly lines: number
  readonly level: LogLevel
}

/** What a worker shares with the client that made it. */
export interface Engine {
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
  readonly logger: Logger
  /** For what the store fails in: a store that is away does not fill the log. */
  readonly warn: Warn
  readonly retention: Retention
  /** How long jobs wait for a worker that knows their type; null: for ever. */
  readonly unknownTypeMs: number | null
  readonly payloadBytesMax: number
  /** Those of the workers that it made. */
  readonly schedulers: Set<Pick<Scheduler, 'next'>>
  readonly inspect: Inspect | null
  readonly meter: MeterSwitch
  readonly ends: EndCount
  /** Of the application; null: it does not say. */
  readonly release: string | null
  readonly spans: SpanSwitch
  readonly enqueue: (
    job: JobContract | string,
    input: unknown,
    options: EnqueueOptions,
  ) => Promise<{ readonly id: JobId; readonly deduplicated: boolean }>
  readonly publish: PublishEvent
  readonly dependencyResolver: DependencyResolver
  readonly parents: (reader: ParentsReader) => Promise<readonly ParentJob[]>
  /** Told when a job has ended, after the store has said so. */
  readonly onEnded: (id: JobId) => void
}

/** The same for one worker, whose code of the application runs in the context in which this is called. */
export interface WorkerEngine extends Engine {
  readonly inContext: InContext
}

export function engineHere(engine: Engine): WorkerEngine {
  const inContext = keepContext()
  return { ...engine, inContext, timers: timersIn(inContext, engine.timers) }
}
