/** Registers, repartitions and describes topics in the memory store. */
import { isTerminal } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import { TopicPartitions } from './topic.ts'

/** The parts of the store that topics use. */
interface Content {
  readonly jobs: ReadonlyMap<string, JobRow>
  readonly queues: ReadonlyMap<string, Queue>
  queue(name: string): Queue
}

export function describeTopics(
  content: Content,
  { changes, lines }: Request<'topic.describe'>,
  now: number,
): Reply<'topic.describe'> {
  for (const { topic, partitions, kind } of changes) {
    const queue = content.queue(topic)
    if (kind === 'repartition') queue.topic?.repartition(partitions)
    else if (queue.topic === null && !hasUnfinished(content, topic))
      queue.topic = new TopicPartitions(topic, partitions)
  }
  const all = [...content.queues.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  const describe = ({ name, topic }: Queue) => topic?.describe(now, lines === null || lines.includes(name)) ?? []
  return { topics: all.flatMap(describe) }
}

const hasUnfinished = ({ jobs }: Content, queue: string): boolean =>
  [...jobs.values()].some(({ definition, state }) => definition.queue === queue && !isTerminal(state))
