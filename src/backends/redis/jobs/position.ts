/** Finds the queue position of a job. Only the front of the queue is read, so the cost is bounded. */
import type { JobId } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { listOf, numberOf, optionalNumber, textOf } from '../reply.ts'
import { localId, type RedisSession } from '../session.ts'
import { readJobs } from './read.ts'

/** The digits of the time and the sequence that precede the id in an entry. */
const PREFIX_CHARS = 27
const GAPS_MAX = 10_000

interface Waiting {
  /** Lower ranks are claimed first. */
  readonly rank: number
  /** Time, sequence and id, which sort correctly as a string. */
  readonly entry: string
}

export async function readPositions(
  session: RedisSession,
  { ids, limit }: Request<'job.position'>,
): Promise<Reply<'job.position'>> {
  const views = await readJobs(session, ids, 'plain')
  const isReady = (index: number): boolean =>
    views[index]?.job.state === 'queued' &&
    views[index].job.concurrencyKey === null &&
    views[index].job.partition === null
  return { ahead: await Promise.all(ids.map((id, index) => (isReady(index) ? positionOf(session, id, limit) : null))) }
}

async function positionOf(session: RedisSession, id: JobId, limit: number): Promise<number | null> {
  const name = localId(id)
  if (name === null) return null
  const head = await headOf(session, name.queue, limit)
  const place = head.findIndex(({ entry }) => entry.slice(PREFIX_CHARS) === name.local)
  return place === -1 ? limit : Math.min(place, limit)
}

/** Returns at least the first `limit` runnable jobs in claim order, merged from `fifo` and `ready`. */
async function headOf(session: RedisSession, queue: string, limit: number): Promise<readonly Waiting[]> {
  const keys = session.keys(queue)
  const [meta, fifo, ready] = [keys.key('meta'), keys.key('fifo'), keys.key('ready')]
  // Cancelled jobs leave placeholders in `fifo`.
  const gaps = optionalNumber(await session.servers.command('HGET', meta, [meta, 'removed'])) ?? 0
  const [plain, ranked] = await Promise.all([
    session.servers.command('LRANGE', fifo, [fifo, 0, limit + Math.min(gaps, GAPS_MAX)]),
    session.servers.command('ZRANGE', ready, [ready, 0, limit, 'WITHSCORES']),
  ])
  const waiting = listOf(plain)
    .map((reply): Waiting => ({ rank: 0, entry: textOf(reply) }))
    .filter(({ entry }) => entry.length > PREFIX_CHARS)
  const scored = listOf(ranked)
  for (let at = 0; at + 1 < scored.length; at += 2)
    waiting.push({ rank: numberOf(scored[at + 1]), entry: textOf(scored[at]) })
  return waiting.sort((a, b) => a.rank - b.rank || (a.entry < b.entry ? -1 : 1))
}
