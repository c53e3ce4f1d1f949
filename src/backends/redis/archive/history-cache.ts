/**
 * Reuses the measurement of a queue while its numbers of finished jobs stay the same, because a sample takes about 60
 * commands. A sample can be unlucky, and a retention count hides new jobs, so the queues are still measured in turn.
 */
import { numberOf } from '../reply.ts'
import type { QueueContext } from './buckets.ts'
import { type History, measureHistory } from './queue-archiver.ts'

const RENEWED_PER_ROUND = 10

export class HistoryCache {
  /** The oldest measurement comes first. */
  private readonly byQueue = new Map<string, History>()

  startRound(): void {
    for (const queue of [...this.byQueue.keys()].slice(0, RENEWED_PER_ROUND)) this.byQueue.delete(queue)
  }

  async measure(context: QueueContext, mustBeNew: () => Promise<boolean>): Promise<History> {
    const last = this.byQueue.get(context.queue)
    if (last !== undefined && !(await mustBeNew()) && (await hasSameCounts(context, last))) return last
    this.byQueue.delete(context.queue)
    const history = await measureHistory(context)
    this.byQueue.set(context.queue, history)
    return history
  }
}

async function hasSameCounts({ session, queue }: QueueContext, { sets }: History): Promise<boolean> {
  const checks = sets.map(async ({ role, count }) => {
    const key = session.keys(queue).key(role)
    return numberOf(await session.servers.command('ZCARD', key, [key])) === count
  })
  return (await Promise.all(checks)).every(Boolean)
}
