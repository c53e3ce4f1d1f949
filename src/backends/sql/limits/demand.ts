/** Answers `queue.demand`. */
import type { JobId } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { nextStartField, nextTokenInMs, tokensAt } from '../../shared/limits.ts'
import { queueOf } from '../../shared/retention.ts'
import { AFTER_LABELS } from '../jobs/deferred-types.ts'
import { type Plan, read, together } from '../plan.ts'
import { type QueueRow, storedBucket, storedLimits } from './policy-row.ts'

const PARENT_SAMPLE_SIZE = 100

export function* readDemand({ queues }: Request<'queue.demand'>): Plan<Reply<'queue.demand'>> {
  const requested = new Set(queues)
  const rows = (yield* read<QueueRow>('queue_list', [{}])).filter(({ queue }) => requested.has(queue))
  const rates = rows.flatMap((row) => {
    const { rate } = storedLimits(row, undefined)
    if (rate === null) return []
    const [{ queue, now }, bucket] = [row, storedBucket(row)]
    return { queue, tokens: tokensAt(rate, bucket, now), ...nextStartField(nextTokenInMs(rate, bucket, now)) }
  })
  const byKey = rows.filter(({ by_key }) => by_key === 1).map(({ queue }) => queue)
  const configured = yield* together(
    byKey.map((queue) => read('key_page', [{ queue, after: AFTER_LABELS, limit: 1, with_settings: 1 }])),
  )
  const keyedQueues = byKey.filter((_, index) => configured[index]?.length === 1)
  const parents = yield* read<{ id: JobId }>('parent_list_pending', [{ limit: PARENT_SAMPLE_SIZE }])
  return { rates, keyedQueues, handoffs: parents.map(({ id }) => queueOf(id)) }
}
