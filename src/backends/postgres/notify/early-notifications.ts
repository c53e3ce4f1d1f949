/**
 * Sends the notification of an enqueue behind its insert, without waiting for the reply. The job then starts one round
 * trip sooner. The server commits the insert first, so that commit never takes the lock of NOTIFY.
 *
 * This is a guess that the first statement stores a ready job. A wrong guess wakes a worker for nothing, and the
 * enqueue is then announced after its reply, like any other change.
 */
import type { JobDefinition } from '../../../core/job.ts'
import type { Request } from '../../protocol/index.ts'
import { hasRelations } from '../../sql/jobs/enqueue.ts'
import type { OnRequest } from '../connection/database.ts'
import type { Wake } from './wake.ts'

export interface EarlyNotification {
  readonly onRequest: OnRequest
  /** Call this after the enqueue has succeeded. Returns true if its jobs need no further announcement. */
  finish(): boolean
}

const startsAtOnce = (job: JobDefinition): boolean =>
  job.runAt === null &&
  job.delayMs === 0 &&
  job.deduplication === undefined &&
  job.keyHash === undefined &&
  job.sequence === undefined &&
  !hasRelations(job)

export class EarlyNotifications {
  /** The queues whose last enqueue needed several requests, for example because of a rate limit or a duplicate. */
  private readonly indirectQueues = new Set<string>()

  constructor(private readonly wake: Wake) {}

  /** Returns undefined if only the reply can tell which workers to wake. */
  begin({ jobs, resend }: Request<'job.enqueue'>): EarlyNotification | undefined {
    const queue = jobs[0]?.queue
    if (queue === undefined || resend !== false) return undefined
    if (!jobs.every((job) => job.queue === queue && startsAtOnce(job))) return undefined
    let requests = 0
    let confirm: (() => void) | undefined
    return {
      onRequest: (sendBehind) => {
        requests += 1
        if (requests === 1 && sendBehind !== null && !this.indirectQueues.has(queue))
          confirm = this.wake.readySoon(queue, sendBehind)
      },
      finish: () => {
        if (requests > 1) {
          this.indirectQueues.add(queue)
          return false
        }
        this.indirectQueues.delete(queue)
        confirm?.()
        return confirm !== undefined
      },
    }
  }
}
