/**
 * Finds the errors of the steps that were retried durably. The statistics count their tries per job type, but only
 * checkpoints have the errors. A refresh reads a few jobs of a few types, and only if their count has changed.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { withStepValue } from '../../actors/kernel/store-reads.ts'
import type { SeriesBucket } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { stepTriesIn } from '../../core/series.ts'
import { sumByType } from '../../observe/findings/series-totals.ts'
import {
  isRetriedError,
  listBackoffs,
  readSomeHeads,
  reportedBackoffs,
  worstTypes,
} from '../../observe/findings/step-retries.ts'
import { headOf, headText } from '../../rules/steps/checkpoint.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { causeOf } from '../causes.ts'
import { ATTEMPTS_MAX, REPORT_DELAY_MS, type RetriedAttempt, type RetrySample, sampleOf } from './retry-samples.ts'

const TYPES_MAX = 5
const JOBS_PER_TYPE = 10
/** A codec stores the error of a try as a value. Only this many of a job's checkpoints are searched for those. */
const CHECKPOINTS_MAX = 20

export const typesWithRetriedSteps = (minutes: readonly SeriesBucket[]) =>
  worstTypes(sumByType(minutes), (numbers) => stepTriesIn(numbers, 'retried'), TYPES_MAX)

export function sampleStepRetries(
  backend: BackendActor,
  { minutes, workers }: { readonly minutes: readonly SeriesBucket[]; readonly workers: readonly ListedWorker[] },
  previous: readonly RetrySample[],
): Promise<readonly RetrySample[]> {
  const since = (minutes[0]?.at ?? 0) - REPORT_DELAY_MS
  const samples = typesWithRetriedSteps(minutes).map(async (type): Promise<RetrySample> => {
    const known = sampleOf(previous, type)
    const reported = reportedBackoffs(type, workers).slice(0, JOBS_PER_TYPE / 2)
    if (known?.count === type.count && (known.attempts.size > 0 || reported.length === 0)) return known
    const listed = (await listBackoffs(type, backend)).map(({ id }) => id)
    const found = await readTries([...new Set([...reported, ...listed])].slice(0, JOBS_PER_TYPE), backend)
    const tries = [...new Map([...(known?.attempts ?? []), ...found])].filter(([, { at }]) => at >= since)
    const newest = tries.sort(([, a], [, b]) => b.at - a.at).slice(0, ATTEMPTS_MAX)
    return { ...type, cursor: null, attempts: new Map(newest) }
  })
  return Promise.all(samples)
}

async function readTries(ids: readonly JobId[], backend: BackendActor): Promise<readonly [string, RetriedAttempt][]> {
  const reads = [...(await readSomeHeads(ids, backend))].flatMap(([jobId, { heads }]) => {
    const tries = heads.filter(({ head }) => isRetriedError(head))
    const recent = tries.filter(({ number }) => number > (tries.at(-1)?.number ?? 0) - CHECKPOINTS_MAX)
    return recent.map(async ({ head, ...stored }): Promise<[string, RetriedAttempt][]> => {
      const step = await withStepValue(jobId, { ...stored, head: headText(head) }, backend)
      const failure = step === null ? undefined : headOf(step).failure
      if (failure === undefined) return []
      return [[`${jobId} ${stored.number}`, { jobId, at: stored.at, failure, causeId: causeOf(failure).id }]]
    })
  })
  return (await Promise.all(reads)).flat()
}
