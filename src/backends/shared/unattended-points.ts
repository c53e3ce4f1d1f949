/**
 * The series points of outcomes that no handler produced, such as a dead letter after a crash or a deadline.
 *
 * Findings take a point of a queue as proof that its handlers run. Jobs that expire
 * in a stalled queue would hide the stall. These points therefore have no queue, and store both names in `type`.
 */
import { SERIES_OUTCOMES, type SeriesOutcome } from '../../core/series.ts'
import type { QueueType, SeriesBucket, SeriesPoint } from '../protocol/index.ts'

/** No queue name or job type contains a control character. */
const SEPARATOR = '\t'

/** Returns the point that counts one outcome. `type` is empty if it is unknown. */
export const unattendedPoint = ({ queue, type }: QueueType, outcome: SeriesOutcome): SeriesPoint => ({
  queue: '',
  type: `${queue}${SEPARATOR}${type}`,
  numbers: SERIES_OUTCOMES.map((each) => (each === outcome ? 1 : 0)),
})

/** Returns any point under the queue and type of its jobs. */
export function attributed(point: SeriesPoint): SeriesPoint {
  if (point.queue !== '') return point
  const [queue = '', type = ''] = point.type.split(SEPARATOR)
  return { queue, type, numbers: point.numbers }
}

/** Returns the buckets as charts count them. A bucket can then have two points with the same queue and type. */
export const withUnattended = (buckets: readonly SeriesBucket[]): readonly SeriesBucket[] =>
  buckets.map(({ at, points }) => ({ at, points: points.map(attributed) }))
