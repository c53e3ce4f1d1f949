/** Applies the acks with which the heads of sequences let other jobs run first (see `sequence-messages.ts`). */
import { type YieldAck, yieldOrder } from '../../rules.ts'
import { type FinishResult, type RelatedRow, releasedJobsEntry } from '../dependencies/parent.ts'
import { atomically, defer, type Plan, type Row, read, write, writtenItems } from '../plan.ts'
import { advanceSequences, moveToFront } from './sequences.ts'

/** `toRow` returns the parameters of a plain `job_release`. */
export function* yieldHeads(acks: readonly YieldAck[], toRow: (ack: YieldAck) => Row): Plan<FinishResult> {
  const { outcome, heads } = yield* atomically(function* () {
    const requests = acks.flatMap((ack) => yieldOrder(ack).map((id) => ({ id, token: ack.token, has_effects: 0 })))
    const locked = yield* read<RelatedRow>('parent_find', requests)
    const members = new Map(locked.filter(({ sequence }) => sequence !== null).map((row) => [row.id, row]))
    // If the ack applies, its job was the head, so the other jobs of that sequence are waiting.
    const frontOf = (ack: YieldAck): readonly RelatedRow[] => {
      const head = members.get(ack.id)
      const rows = yieldOrder(ack).flatMap((id) => members.get(id) ?? [])
      return rows.filter(({ queue, sequence }) => queue === head?.queue && sequence === head.sequence)
    }
    const staysHead = (ack: YieldAck): boolean => (frontOf(ack)[0] ?? ack).id === ack.id
    const releases = acks.map((ack) => (staysHead(ack) ? toRow(ack) : { ...toRow(ack), to: 'waiting' }))
    const outcome = yield* write('job_release', releases)
    const moved = writtenItems(acks, outcome).flatMap(frontOf)
    yield* moveToFront(moved)
    return { outcome, heads: yield* defer(advanceSequences(moved)) }
  })
  return { ...outcome, finishedParents: releasedJobsEntry(acks[0]?.id ?? '', yield* heads) }
}
