/** The stored forms of a task's result, and of the trigger that reports its failure. */
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import type { EntityMessage, JobDefinition } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { parseTrigger, triggerId } from '../../core/trigger.ts'
import type { Delivery } from './exchange.ts'

/** A task's result has the same address, but is in the entity's sequence. */
export const isTask = ({ metadata, sequence }: Pick<JobDefinition, 'metadata' | 'sequence'>): boolean =>
  sequence === undefined && originOf(metadata)?.entity?.task !== undefined

/** True for the handler of a machine. */
export const runsTasks = ({ entity }: { readonly entity?: object }): boolean =>
  entity !== undefined && 'machine' in entity

/** The trigger carries the whole address, because a job that was removed has no record. */
export interface TaskAddress {
  /** The name of the entity. */
  readonly name: string
  readonly address: EntityMessage
}

export const taskTrigger = ({ name, address }: TaskAddress): string =>
  triggerId('task', Buffer.from(JSON.stringify({ name, address })).toString('base64url'))

export const parseTaskTrigger = (id: string): TaskAddress =>
  JSON.parse(Buffer.from(parseTrigger(id).argument, 'base64url').toString()) as TaskAddress

/**
 * Returns a task's value as it will be stored, or throws INVALID_PAYLOAD or PAYLOAD_TOO_LARGE. Call it in the handler,
 * because a thread drops the parts of a reply that it cannot send.
 */
export function toStorable(value: unknown, { task, payloadBytesMax }: Delivery): unknown {
  return (decodeValue(encodeValue({ task, value }, 'result', payloadBytesMax)) as { value: unknown }).value
}

/** A task stores this as its progress when it calls its promise, because a claimed job may still wait for a thread. */
export interface StartMarker {
  readonly promiseStartedAt: number
  /** The promise has thrown `Snooze` or `RateLimited`, so it waits on purpose. */
  readonly hasSnoozed?: true
}

export const isStartMarker = (progress: unknown): progress is StartMarker =>
  typeof (progress as Partial<StartMarker> | null | undefined)?.promiseStartedAt === 'number'
