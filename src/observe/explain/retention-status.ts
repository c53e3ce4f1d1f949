/** Explains why a finished job is stored regardless of its retention. See `core/trigger.ts`. */

import { OUTPUT_TRIGGER } from '../../actors/attempt/live-output/output-pin.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobRecord } from '../../core/job.ts'
import type { ExplainContext } from './blockers.ts'

/** Why a finished job is not deleted: its caller may need its result, its hook job is pending, or it has live output. */
export type RetentionReason = 'caller' | 'hook' | 'output'

export async function isPinnedForOutput({ id, state }: StoredJob, backend: BackendActor): Promise<boolean> {
  if (!isTerminal(state)) return false
  const { jobs } = await backend.ask('job.get', { ids: [id], childrenAfter: OUTPUT_TRIGGER.slice(0, -1) })
  return jobs[0]?.children?.ids.includes(OUTPUT_TRIGGER) === true
}

export function retentionReasons({ state }: JobRecord, context: ExplainContext): readonly RetentionReason[] {
  if (!isTerminal(state)) return []
  const { caller, hookJob, isOutputPinned } = context
  const reasons: RetentionReason[] = []
  if (caller?.state != null && caller.state !== 'completed') reasons.push('caller')
  if (hookJob?.state === 'pending') reasons.push('hook')
  if (isOutputPinned === true) reasons.push('output')
  return reasons
}

export function describeRetention({ invokedBy }: JobRecord, reasons: readonly RetentionReason[]): string {
  if (reasons.length === 0) return ''
  const conditions = {
    caller: `its caller ${invokedBy} has completed or is deleted`,
    hook: 'its hook job is enqueued',
    output: 'viewers have had time to read its live output',
  }
  return `; retention does not delete it until ${reasons.map((reason) => conditions[reason]).join(' and ')}`
}
