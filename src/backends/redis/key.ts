/**
 * Builds the names of all Redis keys, which `lua/key-map/keys.ts` describes. The keys of a queue share the hash tag
 * `{namespace:queue}`, so Redis Cluster stores them in one slot. Queue and namespace names cannot contain braces or
 * colons, so keys cannot collide.
 */
import { Key } from '../../lua/key-map/keys.ts'
import type { LuaScript } from '../../lua/script.ts'

const PREFIX = 'hf:'

export const namespaceKey = (namespace: string, role: string): string => `${PREFIX}{${namespace}}:${role}`
/** The queues of the namespace. */
export const registryKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.queues}`
/** The topics of the namespace. */
export const topicsKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.topics}`
/** The queues that contain a parent or child job. */
export const dependencyQueuesKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.dependency_queues}`
/** The queues that may have entities or an outbox. */
export const effectQueuesKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.effect_queues}`
/** The partition count, retention and consumer groups of each stream. */
export const streamsKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.streams}`
/** Contains a `FeedSetting` while the job event feed is enabled. */
export const feedKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.feed}`
/** The queues and job types that have time series data. */
export const seriesNamesKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.series_names}`
/** The samples of the number of ready jobs. */
export const backlogKey = (namespace: string, everyMs: number): string =>
  `${PREFIX}{${namespace}}:${Key.series}:backlog:${everyMs}`
/** The time series bucket of length `everyMs` that starts at `startsAt`. */
export const seriesKey = (namespace: string, everyMs: number, startsAt: number): string =>
  `${PREFIX}{${namespace}}:${Key.series}:${everyMs}:${startsAt}`
/** The record of one key of a named limit. */
export const namedLimitKey = (namespace: string, id: string): string =>
  `${PREFIX}{${namespace}}:${Key.named_limit}:${id}`
export const limitWaitersKey = (namespace: string, id: string): string =>
  `${PREFIX}{${namespace}}:${Key.limit_waiters}:${id}`
/** The jobs of schedule ticks that are not enqueued yet. */
export const scheduleJobsKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.schedule_jobs}`
export const shortenedHistoryKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.shortened_history}`
export const recheckPositionKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.recheck_position}`
export const walkPositionKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.walk_position}`
export const refusedBytesKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.refused_bytes}`
export const keyspaceKey = (namespace: string): string => `${PREFIX}{${namespace}}:${Key.keyspace}`
export const provisionalKeyspaceKey = (namespace: string): string =>
  `${PREFIX}{${namespace}}:${Key.provisional_keyspace}`
/** The namespace-level keys that a script declares. Each key is named after its role. */
export const namespaceKeys = (namespace: string, { keys }: LuaScript): readonly string[] =>
  keys.map((role) => `${PREFIX}{${namespace}}:${role}`)
export const wakeKey = (namespace: string, queue: string): string => `${PREFIX}{${namespace}}:${Key.wake}:${queue}`
/** The wake list of a topic partition's owner. No queue has a slash in its name. */
export const partitionWakeKey = (namespace: string, topic: string, partition: number): string =>
  wakeKey(namespace, `${topic}/${partition}`)

/** A list that a process pushes to in order to interrupt its own blocking pop and add more queues to it. */
export const wakeSignalKey = (namespace: string, name: string): string =>
  `${PREFIX}{${namespace}}:${Key.wake_interrupt}:${name}`

/** The pub/sub channel that announces the queues in which jobs have finished. */
export const finishChannel = (namespace: string): string => `${PREFIX}{${namespace}}:ends`

/** The queue that a wake list belongs to, or `TOPIC/PARTITION`. */
export const queueOfWakeKey = (key: string): string => key.slice(key.lastIndexOf(':') + 1)

/** The key patterns that an ACL user needs: `~hf:{NAMESPACE:*` and `~hf:{NAMESPACE}:*`. */
export const keyPatterns = (namespace: string): readonly string[] => [
  `${PREFIX}{${namespace}:*`,
  `${PREFIX}{${namespace}}:*`,
]

/** The channel pattern that an ACL user needs: `&hf:{NAMESPACE}:*`. */
export const channelPattern = (namespace: string): string => `${PREFIX}{${namespace}}:*`

/** These keys keep their names when a queue becomes a topic, so a reader does not need to know which it is. */
const SHARED_WITH_TOPIC: readonly string[] = [
  Key.receipts,
  Key.receipt_times,
  Key.entities,
  Key.entity_index,
  Key.outbox,
  Key.archive,
  Key.archive_trash,
]

/**
 * The keys of one queue, by role. The key list of each script is cached. A topic has separate keys under the same hash
 * tag, so a Holdfast version without topic support sees an empty queue.
 */
export class QueueKeys {
  private readonly prefix: string
  private readonly keysByScript = new Map<LuaScript, readonly string[]>()

  constructor(
    namespace: string,
    readonly queue: string,
    readonly isTopic = false,
  ) {
    this.prefix = `${PREFIX}{${namespace}:${queue}}:`
  }

  /** `role` is a value of `Key`. */
  key(role: string): string {
    return this.isTopic && !SHARED_WITH_TOPIC.includes(role) ? `${this.prefix}topic:${role}` : this.prefix + role
  }

  bucket(name: string): string {
    return `${this.prefix}${Key.archive_bucket}:${name}`
  }

  of(script: LuaScript): readonly string[] {
    let list = this.keysByScript.get(script)
    if (list === undefined) {
      list = script.keys.map((role) => this.key(role))
      this.keysByScript.set(script, list)
    }
    return list
  }
}
