/** What a dispatcher works with, whom it tells of what becomes of the jobs, and what it is told. */
import type { Ack, AckResult, Reply } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { AttemptEnvironment } from '../attempt/attempt.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import type { Keeper } from '../lease/lease-keepers.ts'
import type { TopicPartitions } from '../topics/partition-assignment.ts'
import type { Ending, SentCall } from './ack-queue.ts'
import type { WakeUps } from './notifier.ts'

export interface DispatcherOptions {
  readonly backend: BackendActor
  readonly env: AttemptEnvironment
  readonly keeper: Keeper
  readonly wakeUps: WakeUps
  readonly queues: readonly string[]
  /** Every claim names all queues, however many: then an empty answer says that nothing is left. */
  readonly namesAllQueues?: boolean
  /** The partitions that the next claim can ask for. Absent or undefined if none of the queues is a topic. */
  readonly partitions?: () => TopicPartitions | undefined
  readonly concurrency: number
  readonly leaseMs: number
  /** Most jobs held beyond the free slots; 0: none. */
  readonly prefetch: number
  readonly pollMs?: number
  /** False while too many slots are lost: what was claimed could not run. */
  readonly mayClaim?: () => boolean
  /** Told after the store has said what became of an ending. */
  readonly onSettled: (ending: Ending, ackResult: AckResult) => void
  readonly onLost: (actor: JobActor) => void
  readonly onDeadlined: (ids: readonly string[]) => void
  readonly onError: (error: HoldfastError) => void
}

export type DispatcherMessage =
  | { readonly type: 'wake' }
  | { readonly type: 'heldTooLong' }
  | { readonly type: 'over'; readonly actor: JobActor; readonly ack: Ack | null }
  | { readonly type: 'turned'; readonly turn: SentCall; readonly reply: Reply<'job.ackAndClaim'> }
  | { readonly type: 'notTurned'; readonly turn: SentCall; readonly error: HoldfastError }
