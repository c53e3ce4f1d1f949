/** Determines which queues may have ready jobs after a message, so that idle workers wake up. Null means any queue. */

import type { JobDefinition } from '../../../core/job.ts'
import {
  type EnqueueResult,
  type MessageType,
  mayUnblock,
  type Reply,
  type Request,
  type WithFinishedParents,
} from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'

/** A job with a longer delay can wait for `DeferredWakes`. */
const SOON_MS = 2_500
const ANY_QUEUE: readonly null[] = [null]

export function queuesToWake<T extends MessageType>(
  type: T,
  request: Request<T>,
  reply: Reply<T>,
): readonly (string | null)[] {
  const released = 'finishedParents' in reply ? queuesOfReleasedChildren(reply) : []
  const withNewWork = queuesWithNewWork(type, request, reply)
  return released.length === 0 ? withNewWork : [...released, ...withNewWork]
}

/** Returns the queues of the jobs that a completion released, unless the same call has already claimed those jobs. */
function queuesOfReleasedChildren(reply: WithFinishedParents & Partial<Reply<'job.ackAndClaim'>>): readonly string[] {
  const claimed = new Set(reply.claimResults?.flatMap(({ jobs }) => jobs.map(({ id }) => id)))
  const releasedIds = reply.finishedParents?.flatMap(({ released = [] }) => released) ?? []
  return [...new Set(releasedIds.filter((id) => !claimed.has(id)).map(queueOf))]
}

function queuesWithNewWork<T extends MessageType>(
  type: T,
  request: Request<T>,
  reply: Reply<T>,
): readonly (string | null)[] {
  if ('jobs' in request) return enqueuedQueues(request, reply as Reply<'job.enqueue'>)
  if (type === 'job.ackAndClaim') return queuesOfEffects(request as Request<'job.ackAndClaim'>)
  if (type === 'job.promote') return [...new Set((request as Request<'job.promote'>).ids.map(queueOf))]
  if (type === 'job.signal')
    return [...new Set((request as Request<'job.signal'>).signals.map(({ id }) => queueOf(id)))]
  if (type === 'job.edit') return [queueOf((request as Request<'job.edit'>).id)]
  if (type === 'schedule.change')
    return firedQueues(request as Request<'schedule.change'>, reply as Reply<'schedule.change'>)
  if (type === 'dependency.notify')
    return queuesOfNotifiedChildren(request as Request<'dependency.notify'>, reply as Reply<'dependency.notify'>)
  if (type === 'store.maintain') return maintainedQueues(reply as Reply<'store.maintain'>)
  if (type === 'queue.policy') {
    const { changes } = request as Request<'queue.policy'>
    return changes.filter(mayUnblock).map(({ queue }) => queue)
  }
  if (type === 'key.change') {
    const { queue, changes } = request as Request<'key.change'>
    return changes.some(mayUnblock) ? [queue] : []
  }
  return []
}

/** Returns the other queues into which completions have enqueued jobs. A worker claims from its own queues next. */
function queuesOfEffects({ acks, claims }: Request<'job.ackAndClaim'>): readonly string[] {
  const queues = new Set<string>()
  for (const ack of acks)
    if (ack.kind === 'complete' && ack.effects !== undefined)
      for (const { queue } of ack.effects.jobs) queues.add(queue)
  return [...queues].filter((queue) => claims[0]?.queues.includes(queue) !== true)
}

/** A job that maintenance has dead-lettered may have been the head of a sequence. */
function maintainedQueues(reply: Reply<'store.maintain'>): readonly (string | null)[] {
  const { promoted, deadlinedIds = [], unknownTypeIds = [] } = reply
  return promoted > 0 ? ANY_QUEUE : [...new Set([...deadlinedIds, ...unknownTypeIds].map(queueOf))]
}

function queuesOfNotifiedChildren(
  { notifications }: Request<'dependency.notify'>,
  { outcomes }: Reply<'dependency.notify'>,
): readonly string[] {
  const released = notifications.filter((_, index) => outcomes[index] === 'released')
  return [...new Set(released.map(({ child }) => queueOf(child)))]
}

/**
 * Returns true if the enqueue created a job that may be due soon. A debounced enqueue also counts,
 * because it can move an existing job.
 */
export function wakesWorkers({ deduplication, runAt, delayMs }: JobDefinition, result: EnqueueResult): boolean {
  if (result.outcome !== 'created' && result.outcome !== 'deduplicated') return false
  if (deduplication?.kind === 'debounce') return result.state === 'queued' || result.state === 'scheduled'
  const mayBeDueSoon = result.state === 'scheduled' && (runAt !== null || delayMs < SOON_MS)
  return result.outcome === 'created' && (result.state === 'queued' || mayBeDueSoon)
}

function enqueuedQueues({ jobs }: Request<'job.enqueue'>, { results }: Reply<'job.enqueue'>): readonly string[] {
  const queues = new Set<string>()
  results.forEach((result, index) => {
    const job = jobs[index]
    if (job !== undefined && wakesWorkers(job, result)) queues.add(job.queue)
  })
  return [...queues]
}

/** Returns the queues into which schedules enqueued jobs. */
function firedQueues(
  { changes }: Request<'schedule.change'>,
  { outcomes }: Reply<'schedule.change'>,
): readonly string[] {
  const fired = changes.filter((_, index) => outcomes[index] === 'applied')
  return [...new Set(fired.flatMap(({ jobs = [] }) => jobs.map(({ queue }) => queue)))]
}
