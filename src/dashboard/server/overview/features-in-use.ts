/** Tells the menu which optional features the user's queues use. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Overview } from '../../../admin/api.ts'
import type { DashboardCache } from '../../../admin/cache.ts'
import type { Access } from '../../../admin/context.ts'
import { canView } from '../../../admin/jobs/job-access.ts'

/** A slower read continues in the background, and a later poll has its result. */
const WAIT_MS = 150

export async function featuresInUse(cache: DashboardCache, access: Access): Promise<Required<Overview>['uses']> {
  const { entityKinds, topics, streams } = cache
  const reads = Promise.allSettled([entityKinds.latest(), topics.latest(), streams.latest()])
  await Promise.race([reads, pause(WAIT_MS, null, { ref: false })])
  return {
    entities: entityKinds.peek()?.value.some(({ queue }) => canView(access, queue)) ?? false,
    topics: topics.peek()?.value.some(({ topic }) => canView(access, topic)) ?? false,
    streams: streams.peek()?.value.some(({ stream }) => canView(access, stream)) ?? false,
  }
}
