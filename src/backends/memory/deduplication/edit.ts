/** Changes a job of the memory store that has not started. */
import { isTerminal, type JobDefinition } from '../../../core/job.ts'
import type { EditResult, JobEdit } from '../../protocol/index.ts'
import type { Controlled } from '../jobs/control.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'

export function edit(store: Controlled, { id, runAt, delayMs, ...fields }: JobEdit, now: number): EditResult {
  const row = store.jobs.get(id)
  if (row === undefined) return { outcome: 'not_found' }
  // @guard memory-edit-skips-started-job
  if (hasStarted(row)) return { outcome: 'started', state: row.state }
  const isMoved = runAt !== undefined || delayMs !== undefined
  const timing = isMoved && { runAt: runAt ?? null, delayMs: delayMs ?? 0 }
  const definition = { ...row.definition, ...fields, ...timing }
  const startAt = isMoved ? (runAt ?? now + definition.delayMs) : row.runAt
  redefine(row, store.queue(definition.queue), { definition, runAt: startAt, now })
  return { outcome: 'edited', state: row.state }
}

function hasStarted({ state, view }: JobRow): boolean {
  const wasSuspended = (view.steps?.awaits ?? null) !== null
  return state === 'running' || isTerminal(state) || view.history !== null || wasSuspended
}

interface Change {
  readonly definition: JobDefinition
  readonly runAt: number
  readonly now: number
}

/** Replaces the definition and run time of a row, and moves it to its new position. A `waiting` row stays `waiting`. */
export function redefine(row: JobRow, queue: Queue, { definition, runAt, now }: Change): void {
  const { state, definition: before } = row
  row.redefine(definition, runAt, now)
  if (state === 'queued' && runAt > now) row.move('schedule', now)
  else if (state === 'scheduled' && runAt <= now) row.move('due', now)
  queue.reorder(row, { state, deadlineAt: before.deadlineAt })
}
