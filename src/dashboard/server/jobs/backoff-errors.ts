/** Reads the errors of the listed jobs that wait to retry a step. Only their checkpoints have the step and its error. */

import type { RouteContext } from '../../../admin/context.ts'
import { formatFailure, redactFailure } from '../../../admin/jobs/job-view.ts'
import { sharedPage } from '../../../admin/shared-pages.ts'
import type { JobId, JobRecord } from '../../../core/job.ts'
import { isInBackoff } from '../../../core/steps/backoff.ts'
import { isRetriedError, readSomeHeads } from '../../../observe/findings/step-retries.ts'

/** Returns one line per job. It omits the jobs whose checkpoints are too many, or cannot be read. */
export async function readBackoffErrors(
  { source, redact }: RouteContext,
  jobs: readonly JobRecord[],
): Promise<ReadonlyMap<JobId, string>> {
  const inBackoff = jobs.filter(isInBackoff)
  if (inBackoff.length === 0) return new Map()
  const key = `backoffs ${inBackoff.map(({ id, leaseEpoch }) => `${id} ${leaseEpoch}`)}`
  const ids = inBackoff.map(({ id }) => id)
  const found = await sharedPage(source, key, () => readSomeHeads(ids, source.explainReader.backend)).catch(() => null)
  return new Map(
    inBackoff.flatMap(({ id, type }): [JobId, string][] => {
      const { heads = [], isPartial = true } = found?.get(id) ?? {}
      const latestByName = new Map(heads.map(({ head }) => [head.name, head]))
      const head = isPartial ? undefined : [...latestByName.values()].findLast(isRetriedError)
      if (head === undefined) return []
      const error = head.failure ? `: ${formatFailure(redactFailure(head.failure, type, redact))}` : ''
      return [[id, `step '${head.name}' failed${error}`]]
    }),
  )
}
