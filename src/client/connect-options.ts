/** The options of `connect()`, their validation, and the dependencies that a client is given. */

import type { Inspect } from '../actors/attempt/lifecycle.ts'
import type { SubJobService } from '../actors/attempt/steps/sub-job-service.ts'
import type { Backend } from '../backends/backend.ts'
import type { PoolOptions } from '../backends/postgres/connection/pool-options.ts'
import type { ClientOptions } from '../backends/redis/connection/client-options.ts'
import { type MessageLogger, parseLogger } from '../core/application-logger.ts'
import type { Clock } from '../core/clock.ts'
import { invalidArgument } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import {
  DEFAULTS,
  isText,
  LIMITS,
  parseFlag,
  parseInteger,
  parseName,
  parseText,
  refuseUnknown,
} from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import type { TimeAndRandom } from '../core/random.ts'
import { defaultLogger, type Logger, type Warn } from '../core/telemetry.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import type { SlowLink } from '../core/time/slow-link.ts'
import { type BlobStore, parseBlobStore } from '../core/values/blob-store.ts'
import { type Codec, parseCodec } from '../core/values/codec.ts'
import { limitWarnings } from '../core/warnings.ts'
import type { CallbackSettings } from '../definitions/callback.ts'
import { type FeedOptions, type ParsedFeed, parseFeed } from '../definitions/feed.ts'
import { type Middleware, parseMiddleware } from '../definitions/middleware.ts'
import { parseRetention, type Retention, type RetentionOptions } from '../definitions/retention.ts'
import { parseTopics, type TopicOptions } from '../definitions/topic.ts'
import { type MetricsRegistry, parseBuckets, parseRegistry } from '../observe/metrics/registry.ts'
import type { Tracing } from '../observe/tracing.ts'
import { CallbackUrls } from '../rules/steps/callback-urls.ts'
import type { SubJobs } from './subjobs/sub-job-services.ts'

/** An ioredis `Redis` or `Cluster` client. Holdfast only reads its connection settings. */
export interface StoreClient {
  /** The connection settings, which Holdfast copies for its own connections. */
  readonly options: object
  duplicate(...override: readonly never[]): unknown
}

/** A pg `Pool`. Holdfast borrows one connection per statement and never closes the pool. */
export interface StorePool {
  /** Number of connections in the pool. */
  readonly totalCount: number
  /** Number of connections that are not in use. */
  readonly idleCount: number
  /** The settings of the pool. */
  readonly options: object
  query(...query: readonly never[]): unknown
  connect(...callback: readonly never[]): unknown
}

