/**
 * Finds pending dependency work: unsent notifications, children whose poll is due, and parents that retention would
 * remove.
 */

import type { JobId } from '../../../core/job.ts'
import { ParentOutcome } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'
import { readFinishedParents } from './dependency-queues.ts'

export interface DependencyContext {
  readonly session: RedisSession
  readonly registry: QueueRegistry
}

const PROBED_KEYS = [Key.pending_notifications, Key.pinned_parents, Key.parent_polls] as const
const QUEUES_PER_PROBE = 200

/** Returns the queues that have due work. In a Cluster each queue has its own slot, so each needs its own call. */
async function dueQueues(session: RedisSession, queues: readonly string[]): Promise<readonly string[]> {
  const probeSize = session.servers.facts().isCluster ? 1 : QUEUES_PER_PROBE
  const available = queues.filter((queue) => !session.isDown(queue))
  const parts = chunksOf(available, probeSize).map(async (part) => {
    const keys = part.flatMap((queue) => PROBED_KEYS.map((role) => session.keys(queue).key(role)))
    const found = listOf(await session.servers.run(session.scripts.dependency_probe, keys, []))
    return part.filter((_queue, index) => numberOf(found[index]) === 1)
  })
  return (await Promise.all(parts)).flat()
}

/** Returns whether any queue in the registry's last listing has dependency work that is due. */
export const isAnyDependencyDue = async (
  session: RedisSession,
  { dependencyQueues }: QueueRegistry,
): Promise<boolean> => dependencyQueues.length > 0 && (await dueQueues(session, dependencyQueues)).length > 0

/** Records the caller's progress, then collects due work queue by queue, up to `limit` entries of each kind. */
export async function dependenciesDue(
  { session, registry }: DependencyContext,
  { notified, forget, finishedChildren, limit }: Request<'dependency.due'>,
): Promise<Reply<'dependency.due'>> {
  // A parent is often in both `forget` and `notified`. Removing its children first leaves fewer to mark as notified.
  await unregisterChildren(session, forget, finishedChildren)
  await markNotified(session, notified)
  if (limit === 0) return { pendingParents: [], polls: [], expiring: [] }
  await registry.list()
  const pendingParents: Reply<'dependency.due'>['pendingParents'][number][] = []
  const polls: Reply<'dependency.due'>['polls'][number][] = []
  const expiring: Reply<'dependency.due'>['expiring'][number][] = []
  const queues = [...(await dueQueues(session, registry.dependencyQueues))]
  for (const [index, queue] of queues.entries()) {
    // A queue is visited again if it has more due polls. That visit must not return the other kinds a second time.
    const isRevisit = queues.indexOf(queue) < index
    const left = [pendingParents, polls, expiring].map((due) => (isRevisit && due !== polls ? 0 : limit - due.length))
    if (left.every((count) => count <= 0)) break
    const [finished, duePolls, dueExpiring, now, hasMore] = listOf(await session.run('dependency_due', queue, left))
    if (numberOf(hasMore) === 1) queues.push(queue)
    const nameOf = (idInQueue: RedisReply | undefined): JobId => `${queue}/${textOf(idInQueue)}`
    pendingParents.push(...readFinishedParents(queue, finished))
    for (const entry of listOf(duePolls)) {
      const [child, ...parents] = listOf(entry)
      // The child's parent list was deleted manually, so release the child.
      if (parents.length === 0)
        await session.run('dependency_notify', queue, [0, textOf(child), '', ParentOutcome.COMPLETED, '', '', '', ''])
      else polls.push({ child: nameOf(child), parents: parents.map(textOf) })
    }
    for (const entry of listOf(dueExpiring)) {
      const [parent, finishedAt, ...children] = listOf(entry)
      const finishedAgoMs = numberOf(now) - numberOf(finishedAt)
      expiring.push({ parent: nameOf(parent), finishedAgoMs, children: children.map(textOf) })
    }
  }
  return { pendingParents, polls, expiring }
}

async function markNotified(session: RedisSession, notified: Request<'dependency.due'>['notified']): Promise<void> {
  const pairs = notified.flatMap(({ parent, children }) => children.map((child) => ({ parent, child })))
  const calls = groupByQueue(pairs, ({ parent }) => parent).flatMap(({ queue, items }) =>
    chunksOf(items, BATCH.claimJobs).map((chunk) => {
      const args = chunk.flatMap(({ item, idInQueue }) => [idInQueue, item.child])
      return session.run('dependency_notified', queue, args)
    }),
  )
  await Promise.all(calls)
}

/** Must match `DEPENDENCIES_MAX` in `dependency_forget.lua`. A call that removes this many may have left more. */
const FORGET_MAX = 1000

/** Lets retention remove these parents. A parent with more children than its count has a new child, and is skipped. */
export async function unregisterChildren(
  session: RedisSession,
  parents: readonly JobId[],
  counts: readonly number[] = [],
): Promise<void> {
  const entries = parents.map((id, index) => ({ id, finishedCount: counts[index] ?? Number.MAX_SAFE_INTEGER }))
  for (const { queue, items } of groupByQueue(entries, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.leases)) {
      const args = chunk.flatMap(({ idInQueue, item }) => [idInQueue, item.finishedCount])
      while (numberOf(await session.run('dependency_forget', queue, args)) >= FORGET_MAX);
    }
  }
}
