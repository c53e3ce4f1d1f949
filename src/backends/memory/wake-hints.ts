/** Runs a message on the memory store, and decides which queues' workers to wake for it. */
import type { HintListener } from '../backend.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'
import { freedQueues, queuesToHandOver, queuesWithRemovedJobs } from '../shared/freed-queues.ts'
import type { MemoryStore } from './store.ts'

/** The messages that may make jobs ready. */
const MAKES_JOBS_READY: ReadonlySet<MessageType> = new Set<MessageType>([
  'job.enqueue',
  'job.edit',
  'job.promote',
  'job.signal',
  'queue.policy',
  'key.change',
  'schedule.change',
  'dependency.notify',
])

export function runAndWake<T extends MessageType>(
  store: MemoryStore,
  type: T,
  request: Request<T>,
  hint: HintListener,
): Reply<T> {
  const releasedBefore = store.releasedCount
  const reply = (store.handlers[type] as (request: Request<T>) => Reply<T>)(request)
  if (MAKES_JOBS_READY.has(type) || store.releasedCount !== releasedBefore) hint(null)
  else if (type !== 'job.ackAndClaim' || store.hasHadPolicies) {
    // After an ack, the same worker usually claims the topic's next job in the same call, so no hint is needed.
    const wakesTopics = type !== 'job.ackAndClaim'
    for (const queue of freedQueues(type, request, reply))
      if (type === 'lease.reap' || store.isLimited(queue) || (wakesTopics && store.isTopic(queue))) hint(queue)
  }
  if (type === 'job.ackAndClaim')
    for (const queue of queuesToHandOver(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>))
      hint(queue)
  for (const queue of queuesWithRemovedJobs(type, request, reply)) if (store.isTopic(queue)) hint(queue)
  return reply
}
