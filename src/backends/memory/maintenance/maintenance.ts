/**
 * Maintenance for the memory store: applies retention, promotes due jobs, and dead-letters jobs that are past their
 * deadline or whose type no worker handles.
 */
import type { JobId } from '../../../core/job.ts'
import { DEFERRED_TYPES_MAX, type QueueType, type Reply, type Request } from '../../protocol/index.ts'
import { unknownTypeFailure } from '../../rules.ts'
import { keepDeadIn } from '../../shared/retention.ts'
import type { Dependencies } from '../dependencies/dependencies.ts'
import { deadLetter } from '../jobs/ack.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import type { Streams } from '../streams/streams.ts'
import { surplusOf } from './retention-by-count.ts'

/** The parts of the store that maintenance uses. */
export interface MaintainedStore {
  readonly jobs: ReadonlyMap<JobId, JobRow>
  readonly expiring: Set<JobRow>
  readonly dependencies: Dependencies
  readonly streams: Streams
  readonly queues: ReadonlyMap<string, Queue>
  forget(row: JobRow): void
  ended(row: JobRow): void
  deadLetterExpired(queue: Queue, now: number, keepMs: number | null): readonly JobId[]
}

export function maintain(
  store: MaintainedStore,
  request: Request<'store.maintain'>,
  now: number,
): Reply<'store.maintain'> {
  const { pruned, outputsDropped } = prune(store, request, now)
  let promoted = 0
  const overdue: JobId[] = []
  for (const queue of store.queues.values()) {
    promoted += queue.promoteDue(now)
    overdue.push(...store.deadLetterExpired(queue, now, keepDeadIn(request, queue.name)))
  }
  const unknownDead = deadLetterUnknown(store, request, now)
  const deferred = [...store.queues.values()].flatMap(deferredTypesIn).slice(0, DEFERRED_TYPES_MAX)
  const hasMoreFeed = store.streams.pruneFeed(now)
  return {
    ...{ pruned, outputsDropped, promoted, deadlined: overdue.length },
    more: pruned + outputsDropped >= request.limit || unknownDead.length >= request.limit || hasMoreFeed,
    ...(overdue.length > 0 && { overdue: overdue.sort() }),
    ...(deferred.length > 0 && { deferred }),
    ...(unknownDead.length > 0 && { unknownDead }),
  }
}

const deferredTypesIn = (queue: Queue): readonly QueueType[] =>
  queue.deferred.types().map((type) => ({ queue: queue.name, type }))

function prune(
  { jobs, expiring, dependencies, forget }: MaintainedStore,
  { limit, keepCounts }: Request<'store.maintain'>,
  now: number,
) {
  let pruned = 0
  let outputsDropped = 0
  for (const row of expiring) {
    if (pruned + outputsDropped >= limit) break
    const isExpired = isPast(row.run.keepUntil, now)
    if ((isExpired || isPast(row.run.outputUntil, now)) && dependencies.isPinned(row, now)) continue
    if (isExpired) {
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
    if (dependencies.isPinned(row, now)) continue
    forget(row)
    pruned += 1
  }
  return { pruned, outputsDropped }
}

const isPast = (until: number | null, now: number): boolean => until !== null && until <= now

function deadLetterUnknown(
  { queues, ended }: MaintainedStore,
  request: Request<'store.maintain'>,
  now: number,
): readonly JobId[] {
  const { types, limit } = request
  if (types === undefined) return []
  for (const { queue, type } of types.known) queues.get(queue)?.deferred.known(type)
  const dead: JobId[] = []
  for (const { queue: name, type } of types.unknown) {
    const queue = queues.get(name)
    if (queue === undefined) continue
    for (const row of queue.deferred.stillUnknown(type, types, now).slice(0, limit - dead.length)) {
      deadLetter(row, unknownTypeFailure(type), { now, keepMs: keepDeadIn(request, name) })
      ended(row)
      dead.push(row.definition.id)
    }
    queue.dropped()
  }
  return dead
}
