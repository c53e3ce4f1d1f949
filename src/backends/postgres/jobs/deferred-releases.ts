/**
 * Releases the waiting jobs that a transaction has left for later, so that it did not have to wait for a lock:
 * - A debounced job whose deduplication key was locked when the previous job finished (see `stored-keys.ts`).
 * - The first job of a deferred sequence (see sequences.sql).
 */

import type { JobId } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import { releaseDeferred } from '../../sql/deduplication/stored-keys.ts'
import { readDemand } from '../../sql/limits/demand.ts'
import { type Plan, read } from '../../sql/plan.ts'
import { unlessLocked } from '../../sql/skip-locked.ts'
import type { Runner } from '../runner.ts'
import { advanceDeferred } from '../sequences/deferred.ts'

function* findDeferred(): Plan<{ readonly hasKeys: boolean; readonly sequenceQueues: string[] }> {
  const [work] = yield* read<{ has_keys: number; sequence_queues: string }>('deferred_work', [{}])
  return { hasKeys: work?.has_keys === 1, sequenceQueues: JSON.parse(work?.sequence_queues ?? '[]') }
}

/** A deferred job is `waiting`, so the counts do not show that it needs a worker. */
export function* demandWithDeferred(request: Request<'queue.demand'>): Plan<Reply<'queue.demand'>> {
  const reply = yield* readDemand(request)
  const { hasKeys, sequenceQueues } = yield* findDeferred()
  return { ...reply, handoffs: [...reply.handoffs, ...sequenceQueues, ...(hasKeys ? [null] : [])] }
}

export function* releaseAll(): Plan<readonly JobId[]> {
  const { hasKeys, sequenceQueues } = yield* findDeferred()
  const followUps = hasKeys ? yield* unlessLocked('release debounced jobs', releaseDeferred) : null
  return [...(followUps ?? []), ...(yield* advanceDeferred(sequenceQueues))]
}

export class DeferredReleases {
  private isReleasing = false
  private mustReleaseAgain = false

  constructor(
    private readonly runner: Runner,
    /** Wakes an idle worker of the queue. */
    private readonly notify: (queue: string) => void,
  ) {}

  /** Releases the jobs, and wakes workers for them. */
  async release(): Promise<void> {
    const released = await this.runner.run(releaseAll)
    for (const queue of new Set(released.map(queueOf))) this.notify(queue)
  }

  /** Runs one release at a time. A failure is ignored, because every poll for expired leases tries again. */
  releaseInBackground(): void {
    this.mustReleaseAgain = this.isReleasing
    if (this.isReleasing) return
    this.isReleasing = true
    const onSettled = (): void => {
      this.isReleasing = false
      if (this.mustReleaseAgain) this.releaseInBackground()
    }
    this.release().then(onSettled, onSettled)
  }
}
