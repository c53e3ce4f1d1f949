/** Recommends a blob store if large inputs and outputs take up the memory of Redis. */

import type { FullHealth } from '../../client/full-health.ts'
import { countLargeJobs } from '../../client/jobs/large-jobs.ts'
import type { Holdfast } from '../../index.ts'
import { type Check, note } from './check.ts'

const SAMPLE_JOBS = 50
const LARGE_KIB = 256
/** Fewer large jobs are reported only if Redis is short of memory. */
const LARGE_JOBS_MIN = 5

export async function checkLargeValues(store: Holdfast, health: FullHealth): Promise<readonly Check[]> {
  if (health.store.name !== 'redis') return []
  const sample = (await store.list({ limit: SAMPLE_JOBS })).jobs.map(({ id }) => id)
  const count = await countLargeJobs(store, sample, LARGE_KIB * 1024)
  const isShortOfMemory = health.warnings.some(({ kind }) => kind === 'store_full' || kind === 'store_nearly_full')
  if (count < (isShortOfMemory ? 1 : LARGE_JOBS_MIN)) return []
  const found = `${count} of the newest ${sample.length} jobs have an input or output above ${LARGE_KIB} KiB`
  const advice = "Redis holds them in memory: use a blob store, with the option blobs of connect() and 'holdfast/blobs'"
  return [note('large values', found, advice)]
}
