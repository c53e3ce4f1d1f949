/**
 * Releases the waiting jobs that a transaction has left for later, so that it did not have to wait for a lock:
 * - A debounced job whose deduplication key was locked when the previous job finished (see `stored-keys.ts`).
 * - The first job of a deferred sequence (see sequences.sql).
 */

import type { JobId } from '../../../core/job.ts'
import { queueOf } from '../../shared/retention.ts'
import { releaseDeferred } from '../../sql/deduplication/stored-keys.ts'
import { type Plan, read } from '../../sql/plan.ts'
import { unlessLocked } from '../../sql/skip-locked.ts'
import type { Runner } from '../runner.ts'
import { advanceDeferred } from '../sequences/deferred.ts'

export function* releaseAll(): Plan<readonly JobId[]> {
  const [work] = yield* read<{ has_keys: number; sequence_queues: string }>('deferred_work', [{}])
  const followUps = work?.has_keys === 1 ? yield* unlessLocked('release debounced jobs', releaseDeferred) : null
  return [...(followUps ?? []), ...(yield* advanceDeferred(JSON.parse(work?.sequence_queues ?? '[]')))]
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
