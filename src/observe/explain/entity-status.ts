/** Explains the jobs of an entity: which message or timer a job carries, and why a message was postponed. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isChatApproval } from '../../core/approvals.ts'
import { isTerminal, type JobRecord } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import { originOf } from '../../core/origin.ts'
import type { LogLine } from '../../definitions/job-requests.ts'

/** Returns why the last worker could not handle the message, or null. Only the job's log has that reason. */
export async function readMismatch(job: StoredJob, backend: BackendActor): Promise<string | null> {
  const { id, leaseEpoch, state, metadata } = job
  if (leaseEpoch === null || state === 'running' || originOf(metadata)?.entity === undefined) return null
  const query = { id, after: { leaseEpoch, number: 0 }, limit: LIMITS.listLimit }
  const lastLine = (await backend.ask('job.logs', { queries: [query] })).logs[0]?.at(-1)
  if (lastLine === undefined) return null
  const { fields, msg } = JSON.parse(lastLine.text) as LogLine
  return fields.code === 'ENTITY_MISMATCH' ? msg : null
}

/** Returns the part of the summary about the entity. Empty for other jobs. */
export function describeEntityJob({ type, state, sequence, entity }: JobRecord): string {
  if (entity === undefined) return ''
  const { key, message, timer } = entity
  if (sequence === undefined && isChatApproval({ entity })) return `; it is an approval request of the chat '${key}'`
  const messageText = `the message '${message}' to the entity ${type} '${key}'`
  if (timer === undefined) return `; it is ${messageText}`
  if (sequence !== undefined) return `; it is ${messageText}, sent by the timer '${timer.name}'`
  if (isTerminal(state)) return `; it was the timer '${timer.name}' for ${messageText}`
  return `; it is the timer '${timer.name}', which sends ${messageText} unless it is replaced or cleared first`
}
