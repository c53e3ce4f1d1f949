/**
 * How much one claim asks for, so that the store has written its leases, and the inputs are here, long before these leases run out. It begins
 * with what a slow disk carries, and goes by what was seen since: an answer that took long halves it, one that did not doubles it again.
 */
import type { Claim, ClaimedJob } from '../../backends/protocol/index.ts'

/** 4 MB a second: SQLite writes an input anew with the lease of its job. */
const BYTES_PER_MS = 4_096
/** More gains nothing: the next claim goes out while these jobs run. */
const BYTES_MAX = 32 * 1024 * 1024
/** With less than this it is not the inputs that an answer waits for. */
const BYTES_MIN = 64 * 1024
/** Share of a lease that an answer may take. */
const LATE = 0.25

const tellOf = ({ id, payload }: ClaimedJob, tookMs: number, leaseMs: number): string =>
  `the input of job ${id} (${(payload.length / 1e6).toFixed(1)} MB) took ${Math.round(tookMs)} ms to come, too long for a lease of ${leaseMs} ms: give the worker a longer 'lease'`

export class ClaimLoad {
  private readonly leaseMs: number
  private readonly most: number
  private bytes: number
  /** Of an input of the last grant. */
  private average = 0
  /** Says so of a job whose input alone took so long that its lease may be over before it starts; null: all is well. */
  tooHeavy: string | null = null

  constructor(leaseMs: number) {
    this.leaseMs = leaseMs
    this.most = Math.max(BYTES_MIN, Math.min(BYTES_MAX, leaseMs * BYTES_PER_MS))
    this.bytes = this.most
  }

  /** Fewer than wanted where the last ones were large: a store may have to read, or lock, all that it is asked for. */
  next(wanted: number): Pick<Claim, 'limit' | 'bytes'> {
    const { average, bytes } = this
    const isMuch = average * wanted > bytes
    return { limit: isMuch ? Math.max(1, Math.floor(bytes / average)) : wanted, bytes }
  }

  /** Told of each answer, and how long it took. */
  answered(jobs: readonly ClaimedJob[], tookMs: number): void {
    const [first] = jobs
    this.tooHeavy = null
    if (first === undefined) return
    let carried = 0
    for (const { payload } of jobs) carried += payload.length
    this.average = carried / jobs.length
    const isLate = carried > BYTES_MIN && tookMs > LATE * this.leaseMs
    if (isLate) this.bytes = Math.max(BYTES_MIN, Math.min(this.bytes, carried) / 2)
    else this.bytes = Math.min(this.most, this.bytes * 2)
    if (isLate && jobs.length === 1 && tookMs > this.leaseMs / 2) this.tooHeavy = tellOf(first, tookMs, this.leaseMs)
  }
}
