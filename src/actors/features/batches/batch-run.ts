/**
 * One batch in a worker slot, started by the `Batcher`. It starts the attempt of each job, calls the handler once all
 * inputs are validated, and finishes with its last attempt.
 *
 * Each job keeps its own `JobActor`, and so its own lease, timeout and abort. An aborted job ends when the handler
 * finishes, or after the grace period. The handler itself is aborted only when no job needs it any more.
 */
import type { HoldfastError } from '../../../core/errors.ts'
import type { Handler } from '../../../definitions/handler.ts'
import type { CallOwner } from '../../attempt/handler-call.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import { BatchCall } from './batch-call.ts'
import { BatchMember, type MemberListener } from './batch-member.ts'

export class BatchRun implements MemberListener {
  /** The attempts that have not ended, in claim order. The member is null until its input is validated. */
  private readonly attempts = new Map<CallOwner, BatchMember | null>()
  private validatingCount: number
  /** The attempts in the call that have not been aborted. */
  private readonly notAborted = new Set<CallOwner>()
  /** The attempts in the call whose grace period has not ended. */
  private readonly inCall = new Set<CallOwner>()
  private call: BatchCall | null = null

  constructor(
    private readonly actors: readonly JobActor[],
    private readonly handler: Handler<unknown>,
  ) {
    for (const actor of actors) this.attempts.set(actor, null)
    this.validatingCount = actors.length
  }

  start(now: number): void {
    const createCall = (owner: CallOwner): BatchMember => new BatchMember(owner, this.handler, this)
    for (const actor of this.actors) {
      actor.createCall = createCall
      actor.start(now)
    }
  }

  /** Records that an attempt has ended. Returns true if it was the last one, which frees the slot. */
  ended(actor: JobActor): boolean {
    const wasValidating = this.attempts.get(actor) === null
    this.attempts.delete(actor)
    const isLast = this.attempts.size === 0
    if (wasValidating) this.leaveValidation()
    return isLast
  }

  validated(member: BatchMember): void {
    if (member.owner.isOver) return
    this.attempts.set(member.owner, member)
    this.leaveValidation()
  }

  aborted({ owner }: BatchMember, reason: HoldfastError): void {
    this.notAborted.delete(owner)
    // @guard one-aborted-job-does-not-abort-its-batch
    if (this.notAborted.size > 0) return
    this.call?.abort(reason)
  }

  /** The last job waits for the termination of the handler, so that the slot is not reused before that. */
  graceEnded({ owner }: BatchMember, reason: HoldfastError): void {
    // The handler has finished, and the job's output is still being validated.
    if (this.call?.isOver !== false) {
      owner.endWithError(reason)
      return
    }
    this.inCall.delete(owner)
    if (this.inCall.size === 0) this.call.terminate(reason)
    else owner.endWithError(reason)
  }

  private leaveValidation(): void {
    this.validatingCount -= 1
    if (this.validatingCount > 0) return
    const members = [...this.attempts.values()].filter(
      (member): member is BatchMember => member?.owner.begin() === true,
    )
    const [first, ...others] = members
    if (first === undefined) return
    for (const { owner } of members) {
      this.notAborted.add(owner)
      this.inCall.add(owner)
    }
    this.call = new BatchCall([first, ...others])
    this.call.start(this.handler)
  }
}
