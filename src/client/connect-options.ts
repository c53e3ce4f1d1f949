/** The options of `connect`: their types, and the one place where they are checked. */
import type { Inspect } from '../actors/attempt/lifecycle.ts'
import type { PoolOptions } from '../backends/postgres/connection/pool-options.ts'
import type { ClientOptions } from '../backends/redis/connection/client-options.ts'
import { invalidArgument } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import { DEFAULTS, isText, LIMITS, parseInteger, parseName, parseText, refuseUnknown } from '../core/options/config.ts'
import { createLogger, guardLogger, type Logger } from '../core/telemetry.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import { type FeedOptions, type ParsedFeed, parseFeed } from '../definitions/feed.ts'
import { parseRetention, type Retention, type RetentionOptions } from '../definitions/retention.ts'
import { parseTopics, type TopicOptions } from '../definitions/topic.ts'
import { type MetricsRegistry, parseRegistry } from '../observe/registry.ts'

/** A client of ioredis, `Redis` or `Cluster`: read for where and how it connects, and otherwise left alone. */
export interface StoreClient {
  readonly options: object
  duplicate(...override: readonly never[]): unknown
}

/** A `Pool` of pg: used as it is, one connection at a time for one statement, and never ended. */
export interface StorePool {
  readonly totalCount: number
  readonly idleCount: number
  readonly options: object
  query(...query: readonly never[]): unknown
  connect(...callback: readonly never[]): unknown
}

/** Options of `connect`. */
export interface ConnectOptions {
  /** Keeps the jobs of several applications apart in one store. Default `default`. */
  readonly namespace?: string
  /** A pino logger. Default: warnings to standard error, or the level in `HOLDFAST_LOG`. */
  readonly logger?: Logger
  /** Receives the inspection events of a real XState actor per job in flight: a function, or `inspect` of an inspector of `@statelyai/inspect`. */
  readonly inspect?: Inspect | { readonly next?: Inspect }
  /** A `Registry` of prom-client: the metrics of Holdfast join those of the application, and count from the start. */
  readonly metrics?: MetricsRegistry
  /** Largest encoded input or output. Default 1 MiB. */
  readonly payloadBytesMax?: number
  /** How long jobs that completed are kept; 0: not at all. Default 7 days. */
  readonly keepCompleted?: Duration | 'forever'
  /** How long cancelled jobs are kept; 0: not at all. Default 7 days. */
  readonly keepCancelled?: Duration | 'forever'
  /** How long dead letters are kept. Default `forever`. */
  readonly keepDead?: Duration | 'forever'
  /** The same with counts and by queue, such as `{ completed: { age: '7d', count: 10_000 }, queues: { mail: { completed: '1h' } } }`. */
  readonly retention?: RetentionOptions
  /**
   * How long jobs wait for a worker that has a handler for their type; then they are dead letters with UNKNOWN_JOB_TYPE. Default 1 day. Say the
   * same in all processes that have workers.
   */
  readonly unknownTypeAfter?: Duration | 'never'
  /**
   * Queues whose jobs run in strict order by key, with their numbers of partitions, such as `{ orders: { partitions: 8 } }`. One process at least
   * has to name a topic before it is used.
   */
  readonly topics?: Readonly<Record<string, TopicOptions>>
  /**
   * How every job ends is written to the stream `$jobs`, in the step that ends it, by all processes on the namespace and from when this resolves; with `{ changes: 'all' }` every change of its state is. `false` ends that. Default: as it is stored, off at first.
   */
  readonly feed?: boolean | FeedOptions
  /** What the application calls the version that runs here, such as `v214` or a commit: `workers()` tells it. Default: `HOLDFAST_RELEASE`. */
  readonly release?: string
  /** How long a call may take, repetitions included, before it fails. Default 10 s. */
  readonly callDeadline?: Duration
  /** With a pool of pg: what a `postgres://` URL says in its parameters. */
  readonly pool?: PoolOptions
  /** With a client of ioredis: what a `redis://` URL says in its parameters. */
  readonly client?: ClientOptions
}

const OPTIONS = new Set([
  'namespace',
  'logger',
  'inspect',
  'metrics',
  'payloadBytesMax',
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
  readonly payloadBytesMax: number
  readonly retention: Retention
  /** null: never. */
  readonly unknownTypeMs: number | null
  readonly topics: ReadonlyMap<string, number>
  /** null: as it is stored. */
  readonly feed: ParsedFeed | null
  /** null: it has none. */
  readonly release: string | null
  readonly callDeadlineMs: number
}

const PAYLOAD_BYTES_LIMIT = 256 * 1024 * 1024

/** Throws INVALID_ARGUMENT, INVALID_NAME or INVALID_DURATION naming the option. */
export function parseConnectOptions(options: ConnectOptions): ParsedOptions {
  refuseUnknown(options, OPTIONS, 'options')
  const logger = options.logger === undefined ? createLogger() : guardLogger(options.logger)
  return {
    namespace: options.namespace === undefined ? DEFAULTS.namespace : parseName(options.namespace, 'namespace'),
    logger,
    inspect: options.inspect === undefined ? null : guardInspect(parseInspect(options.inspect), logger),
    metrics: options.metrics === undefined ? null : parseRegistry(options.metrics),
    payloadBytesMax:
      options.payloadBytesMax === undefined
        ? LIMITS.payloadBytes
        : parseInteger(options.payloadBytesMax, 'payloadBytesMax', 1, PAYLOAD_BYTES_LIMIT),
    retention: parseRetention(options),
    topics: parseTopics(options.topics),
    feed: parseFeed(options.feed),
    release: options.release === undefined ? releaseHere() : parseText(options.release, 'release', LIMITS.nameChars),
    unknownTypeMs: parseUnknownTypeAfter(options.unknownTypeAfter),
    callDeadlineMs:
      options.callDeadline === undefined
        ? DEFAULTS.callDeadlineMs
        : Math.max(1, parseDuration(options.callDeadline, 'callDeadline')),
  }
}

/** A name that is no name must not keep a deployment from starting. */
function releaseHere(): string | null {
  const text = (process.env.HOLDFAST_RELEASE ?? '').trim().slice(0, LIMITS.nameChars)
  return isText(text, LIMITS.nameChars) ? text : null
}

function parseUnknownTypeAfter(value: ConnectOptions['unknownTypeAfter']): number | null {
  if (value === undefined) return DEFAULTS.unknownTypeMs
  return value === 'never' ? null : parseDuration(value, 'unknownTypeAfter', 'never')
}

/** XState takes an observer too, and the inspectors of Stately are such. */
function parseInspect(given: NonNullable<ConnectOptions['inspect']>): Inspect {
  if (typeof given === 'function') return given
  if (typeof given?.next !== 'function')
    throw invalidArgument('inspect', 'expected a function, or an inspector with a function next')
  return (event) => given.next?.(event)
}

/** Whoever looks on must not be able to stop the work. */
function guardInspect(inspect: Inspect, logger: Logger): Inspect {
  return (event) => {
    try {
      inspect(event)
    } catch (error) {
      logger.error({ err: toFailure(error) }, 'the inspect function failed')
    }
  }
}
