/**
 * Decides which queues' idle workers to wake when a store call may have unblocked jobs that were already queued:
 *
 * - An attempt ended in a queue with limits, so another job may now fit under the limit.
 * - A worker left a partition of a topic (a queue with ordered partitions), so another worker may take it over.
 * - A worker released batches that it had no slot for, or jobs of a type that it does not claim at present.
 *
 * A wake-up is only a hint. A worker that misses one finds the job on its next poll.
 */
import type { JobId } from '../../core/job.ts'
import { isBatchClaim } from '../prefetch-rules.ts'
import type { Ack, MessageType, Reply, Request } from '../protocol/index.ts'
import { queueOf } from './retention.ts'

const NONE: ReadonlySet<string> = new Set()

const queuesOf = (jobs: readonly { readonly id: JobId }[]): ReadonlySet<string> =>
  jobs.length === 0 ? NONE : new Set(jobs.map(({ id }) => queueOf(id)))

const countIn = (queue: string, jobs: readonly { readonly id: JobId }[]): number =>
  jobs.filter(({ id }) => queueOf(id) === queue).length

/**
 * Returns the queues in which the call may have ended an attempt or given up partitions. The result includes queues
 * without limits, which the caller may filter out.
 */
export function freedQueues<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): ReadonlySet<string> {
  switch (type) {
    case 'job.ackAndClaim':
      return queuesOf((request as Request<'job.ackAndClaim'>).acks)
    case 'lease.reap':
      return queuesOf((request as Request<'lease.reap'>).decisions)
    case 'job.cancel':
      return queuesFreedByCancel(request as Request<'job.cancel'>, reply as Reply<'job.cancel'>)
    case 'worker.heartbeat':
      return queuesLeftBy(request as Request<'worker.heartbeat'>)
    default:
      return NONE
  }
}

/** A job that is cancelled or removed may have blocked a sequence, a partition or a debounce key. */
export function queuesWithRemovedJobs<T extends MessageType>(
  type: T,
  request: Request<T>,
  reply: Reply<T>,
): Iterable<string> {
  if (type === 'queue.purge' && (reply as Reply<'queue.purge'>).removed > 0)
    return [(request as Request<'queue.purge'>).queue]
  if (type !== 'job.cancel' && type !== 'job.remove') return NONE
  const { outcomes } = reply as Reply<'job.cancel' | 'job.remove'>
  const { ids } = request as Request<'job.cancel' | 'job.remove'>
  return new Set(
    ids.filter((_, index) => outcomes[index] === 'cancelled' || outcomes[index] === 'removed').map(queueOf),
  )
}

/** Only a forced cancellation ends a running attempt. Otherwise the attempt ends later, with its ack. */
function queuesFreedByCancel({ ids, force }: Request<'job.cancel'>, reply: Reply<'job.cancel'>): ReadonlySet<string> {
  return force ? new Set(ids.filter((_, index) => reply.outcomes[index] === 'cancelled').map(queueOf)) : NONE
}

/** Returns all queues of the workers whose heartbeat says that they have stopped claiming from their topics. */
export function queuesLeftBy({ workers }: Request<'worker.heartbeat'>): ReadonlySet<string> {
  // An empty `topics` means that the worker has stopped claiming. A worker without topics omits the field.
  const stopped = workers.filter(({ topics }) => topics?.length === 0)
  return stopped.length === 0 ? NONE : new Set(stopped.flatMap(({ queues }) => queues))
}

/**
 * Returns the queues in which a call has left jobs for other workers. Without a wake-up, a worker that releases surplus
 * batches would claim them again before an idle worker polls.
 */
export function queuesToHandOver(
  request: Request<'job.ackAndClaim'>,
  reply: Reply<'job.ackAndClaim'>,
): readonly string[] {
  const topics = topicsToHandOver(request, reply)
  const isLeft = request.claims[0]?.omitsHandlers === true ? isUnstartedOrPostponed : isSurplus
  return request.acks.some(isLeft) ? [...topics, ...queuesOf(request.acks.filter(isLeft))] : topics
}

/**
 * A worker that keeps failing a type, or leaves an entity's message to a newer worker, omits the type from its claims.
 * It releases such jobs unstarted, or postpones them by 0 ms. Only another worker can then claim them.
 */
