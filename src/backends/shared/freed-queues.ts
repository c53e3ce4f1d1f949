/**
 * Finds the queues whose waiting workers should be woken after a message: queues in which a finished attempt freed
 * capacity under a limit, and topics whose partitions a worker gave up. Other queues need no hint. Polling covers a
 * lost hint.
 */
import type { JobId } from '../../core/job.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'
import { queueOf } from './retention.ts'

const NONE: ReadonlySet<string> = new Set()

const queuesOf = (jobs: readonly { readonly id: JobId }[]): ReadonlySet<string> =>
  jobs.length === 0 ? NONE : new Set(jobs.map(({ id }) => queueOf(id)))

export function freedQueues<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): ReadonlySet<string> {
  switch (type) {
    case 'job.ackAndClaim':
      return queuesOf((request as Request<'job.ackAndClaim'>).acks)
    case 'lease.reap':
      return queuesOf((request as Request<'lease.reap'>).decisions)
    case 'job.cancel': {
      const { ids, force } = request as Request<'job.cancel'>
      const { outcomes } = reply as Reply<'job.cancel'>
      return force ? new Set(ids.filter((_, index) => outcomes[index] === 'cancelled').map(queueOf)) : NONE
    }
    case 'worker.heartbeat':
      return queuesLeftBy(request as Request<'worker.heartbeat'>)
    default:
      return NONE
  }
}

/** Returns the queues of topic workers that have stopped competing for partitions. */
export function queuesLeftBy({ workers }: Request<'worker.heartbeat'>): ReadonlySet<string> {
  const stopped = workers.filter(({ topics }) => topics?.length === 0)
  return stopped.length === 0 ? NONE : new Set(stopped.flatMap(({ queues }) => queues))
}

/**
 * Returns the shared topics in which a call acknowledged more jobs than it claimed. The next job of a partition may
 * then belong to another worker or need another worker's handler, so idle workers are woken. A call without acks wakes
 * no worker, which prevents workers from waking each other forever over a job that none of them can run.
 */
export function topicsToHandOver(
  { acks, claims }: Request<'job.ackAndClaim'>,
  { claimResults }: Reply<'job.ackAndClaim'>,
): readonly string[] {
  if (acks.length === 0 || claims.every(({ sharedTopics }) => sharedTopics === undefined)) return []
  const claimed = claimResults.flatMap(({ jobs }) => jobs)
  const countIn = (topic: string, jobs: readonly { readonly id: JobId }[]): number =>
    jobs.filter(({ id }) => queueOf(id) === topic).length
  const sharedTopicNames = new Set(claims.flatMap(({ sharedTopics = [] }) => sharedTopics))
  return [...sharedTopicNames].filter((topic) => countIn(topic, acks) > countIn(topic, claimed))
}

/** Tracks the queues that this process's claims found to have limits. */
export class LimitedQueues {
  private readonly queues = new Set<string>()

  /** Updates the set from a claim's reply, then returns the queues whose waiting workers should be woken. */
  freedBy<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): readonly string[] {
    // Forced cancellations and reaped leases are rare and produce no other hint, so they always wake workers.
    if (type !== 'job.ackAndClaim') return [...freedQueues(type, request, reply)]
    this.track(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
    const topics = topicsToHandOver(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
    if (this.queues.size === 0) return topics
    return [...topics, ...[...freedQueues(type, request, reply)].filter((queue) => this.queues.has(queue))]
  }

  private track({ claims }: Request<'job.ackAndClaim'>, { claimResults }: Reply<'job.ackAndClaim'>): void {
    claims.forEach(({ queues }, index) => {
      const limited = claimResults[index]?.limited
      if (limited === undefined && this.queues.size === 0) return
      for (const queue of queues) {
        if (limited?.includes(queue) === true) this.queues.add(queue)
        else this.queues.delete(queue)
      }
    })
  }
}
