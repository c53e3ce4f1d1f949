/** Limits the memory of one bulk call. Every entry is encoded before the first is sent, so all are in the heap at once. */
import { HoldfastError } from '../../core/errors.ts'
import { BULK_CALL_BYTES_MAX, UNSENT_BYTES_MAX } from '../../core/heap.ts'
import type { JobDefinition, Payload } from '../../core/job.ts'

/** Heap bytes that a call needs in addition to the payloads, measured on Node 20 and rounded up. */
const ENTRY_BYTES = 600
const GRAPH_BYTES = 2_000
const DEPENDENCY_BYTES = 100

/** Rejects a bulk call before the process runs out of memory. */
export class BatchSizeGuard {
  private payloadBytes = 0
  private overheadBytes = 0
  private entries = 0
  private readonly payloadLimit: number

  /** One entry of the largest size always fits. */
  constructor(payloadBytesMax: number) {
    this.payloadLimit = Math.max(payloadBytesMax, UNSENT_BYTES_MAX)
  }

  /** Counts one job. It is part of a graph if it has parents or a name. */
  takeJob({ payload, metadata, after }: JobDefinition, isNamed: boolean): void {
    const isInGraph = isNamed || after !== undefined
    const graphBytes = isInGraph ? GRAPH_BYTES + (after?.parents.length ?? 0) * DEPENDENCY_BYTES : 0
    this.overheadBytes += graphBytes + (metadata === null ? 0 : JSON.stringify(metadata).length)
    this.take(payload)
  }

  /** Counts one entry. Throws PAYLOAD_TOO_LARGE if the entries no longer fit. */
  take(payload: Payload): void {
    this.payloadBytes += payload.length
    this.overheadBytes += ENTRY_BYTES
    if (this.payloadBytes > this.payloadLimit) {
      const problem = `the entries take more than ${this.payloadLimit} bytes encoded, a quarter of the heap of this process`
      throw tooLarge(problem, this.payloadLimit)
    }
    if (this.entries > 0 && this.payloadBytes + this.overheadBytes > BULK_CALL_BYTES_MAX)
      throw tooLarge(`only ${this.entries} of these entries fit in the heap of this process at once`, this.entries)
    this.entries += 1
  }
}

const tooLarge = (problem: string, limit: number): HoldfastError =>
  new HoldfastError(
    'PAYLOAD_TOO_LARGE',
    `requests: ${problem}; enqueue them in several calls, or raise --max-old-space-size`,
    { details: { field: 'requests', limit } },
  )