/** Options of `connect`. */
export interface ConnectOptions {
  /** Isolates the jobs of several applications that share one store. Default `default`. */
  readonly namespace?: string | Unset
  /**
   * The application's logger: pino, winston, Nest's, `console`, or another `MessageLogger`. By default, Holdfast logs
   * to standard error. The `HOLDFAST_LOG` environment variable sets the level (default `warn`), except for a pino
   * logger, which keeps its own. winston with the added levels `trace` and `fatal` also keeps its own.
   */
  readonly logger?: Logger | MessageLogger | Unset
  /**
   * Receives XState inspection events, for debugging. Each job in flight is reported as one XState actor. Pass a
   * function, or the `inspect` property of a `@statelyai/inspect` inspector.
   */
  readonly inspect?: Inspect | { readonly next?: Inspect | Unset } | Unset
  /** A prom-client `Registry`. Holdfast adds its metrics to it and starts collecting them immediately. */
  readonly metrics?: MetricsRegistry | Unset
  /**
   * Replaces the buckets of Holdfast's Prometheus histograms: 1 to 64 ascending upper bounds, in seconds. Pass the same
   * list in every process.
   */
  readonly metricsBucketSeconds?: readonly number[] | Unset
  /**
   * Pass false to leave the store's gauges, such as `holdfast_queue_jobs`, to another process. A scrape then only checks
   * that the store responds. Default true.
   */
  readonly storeMetrics?: boolean | Unset
  /**
   * Adds the gauge `holdfast_findings` to the metrics. The client then calls `findings()` in the background every 30 s,
   * so enable it in only one or two processes. Default false.
   */
  readonly findingsGauge?: boolean | Unset
  /** Hooks for every job that this client enqueues, and around every attempt of its workers. The first is outermost. */
  readonly middleware?: readonly Middleware[] | Unset
  /**
   * Transforms inputs, outputs, errors, log lines, progress, live output, step results, signals, stream events and
   * schedule inputs before they are stored. Pass `encryption()` from `holdfast/encryption` to encrypt them. Metadata,
   * keys and error codes are not covered.
   */
  readonly codec?: Codec | Unset
  /**
   * Keeps large values outside of the store, and raises the default of `payloadBytesMax` to 256 MiB. Pass a blob store
   * from `holdfast/blobs`, and use the same one in every process.
   */
  readonly blobs?: BlobStore | Unset
  /** Enables `ctx.callback`. Pass the same settings in the workers and in the process that mounts `callbackHandler`. */
  readonly callbacks?: CallbackSettings | Unset
  /**
   * Maximum size of an encoded value, such as an input or output, in bytes. Default 16 MiB, with at most 1,048,576
   * elements. If you set it, only the size is limited.
   */
  readonly payloadBytesMax?: number | Unset
  /**
   * Maximum size of a callback's body, and of an input that is enqueued over HTTP, in bytes. Default 1 MiB, or
   * `payloadBytesMax` if you set that.
   */
  readonly bodyBytesMax?: number | Unset
  /** How long completed jobs are retained. 0 deletes them immediately. Default 7 days. */
  readonly keepCompleted?: Duration | 'forever' | Unset
  /** How long cancelled jobs are retained. 0 deletes them immediately. Default 7 days. */
  readonly keepCancelled?: Duration | 'forever' | Unset
  /** How long dead letters are retained. Default `forever`. */
  readonly keepDead?: Duration | 'forever' | Unset
  /**
   * Retention with count limits and per-queue overrides, such as `{ completed: { age: '7d', count: 10_000 }, queues: {
   * mail: { completed: '1h' } } }`.
   */
  readonly retention?: RetentionOptions | Unset
  /**
   * How long a job waits for a worker that handles its type before it is dead-lettered with UNKNOWN_JOB_TYPE. Use the
   * same value in all processes that run workers. Default 1 day.
   */
  readonly unknownTypeAfter?: Duration | 'never' | Unset
  /**
   * Registers topics and their partition counts, such as `{ orders: { partitions: 8 } }`. A topic is a queue whose jobs
   * run in strict order by key. At least one process must register a topic before it is used.
   */
  readonly topics?: Readonly<Record<string, TopicOptions>> | Unset
  /**
   * Enables the job event feed. Once `connect()` resolves, every process in the namespace writes an event to the
   * `$jobs` stream whenever it finishes a job. The event and the job's new state are stored atomically.
   * `{ changes: 'all' }` records every state change, and `false` disables the feed. If you omit this option, the
   * setting saved in the store applies. The feed is disabled in a new store.
   */
  readonly feed?: boolean | FeedOptions | Unset
  /**
   * The version of your application, such as `v214` or a commit hash. It is shown in `workers()`. Default: the
   * `HOLDFAST_RELEASE` environment variable.
   */
  readonly release?: string | Unset
  /** Timeout for a store call, including its retries. Default 10 s. */
  readonly callDeadline?: Duration | Unset
  /** Settings for connecting with a pg pool. They match the query parameters of a `postgres://` URL. */
  readonly pool?: PoolOptions | Unset
  /** Settings for connecting with an ioredis client. They match the query parameters of a `redis://` URL. */
  readonly client?: ClientOptions | Unset
}

export const CONNECT_OPTIONS: ReadonlySet<string> = new Set([
  'namespace',
  'logger',
  'inspect',
  'metrics',
  'metricsBucketSeconds',
  'storeMetrics',
  'findingsGauge',
  'middleware',
  'codec',
  'blobs',
  'callbacks',
  'payloadBytesMax',
  'bodyBytesMax',
  'keepCompleted',
  'keepCancelled',
  'keepDead',
  'retention',
  'unknownTypeAfter',
  'topics',
  'feed',
  'release',
  'callDeadline',
  'pool',
  'client',
])

export interface ParsedOptions {
  readonly namespace: string
  readonly logger: Logger
  readonly inspect: Inspect | null
  readonly metrics: MetricsRegistry | null
  readonly metricsBucketSeconds: readonly number[] | undefined
  readonly storeMetrics: boolean
  readonly middleware: readonly Middleware[]
  readonly payloadBytesMax: number
  readonly bodyBytesMax: number
  readonly retention: Retention
  /** Null means that jobs of an unknown type wait forever. */
  readonly unknownTypeMs: number | null
  readonly topics: ReadonlyMap<string, number>
  /** Null keeps the stored settings. */
  readonly feed: ParsedFeed | null
  readonly release: string | null
  readonly callDeadlineMs: number
  readonly callbackUrls: CallbackUrls | null
}

