/** Describes where a run of a handler stopped, in terms that stay valid when a deployment changes the handler's steps. */
import type { StoredCheckpoint } from '../backends/protocol/index.ts'
import { headOf, isReceipts } from './checkpoint.ts'

/** Keeps a stored point small if thousands of waits are open. */
export const PENDING_NAMES_MAX = 20

/** It is stored with the job's live output, so the format must stay readable. */
export interface ResumePoint {
  /** The handler had received the results in all checkpoints up to this number. */
  readonly checkpoint: number
  /** The names of the steps and waits that the handler had called, and that had not returned. */
  readonly pending: readonly string[]
  /** Set if a worker shutdown stopped the run between steps. */
  readonly isShutdown?: true
}

/** The handler has called a step or wait, or that call has returned or thrown. */
export interface CallEvent {
  readonly name: string
  readonly hasReturned: boolean
}

/** Reconstructs the point for a worker of 0.6.1 or earlier, which stores only how many results the handler had received. */
export function resumePointAfter(resultCount: number, checkpoints: readonly StoredCheckpoint[]): ResumePoint {
  const pending = new Set<string>()
  let [checkpoint, remaining] = [0, resultCount]
  for (const step of checkpoints) {
    const head = headOf(step)
    if (isReceipts(head)) continue
    if (head.outcome === 'open') pending.add(head.name)
    else if (remaining === 0) break
    else {
      pending.delete(head.name)
      checkpoint = step.number
      remaining -= 1
    }
  }
  return { checkpoint, pending: [...pending].slice(0, PENDING_NAMES_MAX) }
}
