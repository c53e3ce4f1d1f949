/**
 * The store-neutral records that `holdfast move` copies (see `backends/mover.ts`).
 *
 * A record that was imported into any store must be exported from it as an equal record, because the command compares
 * the two exports. Property order does not matter, and `undefined` equals absent. Text and bytes are different values.
 * An export depends only on stored data, never on the clock: it includes expired jobs, pauses and keys that maintenance
 * has not deleted yet, and a due job keeps its state. Times are absolute, and ids include their queue.
 *
 * These are not copied: workers, members, task locks, leases and tokens, receipts and debounce senders, charts,
 * throttle counts, unknown types, the clock mark, poll backoffs, the turns of a fair queue, and every index.
 */
import type { AttemptRecord, JobId, ParentPolicy } from '../../core/job.ts'
import type { DeduplicationKey } from './deduplication-messages.ts'
import type { Dependency } from './dependency-messages.ts'
import type { EntityKind, StoredEntity } from './entity-messages.ts'
import type { StoredJob, StoredLogLine } from './job-messages.ts'
import type { KeyOverride } from './key-messages.ts'
import type { OutputChunk } from './live-output-messages.ts'
import type { StoredOwner } from './retention-messages.ts'
import type { StoredSchedule } from './schedule-messages.ts'
import type { StoredCheckpoint, StoredSignal } from './step-messages.ts'
import type { Pause, QueueLimits } from './store-messages.ts'
import type { GroupPosition, StoredEvent, StreamPartition, StreamRetention } from './stream-messages.ts'
import type { Topic } from './topic-messages.ts'
import type { StoredType } from './type-messages.ts'

/** The recent starts under a rate limit, oldest first (see shared/start-log.ts). */
export type StartLog = readonly (readonly [at: number, starts: number])[]

/**
 * A token bucket and its log of starts as they are stored, or null if both are empty. `debt` and `at` are 0 if the
 * bucket is full, or does not belong to the rate limit in effect. An empty log is absent.
 */
export type MovedBucket = { readonly debt: number; readonly at: number; readonly log?: StartLog } | null

/** A queue that has a limit, a pause or an expected wait, is fair, or is a topic. Other queues have no record. */
export interface MovedQueue extends Required<QueueLimits> {
  readonly queue: string
  readonly expectedWaitMs?: number
  /** A pause that was stored without details has `since: 0`. */
  readonly pause: Pause | null
  readonly startBucket: MovedBucket
  readonly enqueueBucket: MovedBucket
  /** `partitionsBefore` is null unless some unfinished job has `isInOldPartition`. */
  readonly topic: Pick<Topic, 'partitions' | 'partitionsBefore'> | null
}

/** A concurrency key for which at least one of the three values is not null. */
export interface MovedKey {
  readonly queue: string
  readonly key: string
  readonly override: KeyOverride | null
  readonly pause: Pause | null
  readonly bucket: MovedBucket
}

export interface MovedSignals {
  /** As `signalCount` of `job.steps`. */
  readonly count: number
  /** As `signals` of `job.steps`. */
  readonly pending: readonly StoredSignal[]
  /**
   * The sorted hexadecimal SHA-1 digests of the keys that the job has seen, because Redis stores only those. There are
   * at most `count`. After the import, a signal with one of these keys is a duplicate.
   */
  readonly keyDigests: readonly string[]
}

/**
 * A job that is not running. The inherited fields are those of `job.get`, with the job's own output. Optional fields are
 * absent instead of empty, zero or false.
 *
 * The target renumbers the jobs, in the order of their import. It keeps `position`, and must give later jobs of the
 * topic a greater one, for example by skipping numbers. Jobs with the same position keep their enqueue order.
 */
