/**
 * The interface that every backend implements: `call` for the protocol messages, subscriptions to wake-up hints, and
 * `close`. A failed call rejects with a HoldfastError whose `details.outcome` says whether the store may have applied
 * it.
 */

import type { Clock } from '../core/clock.ts'
import { type HoldfastError, isHoldfastError } from '../core/errors.ts'
import type { Random } from '../core/random.ts'
import type { Warn } from '../core/telemetry.ts'
import type { SlowLink } from '../core/time/slow-link.ts'
import type { Archive } from './archive.ts'
import type { Capabilities } from './capabilities.ts'
import type { LeaseTerms } from './lease/lease-policy.ts'
import type { Mover } from './mover.ts'
import type { MessageType, Reply, Request } from './protocol/index.ts'
import type { TransactionalEnqueue } from './transactional.ts'

/** The batch sizes above which the backend actor splits a call, and the traits to which the engine adapts. */
export interface BackendLimits {
  readonly enqueueJobs: number
  readonly acksPerCall: number
  readonly claimJobs: number
  /** Set if the store splits a cancellation, signal or similar write into several steps above this many jobs. */
  readonly jobsPerWrite?: number
  /** Replaces the default of a worker's `prefetch` option, for a store whose calls have a high fixed cost. */
  readonly prefetchJobs?: number
  /** Set if that cost also justifies a short delay that saves a call. */
  readonly hasCostlyCalls?: boolean
  /** Set if the queues are on several servers, each of which can fail alone. */
  readonly isSharded?: boolean
  /** Set if each queue of a claim costs a call. The store then supports `Claim.scan`. */
  readonly scansBesideClaims?: boolean
  /** Set if an open transaction locks only its own rows. The store then supports `locksOf` in `job.states`. */
  readonly hasRowLocks?: boolean
  /** Set if a list of all queues has to scan each queue separately, and to merge them. */
  readonly listsByQueue?: boolean
  /** Set if the store supports `memoryOf` in `store.health`. */
  readonly measuresMemory?: boolean
}

/** Called when a queue may have ready jobs. `null` means any queue. This is only a hint. */
export type HintListener = (queue: string | null) => void

/** Called when a running job may have been asked to cancel, or cancelled by force. This is only a hint. */
export type CancelListener = () => void

/** A topic partition whose new jobs concern a worker: as its owner, or as a standby that steals what the owner leaves. */
export interface WatchedPartition {
  readonly topic: string
  readonly partition: number
  readonly isOwner: boolean
}

/** A worker and its peers, which have the same queues and job types. Any of them can answer a hint for all. */
export interface PeerGroup {
  /** Has only letters, digits, `-` and `_`. */
  readonly name: string
  /** The number of workers, including this one. It is 1 if this worker must receive every hint itself. */
  size(): number
  /** True if this worker could start a job of any of the group's types. */
  canStandIn(): boolean
  /** The names of the other groups that may serve the queue. Null if waking them might not reach the right worker. */
  othersIn(queue: string): readonly string[] | null
  /** Like `othersIn`, but also returns the known groups if waking them might not be enough. */
  knownOthersIn(queue: string): readonly string[]
}

/** The role of the one worker in a group that keeps watching due times although it finds no jobs at them. */
export interface Lookout {
  /** Stays true until the worker learns that a peer has taken the role. */
  readonly isMine: boolean
  take(): void
  /** Updates `isMine` in the background. Absent if the store reports changes by itself. */
  refresh?(): void
}

/** One worker's subscription to wake-up hints. An unwanted hint is harmless. */
export interface HintSubscription {
  /** Sets whether the worker has a free slot and nothing to claim. A store wakes only such workers. Initially false. */
  want(isWanted: boolean): void
  /** True while hints are delivered reliably, so that the worker can poll less often. */
  readonly isReliable: boolean
  /** True if a job never becomes ready without a hint, so that polls only make up for lost hints. */
  readonly announcesEveryJob?: boolean
  /** Returns a function that wakes about `count` idle peers. Absent if the store wakes all workers anyway. */
  joinGroup?(group: PeerGroup): (count: number) => void
  /** Set by `joinGroup`. */
  readonly lookout?: Lookout | undefined
  /**
   * Wakes an idle peer, and a worker of the other services in the same queues, for jobs that this worker cannot take. A
   * routine hand-over can follow every job, so a store may delay it to merge it with those of the peers.
   */
  handOver?(isRoutine?: boolean): void
  /** True while cancellation hints are delivered reliably. Otherwise the worker must poll for cancellations. */
  readonly receivesCancels?: boolean
  /** Replaces the worker's partitions. Absent if the store wakes all workers of a topic. */
  watchPartitions?(partitions: readonly WatchedPartition[]): void
  stop(): void
}

/** A thread that renews a worker's leases while its main event loop is blocked. */
export interface LeaseTracking {
  /** False while the thread is starting or being replaced. Only the main event loop renews leases during that time. */
  readonly isReady: boolean
  /** Shares a block of memory, laid out as a `LeasePage`, with the thread. */
  addPage(memory: SharedArrayBuffer): void
  stop(): void
}

export interface Backend {
  readonly name: string
  readonly capabilities: Capabilities
  readonly limits: BackendLimits
  /** The database role, on a store where its privileges decide which maintenance this client can do. */
  readonly role?: string | undefined
  /** Writes through the caller's own transaction. Null if the store does not support that. */
  readonly transactional: TransactionalEnqueue | null
  /** Set if the store needs its clients to archive finished jobs. */
  readonly archive?: Archive | undefined
  /** Loads the code for `holdfast move`. Absent if the store's data does not outlive its process. */
  openMover?(): Promise<Mover>
  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>>
  /** Subscribes to hints about these queues. The listener may also receive hints about other queues. */
  subscribe(queues: readonly string[], listener: HintListener, onCancel?: CancelListener): HintSubscription
  /**
   * Calls the listener when jobs of the queue may have finished or, for a `streamHint`, when events may have been
   * published. Returns a function that unsubscribes. While no process is subscribed, finishing a job has no extra cost.
   * A consumer must name its `partition`. The store may then omit the hints about other partitions of the stream.
   */
  onJobsFinished(queue: string, listener: () => void, partition?: number): () => void
  /**
   * Calls and awaits the listener when the server may have changed (restart or failover), so that leases are renewed
   * before the next claim. The listener must not reject. Returns a function that removes it.
   */
  onChange(listener: () => Promise<void>): () => void
  /** Counts the changes that `onChange` has reported. Absent if the store has no server. */
  serverChanges?(): number
  /**
   * Starts a lease renewal thread. Returns null if this store has none, in which case only the main loop renews leases.
   */
  keepLeases(terms: LeaseTerms): LeaseTracking | null
  close(): Promise<void>
}

/** The options that the engine passes to a backend. */
export interface BackendOptions {
  readonly namespace: string
  readonly clock: Clock
  readonly random: Random
  /** Writes a warning to the client's log, at most once a second for each `code`. */
  readonly warn: Warn
  /** The timeout for opening the store. */
  readonly openDeadlineMs: number
  readonly slowLink?: SlowLink | undefined
}

/**
 * The outcome of a failed call, found in `details.outcome` of its error. A `notDone` call is safe to retry. An
 * `unknown` call may be retried only with the same ids and tokens. A `refused` call will never succeed unchanged.
 */
export type FailedCallOutcome = 'notDone' | 'unknown' | 'refused'

/** Whether a call failed because PostgreSQL timed out waiting for a lock of another session. */
export const isLockError = (error: unknown): error is HoldfastError =>
  isHoldfastError(error) && error.details.sqlState === '55P03'
