/** Applies one settlement to a row of the memory store, guarded by the whole lease token. */
import type { Failure, JobId } from '../../core/job.ts'
import type { Note, Reply, Request, Settlement, StepEntry, Verdict } from '../protocol/index.ts'
import { STATES_AFTER } from '../rules.ts'
import { type JobRow, record } from './row.ts'
import { StepShelf } from './step-shelf.ts'

function keepSteps({ run }: JobRow, steps: readonly StepEntry[], now: number): void {
  run.steps ??= new StepShelf()
  run.steps.store(steps, now)
}

/** What the holder of the lease says. Lines that came before are known by their numbers. */
function takeNote(row: JobRow, { progress, lines, keepLines, steps }: Note, now: number): void {
  const { run } = row
  if (steps !== undefined) keepSteps(row, steps, now)
  if (progress !== null) run.progress = progress
  if (lines.length === 0) return
  const { leaseEpoch } = run
  const last = run.log?.at(-1)
  const known = last?.leaseEpoch === leaseEpoch ? last.number : 0
  const fresh = lines.filter(({ number }) => number > known).map((line) => ({ leaseEpoch, ...line }))
  run.log = keepLines === 0 ? null : [...(run.log ?? []), ...fresh].slice(-keepLines)
}

export function note(jobs: ReadonlyMap<JobId, JobRow>, { notes }: Request<'job.note'>, now: number): Reply<'job.note'> {
  const verdicts = notes.map(({ id, token, ...each }) => {
    const row = jobs.get(id)
    if (row === undefined) return 'gone' as const
    if (!row.isHeldBy(token)) return 'leaseLost' as const
    takeNote(row, each, now)
    return 'applied' as const
  })
  return { verdicts }
}

export function settle(row: JobRow, settlement: Settlement, now: number): Verdict {
  if (!row.isHeldBy(settlement.token)) {
    return row.run.token === settlement.token && STATES_AFTER[settlement.kind].includes(row.state)
      ? 'alreadyApplied'
      : 'leaseLost'
  }
  const { kind } = settlement
  if (settlement.note !== undefined) takeNote(row, settlement.note, now)
  // A reaper may have decided to requeue before the cancellation was asked for.
  if (row.run.cancelRequested && kind !== 'complete' && kind !== 'dead' && kind !== 'cancel') {
    const failure =
      'failure' in settlement ? settlement.failure : { code: 'CANCELLED', message: 'cancelled on request' }
    end(row, { ...settlement, kind: 'cancel', failure }, now)
    return 'cancelled'
  }
  if (settlement.kind === 'release') release(row, settlement, now)
  else if (settlement.kind === 'retry') putBack(row, settlement, now)
  else if (settlement.kind === 'requeue') requeue(row, settlement, now)
  else if (settlement.kind === 'wait') putAway(row, settlement, now)
  else end(row, settlement, now)
  return 'applied'
}

type Kind<K extends Settlement['kind']> = Extract<Settlement, { kind: K }>

function release(row: JobRow, settlement: Kind<'release'>, now: number): void {
  if (settlement.started) record(row, now, { outcome: 'released', durationMs: settlement.durationMs, failure: null })
  row.move('release', now)
  // @guard memory-release-refunds-attempt
  row.run.attempts -= 1
}

function putBack(row: JobRow, settlement: Kind<'retry'>, now: number): void {
  record(row, now, {
    outcome: settlement.failure.code === 'PANIC' ? 'crashed' : 'failed',
    durationMs: settlement.durationMs,
    failure: settlement.failure,
  })
  row.move('retry', now)
  row.runAt = now + settlement.delayMs
  row.run.lastFailure = settlement.failure
  row.run.crashes = settlement.crashes
  row.run.retry = settlement.retry
  row.run.maxAttempts = settlement.maxAttempts
}

function requeue(row: JobRow, settlement: Kind<'requeue'>, now: number): void {
  record(row, now, { outcome: 'crashed', durationMs: null, failure: settlement.failure })
  row.move('expire', now)
  row.run.lastFailure = settlement.failure
  row.run.crashes = settlement.crashes
}

function putAway(row: JobRow, { delayMs, awaits, seen }: Kind<'wait'>, now: number): void {
  const { run } = row
  run.steps ??= new StepShelf()
  run.steps.awaits = awaits
  run.attempts = 0
  run.crashes = 0
  row.move('wait', now)
  row.runAt = now + delayMs
  // @guard memory-suspend-checks-signals
  if (awaits.length === 0 || run.steps.signalled <= seen) return
  // Nobody would wake it for a signal that came since the run looked.
  row.runAt = now
  row.move('due', now)
}

function end(row: JobRow, settlement: Kind<'complete' | 'dead' | 'cancel'>, now: number): void {
  if (settlement.kind === 'complete') {
    row.move('complete', now)
    row.run.output = settlement.output
    row.run.durationMs = settlement.durationMs
    row.run.outputUntil =
      settlement.output === null || settlement.keepOutputMs === null ? null : now + settlement.keepOutputMs
  } else {
    const isDead = settlement.kind === 'dead'
    const { failure } = settlement
    const hasCrashed = failure.code === 'PANIC' || failure.code === 'LEASE_EXPIRED'
    record(row, now, {
      outcome: isDead ? (hasCrashed ? 'crashed' : 'failed') : 'cancelled',
      durationMs: settlement.durationMs,
      failure,
    })
    row.move(isDead ? 'die' : 'cancel', now)
    row.run.lastFailure = failure
    if (isDead) {
      row.run.dlqCode = settlement.code
      row.run.crashes = settlement.crashes
    }
  }
  row.run.finishedAt = now
  row.run.keepUntil = settlement.keepMs === null ? null : now + settlement.keepMs
}

/** Ends a job that waits; an earlier failure stays its last one. */
export function bury(row: JobRow, failure: Failure, { now, keepMs }: { now: number; keepMs: number | null }): void {
  row.move('die', now)
  row.run.dlqCode = failure.code
  row.run.lastFailure ??= failure
  row.run.finishedAt = now
  row.run.keepUntil = keepMs === null ? null : now + keepMs
}
