/** The options, callbacks and mailbox messages of the dispatcher. */

import type { PrefetchMode } from '../../backends/prefetch-rules.ts'
import type { Ack, AckResult, Reply } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { AttemptEnvironment } from '../attempt/attempt.ts'
import type { AttemptExtensions, JobActor } from '../attempt/job-actor.ts'
import type { ResultWaits } from '../attempt/result-waits.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import type { Keeper } from '../lease/lease-keepers.ts'
import type { PendingAck, SentCall } from './ack-queue.ts'
import type { HandlerRoom } from './collaborators.ts'
import type { WakeUps } from './notifier.ts'

export interface DispatcherOptions {
  /** Called with the store's time of a claim, as far as its lease epoch shows it. */
  readonly onStoreTime?: (timeMs: number) => void
  readonly namespace: string
  readonly backend: BackendActor
  readonly env: AttemptEnvironment
  readonly extensions: AttemptExtensions
  readonly keeper: Keeper
  readonly wakeUps: WakeUps
  readonly waits: ResultWaits
  readonly queues: readonly string[]
  /** Makes every claim list all queues, however many there are. An empty reply then proves that no job is ready. */
  readonly namesAllQueues?: boolean
  /** The initial number of slots. */
  readonly concurrency: number
  readonly leaseMs: number
  /** The maximum number of jobs to claim beyond the free slots. 0 disables prefetching. */
  readonly prefetch: number
  /** Selects the jobs that may be prefetched. */
  readonly prefetchMode: PrefetchMode
  readonly pollMs?: number
  /** Returns true while this worker polls on behalf of its peers (see `claim-timer.ts`). */
  readonly isPoller: () => boolean
  /** Returns false while so many slots are lost to stuck handlers that claimed jobs could not run. */
  readonly mayClaim?: () => boolean
  /** Called with the store's result for each ack. */
  readonly onAcknowledged: (pending: PendingAck, ackResult: AckResult) => void
  readonly onLost: (actor: JobActor) => void
  readonly onDeadlined: (ids: readonly string[]) => void
  readonly onError: (error: HoldfastError) => void
}

export type DispatcherMessage =
  | { readonly type: 'wake' }
  | { readonly type: 'prefetchOverdue' }
  | { readonly type: 'roomChanged'; readonly room: HandlerRoom }
  // The `expectsJobs` of a collaborator may have become false.
  | { readonly type: 'mayBeIdle' }
  | { readonly type: 'attemptFinished'; readonly actor: JobActor; readonly ack: Ack | null }
  | { readonly type: 'replied'; readonly call: SentCall; readonly reply: Reply<'job.ackAndClaim'> }
  | { readonly type: 'failed'; readonly call: SentCall; readonly error: HoldfastError }
