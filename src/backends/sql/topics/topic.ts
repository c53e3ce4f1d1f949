/**
 * Registers, repartitions and describes topics, and provides the topic queries that maintenance and statistics use.
 * Each partition has a queue of jobs. Its first job is the head (see `partition-queue.ts`).
 */
import { isTerminal } from '../../../core/job.ts'
import type { PartitionBacklog, Reply, Request, Topic, TopicChange } from '../../protocol/index.ts'
import { readState } from '../jobs/row.ts'
import type { EnqueueRateRow } from '../limits/policy-row.ts'
import { atomically, change, defer, type Plan, read } from '../plan.ts'
import { type HeadRow, readHeads } from './heads.ts'
import {
  isLate,
  isOld,
  nextFirstPartitionQueue,
  partitionOfQueue,
  type TopicLayout,
  toTopicLayout,
} from './partition-queue.ts'

export function* describeTopics({ changes, backlogs }: Request<'topic.describe'>): Plan<Reply<'topic.describe'>> {
  const known = yield* listTopics()
  // Every process registers its topics when it starts, which must not lock a topic that exists.
  const needed = changes.filter(({ kind, topic }) => kind !== 'register' || !known.some(({ queue }) => queue === topic))
  for (const topicChange of needed)
    yield* atomically(() => (topicChange.kind === 'register' ? register(topicChange) : repartition(topicChange)))
  const topics: Topic[] = []
  for (const topic of needed.length === 0 ? known : yield* listTopics())
    topics.push(yield* describe(topic, backlogs === null || backlogs.includes(topic.queue)))
  return { topics }
}

export function* listTopics(): Plan<readonly TopicLayout[]> {
  return (yield* read<EnqueueRateRow>('enqueue_limiter_list', [{}])).flatMap(
    (limiterRow) => toTopicLayout(limiterRow) ?? [],
  )
}

function* lockTopic(queue: string): Plan<TopicLayout | null> {
  return toTopicLayout((yield* read<EnqueueRateRow>('enqueue_limiter_lock', [{ queue }]))[0])
}

/** Makes the queue a topic, unless it already is one or has unfinished jobs. */
function* register({ topic: queue, partitions }: TopicChange): Plan<void> {
  if ((yield* lockTopic(queue)) !== null) return
  const counts = yield* read<{ state: string; jobs: number }>('stats_count', [
    { queues_json: JSON.stringify([queue]), limit: 1, without_finished: 1 },
  ])
  if (counts.some(({ state, jobs }) => jobs > 0 && state !== 'replayed' && !isTerminal(readState(state, queue)))) return
  yield* defer(change('topic_add', [{ queue, partitions }]))
  // Closes the queue to jobs that are not addressed to a topic.
  yield* defer(change('topic_close', [{ queue }]))
}

/** Changes the partition count, unless jobs from before the previous repartition remain. */
function* repartition({ topic: queue, partitions }: TopicChange): Plan<void> {
  const topic = yield* lockTopic(queue)
  if (topic === null || topic.partitions === partitions) return
  if ((yield* nonEmptyPartitionQueues(queue)).some(({ partition_queue }) => isOld(topic, partition_queue))) return
  const newLayout = { partitions_before: topic.partitions, first_partition_queue: nextFirstPartitionQueue(topic) }
  yield* defer(change('topic_set', [{ queue, partitions, ...newLayout }]))
}

interface PartitionQueueRow {
  readonly partition_queue: number
  readonly depth: number
}

const countPartitionQueues = (queue: string): Plan<readonly PartitionQueueRow[]> =>
  read<PartitionQueueRow>('partition_queue_count', [{ queue }])
/** Returns the partition queues that contain at least one job. */
const nonEmptyPartitionQueues = (queue: string) =>
  read<Pick<PartitionQueueRow, 'partition_queue'>>('partition_queue_list', [{ queue }])

function* describe(topic: TopicLayout, withBacklogs: boolean): Plan<Topic> {
  const { queue, partitions, before } = topic
  const counts = withBacklogs ? yield* countPartitionQueues(queue) : []
  const occupied = withBacklogs || before === null ? counts : yield* nonEmptyPartitionQueues(queue)
  const isDraining = occupied.some(({ partition_queue }) => isOld(topic, partition_queue))
  const summary = { topic: queue, partitions, partitionsBefore: isDraining ? before : null }
  if (!withBacklogs) return summary
  const depths = new Map(counts.map(({ partition_queue, depth }) => [partition_queue, depth]))
  const heads = yield* readHeads(queue, [...depths.keys()])
  const backlogs = heads.map((head) =>
    toPartitionBacklog(head, {
      isOld: isOld(topic, head.partition_queue),
      depth: depths.get(head.partition_queue) ?? 1,
    }),
  )
  return { ...summary, backlogs }
}

function toPartitionBacklog(head: HeadRow, backlog: Pick<PartitionBacklog, 'isOld' | 'depth'>): PartitionBacklog {
  const { id, lease_epoch, worker_id: workerId, now, created_at } = head
  return {
    ...backlog,
    partition: partitionOfQueue(head.partition_queue),
    head: {
      id,
      state: readState(head.state, id),
      ageMs: now - created_at,
      workerId,
      leaseEpoch: lease_epoch === 0 ? null : lease_epoch,
    },
  }
}

/** Returns the head of each non-empty partition of a topic. */
export function* allHeads(queue: string): Plan<readonly HeadRow[]> {
  const partitionQueues = (yield* nonEmptyPartitionQueues(queue)).map(({ partition_queue }) => partition_queue)
  return yield* readHeads(queue, partitionQueues)
}

/** Returns the partition heads of a topic that are ready to run. */
export function* readyHeads(queue: string): Plan<readonly HeadRow[]> {
  return (yield* allHeads(queue)).filter(({ state }) => state === 'queued')
}

/**
 * Moves jobs that a long transaction committed into retired partition queues to the current ones. This cannot happen on
 * SQLite, which has a single writer.
 */
export function* moveLate(topic: TopicLayout): Plan<void> {
  const late = (yield* nonEmptyPartitionQueues(topic.queue)).filter(({ partition_queue }) =>
    isLate(topic, partition_queue),
  )
  const moves = late.map(({ partition_queue }) => ({ queue: topic.queue, partition_queue }))
  yield* change('partition_queue_move', moves)
}
