/**
 * The names of all keys. Those of a queue share the hash tag `{namespace:lane}`, so that a Cluster keeps them together; names of
 * queues and namespaces have neither braces nor colons in them, so no two can meet. `docs/keyspace.md` describes each.
 */
import type { LuaScript } from '../../lua/script.ts'

const PREFIX = 'hf:'

/** Keys of the namespace itself. */
export const registryKey = (namespace: string): string => `${PREFIX}{${namespace}}:lanes`
/** Names of topics. */
export const topicsKey = (namespace: string): string => `${PREFIX}{${namespace}}:topics`
/** Names of queues in which jobs wait for others, or others for them. */
export const linkedKey = (namespace: string): string => `${PREFIX}{${namespace}}:linked`
/** Streams: partitions, what is kept, and groups. */
export const streamsKey = (namespace: string): string => `${PREFIX}{${namespace}}:streams`
/** Has the member `on` while the ends of jobs are written to the feed. */
export const feedKey = (namespace: string): string => `${PREFIX}{${namespace}}:feed`
/** Queues and types of which something was counted. */
export const seriesNamesKey = (namespace: string): string => `${PREFIX}{${namespace}}:series_names`
/** What ended in the while of `everyMs` that began at `at`. */
export const seriesKey = (namespace: string, everyMs: number, at: number): string =>
  `${PREFIX}{${namespace}}:series:${everyMs}:${at}`
export const keyspaceKey = (namespace: string): string => `${PREFIX}{${namespace}}:keyspace`
/** Those of the namespace that a script declares: their roles are their names. */
export const namespaceKeys = (namespace: string, { keys }: LuaScript): readonly string[] =>
  keys.map((role) => `${PREFIX}{${namespace}}:${role}`)
export const wakeKey = (namespace: string, queue: string): string => `${PREFIX}{${namespace}}:wake:${queue}`

/** Where one process interrupts its own wait, to wait for more queues. */
export const nudgeKey = (namespace: string, name: string): string => `${PREFIX}{${namespace}}:nudge:${name}`

/** Where it is said of which queues jobs have ended. */
export const endsChannel = (namespace: string): string => `${PREFIX}{${namespace}}:ends`

/** The queue that a wake list belongs to. */
export const queueOfWakeKey = (key: string): string => key.slice(key.lastIndexOf(':') + 1)

/** What an ACL user must be allowed to touch: `~hf:{NAMESPACE:*` and `~hf:{NAMESPACE}:*`. */
export const keyPatterns = (namespace: string): readonly string[] => [
  `${PREFIX}{${namespace}:*`,
  `${PREFIX}{${namespace}}:*`,
]

/**
 * The keys of one queue, by role; each list that a script declares is made once. A topic has keys of its own below the same hash tag, so that
 * whoever knows no topics finds an empty queue.
 */
export class QueueKeys {
  readonly queue: string
  readonly isTopic: boolean
  private readonly tag: string
  private readonly lists = new Map<LuaScript, readonly string[]>()

  constructor(namespace: string, queue: string, isTopic = false) {
    this.queue = queue
    this.isTopic = isTopic
    this.tag = `${PREFIX}{${namespace}:${queue}}:${isTopic ? 'topic:' : ''}`
  }

  key(role: string): string {
    return this.tag + role
  }

  of(script: LuaScript): readonly string[] {
    let list = this.lists.get(script)
    if (list === undefined) {
      list = script.keys.map((role) => this.tag + role)
      this.lists.set(script, list)
    }
    return list
  }
}
