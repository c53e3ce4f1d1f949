/**
 * Tracks the attempts of one worker whose uploads are failing. An attempt may wait outside of its slot, so that
 * other jobs can run. Its values stay in memory, so a budget of bytes limits these attempts.
 */
import type { BlobError, ClaimedJob } from '../../../backends/protocol/index.ts'
import { UNSENT_BYTES_MAX } from '../../../core/heap.ts'
import type { UploadFailure } from '../../kernel/blobs.ts'

/** An upload also holds an encoded copy of its value. */
const BUDGET_BYTES = Math.min(256 * 1024 * 1024, Math.floor(UNSENT_BYTES_MAX / 2))
/** Bounds the number of leases too. */
const JOB_BYTES_MIN = 256 * 1024

interface Attempt {
  readonly job: ClaimedJob
}

export class FailedUploads {
  readonly #messages = new Map<Attempt, string>()
  readonly #reservedBytes = new Map<Attempt, number>()
  readonly #overBudget = new Set<Attempt>()
  #usedBytes = 0

  constructor(private readonly onFirstFailure: () => void) {}

  report(attempt: Attempt, { error }: UploadFailure): void {
    const isFirst = this.#messages.size === 0
    this.#messages.set(attempt, error.message)
    if (isFirst) this.onFirstFailure()
  }

  /** Returns true, at most once per attempt, if the attempt may leave its slot. */
  tryReserve(attempt: Attempt, uploadBytes: number): boolean {
    if (this.#reservedBytes.has(attempt)) return false
    const bytes = Math.max(JOB_BYTES_MIN, uploadBytes + attempt.job.payload.length)
    if (this.#usedBytes + bytes > BUDGET_BYTES) {
      this.#overBudget.add(attempt)
      return false
    }
    this.#overBudget.delete(attempt)
    this.#reservedBytes.set(attempt, bytes)
    this.#usedBytes += bytes
    return true
  }

  remove(attempt: Attempt): void {
    this.#usedBytes -= this.#reservedBytes.get(attempt) ?? 0
    this.#reservedBytes.delete(attempt)
    this.#overBudget.delete(attempt)
    this.#messages.delete(attempt)
  }

  /** One error per job type. */
  get blobErrors(): readonly BlobError[] {
    const byType = new Map([...this.#messages].map(([{ job }, message]) => [job.type, message]))
    return [...byType].map(([type, message]) => ({ type, message, isPostponed: false }))
  }

  /** A worker is unhealthy only once it loses slots, because a restart would discard the results that it holds. */
  get problems(): readonly string[] {
    const [first] = this.#overBudget
    if (first === undefined) return []
    return [
      `finished jobs occupy slots, because more than ${BUDGET_BYTES} bytes are waiting for an upload: ${this.#messages.get(first)}`,
    ]
  }
}
