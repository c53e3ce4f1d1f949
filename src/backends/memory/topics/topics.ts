/** Registers, repartitions and describes topics in the memory store. */

import { isTerminal } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { StoreAccess } from '../jobs/control.ts'
import type { Queue } from '../jobs/queue.ts'
import { TopicPartitions } from './topic.ts'

/**
 * Applies the changes, then returns all topics. A queue with unfinished jobs cannot become a topic, because those jobs
 * have no partition. `backlogs` selects the topics whose partitions are listed too, and null selects all.
 */
export function describeTopics(
  store: StoreAccess,
  { changes, backlogs: detailedTopics }: Request<'topic.describe'>,
  now: number,
): Reply<'topic.describe'> {
  for (const { topic, partitions, kind } of changes) {
    const queue = store.queue(topic)
    if (kind === 'repartition') queue.topic?.repartition(partitions)
    else if (queue.topic === null && !hasUnfinished(store, topic)) queue.topic = new TopicPartitions(topic, partitions)
  }
  const sortedQueues = [...store.queues.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  const describe = ({ name, topic }: Queue) =>
    topic?.describe(now, detailedTopics === null || detailedTopics.includes(name)) ?? []
  return { topics: sortedQueues.flatMap(describe) }
}

const hasUnfinished = ({ jobs }: StoreAccess, queue: string): boolean =>
  [...jobs.values()].some(({ definition, state }) => definition.queue === queue && !isTerminal(state))
