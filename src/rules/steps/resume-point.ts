/** Describes where a run of a handler stopped, in terms that stay valid when a deployment changes the handler's steps. */
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import { headOf, isReceipts } from './checkpoint.ts'

/** Keeps a stored point small if thousands of waits are open, or thousands of steps were removed. */
const NAMES_MAX = 20

/** A point is stored with the job's live output, so its format must stay compatible across versions. */
export interface ResumePoint {
  /** The handler had received the results in all checkpoints up to this number. */
  readonly checkpoint: number
  /** Exceptions to `checkpoint`: the names of results that the handler had not asked for. */
  readonly skipped?: readonly string[]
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

/** Returns the number of the checkpoint in which an earlier run stored the result of this call. */
export type ResultNumberOf = (name: string) => number | undefined

/** `highest` is the number of the last result that the handler has received. `unread` must be in ascending order. */
export function resumePointOf(
  highest: number,
  pending: Iterable<string>,
  unread: readonly { readonly name: string; readonly number: number }[],
): ResumePoint {
  // `skipped` holds at most `NAMES_MAX` names, so the point ends before the first unread result that does not fit.
  const checkpoint = Math.min(highest, (unread[NAMES_MAX]?.number ?? Number.POSITIVE_INFINITY) - 1)
  const skipped = unread.filter(({ number }) => number <= checkpoint).map(({ name }) => name)
  return { checkpoint, pending: [...pending].slice(0, NAMES_MAX), ...(skipped.length > 0 && { skipped }) }
}

/** True if the handler had received the result of the call `name` when it stopped at this point. */
export function hasReceived({ checkpoint, skipped }: ResumePoint, name: string, numberOf: ResultNumberOf): boolean {
  return (numberOf(name) ?? Number.POSITIVE_INFINITY) <= checkpoint && skipped?.includes(name) !== true
}

/** Returns the results that the handler has received in either of two runs. */
export function receivedInEither(
  points: readonly [ResumePoint, ResumePoint],
  numberOf: ResultNumberOf,
): Required<Pick<ResumePoint, 'checkpoint' | 'skipped'>> {
  const names = new Set(points.flatMap(({ skipped = [] }) => skipped))
  return {
    checkpoint: Math.max(...points.map(({ checkpoint }) => checkpoint)),
    skipped: [...names].filter((name) => !points.some((point) => hasReceived(point, name, numberOf))),
  }
}

/** Reconstructs the point for a mark without `resumeAt`, which has only how many results the handler had received. */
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
  return resumePointOf(checkpoint, pending, [])
}
