/**
 * The rules for the failure hooks `onDead` and `onCancelled`. A job carries its hooks in its origin, so a process
 * can enqueue the hook job without knowing either job definition.
 */
import { hash } from 'node:crypto'
import type { HookName, JobDefinition, JobId, JobRecord } from './job.ts'
import { type HookSettings, originOf } from './origin.ts'
import { ulidOf } from './random.ts'
import { triggerId } from './trigger.ts'

export interface DueHook {
  readonly name: HookName
  readonly settings: HookSettings
  /** Every process derives the same id for the hook job. */
  readonly id: JobId
}

export const HOOK_TRIGGER = triggerId('hook')

/**
 * Registered on a job after its hook job was enqueued. A job with children keeps its triggers until its retention
 * expires, and they run again then. The hook job and its deduplication key may be gone by that time.
 */
export const HOOK_ENQUEUED_MARKER = triggerId('hook', 'enqueued')

/** The cursor for a page of children that starts with the two ids above, however many other children a job has. */
export const BEFORE_HOOK_TRIGGERS = HOOK_TRIGGER.slice(0, -1)

/** Adds the trigger to a new job whose origin has hooks. */
export const withHookTrigger = (job: JobDefinition): JobDefinition =>
  originOf(job.metadata)?.hooks === undefined ? job : { ...job, children: [...(job.children ?? []), HOOK_TRIGGER] }

/** Returns the hook for the state of a stored job, or null if the job has none or has not failed. */
export function findDueHook(
  job: Pick<JobRecord, 'id' | 'state' | 'metadata' | 'createdAt' | 'finishedAt'>,
): DueHook | null {
  if (job.state !== 'dlq' && job.state !== 'cancelled') return null
  const name = job.state === 'dlq' ? 'onDead' : 'onCancelled'
  const settings = originOf(job.metadata)?.hooks?.[name]
  if (settings === undefined) return null
  const digest = hash('sha256', JSON.stringify([name, job.id]), 'buffer')
  return { name, settings, id: `${settings.queue}/${ulidOf(job.finishedAt ?? job.createdAt, digest)}` }
}
