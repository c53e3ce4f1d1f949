/** The message about topics: queues whose jobs run in strict order by key, in partitions. */
import type { JobId, JobState } from '../../core/job.ts'

export interface TopicChange {
  readonly topic: string
  readonly partitions: number
  /**
   * `register`: only if the queue is no topic and holds no unfinished job; else nothing changes. `repartition`: only if it is a topic in which
   * nothing is left of an earlier number; else nothing changes.
   */
  readonly kind: 'register' | 'repartition'
}

/** The oldest unfinished job of a partition: the one that was started, else the first by place. */
export interface PartitionHead {
  readonly id: JobId
  readonly state: JobState
  /** Since it was enqueued, on the store's clock. */
  readonly ageMs: number
  /** Who was granted it last, and with which epoch; null: nobody yet. */
  readonly workerId: string | null
  readonly leaseEpoch: number | null
}

/** A partition that holds unfinished jobs. */
export interface PartitionLine {
  readonly partition: number
  /** It is one of the number before: new partitions wait for it. */
  readonly isOld: boolean
  /** Unfinished jobs, the head too. */
  readonly depth: number
  readonly head: PartitionHead
}

export interface Topic {
  readonly topic: string
  readonly partitions: number
  /** The number before, as long as jobs of its partitions are left; null: none are. */
  readonly partitionsBefore: number | null
  /** Only of topics in `lines` of the request, by partition, the old ones first. */
  readonly lines?: readonly PartitionLine[]
}

export interface TopicProtocol {
  /** Makes changes in their order, then tells of all topics. What came of a change is seen from their numbers. `lines` null: of all topics. */
  'topic.describe': {
    request: { readonly changes: readonly TopicChange[]; readonly lines: readonly string[] | null }
    reply: { readonly topics: readonly Topic[] }
  }
}
