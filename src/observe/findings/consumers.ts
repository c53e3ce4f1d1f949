/** Reports the consumer groups that the streams screen highlights. The texts contain no events or errors. */
import type { GroupInfo } from '../../definitions/stream.ts'
import { formatDuration, pluralize } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'
import { GRACE_MS, hasNoConsumer } from './rules.ts'

interface Group extends GroupInfo {
  /** When the next event of the most urgent partition was published, or null if that was not read. */
  readonly nextAt: number | null
}

type Stream = { readonly stream: string; readonly groups: readonly Group[] }

/** `readAt` is when the streams were read. A later time would make a group lag that has since caught up. */
export const consumerFindings = (streams: readonly Stream[], readAt: number): readonly Finding[] =>
  streams.flatMap(({ stream, groups }) => groups.flatMap((group) => groupFindings(stream, group, readAt)))

function groupFindings(stream: string, info: Group, readAt: number): readonly Finding[] {
  const { group, lag, partitions, nextAt } = info
  const lagMs = Math.max(0, readAt - (nextAt ?? readAt))
  const backlog = `${pluralize(lag, 'event')} behind${nextAt === null ? '' : `, next event ${formatDuration(lagMs)} old`}`
  const report = (kind: Finding['kind'], level: Finding['level'], problem: string): readonly Finding[] => [
    { ...finding(kind, level, `${problem}; ${backlog}`, stream), subject: `${group} of ${stream}` },
  ]
  const stopped = partitions.filter(({ isStopped }) => isStopped).length
  if (stopped > 0)
    return report(
      'consumer_stopped',
      'bad',
      `${pluralize(stopped, 'partition')} stopped at an event that keeps failing`,
    )
  if (lagMs < GRACE_MS) return []
  // A group that is read manually has no consumer either, so this is only a warning.
  return hasNoConsumer(info)
    ? report('no_consumer', 'warn', 'no live consumer')
    : report('consumer_lagging', 'warn', 'the consumers are lagging')
}
