/**
 * Topic options and their validation. A topic is a queue with ordered partitions, and a job's key selects its
 * partition.
 */

import { type HoldfastError, invalidArgument, invalidJobOption } from '../core/errors.ts'
import type { JobId, JobState } from '../core/job.ts'
import { parseInteger, parseName, refuseUnknown, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { PARTITIONS_MAX } from '../partitions/partition.ts'

/** The ordering key of a job in a topic. Jobs with the same key run one at a time, in order. */
export type TopicKey = string | number | bigint

/** The topic options of a job definition. Set both or neither. */
export interface TopicContract<Input> {
  /**
   * The topic for jobs of this type, used instead of a queue. Jobs with the same key run in strict order. You must also
   * set `key`. At least one process must register the topic with the `topics` option of `connect`.
   */
  readonly topic?: string | Unset
  /** Returns the ordering key of a job, such as a customer id. */
  readonly key?: ((input: Input) => TopicKey) | Unset
}

/** The topic options of a single job. */
export interface TopicChoice {
  /** The topic for this job, used instead of `queue`. Jobs with the same `key` run in strict order. */
  readonly topic?: string | Unset
  /**
   * Ordering key. Jobs of a topic with the same key run one at a time. Default: the value that the job definition's
   * `key` function returns.
   */
  readonly key?: TopicKey | Unset
}

/** The settings of one topic in the `topics` option of `connect()`. */
export interface TopicOptions {
  /**
   * Number of partitions, 1 to 256. Each partition runs one job at a time, so this number limits the topic's
   * concurrency. Holdfast stores the number when the topic is first used.
   */
  readonly partitions: number
}

/** Returns an empty object if the job type has no topic. */
export function parseTopicContract(
  { topic, key, queue }: { readonly topic?: unknown; readonly key?: unknown; readonly queue?: unknown },
  type: string,
): { readonly topic?: string; readonly key?: (input: unknown) => TopicKey } {
  if (topic === undefined && key === undefined) return {}
  if (topic === undefined) throw invalidJobOption(type, 'key', 'requires the option topic')
  if (queue !== undefined) throw conflictsWithTopic('queue')
  if (typeof key !== 'function') {
    throw invalidJobOption(type, 'key', `a topic requires a key function, (input) => key; got ${show(key)}`)
  }
  return { topic: parseName(topic, 'topic'), key: key as (input: unknown) => TopicKey }
}

/** A topic is itself a queue and has its own order, so `queue` and `priority` conflict with it. */
export const conflictsWithTopic = (field: 'queue' | 'priority'): HoldfastError =>
  invalidArgument(
    field,
    field === 'queue'
      ? 'cannot be combined with topic, because a topic is itself a queue'
      : 'jobs of a topic run in order of arrival and have no priority',
  )

/** Converts a key to a string. A number and its decimal string are the same key. */
export function parseTopicKey(value: unknown): string {
  if (typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value))) return String(value)
  if (typeof value === 'string' && value !== '') return value
  throw invalidArgument('key', `expected a non-empty string or an integer; got ${show(value)}`)
}

const OPTIONS = new Set(['partitions'])

/** Returns the partition count of each topic by name. */
export function parseTopics(topics: Readonly<Record<string, TopicOptions>> | undefined): ReadonlyMap<string, number> {
  if (topics === undefined) return new Map()
  if (typeof topics !== 'object' || topics === null || Array.isArray(topics))
    throw invalidArgument('topics', 'expected an object such as { orders: { partitions: 8 } }')
  return new Map(
    Object.entries(topics).map(([name, options]) => {
      const field = `topics.${parseName(name, 'topics')}`
      refuseUnknown(options, OPTIONS, field)
      return [name, parseInteger(options.partitions, `${field}.partitions`, 1, PARTITIONS_MAX)]
    }),
  )
}

/** A partition of a topic. Its jobs run one at a time, in order. */
export interface PartitionInfo {
  /** The partition number, starting at 0. */
  readonly partition: number
  /** Number of unfinished jobs, including the head. */
  readonly depth: number
  /** The job that is running or runs next, or null if the partition is empty. */
  readonly head: { readonly id: JobId; readonly state: JobState; readonly ageMs: number } | null
  /**
   * The worker that claimed the head job. If the job is unclaimed, this is the worker that gets the first chance to
   * claim it. Null if the topic has no live worker.
   */
  readonly owner: string | null
  /** The lease epoch of the head, or null if it has not been claimed yet. */
  readonly epoch: number | null
}

/** A topic in `topics()`. */
export interface TopicInfo {
  /** The name of the topic. */
  readonly topic: string
  /** The current partitions, in the order of their numbers. */
  readonly partitions: readonly PartitionInfo[]
  /**
   * The old partitions that still have jobs after `repartition`. Jobs in a new partition start only when the old
   * partitions that contained the same keys are empty.
   */
  readonly draining: readonly PartitionInfo[]
}
