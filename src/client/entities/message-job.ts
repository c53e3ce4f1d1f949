/** Turns a message to an entity into an ordinary job. Each entity has a sequence, so its messages run in order. */
import { createHash } from 'node:crypto'
import { decodeValue } from '../../backends/codec.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { EntityMessage, JobDefinition } from '../../core/job.ts'
import { LIMITS, parseFlag, parseText, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type AnyEntity, addressed, messageJob } from '../../definitions/entity.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import type { OutgoingMessage } from '../../rules/entities/exchange.ts'
import { CHANGE_TIMER, DELETE_MESSAGE, ERASE_MESSAGE } from '../../rules/entities/header.ts'
import { type DefinitionContext, ENQUEUE_OPTIONS, prepareJob } from '../jobs/enqueue.ts'

const FIXED_DESTINATION = 'the entity decides where its messages go'
/** The enqueue options that a message cannot have, each with the reason for its error message. */
const REJECTED_OPTIONS = {
  queue: FIXED_DESTINATION,
  sequence: FIXED_DESTINATION,
  topic: FIXED_DESTINATION,
  key: FIXED_DESTINATION,
  unique: 'every message is handled. Use idempotencyKey to send a message once',
  debounce: 'every message is handled. To debounce, replace a timer with ctx.setTimer',
  after: 'messages run in the order in which they were sent. Send the message from the handler of the parent',
  onParentFailure: 'a message has no parents',
} as const

/**
 * Options of one message. An `idempotencyKey` is scoped to the entity. A `delay` or `runAt` also delays all later
 * messages of the entity, so `ref.setTimer()` is usually the better choice.
 */
export type SendOptions = Omit<EnqueueOptions, keyof typeof REJECTED_OPTIONS>

/** Options of `ref.delete()` and `actor.delete()`. */
export interface EntityDeleteOptions {
  /**
   * Also removes the earlier messages, dead letters, timers and promises, with their failure hooks and attached
   * sub-jobs. Default false. The erasure waits until callers of `ctx.ask` have read their replies. It searches the
   * retained jobs of the queue, so it takes longer in a large queue.
   */
  readonly erase?: boolean | Unset
}

const DELETE_OPTIONS = new Set(['erase'])

/** Returns the type of the message that deletes an entity. */
export function deletionType(options: EntityDeleteOptions = {}): string {
  refuseUnknown(options, DELETE_OPTIONS, 'options')
  return parseFlag(options.erase, 'erase') ? ERASE_MESSAGE : DELETE_MESSAGE
}

/** The input of this job is the timer's message, so it has the schema of that message. */
export const timerChangeJob = (
  entity: AnyEntity,
  key: string,
  timerChange: NonNullable<EntityMessage['timerChange']>,
): JobContract => messageJob(entity, key, timerChange.set?.type ?? CHANGE_TIMER, { message: CHANGE_TIMER, timerChange })

export function parseSendOptions(options: SendOptions, sequence: string): EnqueueOptions {
  refuseUnknown(options, ENQUEUE_OPTIONS, 'options')
  for (const [option, value] of Object.entries(options))
    if (value !== undefined && option in REJECTED_OPTIONS)
      throw invalidArgument(option, `is not an option of a message, because ${Reflect.get(REJECTED_OPTIONS, option)}`)
  const { idempotencyKey = null } = options
  if (idempotencyKey === null) return options
  // A store scopes idempotency keys to the queue. Adding the sequence lets one event reach several entities.
  const scoped = JSON.stringify([sequence, parseText(idempotencyKey, 'idempotencyKey', LIMITS.idempotencyKeyChars)])
  const fits = scoped.length <= LIMITS.idempotencyKeyChars
  return { ...options, idempotencyKey: fits ? scoped : createHash('sha256').update(scoped).digest('hex') }
}

/** Builds the job of a message that a handler has sent and validated. */
export function prepareMessage(message: OutgoingMessage, context: DefinitionContext): JobDefinition {
  const { job, address, payload, concurrencyKey, metadata } = message
  const options = { concurrencyKey, ...(metadata !== null && { metadata }) }
  return prepareJob(addressed(job, address), decodeValue(payload), options, context)
}
