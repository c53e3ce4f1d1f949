/** The header of an entity's record: everything except the state. It is stored as JSON, and is never encrypted. */
import type { JobId } from '../../core/job.ts'
import type { Chain, MachineClock } from './machine-clock.ts'
import type { MachineSummary } from './machine-state.ts'

/** The message that `ref.delete()` sends. The application's message types cannot start with `$`. */
export const DELETE_MESSAGE = '$delete'
/** The message of `ref.delete({ erase: true })`. */
export const ERASE_MESSAGE = '$erase'
/** The message that `ref.setTimer()` and `ref.clearTimer()` send. */
export const CHANGE_TIMER = '$timer'
/** The name and the message type of the timer that applies the `idle` option. */
export const IDLE_TIMER = '$idle'
/** The type of the job that cancels the jobs of tasks. Its input lists their ids. */
export const CANCEL_TASKS = '$cancel'

export interface StoredTask {
  readonly name: string
  /** The job that runs the task. */
  readonly id: JobId
  /** When the promise started on the machine's clock. Absent for `fromJob`, whose waiting time counts. */
  readonly at?: number
  readonly chain?: Chain
  /** The machine stopped the promise before its call. The task still runs, but has no `at` and holds back no message. */
  readonly isStopped?: true
}

/** A timer whose message has not completed yet. */
export interface StoredTimer {
  readonly name: string
  /** The delayed job that adds the message to the sequence. A message with another timer id is ignored. */
  readonly id: JobId
  /** Epoch milliseconds on the store's clock. */
  readonly dueAt: number
  /** The type of the message. */
  readonly message: string
  /** The interval of a repeating timer. */
  readonly everyMs?: number
  /** Set on the due tick of a repeating timer. It is listed with that timer, and `id` is its message. */
  readonly isTick?: true
  /** The timer was cancelled, dead-lettered or postponed. No message waits for it, but its own can still arrive. */
  readonly hasEnded?: true
  /** A machine's timer follows an action or promise that ran this much late. `dueAt` includes that time. */
  readonly lagMs?: number
  /** When a timer with `lagMs` was stored. */
  readonly setAt?: number
  readonly chain?: Chain
}

export interface EntityHeader {
  /** The version of the definition that wrote the state. */
  readonly version: number
  /** Ordered by due time. Timers with the same due time are in the order in which they were set. */
  readonly timers: readonly StoredTimer[]
  /** When a handler last completed, in epoch milliseconds on the store's clock. */
  readonly activeAt: number
  /** The tasks whose result has not been handled yet, with their jobs. Absent if there are none. */
  readonly tasks?: readonly StoredTask[]
  /** Set if the entity is a machine. */
  readonly machine?: MachineSummary
  readonly clock?: MachineClock
}

export const parseHeader = (text: string): EntityHeader => JSON.parse(text) as EntityHeader

export { sequenceOf } from '../../core/call-order.ts'
