/** Counts the jobs that have a large input or output in the store itself, without loading those values. */
import type { JobId } from '../../core/job.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { Holdfast } from '../client.ts'
import { clientInternals } from '../client-internals.ts'

/** Redis serves no other client while it reads a batch. */
const JOBS_PER_READ = 2

export async function countLargeJobs(hf: Holdfast, sample: readonly JobId[], valueBytesMax: number): Promise<number> {
  const { backend } = clientInternals(hf).engine
  let count = 0
  for (const ids of batchesOf(sample, JOBS_PER_READ)) {
    const { jobs } = await backend.ask('job.get', { ids, valueBytesMax })
    count += jobs.filter((job) => job?.hasOmittedValues).length
  }
  return count
}
