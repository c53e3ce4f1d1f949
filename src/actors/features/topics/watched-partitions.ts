/** Chooses the partitions of a topic whose new jobs should wake a worker. */
import type { WatchedPartition } from '../../../backends/backend.ts'
import type { TopicOwnership } from './partition-assignment.ts'

/**
 * A worker watches its own partitions. It also stands by for the worker with the next id, which may be frozen or dead.
 * If an idle owner might leave a job, for lack of a handler or a resource, the worker stands by for every partition.
 * `peers` are the workers with the same handlers.
 */
export function watchedPartitions(
  { topic, ownerIds, ownId, otherIds }: TopicOwnership,
  worker: { readonly peers: readonly { readonly id: string }[]; readonly needsResources: boolean },
): readonly WatchedPartition[] {
  const peerIds = new Set(worker.peers.map(({ id }) => id))
  const areInterchangeable = !worker.needsResources && otherIds.every((id) => peerIds.has(id))
  const sortedIds = otherIds.toSorted()
  const nextId = sortedIds.find((id) => id > ownId) ?? sortedIds[0]
  return ownerIds.flatMap((ownerId, partition): WatchedPartition[] => {
    if (!areInterchangeable || ownerId === nextId) return [{ topic, partition, isOwner: false }]
    return ownerId === ownId ? [{ topic, partition, isOwner: true }] : []
  })
}
