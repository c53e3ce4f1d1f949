/**
 * Wakes workers after the changes that rarely let a job start now. A wake-up for each of them would cost about as much
 * as the change itself, so they share one per queue and interval.
 */
import type { TimerHandle, Timers } from '../../../core/clock.ts'
import type { JobDefinition } from '../../../core/job.ts'
import type { EnqueueResult, MessageType, Reply, Request } from '../../protocol/index.ts'
import { queuesWithRemovedJobs } from '../../shared/freed-queues.ts'
import { queueOf } from '../../shared/retention.ts'
import { wakesWorkers } from './wake-hints.ts'

const INTERVAL_MS = 1_000
/** Workers learn of a job with a longer delay from any claim in the meantime, or else from maintenance. */
const DELAY_MAX_MS = 3_600_000

export const isDueLater = (job: JobDefinition, result: EnqueueResult): boolean =>
  job.delayMs > 0 && job.delayMs < DELAY_MAX_MS && result.outcome === 'created' && !wakesWorkers(job, result)

export class DeferredWakes {
  private readonly queues = new Set<string>()
  private timer: TimerHandle = null

  constructor(
    private readonly timers: Timers,
    private readonly wake: (queue: string) => void,
  ) {}

  afterCall<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): void {
    if (type === 'job.enqueue') {
      const { results } = reply as Reply<'job.enqueue'>
      for (const [index, job] of (request as Request<'job.enqueue'>).jobs.entries())
        if (isDueLater(job, results[index] as EnqueueResult)) this.add(job.queue)
    } else if (type === 'dependency.create') {
      // The claim that a new parent caused may have skipped it, because this call had locked its row.
      const { parents } = reply as Reply<'dependency.create'>
      for (const [index, { parent }] of (request as Request<'dependency.create'>).dependencies.entries())
        if (parents[index]?.state === 'queued') this.add(queueOf(parent))
    } else for (const queue of queuesWithRemovedJobs(type, request, reply)) this.add(queue)
  }

  add(queue: string): void {
    if (this.queues.size === 0) this.timer = this.timers.set(() => this.flush(), INTERVAL_MS, true)
    this.queues.add(queue)
  }

  flush(): void {
    this.timers.clear(this.timer)
    for (const queue of this.queues) this.wake(queue)
    this.queues.clear()
  }
}
