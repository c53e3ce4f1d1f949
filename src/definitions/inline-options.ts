/** Validates the last argument of `handle()`, `handleEntity()` and `handleMachine()`. */
import { invalidArgument } from '../core/errors.ts'
import { addWarnings } from '../core/ignored-options.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import { unknownOptionHint } from '../core/options/foreign-names.ts'
import { THREAD_OPTIONS } from './isolation.ts'
import { HANDLER_OPTIONS, type HandlerOptions, parseHandlerOptions } from './resources.ts'

/** A call, such as `defineJob()`, and the names of its options. */
type OptionOwner = readonly [call: string, options: ReadonlySet<string>]

const OPTIONS: ReadonlySet<string> = new Set(HANDLER_OPTIONS)
/** The argument can be any object of the application. */
const WARNINGS_MAX = 10
const OTHER_OWNERS: readonly OptionOwner[] = [
  ['inThread()', THREAD_OPTIONS],
  ['handleBatch()', new Set(['size', 'maxWait', 'byKey'])],
  [
    'the call that enqueues the job',
    new Set(['priority', 'delay', 'runAt', 'deadline', 'maxAttempts', 'idempotencyKey', 'metadata']),
  ],
  ['hf.worker()', new Set(['context', 'middleware', 'resources', 'queues', 'prefetch', 'keepLogs', 'killGrace'])],
]

/**
 * Adds `options` to a handler. A program may pass any value there, so unknown options are rejected only next to
 * `needs`. Otherwise the worker warns about them.
 */
export function withInlineOptions<Handler extends HandlerOptions>(
  handler: Handler,
  options: unknown,
  caller: string,
  definition: OptionOwner,
): Handler {
  if (typeof options !== 'object' || options === null) return handler
  if (Reflect.get(options, 'holds') !== undefined)
    throw invalidArgument(`${caller}.holds`, 'only a thread or process can hold resources. Use inThread(), or needs')
  if (Reflect.get(options, 'needs') !== undefined) refuseUnknown(options, OPTIONS, caller)
  const warnings = namesSetIn(options)
    .filter((name) => !OPTIONS.has(name))
    .slice(0, WARNINGS_MAX)
    .map((name) => `${caller} ignores the option ${show(name)}; ${adviceFor(name, definition)}`)
  return addWarnings({ ...handler, ...parseHandlerOptions(options, caller) }, warnings)
}

/** Calls no getter, because an ignored option must not throw. The items of an array are not options. */
export function namesSetIn(options: object): string[] {
  try {
    if (Symbol.iterator in options) return []
    return Object.entries(Object.getOwnPropertyDescriptors(options))
      .filter(([, { enumerable, value, get }]) => enumerable && (value !== undefined || get !== undefined))
      .map(([name]) => name)
  } catch {
    // The object is a module whose exports are not initialized yet, or a Proxy whose trap throws.
    return []
  }
}

function adviceFor(name: string, definition: OptionOwner): string {
  const owner = [definition, ...OTHER_OWNERS].find(([, options]) => options.has(name))
  if (owner !== undefined) return `pass it to ${owner[0]}`
  const hint = unknownOptionHint(name, new Set([...OPTIONS, ...definition[1]]))
  return `${hint}a handler takes only concurrency and needs, and options such as retry belong in ${definition[0]}`
}
