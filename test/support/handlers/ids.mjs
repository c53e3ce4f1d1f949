// Returns the ids that a handler sees, and fails unless they differ. It serves single jobs and batches.
import { PermanentError } from 'holdfast'

export default function ids(jobs, ctx) {
  const seen = Array.isArray(jobs) ? jobs.map(({ id, recordId }) => [id, recordId]) : [[ctx.jobId, ctx.recordId]]
  if (seen.some(([id, recordId]) => id === recordId)) throw new PermanentError('this is no redrive')
  if (!Array.isArray(jobs)) return seen[0]
  for (const [index, job] of jobs.entries()) job.complete(seen[index])
}
