/** Writes the records of a moved job that do not depend on the other jobs of its queue. */
import type { AttemptRecord, JobState } from '../../../core/job.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import {
  ChildRecord,
  FinishFlag,
  History,
  ParentFlag,
  ParentState,
  RunState,
  Score,
} from '../../../lua/key-map/records.ts'
import type { MovedJob } from '../../protocol/index.ts'
import { POLICIES } from '../dependencies/dependencies.ts'
import { NEVER, packDefinition } from '../jobs/definition.ts'
import { valueArgument } from '../value-argument.ts'
import { timeText } from './format.ts'
import type { Slot } from './slot.ts'

export interface NumberedJob {
  readonly job: MovedJob
  /** The id within the queue. */
  readonly id: string
  /** The job's padded number in its queue. */
  readonly number: string
}

const FINISHED: Readonly<Partial<Record<JobState, { readonly letter: string; readonly set: string }>>> = {
  completed: { letter: RunState.COMPLETED, set: Key.completed },
  cancelled: { letter: RunState.CANCELLED, set: Key.cancelled },
  dlq: { letter: RunState.DEAD, set: Key.dlq },
}

/** A job has no run record until it is claimed or changed. */
export const isUnchanged = (job: MovedJob): boolean =>
  job.updatedAt === job.createdAt && job.leaseEpoch === null && job.finishedAt === null && job.attempts === 0

const tokenOf = ({ leaseEpoch, workerId }: Pick<MovedJob, 'leaseEpoch' | 'workerId'>): string =>
  `${leaseEpoch ?? ''}${workerId === null ? '' : `:${workerId}`}`

const hasOutputFlag = ({ output, outputUntil }: MovedJob): boolean => output === '' && outputUntil === undefined

function runText({ job, number }: NumberedJob, runAt: number): string {
  const times = `${job.startedAt === null ? '' : timeText(job.startedAt)},${timeText(job.updatedAt)},${timeText(runAt)}`
  const fields = `${tokenOf(job)}|${job.attempts}|${job.crashes}|${number}|${times}`
  const finished = FINISHED[job.state]
  if (!finished) return (job.isSuspended || job.state === 'retry_wait' ? RunState.WAITING : RunState.QUEUED) + fields
  const flags =
    (job.cancelRequested ? FinishFlag.CANCEL_REQUESTED : '') + (hasOutputFlag(job) ? FinishFlag.OUTPUT_UNDEFINED : '')
  const duration = job.state === 'completed' ? job.history?.at(-1)?.durationMs : null
  return `${finished.letter}${fields}|${flags}${duration ?? ''}|${job.dlqCode ?? ''}`
}

export function writeRecords(slot: Slot, numbered: NumberedJob): void {
  const { job, id, number } = numbered
  const runAt = job.waits ? NEVER : job.runAt
  const header = `${timeText(job.createdAt)} ${number} ${job.priority} ${job.deadlineAt ?? ''} ${runAt === job.createdAt ? '' : runAt}\n`
  // `steps` makes the next claim load the job's checkpoints and signals.
  slot.set(Key.definitions, id, packDefinition(job.signals ? { ...job, steps: [] } : job, header))
  if (!isUnchanged(job)) slot.set(Key.runs, id, runText(numbered, runAt))
  if (job.concurrencyKey !== null) slot.set(Key.concurrency_keys, id, job.concurrencyKey)
  if (job.idempotencyKey !== null) {
    slot.set(Key.idempotency_keys, id, job.idempotencyKey)
    slot.set(Key.idempotency_owners, job.idempotencyKey, id)
  }
  const finished = FINISHED[job.state]
  if (finished) slot.add(finished.set, number, id)
  else if (job.deadlineAt !== null) slot.add(Key.deadlines, job.deadlineAt, id)
  if (job.keepUntil !== undefined) slot.add(Key.job_expiry, job.keepUntil, id)
  if (job.outputUntil !== undefined) slot.add(Key.output_expiry, job.outputUntil, id)
  writeValues(slot, numbered)
}

function writeValues(slot: Slot, { job, id }: NumberedJob): void {
  const { output, progress, lastFailure, resolvedBy, logs = [], history } = job
  if (output !== null && !hasOutputFlag(job)) slot.set(Key.outputs, id, valueArgument(output))
  if (progress !== null) slot.set(Key.progress, id, valueArgument(progress))
  if (lastFailure !== null) slot.set(Key.failures, id, JSON.stringify(lastFailure))
  if (resolvedBy) slot.set(Key.retry_settings, id, JSON.stringify({ madeGoodBy: slot.idInQueue(resolvedBy) }))
  if (history) writeAttempts(slot, id, job.state === 'completed' ? history.slice(0, -1) : history)
  const last = logs.at(-1)
  if (last === undefined) return
  const lines = logs.map(({ leaseEpoch, number, text }) => `${leaseEpoch} ${number} ${text}\n`)
  slot.set(Key.logs, id, `${last.leaseEpoch} ${last.number} ${lines.length}\n${lines.join('')}`)
}

function writeAttempts(slot: Slot, id: string, attempts: readonly AttemptRecord[]): void {
  const lines = attempts.map((each) => {
    const { attempt, startedAt, finishedAt, outcome, durationMs, failure } = each
    return `${[attempt, tokenOf(each), startedAt, finishedAt, outcome, durationMs, failure && JSON.stringify(failure)].join('|')}\n`
  })
  const ring = lines.splice(History.FIRST_ATTEMPTS)
  const omitted = attempts[History.FIRST_ATTEMPTS]?.omittedBefore ?? 0
  if (lines.length > 0) slot.set(Key.history, id, lines.join(''))
  if (ring.length > 0) slot.set(Key.history, `${id}#`, omitted + ring.length)
  for (const [index, line] of ring.entries())
    slot.set(Key.history, `${id}#${(omitted + index) % History.RING_SIZE}`, line)
}

/** Returns whether the job is a parent or an unfinished replay. Maintenance pins an expired parent again. */
export function writeAsParent(slot: Slot, { job, id }: NumberedJob): boolean {
  const { replayOf, hasChildren, resolvedBy } = job
  const replayed = job.finishedAt === null && replayOf?.startsWith(slot.fullId('')) ? slot.idInQueue(replayOf) : ''
  if (!hasChildren && replayed === '') return false
  const flags = (hasChildren ? ParentFlag.HAS_CHILDREN : '') + (resolvedBy ? ParentFlag.RESOLVED_BY_REPLAY : '')
  slot.set(Key.parents, id, `${FINISHED[job.state]?.letter ?? ParentState.UNFINISHED}${flags} 0 ${replayed}`)
  return true
}

/** Returns whether the job waits for parents. It polls them at once, in case the source has lost a notification. */
export function writeAsChild(slot: Slot, { job: { waits, priority, runAt, updatedAt }, id }: NumberedJob): boolean {
  if (waits === undefined) return false
  const timing = waits.delayMs === null ? `0 ${runAt}` : `${waits.delayMs} ${ChildRecord.UNSET}`
  slot.set(Key.blocked_children, id, `0 ${POLICIES[waits.onFailure]} ${ChildRecord.UNSET} ${priority} ${timing}`)
  slot.add(Key.parent_polls, updatedAt, id)
  for (const parent of waits.parents) slot.add(Key.pending_parents, Score.LEXICAL, `${id} ${parent}`)
  return true
}
