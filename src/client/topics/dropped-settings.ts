/** Warns of the key settings that stop applying when a queue becomes a topic. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { KeyUsage, QueuePolicy } from '../../backends/protocol/index.ts'
import type { Logger } from '../../core/telemetry.ts'
import type { UnlimitedCode } from '../../core/warning-codes.ts'

/** A new topic has no jobs, so the first page lists keys with settings. */
const KEYS_READ = 100

export async function warnOfDroppedSettings(
  { backend, logger }: { readonly backend: BackendActor; readonly logger: Logger },
  newTopics: readonly string[],
): Promise<void> {
  if (newTopics.length === 0) return
  const { policies } = await backend.ask('queue.policy', { changes: [] })
  for (const queue of newTopics) {
    const { keys } = await backend.ask('key.list', { queue, keys: null, limit: KEYS_READ, cursor: null })
    const settings = keySettingsOf(
      policies.find((each) => each.queue === queue),
      keys,
    )
    if (settings.length === 0) continue
    logger.warn(
      { code: 'TOPIC_DROPS_KEY_SETTINGS' satisfies UnlimitedCode, queue, settings },
      `queue ${queue} is now a topic, so these settings no longer apply: ${settings.join(', ')}. Limit or pause the whole topic, or use an ordinary queue`,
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
