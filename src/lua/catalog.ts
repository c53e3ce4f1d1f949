/** Every Lua script by name. A file of `script/` that is not listed here, or the other way round, fails a test. */
import { loadScript } from './loader.ts'
import type { LuaScript } from './script.ts'

export const SCRIPT_NAMES = [
  'feed_carry',
  'job_add',
  'job_cancel',
  'job_claim',
  'job_enqueue',
  'job_inherit',
  'job_list',
  'job_logs',
  'job_note',
  'job_promote',
  'job_read',
  'job_remove',
  'job_signal',
  'job_states',
  'job_steps',
  'job_turn',
  'keyspace_step',
  'lane_bury',
  'lane_drop',
  'lane_feed',
  'lane_forget',
  'lane_maintain',
  'lane_newest',
  'lane_policy',
  'lane_probe',
  'lane_purge',
  'lane_register',
  'lane_stats',
  'lane_trim',
  'lane_types',
  'lane_usage',
  'lane_wait',
  'lease_find',
  'lease_reap',
  'lease_renew',
  'link_due',
  'link_forget',
  'link_make',
  'link_probe',
  'link_read',
  'link_tell',
  'link_told',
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
  'stream_look',
  'stream_make',
  'stream_prune',
  'stream_publish',
  'topic_change',
  'topic_enqueue',
  'topic_look',
  'topic_mend',
  'topic_register',
  'topic_stats',
  'wake_push',
  'worker_beat',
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
  'job_turn',
  'lane_bury',
  'lane_maintain',
  'lane_purge',
  'lane_trim',
  'lane_types',
  'lease_reap',
] as const satisfies readonly ScriptName[]

/** Scripts that end jobs: where jobs have links they run in a form that minds these. */
const CHANGED_FOR_LINKS = [
  'job_cancel',
  'job_remove',
  'job_turn',
  'lane_bury',
  'lane_maintain',
  'lane_purge',
  'lane_trim',
  'lane_types',
  'lease_reap',
  'link_tell',
] as const satisfies readonly ScriptName[]

/** What runs on some queues in place of the script of that name. */
export type SpecialCatalog = ReadonlyMap<ScriptName, LuaScript>

export interface LinkCatalog {
  readonly ending: SpecialCatalog
  /** Stores jobs of which some have links. */
  readonly enqueue: LuaScript
}

let loaded: LuaCatalog | null = null
let loadedForTopics: SpecialCatalog | null = null
const loadedForLinks = new Map<boolean, LinkCatalog>()

/** Made once a process. */
export function loadCatalog(): LuaCatalog {
  loaded ??= Object.freeze(
    Object.fromEntries(
      SCRIPT_NAMES.map((name) => [name, loadScript(name, name === 'link_tell' ? { links: 'ends' } : {})]),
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
export function loadLinkCatalog(isForTopic: boolean): LinkCatalog {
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
