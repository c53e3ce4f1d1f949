/**
 * The options `unique` and `debounce`, and their validation. Handler threads load this file, so it must import values
 * from `core/` only.
 */
import { type HoldfastError, invalidArgument, invalidJobOption } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import { isText, LIMITS, refuseUnknown, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { type Duration, parseDuration, parseSpan } from '../core/time/duration.ts'

/** The key of a unique or debounced job. A number and its decimal string are the same key. */
export type DeduplicationKey = string | number | bigint

/** The object form of the `unique` option. */
export interface UniqueOptions<Key = DeduplicationKey> {
  /** Jobs are duplicates if they have the same key, the same type and the same queue. At most 512 characters. */
  readonly key: Key
  /**
   * Drops duplicates for this long after a job was created, whether or not that job has finished. Use it to throttle a
   * key. Default: duplicates are dropped until the job has finished. Retain jobs for at least this period: if the job
   * was deleted, the `result()` of a duplicate rejects with RESULT_NOT_KEPT, and a graph with that parent with
   * JOB_NOT_FOUND.
   */
  readonly for?: Duration | Unset
}

/** The option `debounce`. It cannot be combined with `delay`, `runAt`, `topic`, `after` or `sequence`. */
export interface DebounceOptions<Key = DeduplicationKey> {
  /** Jobs are duplicates if they have the same key, the same type and the same queue. At most 512 characters. */
  readonly key: Key
  /**
   * The job becomes due this long after the latest enqueue. Once it is due, further enqueues do not postpone it. With
   * 0, the job is due immediately, and runs once more if you enqueue it again while it is running.
   */
  readonly wait: Duration
  /** Limits how long further enqueues can postpone the job, counted from the first enqueue. Default: no limit. */
  readonly maxWait?: Duration | Unset
}

/** The deduplication options of a job definition. Set at most one of them. */
export interface DeduplicationContract<Input> {
  /** Allows one unfinished job per key, and drops duplicates. The function returns the key for an input. */
  readonly unique?: ((input: Input) => DeduplicationKey) | UniqueOptions<(input: Input) => DeduplicationKey> | Unset
  /**
   * Merges repeated enqueues with the same key into one job, which uses the latest input. `key` returns the key for an
   * input.
   */
  readonly debounce?: DebounceOptions<(input: Input) => DeduplicationKey> | Unset
}

/** The deduplication options of a single job. Set at most one of them. */
export interface DeduplicationChoice {
  /**
   * Allows one unfinished job per key. A duplicate is dropped, and `enqueue` returns the existing job. Pass null to
   * disable the job definition's `unique` option for this job.
   */
  readonly unique?: DeduplicationKey | UniqueOptions | null | Unset
  /**
   * If a job with the same key has not started yet, replaces its input and options, and postpones it unless it is
   * already due. If that job has already started, Holdfast creates one follow-up job that runs after it. Pass null to
   * disable the job definition's `debounce` option for this job.
   */
  readonly debounce?: DebounceOptions | null | Unset
}

/** Validated options. Durations are in milliseconds. */
export interface ParsedDeduplication<Key> {
  /** The `unique` option, converted to its object form. */
  readonly unique?: { readonly key: Key; readonly for?: number }
  /** The `debounce` option. */
  readonly debounce?: { readonly key: Key; readonly wait: number; readonly maxWait?: number }
}

export type KeyFunction = (input: never) => DeduplicationKey

type ParseKey<Key> = (value: unknown, field: string) => Key
type Target = ParsedDeduplication<KeyFunction> & { readonly type: string }

const UNIQUE_OPTIONS = new Set(['key', 'for'])
const DEBOUNCE_OPTIONS = new Set(['key', 'wait', 'maxWait'])

/** Validates the options of `defineJob()`. Returns an empty object if the job type is not deduplicated. */
export function parseDeduplicationContract(
  { unique, debounce, topic }: { readonly unique?: unknown; readonly debounce?: unknown; readonly topic?: unknown },
  type: string,
): ParsedDeduplication<KeyFunction> {
  const parseKey: ParseKey<KeyFunction> = (value, field) => {
    if (typeof value === 'function') return value as KeyFunction
    throw invalidJobOption(type, field, `expected a key function, (input) => key; got ${show(value)}`)
  }
  if (unique !== undefined && debounce !== undefined)
    throw invalidJobOption(type, 'debounce', 'set either unique or debounce, not both')
  if (debounce !== undefined && topic !== undefined) throw conflictsWithDebounce('topic')
  if (unique !== undefined) return { unique: parseUnique(unique, parseKey) }
  return debounce === undefined ? {} : { debounce: parseDebounce(debounce, parseKey) }
}

/** Returns whether an enqueue with these arguments uses the option. The arguments need not be valid. */
export function usesOption(
  name: keyof DeduplicationChoice,
  job: Target | string,
  options: DeduplicationChoice,
): boolean {
  const enqueueOption = options[name]
  return enqueueOption === undefined ? typeof job !== 'string' && job[name] !== undefined : enqueueOption !== null
}

/** Returns the options of one enqueue with their key, or null if the job is not deduplicated. */
export function resolveDeduplication(
  target: Target,
  input: unknown,
  options: DeduplicationChoice,
): ParsedDeduplication<string> | null {
  const { unique = target.unique ?? null, debounce = target.debounce ?? null } = options
  if (unique === null && debounce === null) return null
  if (unique !== null && debounce !== null)
    throw invalidArgument(
      'debounce',
      'set either unique or debounce, not both. To turn off the option of the job definition, pass null for it',
    )
  const isFromDefinition = (unique === null ? options.debounce : options.unique) === undefined
  const parseKey: ParseKey<string> = (value, field) =>
    parseDeduplicationKey(isFromDefinition ? callKeyFunction(value, input, field, target.type) : value, field)
  return unique === null ? { debounce: parseDebounce(debounce, parseKey) } : { unique: parseUnique(unique, parseKey) }
}

export function parseDeduplicationKey(value: unknown, field: string): string {
  const key = typeof value === 'bigint' || Number.isSafeInteger(value) ? String(value) : value
  const limit = LIMITS.idempotencyKeyChars
  if (isText(key, limit)) return key
  const hint = typeof value === 'function' ? '. Key functions are accepted only by defineJob()' : ''
  const problem = `expected a key: an integer, or text of 1 to ${limit} printable characters; got ${show(value)}${hint}`
  throw invalidArgument(field, problem, { limit })
}

const DEBOUNCE_CONFLICTS = {
  delay: 'debounce.wait already sets when the job starts',
  runAt: 'debounce.wait already sets when the job starts',
  after: 'a later enqueue would replace the dependencies. Enqueue the debounced job from the handler of its parent',
  topic: 'postponing a job would block its partition. Use unique in a topic',
} as const

export const conflictsWithDebounce = (field: keyof typeof DEBOUNCE_CONFLICTS): HoldfastError =>
  invalidArgument(field, `cannot be combined with debounce, because ${DEBOUNCE_CONFLICTS[field]}`)

export function callKeyFunction(key: unknown, input: unknown, field: string, type: string, noun = 'key'): unknown {
  try {
    return (key as (input: unknown) => unknown)(input)
  } catch (cause) {
    throw invalidArgument(field, `the ${noun} function of '${type}' failed: ${toFailure(cause).message}`)
  }
}

function parseUnique<Key>(value: unknown, parseKey: ParseKey<Key>): { readonly key: Key; readonly for?: number } {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return { key: parseKey(value, 'unique') }
  refuseUnknown(value, UNIQUE_OPTIONS, 'unique')
  const options = value as UniqueOptions<unknown>
  const key = parseKey(options.key, 'unique.key')
  if (options.for === undefined) return { key }
  const forMs = parseSpan(options.for, 'unique.for', { minMs: 1 })
  if (forMs > 0) return { key, for: forMs }
  throw invalidArgument('unique.for', 'expected at least 1 ms. Omit it to drop duplicates until the job has finished')
}

function parseDebounce<Key>(
  value: unknown,
  parseKey: ParseKey<Key>,
): NonNullable<ParsedDeduplication<Key>['debounce']> {
  refuseUnknown(value, DEBOUNCE_OPTIONS, 'debounce')
  const options = value as DebounceOptions<unknown>
  const key = parseKey(options.key, 'debounce.key')
  const wait = parseDuration(options.wait, 'debounce.wait')
  if (options.maxWait === undefined) return { key, wait }
  const maxWait = parseDuration(options.maxWait, 'debounce.maxWait')
  if (maxWait >= wait) return { key, wait, maxWait }
  throw invalidArgument('debounce.maxWait', `expected at least debounce.wait (${wait} ms); got ${maxWait} ms`)
}
