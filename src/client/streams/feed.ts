/** Enables or disables the job event feed. The setting is stored with the namespace, so it applies to all processes. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { FEED } from '../../backends/protocol/index.ts'
import type { ParsedFeed } from '../../definitions/feed.ts'

/** Up to this many consumers of a group can share the feed. */
const PARTITIONS = 8
const DEFAULT_AGE_MS = 86_400_000
const DEFAULT_MAX_EVENTS = 1_000_000

/** Stores the settings of the feed. A null setting keeps its stored value. `max` is divided among the partitions. */
export async function switchFeed(
  backend: BackendActor,
  { isOn, changes, retentionMs, max }: ParsedFeed,
): Promise<void> {
  const { streams } = await backend.ask('stream.describe', { changes: [], names: [FEED] })
  const storedRetention = streams[0]?.keep
  if (!isOn && storedRetention === undefined) return
  const keep = {
    ageMs: retentionMs ?? storedRetention?.ageMs ?? DEFAULT_AGE_MS,
    events: max === null ? (storedRetention?.events ?? DEFAULT_MAX_EVENTS / PARTITIONS) : Math.ceil(max / PARTITIONS),
  }
  const changeMode = changes === null ? {} : { reportsAllChanges: changes === 'all' }
  await backend.ask('stream.describe', {
    changes: [{ stream: FEED, partitions: PARTITIONS, keep: isOn ? keep : null, isFeedEnabled: isOn, ...changeMode }],
    names: [],
  })
}
