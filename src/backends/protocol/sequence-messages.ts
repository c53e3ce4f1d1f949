/**
 * The rules for sequences. Jobs with the same queue and `sequence` key run one at a time, in the order in which the
 * store accepted them.
 *
 * - The first unfinished job of a sequence is its *head*. The head is an ordinary job, so claims know nothing about
 *   sequences. It stays the head while it is delayed, retrying or suspended.
 * - The other jobs are `waiting`. They can be edited, signalled, cancelled and removed, and their deadlines apply.
 * - When the head finishes in any way or is removed, the next job is released. It is `scheduled` if its run time is
 *   still ahead. Otherwise it is `queued` with the current time as its run time, so that busy keys take turns.
 * - The exception is a head that is dead-lettered with `holdsSequence` in its origin or its ack. It *holds* the sequence:
 *   it stays the head until it is removed, or until a replay in the same sequence takes its place. It gets no expiry
 *   time, and retention counts skip it while it holds.
 * - A running head can *yield* with a `release` ack. The jobs in `yieldTo` that wait in its sequence move to the front,
 *   in that order. The head follows them, unless `yieldTo` lists it too. If another job is now first, that job is
 *   released and the former head is `waiting`.
 * - A job that is deduplicated or refused does not join. A sequence without unfinished jobs stores nothing.
 *
 * The client never combines a sequence with a topic, `debounce` or parents.
 */
import type { JobId } from '../../core/job.ts'

/**
 * Numbers the jobs of an enqueue, so that a resend cannot repeat a job that has already finished and been deleted. A
 * sender has one such call in flight at a time, and its numbers only increase.
 *
 * For each queue and sender, the store keeps a *receipt*: the number of the last job that it has created. It never
 * creates a job whose number is not above the receipt. Unless its id or key matches a stored job, the result for such
 * a job is `created` with the state `completed`. Once a queue has refused a job, it refuses the rest of the request.
 */
export interface SendOrder {
  /** Identifies the client. It has only letters and digits. */
  readonly sender: string
  /** The number of the request's first job. The following jobs count up from it. */
  readonly firstNumber: number
}

/** Maintenance deletes a receipt that has not changed for this long. */
export const RECEIPT_RETENTION_MS = 86_400_000

export interface SequenceQuery {
  readonly queue: string
  readonly key: string
  /** The maximum number of ids to return. */
  readonly limit: number
  /** Asks for the position of this job. */
  readonly id?: JobId
}

export interface StoredSequence {
  /** The first unfinished jobs in order, starting with the head. A dead letter that holds counts as unfinished. */
  readonly ids: readonly JobId[]
  /** The number of unfinished jobs. */
  readonly length: number
  /** The number of jobs ahead of the query's job. Null if the query has no `id`, or that job is not in the sequence. */
  readonly position: number | null
}

export interface SequenceProtocol {
  'sequence.get': { request: SequenceQuery; reply: StoredSequence }
}
