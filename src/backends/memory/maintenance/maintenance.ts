/**
 * Maintenance for the memory store: applies retention, promotes due jobs, and dead-letters jobs that are past their
 * deadline or whose type no worker handles.
 */
import type { JobId } from '../../../core/job.ts'
import { DEFERRED_TYPES_MAX, type QueueType, type Reply, type Request } from '../../protocol/index.ts'
import { unknownTypeFailure } from '../../rules.ts'
import { keepDeadIn } from '../../shared/retention.ts'
import type { Links } from '../dependencies/dependencies.ts'
import { bury } from '../jobs/ack.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import type { Streams } from '../streams/streams.ts'
import { surplusOf } from './retention-by-count.ts'

/** The parts of the store that maintenance uses. */
export interface Kept {
  readonly jobs: ReadonlyMap<JobId, JobRow>
  readonly expiring: Set<JobRow>
  readonly links: Links
  readonly streams: Streams
  readonly queues: ReadonlyMap<string, Queue>
  forget(row: JobRow): void
  ended(row: JobRow): void
  deadLetterExpired(queue: Queue, now: number, keepMs: number | null): readonly JobId[]
}

export function maintain(kept: Kept, request: Request<'store.maintain'>, now: number): Reply<'store.maintain'> {
  const { pruned, outputsDropped } = prune(kept, request, now)
  let promoted = 0
  const overdue: JobId[] = []
  for (const queue of kept.queues.values()) {
    promoted += queue.promoteDue(now)
    overdue.push(...kept.deadLetterExpired(queue, now, keepDeadIn(request, queue.name)))
  }
  const unknownDead = deadLetterUnknown(kept, request, now)
  const aside = [...kept.queues.values()].flatMap(asideIn).slice(0, DEFERRED_TYPES_MAX)
  const isFeedLong = kept.streams.pruneFeed(now)
  return {
    ...{ pruned, outputsDropped, promoted, deadlined: overdue.length },
    more: pruned + outputsDropped >= request.limit || unknownDead.length >= request.limit || isFeedLong,
    ...(overdue.length > 0 && { overdue: overdue.sort() }),
    ...(aside.length > 0 && { aside }),
    ...(unknownDead.length > 0 && { unknownDead }),
  }
}

const asideIn = (queue: Queue): readonly QueueType[] => queue.aside.types().map((type) => ({ queue: queue.name, type }))

function prune({ jobs, expiring, links, forget }: Kept, { limit, keepCounts }: Request<'store.maintain'>, now: number) {
  let pruned = 0
  let outputsDropped = 0
  for (const row of expiring) {
    if (pruned + outputsDropped >= limit) break
    const isOver = isPast(row.run.keepUntil, now)
    if ((isOver || isPast(row.run.outputUntil, now)) && links.keeps(row, now)) continue
    if (isOver) {
      forget(row)
      pruned += 1
    } else if (isPast(row.run.outputUntil, now)) {
      row.run.output = null
      row.run.outputUntil = null
      if (row.run.keepUntil === null) expiring.delete(row)
      outputsDropped += 1
    }
  }
  for (const row of keepCounts === undefined ? [] : surplusOf(jobs.values(), keepCounts)) {
    if (pruned + outputsDropped >= limit) break
    if (links.keeps(row, now)) continue
    forget(row)
    pruned += 1
  }
  return { pruned, outputsDropped }
}

const isPast = (until: number | null, now: number): boolean => until !== null && until <= now

function deadLetterUnknown({ queues, ended }: Kept, request: Request<'store.maintain'>, now: number): readonly JobId[] {
  const { types, limit } = request
  if (types === undefined) return []
  for (const { queue, type } of types.known) queues.get(queue)?.aside.known(type)
  const dead: JobId[] = []
  for (const { queue: name, type } of types.unknown) {
    const queue = queues.get(name)
    if (queue === undefined) continue
    for (const row of queue.aside.stillUnknown(type, types, now).slice(0, limit - dead.length)) {
      bury(row, unknownTypeFailure(type), { now, keepMs: keepDeadIn(request, name) })
      ended(row)
      dead.push(row.definition.id)
    }
    queue.dropped()
  }
  return dead
}
