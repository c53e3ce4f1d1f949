/**
 * Computes which topic partitions a worker owns, by rendezvous hashing over the live workers. The assignment is
 * refreshed after each heartbeat, and soon after a hint (a wake-up from the store), because a stopping worker
 * sends one.
 *
 * Ownership is only a preference (see `WorkStealing`). The order of jobs never depends on it.
 */
import type { Claim, StoredWorker, Topic } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { type Member, PartitionOwners } from '../../partitions/owners.ts'
import { type ChooseOwner, loadRendezvous } from '../../partitions/rendezvous.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'
import { listWorkers } from '../kernel/store-reads.ts'

export interface PartitionAssignmentOptions extends ActorServices {
  readonly queues: readonly string[]
  /** The queues that the application declares as topics. The store knows which other queues are topics. */
  readonly declaredTopics: readonly string[]
  /** For short-lived workers: claim from every partition, without taking ownership away from other workers. */
  readonly claimsAllPartitions: boolean
  readonly status: () => Member
  /** Called when new jobs may be claimable. */
  readonly onChange: (queue?: string | null) => void
}

type Partitions = NonNullable<Claim['partitions']>

/** The partitions of a worker's topics, by topic. */
export interface TopicPartitions {
  readonly all: Partitions
  /** The partitions that this worker owns. */
  readonly own: Partitions
  /** Topics that have other live workers. */
  readonly shared: readonly string[]
}

/** The minimum time between refreshes caused by hints, which are mostly about jobs. It grows with the worker count. */
const REFRESH_MS = 1_000
const REFRESH_MS_PER_WORKER = 50
/** How often a worker without topics checks whether one of its queues has become a topic. */
const DISCOVERY_MS = 60_000

export class PartitionAssignment {
  private readonly owners = new Map<string, PartitionOwners>()
  private rendezvous: ChooseOwner | null = null
  private topics: readonly string[]
  private partitions: TopicPartitions | undefined
  private refreshedAt = Number.NEGATIVE_INFINITY
  private workerCount = 0
  private timer: TimerHandle = null
  private inFlight: Promise<void> | null = null
  private hasReadTopics = false

  constructor(private readonly options: PartitionAssignmentOptions) {
    this.topics = options.declaredTopics
  }

  /** True if this worker takes part in the assignment, so that its partitions move to other workers when it stops. */
  get isMember(): boolean {
    return this.topics.length > 0 && !this.options.claimsAllPartitions
  }

  /**
   * Returns the heartbeat field with the topics whose partitions this worker can own. It lists none while the worker is
   * not claiming.
   */
  heartbeatFields(isClaiming: boolean): { readonly topics?: readonly string[] } {
    return this.isMember ? { topics: isClaiming ? this.topics : [] } : {}
  }

  /** Handles a hint, which means that a job is ready or that a worker has stopped. */
  onHint(queue: string | null): void {
    this.options.onChange(queue)
    if (this.timer !== null || !this.isMember) return
    const { clock, timers } = this.options
    const pauseMs = Math.max(REFRESH_MS, REFRESH_MS_PER_WORKER * this.workerCount)
    const refresh = (): void => {
      this.timer = null
      void this.refresh()
    }
    this.timer = timers.set(refresh, Math.max(0, this.refreshedAt + pauseMs - clock.monotonic()), true)
  }

  /** The partitions that the next claim can ask for. Undefined if the worker has no topics. */
  next(): TopicPartitions | undefined {
    return this.partitions
  }

  /** Rereads topics and workers. Never rejects: on an error, the old assignment stays. */
  refresh(): Promise<void> {
    const { clock, warn } = this.options
    const isDue = !this.hasReadTopics || this.topics.length > 0 || clock.monotonic() - this.refreshedAt >= DISCOVERY_MS
    if (!isDue) return Promise.resolve()
    this.inFlight ??= this.reassign()
      .catch((error: HoldfastError) => {
        if (error.code !== 'CLOSED') warn({ code: error.code }, "could not refresh the worker's topic partitions")
      })
      .finally(() => {
        this.inFlight = null
      })
    return this.inFlight
  }

