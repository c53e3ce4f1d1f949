/**
 * Queues in which a message has ended attempts, so that a limit of theirs may permit another start, or in which a worker leaves its share of
 * the topics to others: whoever waits for that is told, with the poll behind it. Only queues under limits and topics are worth a hint.
 */
import type { JobId } from '../../core/job.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'

const queueOf = (id: JobId): string => id.slice(0, id.indexOf('/'))

const NONE: ReadonlySet<string> = new Set()

const queuesOf = (jobs: readonly { readonly id: JobId }[]): ReadonlySet<string> =>
  jobs.length === 0 ? NONE : new Set(jobs.map(({ id }) => queueOf(id)))

export function freedQueues<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): ReadonlySet<string> {
  switch (type) {
    case 'job.ackAndClaim': {
      const { acks } = request as Request<'job.ackAndClaim'>
      return queuesOf(acks)
    }
    case 'lease.reap': {
      const { decisions } = request as Request<'lease.reap'>
      return queuesOf(decisions)
    }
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

/** Of workers that have topics and win no partition from now on. */
export function queuesLeftBy({ workers }: Request<'worker.heartbeat'>): ReadonlySet<string> {
  const leaving = workers.filter(({ topics }) => topics?.length === 0)
  return leaving.length === 0 ? NONE : new Set(leaving.flatMap(({ queues }) => queues))
}

/**
 * Shared topics in which a turn acknowledged more jobs than it claimed. The next job of a partition may then belong to another
 * worker or need another worker's handler, so idle workers are woken. A turn without acknowledgements wakes nobody, which
 * prevents workers from waking each other forever over a job that none of them can run.
 */
export function topicsToHandOver(
  { acks, claims }: Request<'job.ackAndClaim'>,
  { claimResults }: Reply<'job.ackAndClaim'>,
): readonly string[] {
  if (acks.length === 0 || claims.every(({ sharedTopics }) => sharedTopics === undefined)) return []
  const claimed = claimResults.flatMap(({ jobs }) => jobs)
  const countIn = (topic: string, jobs: readonly { readonly id: JobId }[]): number =>
    jobs.filter(({ id }) => queueOf(id) === topic).length
  const shared = new Set(claims.flatMap(({ sharedTopics = [] }) => sharedTopics))
  return [...shared].filter((topic) => countIn(topic, acks) > countIn(topic, claimed))
}

/** The queues under limits that the claims of this process have met. */
export class LimitedQueues {
  private readonly queues = new Set<string>()

  /** Takes note of a turn; then gives the queues in which somebody may wait for what a message has ended. */
  freedBy<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): readonly string[] {
    // Nobody else tells of what was taken by force or reaped, and both are rare.
    if (type !== 'job.ackAndClaim') return [...freedQueues(type, request, reply)]
    this.note(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
    const topics = topicsToHandOver(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
    if (this.queues.size === 0) return topics
    return [...topics, ...[...freedQueues(type, request, reply)].filter((queue) => this.queues.has(queue))]
  }

  private note({ claims }: Request<'job.ackAndClaim'>, { claimResults }: Reply<'job.ackAndClaim'>): void {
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
