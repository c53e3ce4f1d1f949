/**
 * Limits the input bytes of one claim, so that the jobs arrive long before their leases expire. The limit starts at a
 * size that a slow disk can handle. A slow reply halves the limit, and a fast reply doubles it again.
 */
import type { Claim, ClaimedJob } from '../../backends/protocol/index.ts'

/** Assumes 4 MB per second. SQLite rewrites a job's input when it writes the lease. */
const BYTES_PER_MS = 4_096
/** A larger claim is no faster, because the next claim is sent while these jobs run. */
const BYTES_MAX = 32 * 1024 * 1024
/** Below this size, a slow reply is not caused by the inputs. */
const BYTES_MIN = 64 * 1024
/** A reply counts as slow if it takes more than this fraction of the lease duration. */
const SLOW_FRACTION = 0.25

const describeSlowInput = ({ id, payload }: ClaimedJob, tookMs: number, leaseMs: number): string =>
  `the input of job ${id} (${(payload.length / 1e6).toFixed(1)} MB) took ${Math.round(tookMs)} ms to load, which is too long for a lease of ${leaseMs} ms. Increase the worker's 'lease' option`

export class ClaimLoad {
  private readonly leaseMs: number
  private readonly maxBytes: number
  private bytes: number
  /** The average input size in the last claim result. */
  private average = 0
  /** A warning if a single input took so long to load that its lease may expire before the job starts, else null. */
  slowInputWarning: string | null = null

  constructor(leaseMs: number) {
    this.leaseMs = leaseMs
    this.maxBytes = Math.max(BYTES_MIN, Math.min(BYTES_MAX, leaseMs * BYTES_PER_MS))
    this.bytes = this.maxBytes
  }

  /**
   * Asks for fewer jobs than `wanted` if recent inputs were large, because a store may have to read or lock every job
   * that the claim asks for.
   */
  next(wanted: number): Pick<Claim, 'limit' | 'bytes'> {
    const { average, bytes } = this
    const exceedsLimit = average * wanted > bytes
    return { limit: exceedsLimit ? Math.max(1, Math.floor(bytes / average)) : wanted, bytes }
  }

  /** Adjusts the limit from the jobs in a reply and the time that the reply took. */
  answered(jobs: readonly ClaimedJob[], tookMs: number): void {
    const [first] = jobs
    this.slowInputWarning = null
    if (first === undefined) return
    let totalBytes = 0
    for (const { payload } of jobs) totalBytes += payload.length
    this.average = totalBytes / jobs.length
    const isSlow = totalBytes > BYTES_MIN && tookMs > SLOW_FRACTION * this.leaseMs
    if (isSlow) this.bytes = Math.max(BYTES_MIN, Math.min(this.bytes, totalBytes) / 2)
    else this.bytes = Math.min(this.maxBytes, this.bytes * 2)
    if (isSlow && jobs.length === 1 && tookMs > this.leaseMs / 2)
      this.slowInputWarning = describeSlowInput(first, tookMs, this.leaseMs)
  }
}
