/**
 * Redacts concurrency keys that are shown without a job. `redact` may depend on the job type, but a key belongs to a
 * queue. A key is therefore redacted if `redact` changes it for any job type that is known in the queue.
 */
import type { RouteContext } from '../context.ts'
import { HIDDEN, redactKey } from '../jobs/job-view.ts'
import { byQueue, sumByType } from '../overview/series-sum.ts'
import { sharedPage } from '../shared-pages.ts'
import type { Snapshot } from './queue-rows.ts'

const NEWEST_JOBS = 100

export async function keyRedactor(
  { source, redact }: RouteContext,
  queue: string,
  { workers, minutes }: Snapshot,
): Promise<(key: string) => string> {
  const storedTypes = await sharedPage(source, `types ${queue}`, async () => {
    const { jobs } = await source.list({ queue, limit: NEWEST_JOBS })
    return jobs.map(({ type }) => type)
  })
  const types = new Set([
    ...storedTypes,
    ...workers.filter(({ queues }) => queues.includes(queue)).flatMap((worker) => worker.types),
    ...sumByType(byQueue(minutes).get(queue) ?? []).map(({ type }) => type),
  ])
  // Rules that ignore the type must also apply in a queue without known types.
  if (types.size === 0) types.add('')
  return (key) => {
    const maskedKeys = new Set([...types].map((type) => redactKey(key, type, redact)))
    maskedKeys.delete(key)
    // If the types mask a key differently, one mask could reveal the part that another hides.
    return maskedKeys.size > 1 ? HIDDEN : ([...maskedKeys][0] ?? key)
  }
}
