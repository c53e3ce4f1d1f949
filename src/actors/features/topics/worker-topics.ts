/** Attaches topics to a worker. They take part in its claims only once one of its queues is known to be a topic. */
import type { WatchedPartition } from '../../../backends/backend.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'
import { PartitionAssignment, warnOfBlockedPartitions } from './partition-assignment.ts'
import { watchedPartitions } from './watched-partitions.ts'
import { WorkStealing } from './work-stealing.ts'

export function serveTopics(
  host: ServiceHost,
  declaredTopics: readonly string[],
  hasDemands: () => boolean,
): WorkerService {
  const { env, queues, fleet, dispatcher, notifier, status } = host
  const { backend, clock, timers, warn } = env
  let stealing: WorkStealing | null = null
  let isHandingOver = false
  const watchedByTopic = new Map<string, readonly WatchedPartition[]>()
  const assignment = new PartitionAssignment({
    ...{ backend, clock, timers, warn, queues, fleet, declaredTopics, status },
    claimsAllPartitions: host.isOneShot,
    onAssigned: (ownership) => {
      const worker = { peers: fleet.peers, needsResources: hasDemands() }
      const watched = watchedPartitions(ownership, worker)
      if (JSON.stringify(watched) === JSON.stringify(watchedByTopic.get(ownership.topic))) return
      watchedByTopic.set(ownership.topic, watched)
      notifier.configure((subscription) => subscription.watchPartitions?.([...watchedByTopic.values()].flat()))
    },
    onPartitions: (partitions) => {
      stealing ??= dispatcher.attach(new WorkStealing(clock, queues.length, partitions))
      stealing.partitions = partitions
    },
    onChange: () => dispatcher.wake(),
  })
  return {
    get hasPartitions(): boolean {
      return stealing !== null
    },
    untilEmpty: {
      begin: () => assignment.refresh(),
      end: () => warnOfBlockedPartitions(Object.keys(assignment.next()?.all ?? {}), env),
    },
    onStarted(): void {
      // Other workers refresh after their first heartbeat, which reuses the same connection.
      if (assignment.isMember) void assignment.refresh()
    },
    onLeaving(): void {
      isHandingOver = true
      // The heartbeat prompts other workers to reassign this worker's partitions.
      if (assignment.isMember) host.heartbeatNow()
    },
    heartbeatFields() {
      // An empty list of topics wakes the other workers, which must not repeat for the length of a pause.
      if (dispatcher.isPaused && !isHandingOver) return {}
      isHandingOver = false
      // A worker that is not claiming must not offer to own partitions, because they would stall.
      return assignment.heartbeatFields(host.isClaiming())
    },
    memberFields: () => assignment.memberFields(),
    onHeartbeat: () => assignment.onHeartbeat(),
    onHint(): void {
      if (assignment.isMember) assignment.refreshSoon()
    },
  }
}
