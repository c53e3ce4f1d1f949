/** The protocol message for topics. A topic is a partitioned queue whose jobs run in strict order per key. */
import type { JobId, JobState } from '../../core/job.ts'

export interface TopicChange {
  readonly topic: string
  readonly partitions: number
  /**
   * `register` applies only if the queue is not a topic yet and has no unfinished jobs. `repartition` applies only to a
   * topic that has no jobs left from an earlier partition count. Otherwise the change is ignored.
   */
  readonly kind: 'register' | 'repartition'
}

/** The head of a partition: the job that has already started, or else the first unfinished job in order. */
export interface PartitionHead {
  readonly id: JobId
  readonly state: JobState
  /** The time since the job was enqueued, on the store's clock. */
  readonly ageMs: number
  /** The worker that last claimed the job. This and `leaseEpoch` are null if the job was never claimed. */
  readonly workerId: string | null
  readonly leaseEpoch: number | null
}

/** A partition that holds unfinished jobs. */
export interface PartitionBacklog {
  readonly partition: number
  /** The partition belongs to the previous partition count. New partitions wait for it to drain. */
  readonly isOld: boolean
  /** The number of unfinished jobs, including the head. */
  readonly depth: number
  readonly head: PartitionHead
}

export interface Topic {
  readonly topic: string
  readonly partitions: number
  /** The previous partition count while its partitions still have jobs, otherwise null. */
  readonly partitionsBefore: number | null
  /** The non-empty partitions in order, old ones first. Set only for topics listed in the request's `backlogs`. */
  readonly backlogs?: readonly PartitionBacklog[]
}

export interface TopicProtocol {
  /**
   * Applies the changes in order, then describes all topics. The caller reads the effect of a change from the partition
   * counts. `backlogs` selects the topics whose partitions are listed, and null selects all.
   */
  'topic.describe': {
    request: { readonly changes: readonly TopicChange[]; readonly backlogs: readonly string[] | null }
    reply: { readonly topics: readonly Topic[] }
  }
}
