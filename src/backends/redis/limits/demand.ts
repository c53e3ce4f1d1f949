/** Answers `queue.demand`. */
import { Key } from '../../../lua/key-map/keys.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { DependencyContext } from '../dependencies/due-dependencies.ts'
import { numberOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { readUsage } from './policy.ts'

export async function readDemand(
  { session, registry }: DependencyContext,
  { queues, rateLimited }: Request<'queue.demand'>,
): Promise<Reply<'queue.demand'>> {
  await registry.list()
  const [rates, keyedQueues, notifying, relaying] = await Promise.all([
    Promise.all(rateLimited.map((queue) => readUsage(session, queue))),
    withMembers(session, queues, Key.key_settings),
    withMembers(session, registry.dependencyQueues, Key.pending_notifications),
    withMembers(session, registry.effectQueues, Key.outbox),
  ])
  return { rates, keyedQueues, handoffs: [...notifying, ...relaying] }
}

/** Returns the queues in which this sorted set is not empty. */
async function withMembers(
  session: RedisSession,
  queues: readonly string[],
  set: (typeof Key)['key_settings' | 'pending_notifications' | 'outbox'],
): Promise<readonly string[]> {
  const keys = queues.map((queue) => session.keys(queue).key(set))
  const sizes = await Promise.all(keys.map((key) => session.servers.command('ZCARD', key, [key])))
  return queues.filter((_, index) => numberOf(sizes[index]) > 0)
}
