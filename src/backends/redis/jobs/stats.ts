/** Counts the jobs of queues from the sizes of their sets. On a single server, one call covers many queues. */

import { replayedField } from '../../../core/replayed.ts'
import type { QueueStats, Reply, Request } from '../../protocol/index.ts'
import { dueField } from '../../shared/due-counts.ts'
import type { RedisReply } from '../connection/servers.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, numberOf, optionalNumber } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'

export async function readStats(
  { session, registry }: { readonly session: RedisSession; readonly registry: QueueRegistry },
  { queues }: Request<'queue.stats'>,
): Promise<Reply<'queue.stats'>> {
  // Listing the registry also reveals which queues are topics.
  if (queues === null) return { queues: await countJobs(session, await registry.list()) }
  const queueStats = await countJobs(session, queues)
  return { queues: await Promise.all(queueStats.map((stats) => recountIfTopic(session, stats))) }
}

/** A topic looks like a paused queue to a process that does not know it yet, so check paused queues. */
async function recountIfTopic(session: RedisSession, stats: QueueStats): Promise<QueueStats> {
  const { queue, paused } = stats
  if (!paused || session.isTopic(queue) || !(await session.detectTopic(queue))) return stats
  return topicStats(session, queue)
}

const QUEUES_PER_CALL = 100
/** Must match the reply of `queue_stats.lua`, which `decodeStats` reads. */
const VALUES_PER_QUEUE = 15

async function countJobs(session: RedisSession, queues: readonly string[]): Promise<readonly QueueStats[]> {
  const { servers, scripts } = session
  const statsByQueue = new Map<string, QueueStats>()
  const queuesPerCall = servers.facts().isCluster ? 1 : QUEUES_PER_CALL
  const ordinary = queues.filter((queue) => !session.isTopic(queue))
  await Promise.all([
    ...chunksOf(ordinary, queuesPerCall).map(async (chunk) => {
      // The script may count only the first queues, so that it does not block the server for long.
      for (let rest = chunk; rest.length > 0; ) {
        const keys = rest.flatMap((queue) =>
          scripts.queue_stats.repeatedKeys.map((role) => session.keys(queue).key(role)),
        )
        const rows = chunksOf(listOf(await servers.run(scripts.queue_stats, keys, [])), VALUES_PER_QUEUE)
        for (const [index, queue] of rest.slice(0, rows.length).entries())
          statsByQueue.set(queue, decodeStats(queue, rows[index] ?? []))
        rest = rest.slice(Math.max(1, rows.length))
      }
    }),
    ...queues
      .filter((queue) => session.isTopic(queue))
      .map(async (queue) => statsByQueue.set(queue, await topicStats(session, queue))),
  ])
  return queues.flatMap((queue) => statsByQueue.get(queue) ?? [])
}

const topicStats = async (session: RedisSession, topic: string): Promise<QueueStats> =>
  decodeStats(topic, listOf(await session.run('topic_stats', topic, [])))

function decodeStats(queue: string, reply: readonly RedisReply[]): QueueStats {
  const [paused, , queued, scheduled, retryWait, running, completed, cancelled, dlq, oldest, now, waiting] = reply
  const [dueScheduled, dueRetryWait, replayed] = reply.slice(-3)
  const oldestAt = optionalNumber(oldest)
  return {
    queue,
    paused: numberOf(paused) === 1,
    counts: {
      waiting: numberOf(waiting),
      // Redis stores `waiting` jobs in the scheduled set too.
      scheduled: Math.max(0, numberOf(scheduled) - numberOf(waiting)),
      queued: numberOf(queued),
      running: numberOf(running),
      retry_wait: numberOf(retryWait),
      completed: numberOf(completed),
      cancelled: numberOf(cancelled),
      dlq: numberOf(dlq),
    },
    ...dueField({ scheduled: numberOf(dueScheduled), retry_wait: numberOf(dueRetryWait) }),
    ...replayedField(numberOf(replayed)),
    oldestReadyMs: oldestAt === null ? null : numberOf(now) - oldestAt,
  }
}
