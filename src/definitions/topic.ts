/** Topics as an application declares them: which one a type of jobs belongs to, the key that orders them, and how many partitions there are. */

import { type HoldfastError, invalidArgument } from '../core/errors.ts'
import { parseInteger, parseName, refuseUnknown, show } from '../core/options/config.ts'
import { PARTITIONS_MAX } from '../partitions/partition.ts'

/** What keeps jobs in order: those with one key run one after the other. */
export type TopicKey = string | number | bigint

/** How a type of jobs belongs to a topic. Both are given, or none. */
export interface TopicContract<Input> {
  /** Jobs of this type run in strict order by key; the topic is their queue. Needs `key`, and `topics` of `connect` in one process at least. */
  readonly topic?: string
  /** The key of a job, such as the id of a customer. */
  readonly key?: (input: Input) => TopicKey
}

/** The same for a single job. */
export interface TopicChoice {
  /** In strict order by `key` with the other jobs of this topic; in place of `queue`. */
  readonly topic?: string
  /** Jobs of a topic with one key run one after the other. Default: what the contract says. */
  readonly key?: TopicKey
}

/** What `connect` says of a topic. */
export interface TopicOptions {
  /** 1 to 256; so many jobs of the topic can run at once. Stored at the first use. */
  readonly partitions: number
}

/** Nothing for a type that belongs to none. */
export function parseTopicContract(
  { topic, key, queue }: { readonly topic?: unknown; readonly key?: unknown; readonly queue?: unknown },
  type: string,
): { readonly topic?: string; readonly key?: (input: unknown) => TopicKey } {
  if (topic === undefined && key === undefined) return {}
  if (topic === undefined)
    throw invalidArgument('key', `defineJob('${type}'): only a job of a topic has one; give topic`)
  if (queue !== undefined) throw besideTopic('queue')
  if (typeof key !== 'function') {
    throw invalidArgument(
      'key',
      `defineJob('${type}'): a job of a topic needs a function (input) => key; got ${show(key)}`,
    )
  }
  return { topic: parseName(topic, 'topic'), key: key as (input: unknown) => TopicKey }
}

/** A topic is a queue already, and has an order already. */
export const besideTopic = (field: 'queue' | 'priority'): HoldfastError =>
  invalidArgument(
    field,
    field === 'queue'
      ? 'a topic is a queue of its own; give either queue or topic'
      : 'jobs of a topic run in order of arrival and have no priority',
  )

/** The text of a key. A number and its text are the same key. */
export function parseTopicKey(value: unknown): string {
  if (typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value))) return String(value)
  if (typeof value === 'string' && value !== '') return value
  throw invalidArgument('key', `expected text or a whole number; got ${show(value)}`)
}

const OPTIONS = new Set(['partitions'])

/** Topics by name, with their numbers of partitions. */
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
