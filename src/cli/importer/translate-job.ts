/** Translates the names and options of a BullMQ job. It performs no I/O. */
import { createHash } from 'node:crypto'
import type { RetryPolicy } from '../../core/job.ts'
import { isText, LIMITS } from '../../core/options/config.ts'
import { ulidOf } from '../../core/random.ts'
import type { EnqueueOptions } from '../../definitions/job-definition.ts'
import { retry } from '../../definitions/retry-policy.ts'
import type { BullJobOptions } from './bullmq-package.ts'
import type { QueueFindings } from './import-report.ts'

/** How long the store remembers an imported job, even if retention has deleted the job. */
const REMEMBER_FOR = '30d'
const HASH_CHARS = 16

/** Returns valid text unchanged. Other text is cleaned and shortened, and gets a hash that keeps it distinct. */
export function toText(text: string, limit: number): string {
  const isValid: boolean = isText(text, limit)
  if (isValid) return text
  const hash = createHash('sha256').update(text).digest('hex').slice(0, HASH_CHARS)
  const start = text.slice(0, limit - HASH_CHARS - 1).replace(/[\p{Cc}\p{Cs}]/gu, '-')
  return start === '' ? hash : `${start}-${hash}`
}

/** Drops the braces of a hash tag, as in `{mail}`, and replaces other invalid characters with hyphens. */
export function toQueueName(name: string): string {
  const cleaned = name.replace(/[{}]/g, '').replace(/[^\w.-]+/g, '-')
  // A name in another alphabet would be reduced to a hyphen.
  const isRecognizable = cleaned === name || /\w/.test(cleaned)
  return toText(isRecognizable ? cleaned : `queue-${Buffer.from(name).toString('hex')}`, LIMITS.nameChars)
}

export interface JobTemplate {
  readonly id: string
  readonly name?: string | undefined
  readonly opts: BullJobOptions
  readonly priority?: number | undefined
  readonly attemptsMade: number
}

/** Translates what jobs and repeatable jobs have in common. A job without a name gets the queue's name as its type. */
export function translateTemplate(
  { id, name, opts, priority, attemptsMade }: JobTemplate,
  queue: string,
  findings: QueueFindings,
): { readonly type: string; readonly options: Pick<EnqueueOptions, 'queue' | 'priority' | 'retry' | 'maxAttempts'> } {
  const type = name ? toText(name, LIMITS.nameChars) : queue
  if (type !== name) findings.add('renamed', { id, name: name ?? '', detail: `the job type is ${type}` })
  if (opts.de) findings.add('deduplication', { id, name })
  const attempts = Math.min(LIMITS.attempts, Math.max(1, Math.ceil(opts.attempts ?? 1) - attemptsMade))
  const policy = toRetryPolicy(opts.backoff, attempts, attemptsMade)
  if (policy === null) findings.add('customBackoff', { id, name })
  // BullMQ runs jobs without a priority (0) first, then 1, 2 and so on. Holdfast runs the highest number first.
  const rank = Number.isFinite(priority) ? (priority as number) : (opts.priority ?? 0)
  const retries = policy === null ? { maxAttempts: attempts } : { retry: policy }
  return { type, options: { queue, priority: 0 - rank, ...retries } }
}

/** Returns null for a custom strategy, which is a function in the BullMQ worker. */
function toRetryPolicy(backoff: BullJobOptions['backoff'], attempts: number, attemptsMade: number): RetryPolicy | null {
  // BullMQ runs a job again after a crash, even on its last attempt.
  if (attempts === 1) return retry.onCrash()
  if (!backoff) return retry.immediate(attempts)
  const { type, delay = 0, jitter = 0 } = typeof backoff === 'number' ? { type: 'fixed', delay: backoff } : backoff
  if (type !== 'fixed' && type !== 'exponential') return null
  // Holdfast counts the remaining attempts from 1, so the first delay continues where BullMQ's backoff stopped.
  const doublings = type === 'fixed' ? 0 : Math.min(attemptsMade, 64)
  const longestMs = Math.round(Math.min(LIMITS.durationMs, delay * 2 ** doublings))
  // BullMQ's jitter only shortens a delay, and Holdfast's goes both ways. Start from the middle of BullMQ's range.
  const middle = 1 - jitter / 2
  const capMs = type === 'fixed' ? longestMs : LIMITS.durationMs
  return { kind: type, attempts, baseMs: Math.round(longestMs * middle), capMs, jitter: jitter / 2 / middle }
}

/** The enqueue option that a custom `jobId` becomes. */
export type JobIdOption = 'idempotencyKey' | 'unique'

export interface JobIdentity {
  readonly key: Pick<EnqueueOptions, 'idempotencyKey' | 'unique'>
  /** The end of the job's id, or null for a random id. */
  readonly ulid: string | null
}

/**
 * Returns what makes a second import of the job a duplicate. BullMQ reuses ids, so that includes the creation time.
 *
 * A job can have only one key. A custom id takes it, so that the application's later enqueues are deduplicated. Such a
 * job is recognized by an id that is the same in every import, because a `unique` key is freed when its job finishes.
 */
export function identify(
  { id, opts, timestamp }: JobTemplate & { readonly timestamp: number },
  base: string,
  jobIdAs: JobIdOption | null,
): JobIdentity {
  const limit = LIMITS.idempotencyKeyChars
  const origin = `${base}${id}:${timestamp}`
  const hasCustomId = Boolean(opts.jobId) && opts.repeat === undefined
  if (!hasCustomId) return { key: { unique: { key: toText(origin, limit), for: REMEMBER_FOR } }, ulid: null }
  const option = jobIdAs ?? (freesIdOnCompletion(opts) ? 'unique' : 'idempotencyKey')
  return { key: { [option]: toText(id, limit) }, ulid: ulidOf(timestamp, createHash('sha256').update(origin).digest()) }
}

const freesIdOnCompletion = ({ removeOnComplete: remove }: BullJobOptions): boolean =>
  remove === true || remove === 0 || (typeof remove === 'object' && remove?.count === 0)
