/** Applies the acks that release jobs with the sequence key or the concurrency key that they lacked. */
import { claimTimeOf, type YieldAck } from '../../rules.ts'
import { queueOf } from '../../shared/retention.ts'
import { type FinishResult, releasedJobsEntry } from '../dependencies/parent.ts'
import { atomically, change, defer, type Plan, type Row, write, writtenItems } from '../plan.ts'
import { advanceSequences } from '../sequences/sequences.ts'

/** `toRow` returns the parameters of a plain `job_release`. */
export function* addKeys(acks: readonly YieldAck[], toRow: (ack: YieldAck) => Row): Plan<FinishResult> {
  const { outcome, heads } = yield* atomically(function* () {
    const releases = acks.map((ack) => ({ ...toRow(ack), ...(ack.keys?.sequence !== undefined && { to: 'waiting' }) }))
    const outcome = yield* write('job_release', releases)
    const rows = writtenItems(acks, outcome).map(({ id, token, keys }) => ({
      id,
      queue: queueOf(id),
      claimed_at: claimTimeOf(token),
      sequence: keys?.sequence ?? null,
      concurrency_key: keys?.concurrencyKey ?? null,
    }))
    // The refund comes first, because the claim has taken no token from the new key.
    yield* defer(change('job_refund_start', rows))
    yield* defer(change('job_add_keys', rows))
    return { outcome, heads: yield* defer(advanceSequences(rows)) }
  })
  return { ...outcome, finishedParents: releasedJobsEntry(acks[0]?.id ?? '', yield* heads) }
}
