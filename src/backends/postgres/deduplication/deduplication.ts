/** Runs the enqueues that lock deduplication keys, and updates the keys that an ack had to skip meanwhile. */
import type { Reply, Request } from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import { releaseDeferred } from '../../sql/deduplication/stored-keys.ts'
import { runEnqueue } from '../jobs/enqueue/enqueue.ts'
import type { Runner } from '../runner.ts'

export class PostgresDeduplication {
  private isReleasing = false
  private isReleaseWanted = false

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
    this.isReleaseWanted = this.isReleasing
    if (this.isReleasing) return
    this.isReleasing = true
    const next = (): void => {
      this.isReleasing = false
      if (this.isReleaseWanted) this.releaseInBackground()
    }
    this.release().then(next, next)
  }
}
