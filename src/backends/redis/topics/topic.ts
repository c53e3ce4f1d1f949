/** Registers, repartitions and describes topics in Redis. */
import { PartitionAge } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import type { PartitionBacklog, Reply, Request, Topic, TopicChange } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { readJobs } from '../jobs/read.ts'
import { QueueKeys } from '../key.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, numberOf, optionalNumber, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

export interface TopicContext {
  readonly session: RedisSession
  readonly registry: QueueRegistry
}

export async function describeTopics(
  context: TopicContext,
  { changes, backlogs }: Request<'topic.describe'>,
): Promise<Reply<'topic.describe'>> {
  for (const change of changes) await (change.kind === 'register' ? register : repartition)(context, change)
  const names = await context.registry.topics()
  const topics = await Promise.all(
    names.map((name) => describeTopic(context.session, name, backlogs === null || backlogs.includes(name))),
  )
  return { topics: topics.flatMap((topic) => topic ?? []) }
}

/** The keys that can remain in a queue without unfinished jobs. Registering a topic moves them to the topic's keys. */
const MOVED_KEY_ROLES = [
  ...[Key.meta, Key.definitions, Key.runs, Key.failures, Key.retry_settings],
  ...[Key.history, Key.outputs, Key.progress, Key.logs, Key.idempotency_owners],
  ...[Key.idempotency_keys, Key.concurrency_keys, Key.completed, Key.cancelled, Key.dlq],
  ...[Key.job_expiry, Key.output_expiry, Key.steps, Key.step_index, Key.parents],
  ...[Key.children, Key.pending_notifications, Key.pinned_parents, Key.feed, Key.key_order],
  ...[Key.key_state, Key.key_expiry, Key.key_settings, Key.dedupe, Key.throttles],
]

/** A crash between the two writes leaves the topic out of the topic list until it is registered again. */
async function register({ session, registry }: TopicContext, { topic, partitions }: TopicChange): Promise<void> {
  const { namespace, scripts, servers } = session
  if (!(await session.detectTopic(topic))) {
    // A move closes only registered queues, and a closed namespace rejects the registration.
    await registry.register(topic)
    const [plainKeys, topicKeys] = [new QueueKeys(namespace, topic), new QueueKeys(namespace, topic, true)]
    const queueKeys = [Key.meta, Key.fifo, Key.ready, Key.scheduled, Key.retrying, Key.leases, Key.parked].map((role) =>
      plainKeys.key(role),
    )
    const keyPairs = MOVED_KEY_ROLES.flatMap((role) => [plainKeys.key(role), topicKeys.key(role)])
    await servers.run(scripts.topic_register, [...queueKeys, topicKeys.key(Key.meta), ...keyPairs], [partitions])
    // The script leaves a queue unchanged if it has unfinished jobs.
    if (!(await session.detectTopic(topic))) return
  }
  await registry.registerTopic(topic)
}

async function repartition({ session }: TopicContext, { topic, partitions }: TopicChange): Promise<void> {
  if (await session.detectTopic(topic)) await session.run('topic_change', topic, [partitions])
}

/** Returns null if the topic's keys were deleted manually. */
async function describeTopic(session: RedisSession, topic: string, withBacklogs: boolean): Promise<Topic | null> {
  const reply = listOf(await session.run('topic_describe', topic, [withBacklogs ? 1 : 0]))
  if (reply.length === 0) return null
  const counts = { partitions: numberOf(reply[0]), partitionsBefore: optionalNumber(reply[1]) }
  return withBacklogs ? { topic, ...counts, backlogs: await readBacklogs(session, topic, reply) } : { topic, ...counts }
}

/** Adds the state of each partition's first job to the reply of `topic_describe`. */
async function readBacklogs(
  session: RedisSession,
  topic: string,
  [, , nowText, rows]: readonly RedisReply[],
): Promise<readonly PartitionBacklog[]> {
  const now = numberOf(nowText)
  const backlogs = listOf(rows).map((row) => {
    const [age, partition, depth, firstJob] = listOf(row)
    const isOld = textOf(age) === PartitionAge.OLD
    return { isOld, partition: numberOf(partition), depth: numberOf(depth), id: `${topic}/${textOf(firstJob)}` }
  })
  const headIds = backlogs.map(({ id }) => id)
  const heads = await readJobs(session, headIds, 'plain')
  return backlogs.flatMap(({ id, ...backlog }, index) => {
    const job = heads[index]?.job
    // The head finished between the two reads.
    if (job === undefined || job.finishedAt !== null) return []
    const { state, workerId, leaseEpoch, createdAt } = job
    return { ...backlog, head: { id, state, ageMs: now - createdAt, workerId: workerId || null, leaseEpoch } }
  })
}
