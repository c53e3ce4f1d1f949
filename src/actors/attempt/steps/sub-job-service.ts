/** The store operations that a handler's sub-jobs need. The client implements them in `client/subjobs/`. */
import type { Destination } from '../../../core/call-order.ts'
import type { Failure, JobId, Payload } from '../../../core/job.ts'
import type { InvokeMethod, InvokeSettings } from '../../../core/steps/invoke-arguments.ts'
import type { Middleware } from '../../../definitions/middleware.ts'
import type { StepHead } from '../../../rules/steps/checkpoint.ts'
import type { StepEnqueue } from '../../../rules/steps/key.ts'
import type { Group, StoredCall } from '../../../rules/steps/sub-jobs.ts'

export interface SubJobRequest {
  readonly method: InvokeMethod
  readonly settings: InvokeSettings
  /** One entry per input. */
  readonly entries: readonly StepEnqueue[]
  /** The `enqueue` hooks that the caller's worker adds to those of its client. */
  readonly workerMiddleware?: readonly Middleware[]
}

/** Rejects if the call would start a workflow for which a full store has no room. Returns null for any other call. */
export type Admit = () => Promise<void> | null

export interface PreparedSubJobs {
  readonly settings: InvokeSettings
  readonly count: number
  /** The sub-jobs that are in a sequence. */
  readonly sequenced: readonly Destination[]
  /** Checks the inputs against their schema, and checks that the queue accepts the jobs. Writes nothing. */
  validate(): Promise<void>
  /** A hash of the job type and the inputs. It is stored, so its format must not change. */
  digest(): string
  /** A short hash of each input. They are stored too. */
  inputHashes(): readonly string[]
  /** Returns false if the inputs differ from those of the call's stored sub-jobs. */
  matches(call: StoredCall): Promise<boolean>
  /**
   * Stores the sub-jobs that are not stored yet, for as long as `requireWanted` does not throw. Returns null if all are
   * stored, or the time until the queue's enqueue rate limit accepts more.
   */
  enqueue(call: StoredCall, isResumed: boolean, requireWanted: () => void, admit: Admit): Promise<number | null>
  /** Call it after `enqueue`. Returns true if a `ctx.ask` has closed a cycle. Any other deadlock is logged. */
  checkDeadlock(call: StoredCall): Promise<boolean>
}

/** The contents of a call's end checkpoint. */
export interface CallOutcome extends Pick<StepHead, 'failedSubJob'> {
  readonly value: Payload
  readonly failure?: Failure
}

export interface SubJobService {
  /** Copies and encodes the inputs. Throws if an input or an option is invalid. */
  prepare(caller: JobId, request: SubJobRequest): PreparedSubJobs
  /** Rejects with STORE_FULL if a workflow's first call for these sub-jobs must wait. */
  admit(caller: JobId, subJobs: Pick<InvokeSettings, 'type' | 'queue'>): Promise<void>
  /** Registers the trigger that cancels the group with its caller. Returns false if the caller has already finished. */
  register(group: Group): Promise<boolean>
  /** Does what the trigger of a sub-job does: starts, cancels or reports the group's jobs, as their states require. */
  advance(group: Group): Promise<void>
  cancel(group: Group): Promise<unknown>
  /** Reads the outcome of a call whose signal has arrived. `failedId` is the value of the signal. */
  readOutcome(call: StoredCall, method: InvokeMethod, failedId: JobId | undefined): Promise<CallOutcome>
}
