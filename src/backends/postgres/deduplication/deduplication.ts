/**
 * Runs the enqueues that lock deduplication keys. An ack does not wait for a locked key, but records it as deferred.
 * This class updates those keys afterwards, which releases their follow-ups: debounced jobs that waited for the ack.
 */
import type { Reply, Request } from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import { releaseDeferred } from '../../sql/deduplication/stored-keys.ts'
import { runEnqueue } from '../jobs/enqueue/enqueue.ts'
import type { Runner } from '../runner.ts'

export class PostgresDeduplication {
  private isReleasing = false
  private mustReleaseAgain = false

  constructor(
    private readonly runner: Runner,
    /** Wakes an idle worker of the queue. */
    private readonly notify: (queue: string) => void,
  ) {}

  enqueue(request: Request<'job.enqueue'>): Promise<Reply<'job.enqueue'>> {
    return runEnqueue(this.runner, request).finally(() => this.releaseInBackground())
  }

  /** Updates the deferred keys, and wakes workers for the follow-ups that this releases. */
  async release(): Promise<void> {
    const released = await this.runner.run(releaseDeferred)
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
