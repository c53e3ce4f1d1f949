/** Every Lua script by name. A file of `script/` that is not listed here, or the other way round, fails a test. */
import { loadScript } from './loader.ts'
import type { LuaScript } from './script.ts'

export const SCRIPT_NAMES = [
  'feed_relay',
  'job_add',
  'job_cancel',
  'job_claim',
  'job_enqueue',
  'job_inherit',
  'job_list',
  'job_logs',
  'job_update',
  'job_promote',
  'job_read',
  'job_remove',
  'job_signal',
  'job_states',
  'job_steps',
  'job_ack_and_claim',
  'keyspace_step',
  'queue_expire_deadlines',
  'queue_drop',
  'queue_feed',
  'queue_forget',
  'queue_maintain',
  'queue_newest',
  'queue_policy',
  'queue_probe',
  'queue_purge',
  'queue_register',
  'queue_stats',
  'queue_trim',
  'queue_types',
  'queue_usage',
  'queue_wait',
  'lease_find',
  'lease_reap',
  'lease_renew',
  'dependency_due',
  'dependency_forget',
  'dependency_create',
  'dependency_probe',
  'dependency_read',
  'dependency_notify',
  'dependency_notified',
  'rights_check',
  'schedule_change',
  'schedule_confirm',
  'schedule_left',
  'schedule_list',
  'series_add',
  'series_read',
  'signal_finished',
  'signal_forward',
  'signal_inherit',
  'stream_group',
  'stream_join',
  'stream_leave',
  'stream_describe',
  'stream_make',
  'stream_prune',
  'stream_publish',
  'topic_change',
  'topic_enqueue',
  'topic_describe',
  'topic_repair',
  'topic_register',
  'topic_stats',
  'wake_push',
  'worker_heartbeat',
  'worker_gone',
  'worker_list',
] as const

export type ScriptName = (typeof SCRIPT_NAMES)[number]
export type LuaCatalog = Readonly<Record<ScriptName, LuaScript>>

/** Scripts of ordinary queues that run on a topic in a form of their own. All others run there as they are, or never. */
const CHANGED_FOR_TOPICS = [
  'job_cancel',
  'job_promote',
  'job_remove',
  'job_signal',
  'job_ack_and_claim',
  'queue_expire_deadlines',
  'queue_maintain',
  'queue_purge',
  'queue_trim',
  'queue_types',
  'lease_reap',
] as const satisfies readonly ScriptName[]

/** Scripts that end jobs: where jobs have links they run in a form that minds these. */
const CHANGED_FOR_LINKS = [
  'job_cancel',
  'job_remove',
  'job_ack_and_claim',
  'queue_expire_deadlines',
  'queue_maintain',
  'queue_purge',
  'queue_trim',
  'queue_types',
  'lease_reap',
  'dependency_notify',
] as const satisfies readonly ScriptName[]

/** What runs on some queues in place of the script of that name. */
export type SpecialCatalog = ReadonlyMap<ScriptName, LuaScript>

export interface DependencyCatalog {
  readonly ending: SpecialCatalog
  /** Stores jobs of which some have links. */
  readonly enqueue: LuaScript
}

let loaded: LuaCatalog | null = null
let loadedForTopics: SpecialCatalog | null = null
const loadedForLinks = new Map<boolean, DependencyCatalog>()

/** Made once a process. */
export function loadCatalog(): LuaCatalog {
  loaded ??= Object.freeze(
    Object.fromEntries(
      SCRIPT_NAMES.map((name) => [name, loadScript(name, name === 'dependency_notify' ? { links: 'ends' } : {})]),
    ),
  ) as LuaCatalog
  return loaded
}

/** What runs on a topic in place of the script of that name; made by the first who meets a topic. */
export function loadTopicCatalog(): SpecialCatalog {
  loadedForTopics ??= new Map<ScriptName, LuaScript>(
    CHANGED_FOR_TOPICS.map((name) => [name, loadScript(name, { isForTopic: true })]),
  )
  return loadedForTopics
}

/** What runs where jobs have links; made by the first who meets one. */
export function loadDependencyCatalog(isForTopic: boolean): DependencyCatalog {
  let catalog = loadedForLinks.get(isForTopic)
  if (catalog === undefined) {
    catalog = {
      ending: new Map(CHANGED_FOR_LINKS.map((name) => [name, loadScript(name, { isForTopic, links: 'ends' })])),
      enqueue: loadScript(isForTopic ? 'topic_enqueue' : 'job_enqueue', { links: 'stores' }),
    }
    loadedForLinks.set(isForTopic, catalog)
  }
  return catalog
}
