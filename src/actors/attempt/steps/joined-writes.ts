/** The client's part of the calls that join the transaction of a step. Errors are thrown in a synchronous transaction. */
import type { Middleware } from '../../../definitions/middleware.ts'
import type { PublishEvent } from '../../../definitions/stream.ts'
import type { StepEnqueue } from '../../../rules/steps/key.ts'
import type { CallerTransaction } from '../../../transactions/caller-transaction.ts'
import type { Enqueued } from '../attempt-updates.ts'

export interface JoinedEnqueue extends StepEnqueue {
  /** Called inside the transaction, so that it can still fail the call. */
  readonly onStored: (enqueued: Enqueued) => void
  readonly workerMiddleware?: readonly Middleware[]
}

type PublishArguments = Parameters<PublishEvent>

export interface JoinedWrites {
  enqueue(transaction: CallerTransaction, request: JoinedEnqueue): Promise<Enqueued>
  publish(
    transaction: CallerTransaction,
    stream: string,
    event: PublishArguments[1],
    options: PublishArguments[2],
  ): ReturnType<PublishEvent>
  readonly createStream: (name: string) => Promise<unknown>
}