const PAYLOAD_BYTES_LIMIT = 256 * 1024 * 1024

/** Throws INVALID_ARGUMENT, INVALID_NAME or INVALID_DURATION naming the option. */
export function parseConnectOptions(options: ConnectOptions): ParsedOptions {
  refuseUnknown(options, CONNECT_OPTIONS, 'options')
  // `openClient` installs the codec. It is checked here so that a mistake is reported before the store is opened.
  if (options.codec !== undefined) parseCodec(options.codec)
  if (options.blobs !== undefined) parseBlobStore(options.blobs)
  parseFlag(options.findingsGauge, 'findingsGauge')
  const defaultBytesMax = options.blobs === undefined ? LIMITS.payloadBytes : PAYLOAD_BYTES_LIMIT
  const { payloadBytesMax = defaultBytesMax, callDeadline = DEFAULTS.callDeadlineMs } = options
  const { bodyBytesMax = options.payloadBytesMax ?? LIMITS.bodyBytes } = options
  const logger = options.logger === undefined ? defaultLogger() : parseLogger(options.logger)
  const namespace = options.namespace === undefined ? DEFAULTS.namespace : parseName(options.namespace, 'namespace')
  return {
    namespace,
    callbackUrls: options.callbacks === undefined ? null : new CallbackUrls(options.callbacks, namespace),
    logger,
    inspect: options.inspect === undefined ? null : guardInspect(parseInspect(options.inspect), logger),
    metrics: options.metrics === undefined ? null : parseRegistry(options.metrics),
    metricsBucketSeconds: parseBuckets(options.metricsBucketSeconds, 'metricsBucketSeconds'),
    storeMetrics: options.storeMetrics === undefined || parseFlag(options.storeMetrics, 'storeMetrics'),
    payloadBytesMax: parseInteger(payloadBytesMax, 'payloadBytesMax', 1, PAYLOAD_BYTES_LIMIT),
    bodyBytesMax: parseInteger(bodyBytesMax, 'bodyBytesMax', 1, PAYLOAD_BYTES_LIMIT),
    middleware: parseMiddleware(options.middleware),
    retention: parseRetention(options),
    topics: parseTopics(options.topics),
    feed: parseFeed(options.feed),
    release: options.release === undefined ? releaseFromEnv() : parseText(options.release, 'release', LIMITS.nameChars),
    unknownTypeMs: parseUnknownTypeAfter(options.unknownTypeAfter),
    callDeadlineMs: Math.max(1, parseDuration(callDeadline, 'callDeadline')),
  }
}

/** An invalid `HOLDFAST_RELEASE` is ignored, because it must not prevent a deployment from starting. */
function releaseFromEnv(): string | null {
  const text = (process.env.HOLDFAST_RELEASE ?? '').trim().slice(0, LIMITS.nameChars)
  return isText(text, LIMITS.nameChars) ? text : null
}

function parseUnknownTypeAfter(value: ConnectOptions['unknownTypeAfter']): number | null {
  if (value === undefined) return DEFAULTS.unknownTypeMs
  return value === 'never' ? null : parseDuration(value, 'unknownTypeAfter', 'never')
}

/** Accepts an observer as well as a function, as XState does. Stately's inspectors are observers. */
function parseInspect(rawValue: NonNullable<ConnectOptions['inspect']>): Inspect {
  if (typeof rawValue === 'function') return rawValue
  if (typeof rawValue?.next !== 'function')
    throw invalidArgument('inspect', 'expected a function, or an inspector with a next() method')
  return (event) => rawValue.next?.(event)
}

/** An error in the inspector must not interrupt job processing. */
function guardInspect(inspect: Inspect, logger: Logger): Inspect {
  return (event) => {
    try {
      inspect(event)
    } catch (error) {
      logger.error({ err: toFailure(error) }, 'the inspect function failed')
    }
  }
}

/** The injected dependencies of a client: backend, clock, timers and random source. Simulations replace them. */
export interface Platform extends TimeAndRandom {
  readonly backend: Backend
  readonly slowLink?: SlowLink
  readonly options?: ConnectOptions
  /** Receives the store's warnings. The client's warnings share its rate limit. */
  readonly warn?: Warn
  /** Null or absent if tracing is disabled. */
  readonly tracing?: Tracing | null
  /** Replaces the service that runs the sub-jobs of handlers. `rehearse()` uses it to stub them. */
  readonly replaceSubJobs?: (subJobs: SubJobs) => SubJobService
}

export const toWarn = (logger: Logger, clock: Clock): Warn =>
  limitWarnings((fields, message) => logger.warn(fields, message), clock)
