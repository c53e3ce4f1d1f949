/**
 * Judges the durable retries of steps. The statistics say which job types have them, so a store in which no step fails
 * pays no read, however many jobs sleep in it.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueueType, SeriesPoint, StoredCheckpoint, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { JobId } from '../../core/job.ts'
import { outcomeIn, type SeriesNumbers, stepTriesIn } from '../../core/series.ts'
import { awaitsBackoff } from '../../core/steps/backoff.ts'
import { headOf, isFailedTry, type StepHead } from '../../rules/steps/checkpoint.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'

const FAILING = { tries: 10, unrecoveredShare: 0.5, share: 0.1 } as const
const NEWEST = { states: ['scheduled'], limit: 50, cursor: null, timeLimitMs: 20 } as const
const STEP_PAGES_MAX = 5

/** The failed tries that no success has made up for. A workflow with many flaky steps has few of them. */
export const unrecoveredTries = (numbers: SeriesNumbers): number =>
  Math.max(0, stepTriesIn(numbers, 'retried') - stepTriesIn(numbers, 'recovered'))

export const rarelyRecovers = (numbers: SeriesNumbers): boolean =>
  unrecoveredTries(numbers) >= FAILING.unrecoveredShare * stepTriesIn(numbers, 'retried')

/** Any large system has a few hopeless jobs, so the tries must also be a notable share of the type's work. */
export function hasFailingSteps(numbers: SeriesNumbers): boolean {
  const [unrecovered, retried] = [unrecoveredTries(numbers), stepTriesIn(numbers, 'retried')]
  if (unrecovered < FAILING.tries || !rarelyRecovers(numbers)) return false
  return unrecovered >= FAILING.share * (retried + outcomeIn(numbers, 'completed'))
}

/** The points with the highest count, if it is above zero. */
export const worstTypes = (points: Iterable<SeriesPoint>, countOf: (numbers: SeriesNumbers) => number, max: number) =>
  [...points]
    .map(({ queue, type, numbers }) => ({ queue, type, count: countOf(numbers) }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count)
    .slice(0, max)

/** The jobs of a type that workers have recently suspended in a backoff. They may have moved on. */
export const reportedBackoffs = ({ queue, type }: QueueType, workers: readonly ListedWorker[]): readonly JobId[] =>
  workers
    .flatMap(({ suspects }) => suspects?.inBackoff ?? [])
    .flatMap((job) => (job.type === type && queueOf(job.id) === queue ? job.id : []))

/** Reads one page. It finds the jobs of a worker that is gone, unless newer sleeping jobs hide them. */
export const listBackoffs = async ({ queue, type }: QueueType, backend: BackendActor): Promise<readonly StoredJob[]> =>
  (await backend.ask('job.list', { ...NEWEST, queue, type })).jobs.filter(awaitsBackoff)

export interface StoredHead extends Omit<StoredCheckpoint, 'head'> {
  readonly head: StepHead
}

/** Excludes the checkpoint that repeats a try to record a race. */
export const isRetriedError = (head: StepHead): boolean => isFailedTry(head) && head.lost === undefined

/** Reads a bounded number of checkpoints per job, without their values. */
export async function readSomeHeads(
  ids: readonly JobId[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, { readonly heads: readonly StoredHead[]; readonly isPartial: boolean }>> {
  const found = new Map<JobId, { readonly heads: readonly StoredHead[]; readonly isPartial: boolean }>()
  let queries = ids.map((id) => ({ id, after: 0 }))
  for (let page = 0; page < STEP_PAGES_MAX && queries.length > 0; page += 1) {
    const { jobs } = await backend.ask('job.steps', { queries, headsOnly: true })
    queries = queries.flatMap(({ id }, index) => {
      const { steps = [], more = false } = jobs[index] ?? {}
      const heads = steps.map((step) => ({ ...step, head: headOf(step) }))
      found.set(id, { heads: [...(found.get(id)?.heads ?? []), ...heads], isPartial: more })
      return more ? { id, after: steps.at(-1)?.number ?? 0 } : []
    })
  }
  return found
}
