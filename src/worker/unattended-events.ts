/**
 * Reports jobs that finished outside an attempt: their worker died, their deadline passed before they started, or no
 * live worker handles their type. The store returns such a job only to the caller that finished it, so exactly one
 * worker emits its event.
 */

import type { Reaped } from '../actors/maintenance/reaper.ts'
import { expiryFailure } from '../backends/rules.ts'
import type { Failure, JobId } from '../core/job.ts'
import { withLane } from '../core/lane-aliases.ts'
import type { WorkerEngine } from './engine.ts'
import type { WorkerListeners } from './worker-events.ts'

/** The batch is small because job records include their inputs. */
const READ_BATCH_SIZE = 20

interface Outcome {
  /** Null if the job was cancelled. */
  readonly dlqCode: string | null
  readonly failure: Failure
}

export const DEADLINE_PASSED: Failure = {
  code: 'DEADLINE_EXCEEDED',
  message: 'a job passed its deadline while it was waiting to start or resume',
}
export const UNKNOWN_TYPE: Failure = {
  code: 'UNKNOWN_JOB_TYPE',
  message: 'no live worker had a handler for the job type within unknownTypeAfter',
}

/** How each outcome of an expired lease is counted. A requeued job counts as a failed attempt. */
const OUTCOME_BY_DECISION = { requeue: 'failed', retry: 'failed', dead: 'dlq', cancel: 'cancelled' } as const

export class UnattendedEvents {
  constructor(
    private readonly engine: WorkerEngine,
    private readonly events: WorkerListeners,
    private readonly workerId: string,
  ) {}

  reaped({ lease, ack }: Reaped): void {
    const { kind } = ack
    this.engine.logger.warn(
      { job_id: lease.id, owner: lease.workerId, attempt: lease.attempt, outcome: kind },
      'a lease expired',
    )
    if (kind !== 'release') this.engine.attemptCounts.others(OUTCOME_BY_DECISION[kind])
    if (kind === 'dead' || kind === 'cancel') this.engine.onFinished(lease.id)
    if (kind === 'dead') void this.emit([lease.id], { dlqCode: ack.code, failure: expiryFailure(lease.workerId) })
  }

  /** Reports jobs that were dead-lettered outside an attempt. */
  deadLettered(ids: readonly JobId[], failure: Failure): void {
    this.engine.attemptCounts.others('dlq', ids.length)
    for (const id of ids) {
      this.engine.logger.warn({ job_id: id, dlq_code: failure.code }, failure.message)
      this.engine.onFinished(id)
    }
    void this.emit(ids, { dlqCode: failure.code, failure })
  }

  /** Reports a job that was cancelled because a parent failed. */
  cancelled(id: JobId, failure: Failure): void {
    this.engine.attemptCounts.others('cancelled')
    this.engine.logger.warn({ job_id: id, error: failure }, 'a job was cancelled because its parent failed')
    this.engine.onFinished(id)
    void this.emit([id], { dlqCode: null, failure })
  }

  /**
   * Reads the other event fields from the store. If the read fails or the job was not retained, they get empty
   * defaults.
   */
  private async emit(ids: readonly JobId[], outcome: Outcome): Promise<void> {
    const event = outcome.dlqCode === null ? 'cancelled' : 'dead'
    if (!this.events.has(event)) return
    for (let start = 0; start < ids.length; start += READ_BATCH_SIZE) {
      const batch = ids.slice(start, start + READ_BATCH_SIZE)
      const { jobs } = await this.engine.backend.ask('job.get', { ids: batch }).catch(() => ({ jobs: [] }))
      batch.forEach((jobId, index) => {
        const job = jobs[index]
        this.events.emit(event, {
          ...outcome,
          jobId,
          type: job?.type ?? '',
          ...withLane({ queue: jobId.slice(0, jobId.lastIndexOf('/')) }),
          attempt: job?.attempts ?? 0,
          workerId: this.workerId,
          durationMs: 0,
          state: outcome.dlqCode === null ? 'cancelled' : 'dlq',
          traceId: job?.traceId ?? null,
          retryInMs: null,
        })
      })
    }
  }
}
