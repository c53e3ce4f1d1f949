/** Schedules repeated checks of jobs with exponential backoff. */
import type { JobId } from '../../../core/job.ts'
import { POLL_BACKOFF } from '../../protocol/index.ts'

interface Check {
  readonly at: number
  /** The delay from this check to the next. */
  readonly waitMs: number
}

export class BackoffSchedule {
  private readonly checks = new Map<JobId, Check>()

  /** Schedules the first check at `at`. A job that is already scheduled is unchanged. */
  add(id: JobId, at: number, waitMs: number = POLL_BACKOFF.firstMs): void {
    if (!this.checks.has(id)) this.checks.set(id, { at, waitMs })
  }

  /** Schedules the first check after the initial delay. */
  addLater(id: JobId, now: number): void {
    this.add(id, now + POLL_BACKOFF.firstMs, 2 * POLL_BACKOFF.firstMs)
  }

  delete(id: JobId): void {
    this.checks.delete(id)
  }

  isDue(now: number): boolean {
    for (const { at } of this.checks.values()) if (at <= now) return true
    return false
  }

  /** Returns up to `limit` due jobs, earliest first, and postpones their next check. */
  take(now: number, limit: number): readonly JobId[] {
    const due = [...this.checks].filter(([, { at }]) => at <= now).sort(([, a], [, b]) => a.at - b.at)
    return due.slice(0, limit).map(([id, { waitMs }]) => {
      this.checks.set(id, { at: now + waitMs, waitMs: Math.min(2 * waitMs, POLL_BACKOFF.longestMs) })
      return id
    })
  }
}
