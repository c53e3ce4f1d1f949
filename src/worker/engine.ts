/**
 * Defines a worker's settings and its engine: the services that it shares with its client. The functions bind those
 * services to one worker's middleware and async context.
 */

import type { AttemptEnvironment } from '../actors/attempt/attempt.ts'
import type { Inspect } from '../actors/attempt/lifecycle.ts'
import type { DependencyResolver } from '../actors/features/dependencies/dependency-resolver.ts'
import type { EraseJobs, WriteObserver } from '../actors/features/entities/entity-service.ts'
import type { LateHookService } from '../actors/features/hooks/worker-hooks.ts'
import type { Scheduler } from '../actors/features/schedules/scheduler.ts'
import type { ActorServices } from '../actors/kernel/backend-actor.ts'
import type { MeterSwitch } from '../actors/kernel/meter.ts'
import type { SpanSwitch } from '../actors/kernel/spans.ts'
import type { AttemptCounts } from '../actors/maintenance/attempt-counts.ts'
import type { SharedRetention } from '../actors/maintenance/shared-retention.ts'
import type { UnattendedCounts } from '../actors/maintenance/unattended-counts.ts'
import { captureContext, type InContext, timersIn } from '../core/async-context.ts'
import type { JobDefinition, JobId } from '../core/job.ts'
import type { Random } from '../core/random.ts'
import type { Logger, LogLevel } from '../core/telemetry.ts'
import type { Handler } from '../definitions/handler.ts'
import type { HandlerTable } from '../definitions/handler-table.ts'
import { type Middleware, withHook } from '../definitions/middleware.ts'
import type { Resources } from '../definitions/resources.ts'
import type { Retention } from '../definitions/retention.ts'
import type { RetryOption } from '../definitions/retry-policy.ts'
import type { PublishEvent } from '../definitions/stream.ts'
import type { OutgoingMessage } from '../rules/entities/exchange.ts'
import type { OpenTransaction } from '../transactions/caller-transaction.ts'

export interface WorkerSettings {
  readonly id: string
  /** False if the application chose the id, which replicas of the process could then share. */
  readonly isIdGenerated: boolean
  readonly queues: readonly string[]
  /** The queues that the application declares as topics. */
  readonly topics: readonly string[]
  /**
   * True for `runUntilEmpty`: the worker stops when no job is ready, and claims from all partitions regardless of other
   * workers.
   */
  readonly isOneShot: boolean
  readonly startsPaused: boolean
  readonly concurrency: number
  readonly resources: Resources
  readonly leaseMs: number
  /** Lease durations in milliseconds of the handlers whose job definitions override the worker's lease. */
  readonly typeLeases: ReadonlyMap<Handler<unknown>, number>
  readonly maxBlockedMs: number
  /** Null means the default of the store. */
  readonly prefetch: number | null
  readonly pollMs: number
  readonly reapMs: number
  readonly killGraceMs: number
  /** False lends slots only during waits for named limits. True also lends them during failing uploads. */
  readonly lendSlots: boolean | 'never'
  readonly handlers: HandlerTable
  /** Runs after the client's middleware. */
  readonly middleware: readonly Middleware[]
  readonly context: unknown
  readonly retry: RetryOption | null
  readonly queueRetry: ReadonlyMap<string, RetryOption>
  readonly keepLogs: LogRetention
  readonly transaction: OpenTransaction | null
}

/** Which lines of `ctx.log` are stored with the job. */
export interface LogRetention {
  /** How many of a job's most recent lines are stored. 0 stores none. */
  readonly lines: number
  readonly level: LogLevel
}

/** The services and settings that a worker shares with its client. */
export interface Engine extends ActorServices {
  readonly namespace: string
  readonly random: Random
  readonly logger: Logger
  readonly retention: Retention
  readonly sharedRetention: SharedRetention
  /** How long a job waits for a worker that handles its type. Null means forever. */
  readonly unknownTypeMs: number | null
  /** Logs a store that is running out of space. Never rejects. */
  readonly checkSpace: () => Promise<void>
  readonly hasCodec: boolean
  readonly payloadBytesMax: number
  readonly bodyBytesMax: number
  /** The schedulers of this client's workers. */
  readonly schedulers: Set<Pick<Scheduler, 'next'>>
  readonly inspect: Inspect | null
  readonly meter: MeterSwitch
  readonly attemptCounts: AttemptCounts
  readonly unattendedCounts: UnattendedCounts
  /** The application's release name, or null if it is not set. */
  readonly release: string | null
  readonly spans: SpanSwitch
  readonly middleware: readonly Middleware[]
  readonly enqueue: (
    ...args: [...Parameters<AttemptEnvironment['enqueue']>, workerMiddleware?: readonly Middleware[]]
  ) => ReturnType<AttemptEnvironment['enqueue']>
  readonly publish: PublishEvent
  readonly joinedWrites: AttemptEnvironment['joinedWrites']
  /** Builds the job of an entity's message, and runs the `enqueue` hooks of exactly this middleware. */
  readonly prepareMessage: (message: OutgoingMessage, middleware: readonly Middleware[]) => JobDefinition
  readonly limits: AttemptEnvironment['limits']
  readonly cancelledWaiters: { deferDuring<T>(work: () => Promise<T>): Promise<T> }
  readonly eraseJobs: EraseJobs
  readonly stateWatches: WriteObserver
  readonly dependencyResolver: DependencyResolver
  readonly lateHooks: LateHookService
  readonly subJobs: AttemptEnvironment['subJobs']
  /** Resumes each caller whose sub-jobs have finished or are missing. Yields the callers' count for each page of jobs. */
  readonly advanceGroups: () => AsyncIterator<number>
  readonly callbackUrls: AttemptEnvironment['callbackUrls']
  readonly eventService: AttemptEnvironment['eventService']
  readonly parents: AttemptEnvironment['parents']
  /** Called after the store has confirmed that a job finished. */
  readonly onFinished: (id: JobId) => void
  /** Aborts the attempt of a cancelled job, if a worker of this client runs it. */
  readonly cancelRunning: (id: JobId) => void
}

/** The engine of one worker. Application code runs in the async context in which the worker was created. */
export interface WorkerEngine extends Engine {
  readonly inContext: InContext
  /** The timers of the client, which are not bound to that context. */
  readonly clientTimers: Engine['timers']
}

/** Returns the services of an attempt that depend on the middleware of the client and of the worker. */
export function bindMiddleware(
  { middleware: ofClient, enqueue, joinedWrites, subJobs }: Engine,
  { middleware: ofWorker }: WorkerSettings,
): Pick<AttemptEnvironment, 'middleware' | 'enqueue' | 'joinedWrites' | 'subJobs'> {
  const middleware = withHook([...ofClient, ...ofWorker], 'run')
  const workerMiddleware = withHook(ofWorker, 'enqueue')
  if (workerMiddleware.length === 0) return { middleware, enqueue, joinedWrites, subJobs }
  return {
    middleware,
    enqueue: (job, input, options, caller) => enqueue(job, input, options, caller, workerMiddleware),
    joinedWrites: {
      ...joinedWrites,
      enqueue: (tx, request) => joinedWrites.enqueue(tx, { ...request, workerMiddleware }),
    },
    subJobs: { ...subJobs, prepare: (caller, request) => subJobs.prepare(caller, { ...request, workerMiddleware }) },
  }
}

export function bindEngine(engine: Engine): WorkerEngine {
  const inContext = captureContext()
  return { ...engine, inContext, clientTimers: engine.timers, timers: timersIn(inContext, engine.timers) }
}
