/** A topic has no key settings, so a queue that has some must not become one. The jobs of a paused key would run. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { KeyUsage, QueuePolicy } from '../../backends/protocol/index.ts'
import { invalidArgument } from '../../core/errors.ts'

/** A queue with jobs cannot become a topic anyway. In any other queue, the first page lists keys with settings. */
const KEYS_READ = 100

export async function refuseKeySettings(backend: BackendActor, newTopics: readonly string[]): Promise<void> {
  if (newTopics.length === 0) return
  const { policies } = await backend.ask('queue.policy', { changes: [] })
  for (const queue of newTopics) {
    const { keys } = await backend.ask('key.list', { queue, keys: null, limit: KEYS_READ, cursor: null })
    const settings = keySettingsOf(
      policies.find((each) => each.queue === queue),
      keys,
    )
    if (settings.length === 0) continue
    throw invalidArgument(
      `topics.${queue}`,
      `queue ${queue} has settings that would not apply to a topic: ${settings.join(', ')}. Remove them first, from a client without this topic, or choose another name`,
      { settings },
    )
  }
}

function keySettingsOf(policy: QueuePolicy | undefined, keys: readonly KeyUsage[]): readonly string[] {
  return [
    ...(policy?.fair ? ['fair'] : []),
    ...(policy?.ratePerKey ? ['ratePerKey'] : []),
    ...(keys.some(({ override }) => override !== null) ? ['key policies'] : []),
    ...(keys.some(({ pause }) => pause !== null) ? ['key pauses'] : []),
  ]
}
