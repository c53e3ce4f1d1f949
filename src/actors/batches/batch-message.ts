/** How the jobs of a batch travel to a handler thread or process. Tuples are cheaper to clone than objects. */
import type { BatchItem } from './batch-arguments.ts'

export type ItemMessage = readonly [
  id: BatchItem['id'],
  attempt: number,
  metadata: BatchItem['metadata'],
  concurrencyKey: string | null,
  input: unknown,
  /** True if `input` is the stored JSON text. */
  isEncoded: boolean,
  /** The job is left out of a call that starts at or after this `sharedMonotonic()` time. */
  startBefore: number | null,
]