  private async reassign(): Promise<void> {
    const { backend, clock, queues, claimsAllPartitions, onChange } = this.options
    this.refreshedAt = clock.monotonic()
    const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [] })
    const workerTopics = topics.filter(({ topic }) => queues.includes(topic))
    this.hasReadTopics = true
    this.topics = [...new Set([...this.options.declaredTopics, ...workerTopics.map(({ topic }) => topic)])]
    if (workerTopics.length === 0) return
    const all = Object.fromEntries(workerTopics.map((topic) => [topic.topic, partitionNumbers(topic)]))
    const workers = claimsAllPartitions ? [] : await this.listLiveWorkers()
    const { id } = this.options.status()
    const shared = Object.keys(all).filter((topic) => membersOf(topic, workers).some((member) => member.id !== id))
    const partitions = { all, own: claimsAllPartitions ? all : await this.ownedAmong(workerTopics, workers), shared }
    const isSame = JSON.stringify(partitions) === JSON.stringify(this.partitions)
    this.partitions = partitions
    if (!isSame) onChange()
  }

  /** If the worker list cannot be read, each worker assumes that it is alone, so that every partition is served. */
  private async listLiveWorkers(): Promise<readonly StoredWorker[]> {
    const { workers } = await listWorkers(this.options.backend, DEFAULTS.ownerSilentMs)
    this.workerCount = workers.length
    return workers
  }

  private async ownedAmong(topics: readonly Topic[], workers: readonly StoredWorker[]): Promise<Partitions> {
    this.rendezvous ??= await loadRendezvous()
    const rendezvous = this.rendezvous
    const self = this.options.status()
    return Object.fromEntries(
      topics.map((topic) => {
        const owners = this.owners.get(topic.topic) ?? new PartitionOwners(topic.topic, rendezvous)
        this.owners.set(topic.topic, owners)
        const members = [self, ...membersOf(topic.topic, workers).filter(({ id }) => id !== self.id)]
        const ownerIds = owners.among(members, countOf(topic))
        return [topic.topic, partitionNumbers(topic).filter((partition) => ownerIds[partition] === self.id)]
      }),
    )
  }
}

/** Returns the workers that can own partitions of the topic. */
export const membersOf = (topic: string, workers: readonly StoredWorker[]): readonly Member[] =>
  workers.filter(({ topics }) => topics?.includes(topic) === true)

/** Returns the partition count. While jobs from before a resize remain, this is the larger of the two counts. */
export const countOf = ({ partitions, partitionsBefore }: Topic): number => Math.max(partitions, partitionsBefore ?? 0)

const partitionNumbers = (topic: Topic): readonly number[] =>
  Array.from({ length: countOf(topic) }, (_, number) => number)

/**
 * Warns when `runUntilEmpty` returns while topic jobs wait for a job that another worker has claimed. Never rejects,
 * because the jobs of the caller have already run.
 */
export async function warnOfBlockedPartitions(
  names: readonly string[],
  { backend, warn }: Pick<ActorServices, 'backend' | 'warn'>,
): Promise<void> {
  if (names.length === 0) return
  const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: names }).catch(() => ({ topics: [] }))
  const blocked = topics.flatMap(({ topic, backlogs = [] }) =>
    backlogs.flatMap(({ head, depth }) => (head.state === 'running' && depth > 1 ? [{ topic, jobs: depth - 1 }] : [])),
  )
  if (blocked.length === 0) return
  const jobs = blocked.reduce((sum, partition) => sum + partition.jobs, 0)
  warn(
    { code: 'TOPIC_NOT_EMPTY', topics: [...new Set(blocked.map(({ topic }) => topic))], jobs },
    'runUntilEmpty left topic jobs that wait for jobs of another worker. If that worker has stopped, run it again after the lease has expired',
  )
}
