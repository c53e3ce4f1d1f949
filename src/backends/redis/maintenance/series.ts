/**
 * Stores time series of finished attempts under the namespace's hash tag. Each time bucket is a hash with an expiry.
 * The queue and type names are stored once, separately, and give the fields to read from a bucket.
 */
import { type Reply, type Request, SERIES_BUCKETS, type SeriesBucket, type SeriesPoint } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { seriesKey, seriesNamesKey } from '../key.ts'
import { listOf, optionalText, textOf } from '../reply.ts'
import { chunksOf, type RedisSession, serverTimeMs } from '../session.ts'

/** `knownNowMs` is the server's time, if the caller has just read it. */
export async function addSeries(
  session: RedisSession,
  points: readonly SeriesPoint[],
  knownNowMs?: number,
): Promise<void> {
  const { servers, scripts, namespace } = session
  const nowMs = knownNowMs ?? (await serverTimeMs(session))
  const args = points.flatMap(({ queue, type, numbers }) => [queue, type, numbers.join(' ')])
  const buckets = SERIES_BUCKETS.map(({ everyMs }) => seriesKey(namespace, everyMs, nowMs - (nowMs % everyMs)))
  // The extra `everyMs` retains the bucket for the full period after its interval has ended.
  const ttls = SERIES_BUCKETS.map(({ everyMs, retentionMs }) => retentionMs + everyMs)
  await servers.run(scripts.series_add, [seriesNamesKey(namespace), ...buckets], [ttls.join(' '), ...args])
}

/** The number of hashes that one call reads. Each has up to 1,000 fields. */
const BUCKETS_PER_CALL = 20
/** Redis runs the calls in flight back to back, so together they read about this many fields. */
const FIELDS_IN_FLIGHT = 4_000

export async function readSeries(
  session: RedisSession,
  { everyMs, since }: Request<'store.series'>,
): Promise<Reply<'store.series'>> {
  const { servers, scripts, namespace } = session
  const nowMs = await serverTimeMs(session)
  const retentionMs = SERIES_BUCKETS.find((kind) => kind.everyMs === everyMs)?.retentionMs ?? 0
  const firstBucketAt = Math.ceil(Math.max(since, nowMs - retentionMs) / everyMs) * everyMs
  const bucketTimes = Array.from(
    { length: Math.max(0, Math.floor((nowMs - firstBucketAt) / everyMs) + 1) },
    (_, index) => firstBucketAt + index * everyMs,
  )
  // The first call tells how many fields a bucket can have.
  let bucketsInFlight = BUCKETS_PER_CALL
  const readChunk = async (chunk: readonly number[]): Promise<readonly SeriesBucket[]> => {
    const keys = [seriesNamesKey(namespace), ...chunk.map((at) => seriesKey(namespace, everyMs, at))]
    const [names, ...sums] = listOf(await servers.run(scripts.series_read, keys, [firstBucketAt]))
    const queuesAndTypes = listOf(names).map((name) => textOf(name).split('\n'))
    bucketsInFlight = Math.ceil(FIELDS_IN_FLIGHT / Math.max(1, queuesAndTypes.length))
    return chunk.map((at, index): SeriesBucket => ({ at, points: decodePoints(queuesAndTypes, sums[index]) }))
  }
  const buckets: SeriesBucket[] = []
  while (bucketTimes.length > 0) {
    const times = bucketTimes.splice(0, bucketsInFlight)
    buckets.push(...(await Promise.all(chunksOf(times, BUCKETS_PER_CALL).map(readChunk))).flat())
  }
  return { buckets: buckets.filter(({ points }) => points.length > 0), nowMs }
}

function decodePoints(names: readonly (readonly string[])[], sums: RedisReply | undefined): readonly SeriesPoint[] {
  if (sums === null || sums === undefined) return []
  return listOf(sums).flatMap((sum, index) => {
    const numbers = optionalText(sum)
    const [queue = '', type = ''] = names[index] ?? []
    return numbers === null ? [] : { queue, type, numbers: numbers.split(' ').map(Number) }
  })
}
