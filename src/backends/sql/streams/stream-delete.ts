/** Deletes a stream whose events have been pruned. */
import type { Reply, Request } from '../../protocol/index.ts'
import { atomically, change, type Plan, read } from '../plan.ts'
import { listParts, type StreamRow } from './partition.ts'

export const deleteStream = (request: Request<'stream.delete'>): Plan<Reply<'stream.delete'>> =>
  atomically(() => deleteLocked(request))

function* deleteLocked({ stream, limit }: Request<'stream.delete'>): Plan<Reply<'stream.delete'>> {
  const [locked] = yield* read<StreamRow>('stream_lock', [{ stream }])
  if (locked === undefined) return { more: false }
  const { stream_id } = locked
  // The offsets do not change. The write locks the partitions, which waits for running publishes and blocks new ones.
  const firstOffsets = (yield* listParts([stream_id])).map(({ partition_id, first }) => ({ partition_id, first }))
  yield* change('partition_set_first_offset', firstOffsets)
  if ((yield* change('publish_receipt_drop', [{ stream_id, limit }])) === limit) return { more: true }
  yield* change('stream_drop', [{ stream_id }])
  return { more: false }
}
