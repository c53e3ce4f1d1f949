/** Sends events, directly or in the application's transaction. */

import { encodeValue } from '../../backends/codec.ts'
import type { EnqueueResult } from '../../backends/protocol/index.ts'
import { delay, type Timers } from '../../core/clock.ts'
import { EVENT_TYPE } from '../../core/event-names.ts'
import type { Caller, JobDefinition, JobId } from '../../core/job.ts'
import {
  type EventDefinition,
  type EventKey,
  type EventRequest,
  type EventValue,
  eventRequest,
  type SentEvent,
  sendEventWith,
} from '../../definitions/event.ts'
import { defineJob } from '../../definitions/job-definition.ts'
import type { Transaction } from '../../transactions/caller-transaction.ts'
import { prepareJob, toTarget } from '../jobs/enqueue.ts'
import { accepted } from '../jobs/enqueue-errors.ts'
import { type EnqueueTxContext, type EnqueueTxRequest, enqueueTx, throughTransaction } from '../jobs/enqueue-tx.ts'
import type { Overdraft } from '../jobs/overdraft.ts'
import { asUndelivered, type EventDelivery } from './event-delivery.ts'

/** The event methods of a client. */
export interface EventClient {
  /**
   * Stores an event for a key, and resumes the jobs that wait for it in `ctx.waitForEvent`. If the key already has a
   * value, that value remains. Rejects with VALIDATION_FAILED if the value does not match the event's schema.
   */
  sendEvent<Sent>(
    event: EventDefinition<Sent, unknown>,
    key: EventKey,
    ...value: EventValue<NoInfer<Sent>>
  ): Promise<SentEvent>
  /** Sends an event inside your own database transaction, under the same rules as `enqueueTx()`. */
  sendEventTx<Sent>(
    transaction: Transaction,
    event: EventDefinition<Sent, unknown>,
    key: EventKey,
    ...value: EventValue<NoInfer<Sent>>
  ): Promise<SentEvent>
}

interface EventSenderContext extends EnqueueTxContext {
  readonly timers: Timers
  readonly overdraft: Overdraft
}

/** Not every database library reports its commit, so the sender checks for it. Workers cover any later commit. */
const COMMIT_CHECKS_MS = [20, 200, 2_000]

export class EventSender {
  readonly #context: EventSenderContext

  constructor(
    context: EventSenderContext,
    private readonly delivery: EventDelivery,
  ) {
    // Middleware is written for jobs that run.
    this.#context = { ...context, definition: { ...context.definition, middleware: [] } }
  }

  readonly calls: EventClient = {
    sendEvent: async (event, key, ...[value]) => sendEventWith((request) => this.send(request), event, key, value),
    sendEventTx: (transaction, event, key, ...[value]) => this.#sendTx(transaction, event, key, value),
  }

  async send({ job, input, options }: EventRequest, caller?: Caller): Promise<SentEvent> {
    const { backend, definition } = this.#context
    const payload = encodeValue(input, 'value', definition.payloadBytesMax)
    const whenFull = caller && this.#context.overdraft.ruleForEvent(caller, payload)
    for (;;) {
      const jobs = [asUndelivered({ ...prepareJob(toTarget(job), null, options, definition), payload })]
      const sent = toSent((await backend.ask('job.enqueue', { jobs, whenFull })).results[0] as EnqueueResult)
      // The earlier value has expired.
      if (sent.deduplicated && (await this.delivery.get(sent.id)) === null) continue
      await this.delivery.deliver(sent.id).catch(this.delivery.warnOfFailure)
      return sent
    }
  }

  #sendTx(transaction: Transaction, event: EventDefinition, key: EventKey, value: unknown): Promise<SentEvent> {
    let request: EventRequest
    try {
      request = eventRequest(event, key, value)
    } catch (error) {
      const fail = (): never => {
        throw error
      }
      return throughTransaction(this.#context.backend, transaction, { writeSync: fail, writeAsync: async () => fail() })
    }
    return this.sendTx(transaction, { ...request, job: { ...defineJob(event.name), input: event.value } })
  }

  sendTx(transaction: unknown, { job, input, options }: EnqueueTxRequest): Promise<SentEvent> {
    const adapt = (prepared: JobDefinition): JobDefinition => asUndelivered({ ...prepared, type: EVENT_TYPE })
    return enqueueTx(this.#context, transaction, { job, input, options, adapt }).then((result) => {
      // After a failure, such as a closed client, workers deliver the event.
      this.#deliverAfterCommit(result.id).catch(() => undefined)
      return toSent(result)
    })
  }

  async #deliverAfterCommit(id: JobId): Promise<void> {
    for (const waitMs of COMMIT_CHECKS_MS) {
      await delay(waitMs, this.#context.timers, true)
      if (await this.delivery.deliver(id)) return
    }
  }
}

const toSent = (result: EnqueueResult): SentEvent => ({
  id: result.id,
  deduplicated: accepted(result).outcome === 'deduplicated',
})
