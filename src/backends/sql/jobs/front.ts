/** Reads the jobs that are next in line in a queue. */
import type { Reply, Request } from '../../protocol/index.ts'
import type { QueueRow } from '../limits/policy-row.ts'
import type { Candidate } from '../limits/queue-claim.ts'
import { type Plan, read } from '../plan.ts'
import { typeLabel } from './deferred-types.ts'

export function* readFront({ queue, types, limit }: Request<'queue.front'>): Plan<Reply<'queue.front'>> {
  const policies = yield* read<QueueRow>('queue_list', [{}])
  if (policies.some((row) => row.queue === queue && (row.fair === 1 || row.is_topic === 1))) return { jobs: [] }
  const ready = yield* read<Candidate>('ready_keys', [{ queue, limit }])
  const labels = types.map((type) => ({ queue, key: typeLabel(type), limit }))
  const deferred = yield* read<Candidate>('parked_first', labels)
  return { jobs: [...ready, ...deferred].map(({ type, priority }) => ({ type, priority })) }
}

const PARKED_KEYS_MAX = 20

/** The oldest of the jobs that lead a queue's ready jobs and its groups of parked jobs. Null matches every type. */
export function* readOldestInFront(queue: string, type: string | null): Plan<Candidate | undefined> {
  const ready = yield* read<Candidate>('ready_keys', [{ queue, limit: 1 }])
  const keys =
    type === null
      ? yield* read<{ key: string }>('parked_keys', [{ queue, after: '', limit: PARKED_KEYS_MAX }])
      : [{ key: typeLabel(type) }]
  const groups = keys.map(({ key }) => ({ queue, key, limit: 1 }))
  const parked = yield* read<Candidate>('parked_first', groups)
  return [...ready, ...parked].filter((job) => type === null || job.type === type).sort((a, b) => a.seq - b.seq)[0]
}
