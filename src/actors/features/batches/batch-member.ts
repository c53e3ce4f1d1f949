/**
 * The part of one job in a batch call. Like the call for a single job, it validates the input and the output and reports
 * to its `JobActor`. Instead of calling the handler, it hands the input to the batch and waits for its outcome.
 */
import type { HoldfastError } from '../../../core/errors.ts'
import type { Handler } from '../../../definitions/handler.ts'
import { type CallOwner, HandlerCall } from '../../attempt/handler-call.ts'
import type { ThreadRun } from '../../pool/thread-run.ts'
import type { Mark } from './batch-arguments.ts'

export interface MemberListener {
  /** The member's input is valid. */
  validated(member: BatchMember): void
  aborted(member: BatchMember, reason: HoldfastError): void
  /** The grace period after the member's abort has ended, and the handler is still running. */
  graceEnded(member: BatchMember, reason: HoldfastError): void
}

export class BatchMember extends HandlerCall {
  input: unknown
  /** The run of the whole batch, once it has finished. Null for an inline handler. */
  batchThread: ThreadRun | null = null

  constructor(
    owner: CallOwner,
    handler: Handler<unknown>,
    private readonly batch: MemberListener,
  ) {
    super(owner, handler)
  }

  override get programSignalledAt(): number | null {
    return this.batchThread === null ? super.programSignalledAt : this.batchThread.programSignalledAt
  }

  override get delaysReports(): boolean {
    return true
  }

  protected override get isInputTransferred(): boolean {
    return false
  }

  protected override run(input: unknown): void {
    this.input = input
    this.batch.validated(this)
  }

  override abort(reason: HoldfastError): void {
    this.batch.aborted(this, reason)
  }

  override terminate(reason: HoldfastError): void {
    this.batch.graceEnded(this, reason)
  }

  /**
   * Ends the job with the outcome that the handler has marked. The timeout applies to the whole call, so it does not
   * discard a job that was marked as complete.
   */
  apply([output, failure, omitted = null]: Mark): void {
    if (failure !== undefined) this.owner.endWithFailure(failure, false)
    else if (this.owner.abortedBy?.code === 'TIMEOUT') this.validateOutput(output, omitted)
    else this.onHandlerReturned(output, omitted)
  }
}
