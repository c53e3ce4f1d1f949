/**
 * Dead letters that hold their sequence (see `sequence-messages.ts`). Advancing a held sequence releases no job.
 *
 * A hold changes only under the lock of its sequence. The functions that take `sequences` need every sequence that the
 * transaction will advance, because PostgreSQL must lock them in one call.
 */
import type { JobId } from '../../../core/job.ts'
import { holdsSequence } from '../../../core/origin.ts'
import type { JobFinish } from '../jobs/finish.ts'
import { change, defer, type Plan, type Row, read } from '../plan.ts'

export interface Hold {
  readonly queue: string
  readonly sequence: string | null
  /** The dead letter. */
  readonly id: JobId
}

/** Returns the jobs that will hold their sequence if their finish applies. The jobs must be locked. */
export function* findHolders(finishes: readonly JobFinish[], jobs: ReadonlyMap<JobId, Hold>): Plan<ReadonlySet<JobId>> {
  const heads = finishes.filter(({ id, from, to }) => to === 'dlq' && from !== 'waiting' && jobs.get(id)?.sequence)
  const rows = yield* read<{ id: JobId; metadata: string | null }>(
    'job_get',
    heads.map(({ id }) => ({ id, bytes: 0 })),
  )
  const holders = [
    ...heads.filter((head) => head.holdsSequence),
    ...rows.filter(({ metadata }) => asksForHold(metadata)),
  ]
  return new Set(holders.map(({ id }) => id))
}

function asksForHold(metadata: string | null): boolean {
  try {
    return holdsSequence(JSON.parse(metadata ?? 'null'))
  } catch {
    // The job is being dead-lettered because its metadata is corrupt, and that must not fail.
    return false
  }
}

export function* addHolds(holds: readonly Hold[], sequences: readonly Row[]): Plan<void> {
  yield* defer(read('sequence_lock', sequences))
  yield* defer(
    change(
      'sequence_set_hold',
      holds.map(({ queue, sequence: key, id }) => ({ queue, key, held_by: id })),
    ),
  )
}

/** Ends those of `candidates` that are current holds, and returns them. Only the first candidate for a hold counts. */
export function* endHolds<Candidate extends Hold>(
  candidates: readonly Candidate[],
  sequences: readonly Row[],
): Plan<readonly Candidate[]> {
  if (candidates.length === 0) return []
  const nameOf = ({ queue, sequence, id }: Hold): string => `${queue}\n${id}\n${sequence}`
  const current = new Set((yield* read<Hold>('sequence_lock', sequences)).map(nameOf))
  const ended = candidates.filter((hold) => current.delete(nameOf(hold)))
  yield* defer(
    change(
      'sequence_set_hold',
      ended.map(({ queue, sequence: key }) => ({ queue, key, held_by: null })),
    ),
  )
  return ended
}