export interface MovedJob
  extends Omit<
    StoredJob,
    'leaseExpiresAt' | 'blockingParents' | 'children' | 'hasOmittedValues' | 'entity' | 'invokedBy' | 'hookOf'
  > {
  /** When retention removes a finished job, even if it is pinned now. Absent means never. */
  readonly keepUntil?: number
  /** When retention removes the output. Absent if there is no output, or if it lasts as long as the job. */
  readonly outputUntil?: number
  /** As in `job.history`, so a completed job ends with its successful attempt. */
  readonly history?: readonly AttemptRecord[]
  /** As in `job.logs`. */
  readonly logs?: readonly StoredLogLine[]
  /** All pages of `job.steps`. */
  readonly steps?: readonly StoredCheckpoint[]
  readonly signals?: MovedSignals
  /** As in `job.replays`. */
  readonly replays?: readonly JobId[]
  /** The job is `scheduled`, and `job.promote` would send it the unnamed signal. */
  readonly isSuspended?: true
  /** The job has live output. This is `last` of `job.liveOutput`. */
  readonly lastChunk?: number
  /** Set on a `waiting` job that parents still block. */
  readonly waits?: {
    /** Sorted. */
    readonly parents: readonly JobId[]
    readonly onFailure: ParentPolicy
    /** The delay from the release. `runAt` is then `createdAt` plus this. Null if the job keeps its `runAt`. */
    readonly delayMs: number | null
  }
  /** The job is the parent in some `dependency` record. */
  readonly hasChildren?: true
  /** As in `ParentStatus`. */
  readonly resolvedBy?: JobId
  /** This dead letter is the head of its sequence. Any other head is the unfinished job that is not `waiting`. */
  readonly holdsSequence?: true
  /** A negative integer on a `waiting` job that was moved to the front of its sequence. The lowest follows the head. */
  readonly frontRank?: number
  /** This unfinished job is in a partition of the topic's previous partition count. */
  readonly isInOldPartition?: true
}

export interface MovedDependency extends Dependency {
  /** False if the parent is unfinished, or if `dependency.due` would still report this child or trigger. */
  readonly isNotified: boolean
}

export type MovedDeduplication = DeduplicationKey &
  (
    | { readonly kind: 'throttle'; readonly owner: JobId; readonly expiresAt: number }
    /** `kind` is that of the owner's `deduplication`. Both jobs are unfinished. */
    | { readonly kind: 'unique' | 'debounce'; readonly owner: JobId; readonly followUp: JobId | null }
  )

export interface MovedStream {
  readonly stream: string
  readonly keep: StreamRetention
  /** `off` for every stream except an enabled `FEED`. */
  readonly feed: 'off' | 'finished' | 'all'
  readonly partitions: readonly StreamPartition[]
  /** In any order. `positions` is indexed by partition. */
  readonly groups: readonly {
    readonly group: string
    readonly positions: readonly Pick<GroupPosition, 'offset' | 'epoch' | 'crashRecord'>[]
  }[]
}

/** Records are imported in the order of these kinds, except that the chunks of a page of jobs follow that page. */
export interface MoveRecords {
  /** `state` is the stored JSON. A store may drop a record at `expiresAt`, also during the move. */
  limit: {
    readonly id: string
    readonly state: string
    readonly expiresAt: number
    /** The sorted entries of the waiting list. Absent if nothing waits. */
    readonly entries?: readonly string[]
  }
  queue: MovedQueue
  key: MovedKey
  /** Sorted by type. A worker that starts can change these records even in a closed namespace. */
  retention: { readonly queue: string; readonly owners: readonly StoredOwner[] }
  /** A worker that starts can change these too. Expired records are not copied. */
  type: StoredType
  /**
   * The jobs of one queue are exported in enqueue order, whatever their states. Queues should be interleaved by enqueue
   * time, because a SQL target lists all jobs in the order of their import. A job brings its idempotency key.
   */
  job: MovedJob
  /** In ascending order for each job. */
  chunk: OutputChunk & { readonly id: JobId }
  /** Every registered child and trigger of a stored parent. The child may no longer exist. */
  dependency: MovedDependency
  deduplication: MovedDeduplication
  entity: EntityKind & StoredEntity
  schedule: StoredSchedule
  /** Streams follow the jobs, so that importing a job adds no event to the feed. */
  stream: MovedStream
  /** In ascending order for each partition, from `first` to `end`. */
  event: StoredEvent & { readonly stream: string }
}

export type MoveKind = keyof MoveRecords

/** The command reads the other kinds with `type.list`, `job.liveOutput`, `entity.*`, `schedule.list` and `stream.read`. */
export type ExportedKind = Exclude<MoveKind, 'type' | 'chunk' | 'entity' | 'schedule' | 'event'>
