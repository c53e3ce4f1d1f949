/**
 * The idempotency keys of a step and of the jobs that it enqueues. The key of a step must never change between
 * Holdfast versions, because external systems have stored it.
 */

import { createHash, hash } from 'node:crypto'
import { encodeValue, sizeOf } from '../../backends/codec.ts'
import type { JobId, Payload } from '../../core/job.ts'
import { withoutBraces } from '../../core/options/hash-tag.ts'
import { resolveDeduplication } from '../../definitions/deduplication.ts'
import { parseAfter } from '../../definitions/dependencies.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import { resolveSequence } from '../../definitions/sequence.ts'
import type { PublishOptions } from '../../definitions/stream.ts'

/** The SHA-256 of the job ID and the step name, as 43 base64url characters. A job ID never contains a line break. */
export const stepKey = (id: JobId, name: string): string => hash('sha256', `${id}\n${name}`, 'base64url')

// Identifies the jobs that one call of a step enqueues. A retried step may enqueue other jobs, or the same jobs in
// another order, so a job is identified by its content and by how many equal jobs came before it. A position would
// match a different job and drop it.

export interface StepEnqueue {
  readonly job: JobContract | string
  readonly input: unknown
  readonly options: EnqueueOptions
  /**
   * The options as the handler passed them, if the middleware of its module has changed `options`. They identify the
   * job, because middleware may add different metadata in every retry.
   */
  readonly handlerOptions?: EnqueueOptions
}

export interface StepPublish {
  readonly stream: string
  readonly type: string
  readonly value: unknown
  readonly options: PublishOptions | undefined
}

/** 132 bits in base64url. */
const DIGEST_CHARS = 22

export interface EnqueueKey {
  /** Unique within one call of the step, and the same for that job in every retry. */
  readonly key: string
  /** Set for a debounced job. Jobs with the same `marker` replace each other, and `digest` identifies their content. */
  readonly debounce?: { readonly marker: string; readonly digest: string }
}

export class EnqueueKeys {
  readonly #occurrences = new Map<string, number>()

  /** The caller prefixes the keys with that of the step. Returns null if the job is invalid. The enqueue then reports why. */
  next(enqueue: StepEnqueue, payloadBytesMax: number): EnqueueKey | null {
    try {
      const { digest, debounceDigest } = digestsOf(enqueue, payloadBytesMax)
      const key = this.#count(digest)
      return debounceDigest === null ? { key } : { key, debounce: { marker: debounceDigest, digest } }
    } catch {
      return null
    }
  }

  /** Like `next`, for an event of a stream. Its digest has two parts and that of a job three, so they never match. */
  nextEvent({ stream, type, value, options }: StepPublish, payloadBytesMax: number): EnqueueKey | null {
    try {
      const target = encodeValue([stream, type, options?.key], 'options')
      return { key: this.#count(digestOf([target, encodeValue(value, 'value', payloadBytesMax)])) }
    } catch {
      return null
    }
  }

  /** True if `key` is that of a call which has not been made yet. A debounce marker is no such key. */
  isAhead(key: string): boolean {
    const [digest = '', occurrence] = key.split(':')
    return Number(occurrence) > (this.#occurrences.get(digest) ?? 0)
  }

  #count(digest: string): string {
    const occurrence = (this.#occurrences.get(digest) ?? 0) + 1
    this.#occurrences.set(digest, occurrence)
    return `${digest}:${occurrence}`
  }
}

/** Hashes a job's content. Times such as `runAt` are left out, because they often differ in every retry. */
function digestsOf(enqueue: StepEnqueue, payloadBytesMax: number): { digest: string; debounceDigest: string | null } {
  const { job, input, handlerOptions: options = enqueue.options } = enqueue
  const { queue, topic, key, concurrencyKey, idempotencyKey, metadata } = options
  const [type, defaultQueue] = typeof job === 'string' ? [job] : [job.type, job.queue]
  const target = [
    type,
    withoutBraces(queue) ?? defaultQueue,
    topic,
    key,
    concurrencyKey,
    idempotencyKey,
    parseAfter(options)?.parents,
  ]
  const definition = typeof job === 'string' ? { type } : job
  const { unique, debounce } = resolveDeduplication(definition, input, options) ?? {}
  // These keys are appended only if they are set, so that the digests of other jobs stay the same across versions.
  const deduplicationKey = (unique ?? debounce)?.key
  if (deduplicationKey !== undefined) target.push(deduplicationKey)
  const sequence = resolveSequence(definition, input, options.sequence)
  if (sequence !== null) target.push(['sequence', sequence])
  const parts = [encodeValue(target, 'options'), encodeValue(metadata, 'metadata')]
  return {
    digest: digestOf([...parts, encodeValue(input, 'input', payloadBytesMax)]),
    debounceDigest: debounce === undefined ? null : digestOf([type, debounce.key]),
  }
}

function digestOf(parts: readonly Payload[]): string {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(`${sizeOf(part)}:`).update(part)
  return hash.digest('base64url').slice(0, DIGEST_CHARS)
}
