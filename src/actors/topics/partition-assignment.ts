/**
 * Which partitions of its topics a worker asks for: those that it wins among the live workers, looked at after each of its beats, and soon
 * after a hint, which may be that of a worker that leaves. Order never depends on it.
 * Ownership is only a preference: see `WorkStealing`.
 */
import type { Claim, SeenWorker, Topic } from '../../backends/protocol/index.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { Warn } from '../../core/telemetry.ts'
import { type Member, PartitionOwners } from '../../partitions/owners.ts'
import { type Choose, loadRendezvous } from '../../partitions/rendezvous.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

export interface TopicSharesOptions {
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
  readonly warn: Warn
  readonly queues: readonly string[]
  /** Those of the queues that the application calls topics; which others are, the store is asked once. */
  readonly declared: readonly string[]
  /** It asks for every partition, and wins none from others: it is there for a moment only. */
  readonly takesAll: boolean
  readonly look: () => Member
  /** Told when there may be something else to claim. */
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

/** Most hints are of jobs: however many come, the list of workers is read once in this time, and the more there are the rarer. */
const LOOK_MS = 1_000
const LOOK_MS_A_WORKER = 50

export class PartitionAssignment {
  private readonly options: TopicSharesOptions
  private readonly winners = new Map<string, PartitionOwners>()
  private choose: Choose | null = null
  private topics: readonly string[]
  private partitions: TopicPartitions | undefined
  private lookedAt = Number.NEGATIVE_INFINITY
  private workers = 0
  private timer: TimerHandle = null
  private underWay: Promise<void> | null = null
  private isKnown = false

  constructor(options: TopicSharesOptions) {
    this.options = options
    this.topics = options.declared
  }

  /** Whether others may win partitions when this worker leaves. */
  get isMember(): boolean {
    return this.topics.length > 0 && !this.options.takesAll
  }

  /** What it says of itself: the topics whose partitions it may win, which are none while it claims nothing. */
  offered(isClaiming: boolean): { readonly topics?: readonly string[] } {
    return this.isMember ? { topics: isClaiming ? this.topics : [] } : {}
  }

  /** There is something to claim, or somebody has left. */
  hinted(queue: string | null): void {
    this.options.onChange(queue)
    if (this.timer !== null || !this.isMember) return
    const { clock, timers } = this.options
    const pauseMs = Math.max(LOOK_MS, LOOK_MS_A_WORKER * this.workers)
    const look = (): void => {
      this.timer = null
      void this.refresh()
    }
    this.timer = timers.set(look, Math.max(0, this.lookedAt + pauseMs - clock.monotonic()), true)
  }

  /** The partitions that the next claim can ask for. Undefined if the worker has no topics. */
  next(): TopicPartitions | undefined {
    return this.partitions
  }

  /** Looks at topics and workers, unless it has none. Never rejects: what was known stays. */
  refresh(): Promise<void> {
    const { backend, warn } = this.options
    if (!backend.backend.capabilities.partitions || (this.isKnown && this.topics.length === 0)) return Promise.resolve()
    this.underWay ??= this.look()
      .catch((error: HoldfastError) => {
        if (error.code !== 'CLOSED') warn({ code: error.code }, 'this worker could not look at its topics')
      })
      .finally(() => {
        this.underWay = null
      })
    return this.underWay
  }

  private async look(): Promise<void> {
    const { backend, clock, queues, takesAll, onChange } = this.options
    this.lookedAt = clock.monotonic()
    const { topics } = await backend.ask('topic.describe', { changes: [], lines: [] })
    const own = topics.filter(({ topic }) => queues.includes(topic))
    this.isKnown = true
    this.topics = [...new Set([...this.options.declared, ...own.map(({ topic }) => topic)])]
    if (own.length === 0) return
    const all = Object.fromEntries(own.map((topic) => [topic.topic, numbersOf(topic)]))
    const workers = takesAll ? [] : await this.others()
    const { id } = this.options.look()
    const shared = Object.keys(all).filter((topic) => membersOf(topic, workers).some((member) => member.id !== id))
    const partitions = { all, own: takesAll ? all : await this.winAmong(own, workers), shared }
    const isSame = JSON.stringify(partitions) === JSON.stringify(this.partitions)
    this.partitions = partitions
    if (!isSame) onChange()
  }

  /** Where the list cannot be read each counts itself alone, so that all runs. */
  private async others(): Promise<readonly SeenWorker[]> {
    const request = { forgetAfterMs: DEFAULTS.ownerSilentMs, limit: DEFAULTS.workerListMax }
    try {
      const { workers } = await this.options.backend.ask('worker.list', request)
      this.workers = workers.length
      return workers
    } catch (error) {
      if ((error as HoldfastError).retryable) throw error
      return []
    }
  }

  private async winAmong(topics: readonly Topic[], workers: readonly SeenWorker[]): Promise<Partitions> {
    this.choose ??= await loadRendezvous()
    const choose = this.choose
    const self = this.options.look()
    return Object.fromEntries(
      topics.map((topic) => {
        const winners = this.winners.get(topic.topic) ?? new PartitionOwners(topic.topic, choose)
        this.winners.set(topic.topic, winners)
        const members = [self, ...membersOf(topic.topic, workers).filter(({ id }) => id !== self.id)]
        const ids = winners.among(members, countOf(topic))
        return [topic.topic, numbersOf(topic).filter((partition) => ids[partition] === self.id)]
      }),
    )
  }
}

/** The workers that run partitions of the topic. */
export const membersOf = (topic: string, workers: readonly SeenWorker[]): readonly Member[] =>
  workers.filter(({ topics }) => topics?.includes(topic) === true)

/** While jobs of another number of partitions are left, all that either has. */
export const countOf = ({ partitions, partitionsBefore }: Topic): number => Math.max(partitions, partitionsBefore ?? 0)

const numbersOf = (topic: Topic): readonly number[] => Array.from({ length: countOf(topic) }, (_, number) => number)
