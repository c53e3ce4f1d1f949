/**
 * Validates the arguments of `inThread()`: the handler module, where it runs, and its resource limits. Handlers with
 * identical settings have the same `key` and share their threads or processes.
 */

import { isAbsolute } from 'node:path'
import { pathToFileURL } from 'node:url'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { parseInteger, refuseUnknown } from '../core/options/config.ts'
import { RUNTIME } from '../core/runtime.ts'
import { type Duration, parseSpan } from '../core/time/duration.ts'

/** Where a handler module runs, and its resource limits. Sizes are in MiB (2^20 bytes). */
export interface IsolationOptions {
  /**
   * `thread` (the default) runs the handler in a worker thread, which can be terminated unless it is inside a native
   * call. `process` runs the handler in a child process, which can always be killed. A child process can crash or run
   * out of memory without affecting the worker. It is slower than a thread to start and to exchange messages with.
   */
  readonly isolation?: 'thread' | 'process'
  /** JavaScript heap limit in MiB, 8 to 1,048,576. Buffers do not count towards it. Default: the Node.js default. */
  readonly maxHeapMb?: number
  /** Size of the heap's young generation in MiB, 1 to 1,024. Default: the Node.js default. */
  readonly maxYoungHeapMb?: number
  /**
   * Stack size in MiB: 1 to 64 for a thread, and 1 to 4 for a process. The maximum is lower for a process because
   * exceeding the operating system's stack limit would crash it. Default: the Node.js default.
   */
  readonly stackMb?: number
  /**
   * How long a thread or process can be idle before it is terminated, 1 ms to 24 days. By default, the worker keeps one
   * thread or process per CPU core, and terminates the others after 30 s. If you set this option, the worker terminates
   * every thread or process that is idle for this long.
   */
  readonly idleTimeout?: Duration
  /** Replaces a thread or process after it has run this many jobs. A batch counts as one. Default: no limit. */
  readonly maxJobsPerThread?: number
}

/** Validated isolation options. A null limit means the default. */
export interface Isolation {
  /** Whether the handler runs in a worker thread or a child process. */
  readonly kind: 'thread' | 'process'
  /** JavaScript heap limit in MiB. */
  readonly maxHeapMb: number | null
  /** Size of the heap's young generation in MiB. */
  readonly maxYoungHeapMb: number | null
  /** Stack size in MiB. */
  readonly stackMb: number | null
  /** How long a thread or process can be idle before it is terminated, in milliseconds. */
  readonly idleTimeoutMs: number | null
  /** Number of jobs after which a thread or process is replaced. */
  readonly maxJobs: number | null
  /** A string that identifies these settings. Handlers with identical settings have the same key. */
  readonly key: string
}

const OPTIONS = new Set([
  'isolation',
  'maxHeapMb',
  'maxYoungHeapMb',
  'stackMb',
  'idleTimeout',
  'maxJobsPerThread',
  'batch',
])
const HEAP_MB = { min: 8, max: 1_048_576 }
const YOUNG_MB_MAX = 1_024
const STACK_MB_MAX = { thread: 64, process: 4 }
/** Node.js timers overflow at about 24.8 days. */
const IDLE_MS_MAX = 24 * 86_400_000
const JOBS_MAX = 1_000_000_000

const parseLimit = (value: number | undefined, field: string, [min, max]: readonly [number, number]): number | null =>
  value === undefined ? null : parseInteger(value, field, min, max)

function parseIdleTimeout(value: Duration | undefined): number | null {
  if (value === undefined) return null
  const ms = parseSpan(value, 'idleTimeout', { minMs: 1, maxMs: IDLE_MS_MAX })
  if (ms >= 1 && ms <= IDLE_MS_MAX) return ms
  throw invalidArgument('idleTimeout', `expected 1 ms to ${IDLE_MS_MAX} ms`, { min: 1, max: IDLE_MS_MAX })
}

/** Bun ignores these limits. In Deno, the job of a thread that exceeds its heap limit never finishes. */
function requireEnforced(limits: Omit<Isolation, 'key'>): void {
  if (RUNTIME === 'Node') return
  for (const field of ['maxHeapMb', 'maxYoungHeapMb', 'stackMb'] as const) {
    if (limits[field] === null) continue
    const message = `${field}: this limit is not supported on ${RUNTIME}. Remove the option, or run the worker on Node`
    throw new HoldfastError('UNSUPPORTED', message, { details: { field, runtime: RUNTIME } })
  }
}

/** Throws INVALID_ARGUMENT, INVALID_DURATION or UNSUPPORTED naming the option. `field` names the options object in errors. */
export function parseIsolation(options: IsolationOptions, field: string): Isolation {
  refuseUnknown(options, OPTIONS, field)
  const kind: unknown = options.isolation ?? 'thread'
  if (kind !== 'thread' && kind !== 'process') throw invalidArgument('isolation', `expected 'thread' or 'process'`)
  const limits = {
    kind,
    maxHeapMb: parseLimit(options.maxHeapMb, 'maxHeapMb', [HEAP_MB.min, HEAP_MB.max]),
    maxYoungHeapMb: parseLimit(options.maxYoungHeapMb, 'maxYoungHeapMb', [1, YOUNG_MB_MAX]),
    stackMb: parseLimit(options.stackMb, 'stackMb', [1, STACK_MB_MAX[kind]]),
    idleTimeoutMs: parseIdleTimeout(options.idleTimeout),
    maxJobs: parseLimit(options.maxJobsPerThread, 'maxJobsPerThread', [1, JOBS_MAX]),
  } as const
  requireEnforced(limits)
  return Object.freeze({ ...limits, key: Object.values(limits).join() })
}

/** Rejects relative paths, which would resolve against the working directory and not against the caller's file. */
export function parseModule(module: unknown, field: string): URL {
  if (typeof module === 'string' && isAbsolute(module)) return pathToFileURL(module)
  const isUrlString = typeof module === 'string' && /^file:\//i.test(module) && URL.canParse(module)
  const url = isUrlString ? new URL(module) : module
  if (url instanceof URL && url.protocol === 'file:') return url
  throw new HoldfastError(
    'HANDLER_MODULE_INVALID',
    `${field}: expected a file: URL, such as new URL('./handler.js', import.meta.url), or an absolute path, such as require.resolve('./handler.js') in CommonJS`,
    { details: { field: 'module' } },
  )
}