const isUnstartedOrPostponed = (ack: Ack): boolean => isUnstarted(ack) || (ack.kind === 'release' && ack.delayMs === 0)

const isUnstarted = (ack: Ack): boolean => ack.kind === 'release' && !ack.started && ack.delayMs === undefined

const isSurplus = (ack: Ack): boolean => isUnstarted(ack) && isBatchClaim(ack.token)

/**
 * Returns the shared topics (those that other workers also claim from) in which a call acknowledged more jobs than it
 * claimed. For example, three acks can unblock the next jobs of three partitions. If the call claimed only two jobs,
 * the third may need another worker. A call without acks returns no topics, so that workers cannot wake each other
 * forever over a job that none of them can run.
 */
function topicsToHandOver(
  { acks, claims }: Request<'job.ackAndClaim'>,
  { claimResults }: Reply<'job.ackAndClaim'>,
): readonly string[] {
  if (acks.length === 0 || claims.every(({ sharedTopics }) => sharedTopics === undefined)) return []
  const claimed = claimResults.flatMap(({ jobs }) => jobs)
  const sharedTopicNames = new Set(claims.flatMap(({ sharedTopics = [] }) => sharedTopics))
  // A worker with a free slot claims or steals the next job itself, unless only another worker has its handler.
  const [claim] = claims
  const hasRoom = claim !== undefined && claimed.length < claim.limit && claimResults[0]?.more === false
  if (hasRoom && claim.omitsHandlers !== true && acks.every(({ kind }) => kind === 'complete'))
    for (const topic of claim.uniformTopics ?? []) sharedTopicNames.delete(topic)
  return [...sharedTopicNames].filter((topic) => countIn(topic, acks) > countIn(topic, claimed))
}

/**
 * Chooses the queues to wake for the SQL backends. It learns from claim replies which queues have limits, so that an
 * ack in a queue without limits costs no wake-up.
 */
export class LimitedQueues {
  private readonly withLimits = new Set<string>()

  /** `sharesBacklog` is true if all workers of a queue can run the same jobs, and are notified of its backlog. */
  constructor(private readonly sharesBacklog: (queue: string) => boolean = () => false) {}

  /** Returns the queues whose idle workers should be woken after this call. */
  freedBy<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): readonly string[] {
    // Forced cancellations, expired leases and stopping topic workers are rare, so their queues are not filtered.
    if (type !== 'job.ackAndClaim') return [...freedQueues(type, request, reply)]
    return this.freedByAcks(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
  }

  private freedByAcks(request: Request<'job.ackAndClaim'>, reply: Reply<'job.ackAndClaim'>): readonly string[] {
    this.track(request, reply)
    const handedOver = queuesToHandOver(request, reply)
    if (this.withLimits.size === 0) return handedOver
    // If a limit of the whole queue stopped the claim that followed the acks, it would stop other workers too.
    const throttles = reply.claimResults.flatMap(({ throttled = [] }) => throttled)
    const blocked = throttles.flatMap(({ queue, reason }) => (reason === 'KEY_LIMIT_EXCEEDED' ? [] : queue))
    // A claim that refills every freed slot leaves no new room for other workers.
    const isRefilled = (queue: string): boolean =>
      request.claims[0]?.omitsHandlers !== true &&
      reply.claimResults.some(({ jobs, more }) => more && countIn(queue, jobs) >= countIn(queue, request.acks)) &&
      this.sharesBacklog(queue)
    const limitedQueues = [...queuesOf(request.acks)].filter(
      (queue) => this.withLimits.has(queue) && !blocked.includes(queue) && !isRefilled(queue),
    )
    return [...handedOver, ...limitedQueues]
  }

  /** Records which of the claimed queues have limits now. A result omits `limited` if none of them has any. */
  private track({ claims }: Request<'job.ackAndClaim'>, { claimResults }: Reply<'job.ackAndClaim'>): void {
    claims.forEach(({ queues }, index) => {
      const limited = claimResults[index]?.limited
      // The common case: no queue to add, and none to remove.
      if (limited === undefined && this.withLimits.size === 0) return
      for (const queue of queues) {
        if (limited?.includes(queue) === true) this.withLimits.add(queue)
        else this.withLimits.delete(queue)
      }
    })
  }
}
