/** Sets and reads queue policies in the memory store. */

import type { PauseInfo, PolicyChange, QueuePolicy, QueueUsage } from '../../protocol/index.ts'
import { changed, isLimited, NO_LIMITS } from '../../shared/limits.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import { Limiter } from './limiter.ts'

const NO_PAUSE_INFO: PauseInfo = { by: null, reason: null }

/** Omitted fields are unchanged. */
export function changePolicy(
  queue: Queue,
  { paused, pause = NO_PAUSE_INFO, ...limits }: PolicyChange,
  now: number,
): void {
  if (paused !== undefined) queue.pause = paused ? { ...pause, since: queue.pause?.since ?? now } : null
  queue.limit(changed(queue.limiter?.limits ?? NO_LIMITS, limits))
}

/** Returns an empty array if the queue has no policy. */
export function policyOf({ name, pause, limiter }: Queue): QueuePolicy[] {
  const limits = limiter?.limits ?? NO_LIMITS
  if (pause === null) return isLimited(limits) ? [{ queue: name, paused: false, ...limits }] : []
  return [{ queue: name, paused: true, pause, ...limits }]
}

export function usageOf(
  name: string,
  queue: Queue | undefined,
  content: { running: readonly JobRow[]; now: number },
): QueueUsage {
  const running = content.running.filter(({ definition }) => definition.queue === name)
  const usage = (queue?.limiter ?? new Limiter(NO_LIMITS)).usage(name, running, content.now)
  return { ...usage, parked: usage.parked + (queue?.deferred.size ?? 0) }
}
