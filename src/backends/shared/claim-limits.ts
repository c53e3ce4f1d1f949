/**
 * The limits of one claim: the job types that it accepts, and its payload bytes. The memory and SQL backends apply the
 * byte limit, also to stream reads.
 */
import type { Claim } from '../protocol/index.ts'

/** Tracks the payload bytes of a claim against its limit. It is never full while empty, so one job always fits. */
export class ByteLimit {
  private remainingBytes: number
  private totalBytes = 0
  private count = 0

  /** Without `bytes`, there is no limit. */
  constructor(bytes = Number.POSITIVE_INFINITY) {
    this.remainingBytes = bytes
  }

  add(bytes: number): void {
    this.remainingBytes -= bytes
    this.totalBytes += bytes
    this.count += 1
  }

  get isFull(): boolean {
    return this.count > 0 && this.remainingBytes <= 0
  }

  /** The remaining bytes, as the `bytes` field of a claim. */
  get rest(): { readonly bytes?: number } {
    return this.remainingBytes === Number.POSITIVE_INFINITY ? {} : { bytes: Math.max(1, this.remainingBytes) }
  }

  /** Estimates how many of the `requested` jobs still fit, from the average payload size so far. */
  next(requested: number): number {
    if (this.remainingBytes === Number.POSITIVE_INFINITY) return requested
    // Adding 1 to the average avoids a division by zero when all payloads are empty.
    const estimate =
      this.count === 0 ? FIRST_BATCH_JOBS : Math.floor(this.remainingBytes / (this.totalBytes / this.count + 1))
    return Math.max(1, Math.min(requested, estimate))
  }
}

/** The number of jobs to read while no payload size is known yet. */
const FIRST_BATCH_JOBS = 4

/** Returns the job types that the claim accepts in `queue`. Undefined means all types. */
export function typesIn({ types, queueTypes }: Claim, queue: string): readonly string[] | undefined {
  if (types === undefined || queueTypes === undefined) return types
  return [...types, ...queueTypes.filter((each) => each.queue === queue).map(({ type }) => type)]
}

/** Like `typesIn`, but returns a set. Null means all types. */
export function typeSetIn(claim: Claim, queue: string): ReadonlySet<string> | null {
  const types = typesIn(claim, queue)
  return types === undefined ? null : new Set(types)
}
