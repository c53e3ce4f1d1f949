/**
 * `connect`: opens a store and puts the client together from its parts. A client that makes no worker runs no handler and
 * holds no lease; closing it stops the workers it made.
 */

import { DependencyResolver } from '../actors/dependencies/dependency-resolver.ts'
import { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { MeterSwitch } from '../actors/kernel/meter.ts'
import type { SpanSwitch } from '../actors/kernel/spans.ts'
import { closed } from '../actors/kernel/store-call.ts'
import { EndCount } from '../actors/maintenance/attempt-counts.ts'
import { type Capabilities, requireCapabilities } from '../backends/capabilities.ts'
import { openBackend } from '../backends/open.ts'
import { areTimersReal, systemClock, systemTimers } from '../core/clock.ts'
import { HoldfastError } from '../core/errors.ts'
import type { AttemptRecord, JobDefinition, JobDetail, JobId } from '../core/job.ts'
import { systemRandom } from '../core/random.ts'
import type { DashboardClient } from '../dashboard/server/dashboard.ts'
import type { ParsedFeed } from '../definitions/feed.ts'
import type { AppContext, EnqueueOptions, JobContract } from '../definitions/job-definition.ts'
import type {
  EnqueueRequest,
  EnqueueRequests,
  JobPage,
  ListOptions,
  ReplayOptions,
} from '../definitions/job-requests.ts'
import type { PauseOptions, QueuePolicy, QueuePolicyOptions, QueuePolicyReport } from '../definitions/queue-policy.ts'
import type { Explanation } from '../explain/explain.ts'
import type { Metrics } from '../observe/metrics.ts'
import { findTracing } from '../observe/tracing.ts'
import type { Transaction } from '../transactions/caller-transaction.ts'
import type { Engine } from '../worker/engine.ts'
import type { Runtime } from '../worker/runtime.ts'
import {
  type AnyWorkerOptions,
  type GivesContext,
  parseStopDeadline,
  type StopOptions,
  type Worker,
  type WorkerOptions,
} from '../worker/worker.ts'
import type { WorkerInfo } from '../worker/worker-list.ts'
import { closeStore } from './close-store.ts'
import { type ConnectOptions, parseConnectOptions, type StoreClient, type StorePool } from './connect-options.ts'
import { withViews } from './dashboard-client.ts'
import { toldBy } from './dependencies/child-events.ts'
import { parentsOf } from './dependencies/parent-outputs.ts'
import { definitionContext } from './jobs/definition-context.ts'
import type { DefinitionContext } from './jobs/enqueue.ts'
import type { JobHandle, ResultOptions } from './jobs/job-handle.ts'
import type { LogLine, LogOptions } from './jobs/job-logs.ts'
import { JobOperations } from './jobs/job-operations.ts'
import { type PurgeOptions, Removal } from './jobs/removal.ts'
import { type MetricsClient, metricsOf } from './metrics-client.ts'
import { type Platform, toWarn } from './platform.ts'
import { type ProgressFeed, ProgressFeeds } from './results/progress-feed.ts'
import { ResultWaiters } from './results/result-waiters.ts'
import { type ScheduleClient, scheduleCalls } from './schedules/schedule-client.ts'
import { ScheduleOperations } from './schedules/schedule-operations.ts'
import { type StepClient, stepCalls } from './steps/step-operations.ts'
import {
  type Health,
  type HealthOptions,
  type Maintained,
  type QueueStats,
  type Stats,
  StoreOperations,
  storeCalls,
} from './store-operations.ts'
import { switchFeed } from './streams/feed.ts'
import type { StreamClient } from './streams/stream-client.ts'
import { StreamConsumers } from './streams/stream-consumers.ts'
import { StreamOperations, streamCalls } from './streams/stream-operations.ts'
import { type TopicClient, TopicOperations, topicCalls } from './topics/topic-operations.ts'
import { workerStarter } from './worker-starter.ts'

type Contract<Input, Output> = JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown>

/** A client; see each method. All rejections are HoldfastErrors. */
export interface Holdfast
  extends ScheduleClient,
    TopicClient,
    StreamClient,
    StepClient,
    MetricsClient,
    DashboardClient {
  readonly namespace: string
  readonly capabilities: Capabilities
  /** Throws CAPABILITY_MISSING naming everything in `wanted` that this store does not offer. */
  require(wanted: Partial<Capabilities>): void
  /** Validates and stores a job. Rejects with VALIDATION_FAILED, INVALID_*, PAYLOAD_TOO_LARGE before anything is written. */
  // One signature and not two, so that compilers show a wrong input where it is wrong.
  enqueue<Input, Output>(
    job: Contract<Input, Output> | string,
    input: Input,
    options?: EnqueueOptions,
  ): Promise<JobHandle<Output>>
  /** Checks all entries first, then writes them in as few steps as the store allows. */
  enqueueMany<const Inputs extends readonly unknown[]>(requests: EnqueueRequests<Inputs>): Promise<JobHandle[]>
  /**
   * Enqueues inside the caller's own transaction, on its connection: the job is there when it commits, and never was when it
   * does not. A delay counts from the call. Rejects as `enqueue` does before anything is written, with INVALID_ARGUMENT when
   * `transaction` is no open transaction of this store, and with UNSUPPORTED unless `capabilities.transactionalEnqueue`. In a
   * synchronous transaction (better-sqlite3, node:sqlite) the job is written when it returns, and errors are thrown.
   */
  enqueueTx<Input, Output>(
    transaction: Transaction,
    job: Contract<Input, Output> | string,
    input: Input,
    options?: EnqueueOptions,
  ): Promise<JobHandle<Output>>
  /** The record with input, output and progress. */
  get(id: JobId): Promise<JobDetail | null>
  /** A page of records, the newest job first. */
  list(options?: ListOptions): Promise<JobPage>
  /** The runs of a job in order, the running one last; empty for an unknown id. */
  attempts(id: JobId): Promise<readonly AttemptRecord[]>
  /** What happened to a job, why it does not run, and what comes next. */
  explain(id: JobId): Promise<Explanation | null>
  /** What `result()` of the job's handle gives, in any process. Rejects as that does, and with JOB_NOT_FOUND. */
  result<Output = unknown>(id: JobId, options?: ResultOptions): Promise<Output>
  /** What `progress()` of the job's handle gives, in any process. */
  progress<Value = unknown>(id: JobId): ProgressFeed<Value>
  /** Lines that its handlers wrote to `ctx.log`, as far as they are kept; empty for an unknown id. */
  logs(id: JobId, options?: LogOptions): Promise<readonly LogLine[]>
  /** Ends a job that waits, asks a running one to stop; `force` takes it from its worker. Rejects with JOB_NOT_FOUND. */
  cancel(id: JobId, options?: { readonly force?: boolean }): Promise<'cancelled' | 'requested' | 'already_terminal'>
  /**
   * Deletes a job that does not run, with its input, output, attempts, logs and idempotency key. Rejects with JOB_NOT_FOUND, and with
   * INVALID_STATE while it runs: cancel it first.
   */
  remove(id: JobId): Promise<void>
  /**
   * Deletes jobs of a queue as `remove` does, all in those states or only those that are old enough, in small steps; returns how many. One
   * that was cut off can be repeated.
   */
  purge(queue: string, options: PurgeOptions): Promise<number>
  /** A new job of one that ended, with a fresh budget and without its idempotency key. */
  replay(id: JobId, options?: ReplayOptions): Promise<JobHandle>
  /** Makes a scheduled or retrying job ready now. Rejects with JOB_NOT_FOUND or INVALID_STATE. */
  retryNow(id: JobId): Promise<void>
  /** Pauses a queue until `resume`. Running jobs continue. No further job starts in this process; other processes may start jobs that they had already claimed. */
  pause(queue: string, options?: PauseOptions): Promise<void>
  /** Ends a pause. */
  resume(queue: string): Promise<void>
  /** Sets limits of a queue, stored with it and obeyed by every worker from the moment this resolves; null takes one away. */
  setPolicy(queue: string, policy: QueuePolicyOptions): Promise<void>
  /** The policy of a queue, how much of it is used, and how often it held something back. */
  policy(queue: string): Promise<QueuePolicyReport>
  /** Of all queues that are paused or limited. */
  policies(): Promise<readonly QueuePolicy[]>
  /** Counts by state, how many could run now, and for how long the oldest of them has waited. */
  stats(queue?: string): Promise<Stats>
  /** The same for each queue that has jobs. */
  queues(): Promise<readonly QueueStats[]>
  /** @deprecated Use `queues()`. */
  lanes(): Promise<readonly QueueStats[]>
  /** The workers of all processes on this store, the latest beat first; one that died is listed for 5 minutes. */
  workers(): Promise<readonly WorkerInfo[]>
  /** Whether the store answers and the workers of this client can claim. Answers within about 2 s, whatever the store does. */
  health(options?: HealthOptions): Promise<Health>
  /** One round of the upkeep that every worker does: expired leases, retention, what became due, the ticks of schedules. */
  maintain(): Promise<Maintained>
  /** Starts a worker; resolves when it is ready to take jobs. */
  worker<Context = AppContext, Keys extends PropertyKey = never>(
    options: WorkerOptions<Context> & GivesContext<Context, Keys>,
  ): Promise<Worker>
  /**
   * Runs what can run now until nothing can; returns how many jobs were taken. Delayed and retrying jobs stay. Rejects with INTERNAL
   * when too many handlers cannot be stopped.
   */
  runUntilEmpty<Context = AppContext, Keys extends PropertyKey = never>(
    options: WorkerOptions<Context> & GivesContext<Context, Keys>,
  ): Promise<number>
  /**
   * Stops the workers of this client as `worker.stop` does and closes the store. A store that does not end within 5 s is left as it
   * is. Called again it may name an earlier deadline.
   */
  close(options?: StopOptions): Promise<void>
}

/**
 * Opens the store that `url` names: `memory:`, `sqlite:PATH`, `sqlite::memory:`, `postgres://HOST/DATABASE`, `redis://HOST:PORT/DB`, `rediss:`,
 * `redis+cluster:`, `redis+sentinel:`; the servers that a client of ioredis
 * is for, which itself is neither used nor closed; or a pool of pg, which is used and never ended.
 * Waits for the server up to `callDeadline`. Rejects with INVALID_URL, INVALID_ARGUMENT, INVALID_NAME, STORE_DENIED, UNSUPPORTED,
 * STORE_UNAVAILABLE, STORE_FULL, STORE_READONLY, STORE_CORRUPT, STORE_SCHEMA_TOO_NEW, DEPENDENCY_MISSING or TIMERS_REPLACED.
 */
export async function connect(
  url: string | URL | StoreClient | StorePool,
  options: ConnectOptions = {},
): Promise<Holdfast> {
  const parsed = parseConnectOptions(options)
  if (!areTimersReal())
    throw new HoldfastError(
      'TIMERS_REPLACED',
      'the timers of this process were replaced before holdfast was loaded: import it first, or replace only Date',
    )
  const platform = { clock: systemClock, timers: systemTimers, random: systemRandom }
  const warn = toWarn(parsed.logger, platform.clock)
  const tracing = await findTracing(platform.clock)
  const { namespace, callDeadlineMs: openDeadlineMs } = parsed
  const open = () => openBackend(url, { ...platform, namespace, openDeadlineMs, warn }, options)
  const backend = await (tracing === null ? open() : tracing.openBackend(open))
  return openClient({ ...platform, backend, warn, options, tracing })
}

/** A client whose topics are registered, and whose feed is as it was asked for. */
export async function openClient(platform: Platform): Promise<Holdfast> {
  const { client, topics, backend, feed } = build(platform)
  try {
    await topics.register()
    if (feed !== null) await switchFeed(backend, feed)
  } catch (error) {
    await client.close()
    throw error
  }
  return client
}

/** A client on a given store, clock, timers and random source: how whole systems are run in virtual time. */
export const connectWith = (platform: Platform): Holdfast => build(platform).client

interface Built {
  readonly client: Holdfast
  readonly topics: TopicOperations
  readonly backend: BackendActor
  readonly feed: ParsedFeed | null
}

function build(platform: Platform): Built {
  const { clock, timers, random } = platform
  const options = parseConnectOptions(platform.options ?? {})
  const { namespace, retention, unknownTypeMs, payloadBytesMax } = options
  const { tracing = null } = platform
  const meter: MeterSwitch = { on: tracing }
  const [spans, ends]: [SpanSwitch, EndCount] = [{ on: tracing }, new EndCount()]
  const backend = new BackendActor({
    ...platform,
    callDeadlineMs: options.callDeadlineMs,
    meter,
    onEndedParents: (parents) => dependencyResolver.tell(parents),
  })
  const warn = platform.warn ?? toWarn(options.logger, clock)
  const results = new ResultWaiters({ namespace, backend, clock, timers })
  const runtimes = new Set<Runtime>()
  const feeds = new ProgressFeeds({ namespace, backend, clock, timers })
  const onEnded = (id: JobId): void => {
    results.notify(id)
    feeds.notify(id)
  }
  const dependencyResolver = new DependencyResolver({ backend, retention, warn, onEnded: toldBy(runtimes, onEnded) })
  const cancelRunning = (id: JobId): void => {
    for (const runtime of runtimes) runtime.cancel(id)
  }
  const topics = new TopicOperations({ backend, retention, topics: options.topics, cancelRunning, onEnded })
  const checkTopics = (definitions: readonly JobDefinition[]): Promise<void> => topics.check(definitions)
  const definition = definitionContext({ backend, clock, random, payloadBytesMax })
  const jobs = new JobOperations({
    ...{ namespace, backend, clock, results, feeds, retention, definition, cancelRunning, checkTopics },
    ...{ dependencyResolver, spans },
  })
  const schedulers: Engine['schedulers'] = new Set()
  const schedules = new ScheduleOperations({
    ...{ backend, random, warn, definition, checkTopics, logger: options.logger, audience: { results, feeds } },
    onChanged: (inMs) => {
      for (const scheduler of schedulers) scheduler.next(inMs)
    },
  })
  const store = new StoreOperations({
    ...{
      backend,
      clock,
      retention,
      unknownTypeMs,
      onEnded,
      dependencyResolver,
      fireSchedules: () => schedules.fireDue(),
    },
    workers: () => [...runtimes],
  })
  const streams = new StreamOperations({ backend, clock, random, warn, spans, payloadBytesMax })
  const engine: Engine = {
    ...{ backend, clock, timers, random, retention, unknownTypeMs, payloadBytesMax, onEnded, dependencyResolver },
    ...{ warn, schedulers, logger: options.logger, release: options.release, meter, spans, ends },
    inspect: options.inspect,
    enqueue: (job, input, enqueueOptions) => jobs.enqueue(job, input, enqueueOptions),
    publish: (stream, event, own) => streams.publish(stream, event, own),
    parents: (job) => parentsOf(job, backend),
  }
  const counted = { namespace, backend, clock, timers, topics, streams, runtimes, meter, ends }
  const metrics = metricsOf({ ...counted, registry: options.metrics })
  const operations = { jobs, schedules, store, topics, streams }
  const parts = { namespace, backend, ...operations, engine, results, feeds, runtimes, metrics, definition }
  return { client: assemble(parts), topics, backend, feed: options.feed }
}

interface Parts {
  readonly namespace: string
  readonly backend: BackendActor
  readonly jobs: JobOperations
  readonly schedules: ScheduleOperations
  readonly store: StoreOperations
  readonly engine: Engine
  readonly results: ResultWaiters
  readonly feeds: ProgressFeeds
  readonly runtimes: Set<Runtime>
  readonly topics: TopicOperations
  readonly streams: StreamOperations
  readonly definition: DefinitionContext
  readonly metrics: Metrics
}

function assemble(parts: Parts): Holdfast {
  const { namespace, backend, jobs, schedules, store, topics, streams, engine, runtimes } = parts
  const { definition, results, feeds, metrics } = parts
  const { capabilities } = backend.backend
  const removal = new Removal({ namespace, backend, results })
  let closing: Promise<void> | null = null
  const startWorker = workerStarter({ engine, topics, runtimes, isClosing: () => closing !== null })
  const consumers = new StreamConsumers({ engine, startWorker, backend, retention: engine.retention, definition })
  return withViews(engine, {
    namespace,
    capabilities,
    require: (wanted: Partial<Capabilities>) => requireCapabilities(capabilities, wanted),
    enqueue: (job: JobContract | string, input: unknown, options?: EnqueueOptions) => jobs.enqueue(job, input, options),
    enqueueMany: (requests: readonly EnqueueRequest[]) => jobs.enqueueMany(requests),
    enqueueTx: (transaction: Transaction, job: JobContract | string, input: unknown, options: EnqueueOptions = {}) =>
      jobs.enqueueTx(transaction, { job, input, options }),
    get: (id: JobId) => jobs.get(id),
    list: (options?: ListOptions) => jobs.list(options),
    attempts: (id: JobId) => jobs.attempts(id),
    explain: (id: JobId) => jobs.explain(id),
    result: (id: JobId, options?: ResultOptions) => jobs.result(id, options),
    progress: (id: JobId) => feeds.find(id),
    logs: (id: JobId, options?: LogOptions) => jobs.logs(id, options),
    cancel: (id: JobId, options?: { readonly force?: boolean }) => jobs.cancel(id, options),
    remove: (id: JobId) => removal.remove(id),
    purge: (queue: string, options: PurgeOptions) => removal.purge(queue, options),
    replay: (id: JobId, options?: ReplayOptions) => jobs.replay(id, options),
    retryNow: (id: JobId) => jobs.retryNow(id),
    ...storeCalls(store),
    ...scheduleCalls(schedules),
    ...stepCalls({ ...engine, namespace }),
    ...topicCalls(topics),
    ...streamCalls(streams, consumers),
    metrics: () => metrics.text(),
    worker: async (options: AnyWorkerOptions) => (await startWorker(options, false)).worker,
    runUntilEmpty: async (options: AnyWorkerOptions) => {
      const { runtime, worker } = await startWorker(options, true)
      const isDone = await runtime.whenIdle()
      await worker.stop()
      if (!isDone) throw runtime.fatal ?? closed()
      return runtime.startedCount
    },
    close: async (options: StopOptions = {}) => {
      const deadlineMs = parseStopDeadline(options)
      const running = [...runtimes].map((runtime) => runtime.stop(deadlineMs))
      const stopped = Promise.all([...running, consumers.close(deadlineMs)])
      closing ??= stopped.then(() => closeStore(engine, runtimes, [results, feeds, metrics]))
      await Promise.all([closing, stopped])
    },
  }) as Holdfast
}
