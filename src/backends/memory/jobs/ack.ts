/** Applies acks and job updates to the rows of the memory store. Both require the complete fencing token. */
import type { Failure, JobId } from '../../../core/job.ts'
import type { Ack, AckResult, Checkpoint, JobUpdate, Reply, Request } from '../../protocol/index.ts'
import { INTERRUPTION, statesAfter } from '../../rules.ts'
import { appendChunks } from '../live-output/chunks.ts'
import { CheckpointStore } from '../steps/checkpoint-store.ts'
import { type JobRow, recordAttempt } from './row.ts'

function storeCheckpoints({ run }: JobRow, steps: readonly Checkpoint[], now: number): void {
  run.steps ??= new CheckpointStore()
  run.steps.store(steps, now)
}

/** Stores an update from the lease holder. Line numbers identify the log lines that were already stored. */
function applyUpdate(row: JobRow, { progress, lines, maxLogLines, steps, emitted }: JobUpdate, now: number): void {
  const { run } = row
  if (steps !== undefined) storeCheckpoints(row, steps, now)
  if (emitted !== undefined) appendChunks(row, emitted)
  if (progress !== null) run.progress = progress
  if (lines.length === 0) return
  const { leaseEpoch } = run
  const lastLine = run.log?.at(-1)
  const lastStoredNumber = lastLine?.leaseEpoch === leaseEpoch ? lastLine.number : 0
  const newLines = lines.filter(({ number }) => number > lastStoredNumber).map((line) => ({ leaseEpoch, ...line }))
  run.log = maxLogLines === 0 ? null : [...(run.log ?? []), ...newLines].slice(-maxLogLines)
}

export function updateJobs(
  jobs: ReadonlyMap<JobId, JobRow>,
  { updates }: Request<'job.update'>,
  now: number,
): Reply<'job.update'> {
  const ackResults = updates.map(({ id, token, ...update }) => {
    const row = jobs.get(id)
    if (row === undefined) return 'gone' as const
    if (!row.isLeasedWith(token)) return 'leaseLost' as const
    applyUpdate(row, update, now)
    return 'applied' as const
  })
  return { ackResults }
}

export function applyAck(row: JobRow, ack: Ack, now: number): AckResult {
  if (!row.isLeasedWith(ack.token)) {
    return row.run.token === ack.token && statesAfter(ack).includes(row.state) ? 'alreadyApplied' : 'leaseLost'
  }
  const { kind } = ack
  if (ack.metadata !== undefined) row.definition = { ...row.definition, metadata: JSON.parse(ack.metadata) }
  if (ack.update !== undefined) applyUpdate(row, ack.update, now)
  // After a cancellation request, an ack that would let the job run again cancels it instead. That includes a requeue
  // that a reaper decided on before the request.
  if (row.run.cancelRequested && kind !== 'complete' && kind !== 'dead' && kind !== 'cancel') {
    const failure = 'failure' in ack ? ack.failure : { code: 'CANCELLED', message: 'cancelled on request' }
    finish(row, { ...ack, kind: 'cancel', failure }, now)
    return 'cancelled'
  }
  if (ack.kind === 'release') release(row, ack, now)
  else if (ack.kind === 'retry') scheduleRetry(row, ack, now)
  else if (ack.kind === 'requeue') requeue(row, ack, now)
  else if (ack.kind === 'wait') suspend(row, ack, now)
  else finish(row, ack, now)
  return 'applied'
}

type AckOfKind<K extends Ack['kind']> = Extract<Ack, { kind: K }>

/** Returns a job to its queue without using an attempt. With `delayMs`, no signal wakes the job early. */
function release(row: JobRow, ack: AckOfKind<'release'>, now: number): void {
  const failure = ack.isInterrupted ? INTERRUPTION : null
  if (ack.started) recordAttempt(row, now, { outcome: 'released', durationMs: ack.durationMs, failure })
  row.move(ack.delayMs === undefined ? 'release' : 'wait', now)
  // @guard memory-release-refunds-attempt
  row.run.attempts -= 1
  if (ack.delayMs === undefined) return
  row.runAt = now + ack.delayMs
  if (ack.started) row.run.crashes = 0
  if (row.run.steps) row.run.steps.awaits = null
}

function scheduleRetry(row: JobRow, ack: AckOfKind<'retry'>, now: number): void {
  recordAttempt(row, now, {
    outcome: ack.failure.code === 'PANIC' ? 'crashed' : 'failed',
    durationMs: ack.durationMs,
    failure: ack.failure,
  })
  row.move('retry', now)
  row.runAt = now + ack.delayMs
  row.run.lastFailure = ack.failure
  row.run.crashes = ack.crashes
  row.run.retry = ack.retry
  row.run.maxAttempts = ack.maxAttempts
}

function requeue(row: JobRow, ack: AckOfKind<'requeue'>, now: number): void {
  recordAttempt(row, now, { outcome: 'crashed', durationMs: null, failure: ack.failure })
  row.move('expire', now)
  row.run.lastFailure = ack.failure
  row.run.crashes = ack.crashes
}

function suspend(row: JobRow, { delayMs, awaits, signalsSeen }: AckOfKind<'wait'>, now: number): void {
  const { run } = row
  run.steps ??= new CheckpointStore()
  run.steps.awaits = awaits
  run.attempts = 0
  run.crashes = 0
  row.move('wait', now)
  row.runAt = now + delayMs
  // @guard memory-suspend-checks-signals
  if (awaits.length === 0 || run.steps.signalCount <= signalsSeen) return
  // A signal arrived after the run last checked. Nothing else would wake the job for it, so queue the job now.
  row.runAt = now
  row.move('due', now)
}

function finish(row: JobRow, ack: AckOfKind<'complete' | 'dead' | 'cancel'>, now: number): void {
  if (ack.kind === 'complete') {
    row.move('complete', now)
    row.run.output = ack.output
    row.run.durationMs = ack.durationMs
    row.run.outputUntil = ack.output === null || ack.outputRetentionMs === null ? null : now + ack.outputRetentionMs
  } else {
    const isDead = ack.kind === 'dead'
    const { failure } = ack
    const hasCrashed = failure.code === 'PANIC' || failure.code === 'LEASE_EXPIRED'
    const deadOutcome = hasCrashed ? 'crashed' : 'failed'
    recordAttempt(row, now, { outcome: isDead ? deadOutcome : 'cancelled', durationMs: ack.durationMs, failure })
    row.move(isDead ? 'die' : 'cancel', now)
    row.run.lastFailure = failure
    if (isDead) {
      row.run.dlqCode = ack.code
      row.run.crashes = ack.crashes
    }
  }
  row.markFinished(now, ack.retentionMs)
}

/** Dead-letters a job without an ack. If the job failed before, that failure remains its `lastFailure`. */
export function deadLetter(
  row: JobRow,
  failure: Failure,
  { now, retentionMs }: { now: number; retentionMs: number | null },
): void {
  row.move('die', now)
  row.run.dlqCode = failure.code
  row.run.lastFailure ??= failure
  row.markFinished(now, retentionMs)
}
