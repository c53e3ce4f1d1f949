/** Counts of lanes: the sizes of their sets, of many lanes in one call where one server has them. */
import { dueField } from '../due-counts.ts'
import type { LaneStats, Reply, Request } from '../protocol/index.ts'
import type { LaneRegistry } from './lane-registry.ts'
import { listOf, numberOf, optionalNumber } from './reply.ts'
import type { RedisReply } from './servers.ts'
import { chunksOf, type RedisSession } from './session.ts'

export async function readStats(
  { session, registry }: { readonly session: RedisSession; readonly registry: LaneRegistry },
  { lanes }: Request<'queue.stats'>,
): Promise<Reply<'queue.stats'>> {
  // Which of them are topics is known from there.
  if (lanes === null) return { lanes: await statsOf(session, await registry.list()) }
  const found = await statsOf(session, lanes)
  return { lanes: await Promise.all(found.map((stats) => ofTopic(session, stats))) }
}

/** A topic leaves a paused lane to those who do not know it. */
async function ofTopic(session: RedisSession, stats: LaneStats): Promise<LaneStats> {
  const { lane, paused } = stats
  if (!paused || session.isTopic(lane) || !(await session.learnTopic(lane))) return stats
  return topicStats(session, lane)
}

const COUNTED = [
  ...['meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases'],
  ...['completed', 'cancelled', 'dlq', 'parked', 'waits'],
] as const
const LANES_A_CALL = 100
const NUMBERS = 14

async function statsOf(session: RedisSession, lanes: readonly string[]): Promise<readonly LaneStats[]> {
  const { servers, scripts } = session
  const found = new Map<string, LaneStats>()
  const most = servers.facts().isCluster ? 1 : LANES_A_CALL
  const ordinary = lanes.filter((lane) => !session.isTopic(lane))
  await Promise.all([
    ...chunksOf(ordinary, most, () => 0).map(async (part) => {
      const keys = part.flatMap((lane) => COUNTED.map((role) => session.keys(lane).key(role)))
      const counts = listOf(await servers.run(scripts.lane_stats, keys, []))
      part.forEach((lane, index) => {
        found.set(lane, statsFrom(lane, counts.slice(index * NUMBERS, (index + 1) * NUMBERS)))
      })
    }),
    ...lanes
      .filter((lane) => session.isTopic(lane))
      .map(async (lane) => found.set(lane, await topicStats(session, lane))),
  ])
  return lanes.flatMap((lane) => found.get(lane) ?? [])
}

const topicStats = async (session: RedisSession, topic: string): Promise<LaneStats> =>
  statsFrom(topic, listOf(await session.run('topic_stats', topic, [])))

function statsFrom(lane: string, reply: readonly RedisReply[]): LaneStats {
  const [paused, , queued, scheduled, retryWait, running, completed, cancelled, dlq, oldest, now, waiting] = reply
  const [dueScheduled, dueRetryWait] = reply.slice(-2)
  const oldestAt = optionalNumber(oldest)
  return {
    lane,
    paused: numberOf(paused) === 1,
    counts: {
      waiting: numberOf(waiting),
      scheduled: Math.max(0, numberOf(scheduled) - numberOf(waiting)),
      queued: numberOf(queued),
      running: numberOf(running),
      retry_wait: numberOf(retryWait),
      completed: numberOf(completed),
      cancelled: numberOf(cancelled),
      dlq: numberOf(dlq),
    },
    ...dueField({ scheduled: numberOf(dueScheduled), retry_wait: numberOf(dueRetryWait) }),
    oldestReadyMs: oldestAt === null ? null : numberOf(now) - oldestAt,
  }
}
