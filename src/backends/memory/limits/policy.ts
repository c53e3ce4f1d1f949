/** Sets and reads the policy of a queue (its pause and limits) in the memory store. */

import type { PolicyChange, QueuePolicy, QueueUsage, Reply } from '../../protocol/index.ts'
import { activePause, keyRateOf, pauseAfter } from '../../shared/key-flow.ts'
import { applyLimitChange, expectedWaitField, isLimited, NO_LIMITS } from '../../shared/limits.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import { Limiter } from './limiter.ts'

/** Omitted fields are unchanged. */
export function changePolicy(queue: Queue, change: PolicyChange, now: number): void {
  queue.pause = pauseAfter(activePause(queue.pause, now), change, now)
  if (change.expectedWaitMs !== undefined) queue.expectedWaitMs = change.expectedWaitMs
  queue.setLimits(applyLimitChange(queue.limiter?.limits ?? NO_LIMITS, change), now)
}

/** Returns an empty array if the queue has no policy. */
export function policyOf(queue: Queue, now: number): QueuePolicy[] {
  const limits = queue.limiter?.limits ?? NO_LIMITS
  const pause = activePause(queue.pause, now)
  const { name, expectedWaitMs } = queue
  if (pause === null && !isLimited(limits) && expectedWaitMs === null) return []
  return [
    { queue: name, paused: pause !== null, ...(pause && { pause }), ...limits, ...expectedWaitField(expectedWaitMs) },
  ]
}

/** Returns whether the queue, and each of these concurrency keys, is paused or has a rate limit. */
export function restrictionsOf(
  queue: Queue | undefined,
  keys: readonly string[],
  now: number,
): Reply<'queue.restrictions'> {
  const { limits, keys: keyLimits } = queue?.limiter ?? new Limiter(NO_LIMITS)
  return {
    queue: { isPaused: activePause(queue?.pause ?? null, now) !== null, hasRateLimit: limits.rate !== null },
    keys: keys.map((key) => {
      const { pause, override } = keyLimits.settingsOf(key, now)
      return { isPaused: pause !== null, hasRateLimit: keyRateOf(limits, override) !== null }
    }),
  }
}

/** Returns how much of its limits a queue uses. `parked` includes jobs that claims skipped for lack of a handler. */
export function usageOf(
  name: string,
  queue: Queue | undefined,
  { running, now }: { running: readonly JobRow[]; now: number },
): QueueUsage {
  const runningInQueue = running.filter(({ definition }) => definition.queue === name)
  const usage = (queue?.limiter ?? new Limiter(NO_LIMITS)).usage(name, runningInQueue, now)
  return { ...usage, parked: usage.parked + (queue?.deferred.size ?? 0) }
}

export const demandLimitsOf = (queues: readonly Queue[], now: number): Omit<Reply<'queue.demand'>, 'handoffs'> => ({
  rates: queues.flatMap(({ name, limiter }) => (limiter?.limits.rate ? limiter.usage(name, [], now) : [])),
  keyedQueues: queues.filter(({ limiter }) => limiter?.keys.isEmpty === false).map(({ name }) => name),
})
