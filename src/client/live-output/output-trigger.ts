/** Releases the jobs that `output-pin.ts` has pinned, once their grace period is over. */
import type { TriggerHandler } from '../../actors/dependencies/triggers.ts'
import { PIN_GRACE_MS } from '../../actors/live-output/output-pin.ts'

export const outputTrigger: TriggerHandler = {
  fire: async () => [],
  retain: async (triggers) => triggers.filter(({ finishedAgoMs }) => finishedAgoMs < PIN_GRACE_MS),
}
