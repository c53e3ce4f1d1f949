/**
 * Limits how long a worker waits for a due backlog. A store puts due jobs in order bit by bit, and returns no jobs from
 * their queue until it has finished (see `ClaimResult.dueBacklogs`). Without a limit, jobs that become due faster than
 * the store can promote them would stop the queue.
 */
import type { Claim, ClaimResult } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { Warn } from '../../core/telemetry.ts'
import { resetWarning, warnOnce } from '../../core/warnings.ts'

export const DUE_BACKLOG_WAIT_MS = 10_000

export class DueBacklogWait {
  /** The time of the first reply that reported the current backlog. Null if there is no backlog. */
  private since: number | null = null
  private queues: readonly string[] = []

  constructor(
    private readonly clock: Clock,
    private readonly warn: Warn,
  ) {}

  recordReply({ dueBacklogs, jobs, more }: ClaimResult): void {
    if (dueBacklogs !== undefined) {
      if (this.since === null) resetWarning(this, 'DUE_BACKLOG')
      this.since ??= this.clock.monotonic()
      this.queues = dueBacklogs
    } else if (this.since !== null) {
      // A claim that other queues filled may not have reached the backlog, so its reply does not end the wait.
      if (!more || jobs.some(({ queue }) => this.queues.includes(queue))) this.since = null
    }
  }

  /** Returns the fields to add to the next claim. Warns once per backlog if the claim gives up the order. */
  nextClaimFields(): Pick<Claim, 'ignoresDueBacklogs'> | undefined {
    if (this.since === null || this.clock.monotonic() - this.since < DUE_BACKLOG_WAIT_MS) return undefined
    warnOnce(
      this,
      { warn: this.warn },
      { code: 'DUE_BACKLOG', queues: this.queues },
      `the store could not put the due jobs in order within ${DUE_BACKLOG_WAIT_MS / 1000} s, so priority and fairness are approximate until it catches up; spread the run times of these jobs`,
    )
    return { ignoresDueBacklogs: true }
  }
}
