/**
 * Applies acks, each guarded by its full lease token. Acks of the same kind are written in one step. The jobs whose ack
 * did not apply are then read to find the reason. Two acks for the same job are applied in the order given.
 */

import type { Ack, AckResult, FinishedParent } from '../../protocol/index.ts'
import { statesAfter } from '../../rules.ts'
import { FIRST_ATTEMPTS, NEWEST_ATTEMPTS } from '../../shared/retention.ts'
import { finishJobs } from '../dependencies/parent.ts'
import { atomically, byId, change, groupBy, missed, type Plan, type Row, read, write } from '../plan.ts'
import { FINISH_DEFAULTS, type JobFinish } from './finish.ts'
import { type FoundRow, readState, writeObject } from './row.ts'
import { storeFinalUpdates } from './update.ts'

type Kind<K extends Ack['kind']> = Extract<Ack, { kind: K }>
export type Complete = Kind<'complete'>

export interface AppliedAcks {
  readonly ackResults: readonly AckResult[]
  readonly finishedParents: readonly FinishedParent[]
}

/** The result of writing a group of acks. */
interface Applied {
  readonly written: readonly boolean[]
  readonly finishedParents?: readonly FinishedParent[]
}

/** The reaper passes `ifExpired`, which applies an ack only if the job's lease has expired. */
export function* applyAcks(acks: readonly Ack[], ifExpired = false): Plan<AppliedAcks> {
  const ackResults = new Map<Ack, AckResult>()
  const parents: FinishedParent[] = []
  for (const group of groupsOf(acks)) {
    const { written, finishedParents = [] } = yield* applyWithUpdates(group, ifExpired)
    parents.push(...finishedParents)
    group.forEach((ack, index) => {
      if (written[index] === true) ackResults.set(ack, 'applied')
    })
    yield* trim(group.filter((ack) => ackResults.has(ack)))
    const rest = group.filter((ack) => !ackResults.has(ack))
    for (const [ack, ackResult] of yield* explain(rest, { ifExpired, parents })) ackResults.set(ack, ackResult)
  }
  return { ackResults: acks.map((ack) => ackResults.get(ack) ?? 'leaseLost'), finishedParents: parents }
}

/**
 * Returns true if the ack carries progress or checkpoints, which must be written in the same transaction as the ack.
 * Otherwise an older progress value that is still in flight could land between the two writes, or another worker could
 * claim the job between them.
 */
export const hasProgressOrSteps = ({ update }: Ack): boolean =>
  update !== undefined && (update.progress !== null || update.steps !== undefined)

/** `hasProgressOrSteps` is either true for every ack in `group` or for none. */
function* applyWithUpdates(group: readonly Ack[], ifExpired: boolean): Plan<Applied> {
  const plan = function* (): Plan<Applied> {
    yield* storeFinalUpdates(group)
    return yield* apply(group, ifExpired)
  }
  return yield* group.some(hasProgressOrSteps) ? atomically(plan) : plan()
}

/** Groups acks by kind, in order of first appearance. If a job occurs twice, each ack gets its own group. */
function groupsOf(acks: readonly Ack[]): readonly (readonly Ack[])[] {
  if (acks.length < 2) return acks.length === 0 ? [] : [acks]
  if (new Set(acks.map(({ id }) => id)).size < acks.length) return acks.map((one) => [one])
  return [...groupBy(acks, (ack) => `${ack.kind} ${hasProgressOrSteps(ack)}`).values()]
}

const ofKind = <K extends Ack['kind']>(group: readonly Ack[], kind: K): readonly Kind<K>[] =>
  group.filter((ack): ack is Kind<K> => ack.kind === kind)

/** All acks in `group` have the same kind. */
function* apply(group: readonly Ack[], ifExpired: boolean): Plan<Applied> {
  const kind = group[0]?.kind ?? 'complete'
  switch (kind) {
    case 'complete':
      return yield* complete(ofKind(group, kind))
    case 'dead':
      return yield* finishJobs(ofKind(group, kind).map((one) => ({ ...deathOf(one), ifExpired })))
    case 'cancel':
      return yield* finishJobs(ofKind(group, kind).map((one) => ({ ...cancellationOf(one), ifExpired })))
    case 'retry':
      return yield* write('job_retry', ofKind(group, kind).map(retryRow(ifExpired)))
    case 'release':
      return yield* write('job_release', ofKind(group, kind).map(releaseRow(ifExpired)))
    case 'requeue':
      return yield* write('job_requeue', ofKind(group, kind).map(requeueRow(ifExpired)))
    case 'wait':
      return yield* write('job_wait', ofKind(group, kind).map(waitRow))
    default:
      return kind satisfies never
  }
}

/** Trims the history of jobs that may have many attempts, so that only the first and the newest attempts remain. */
function* trim(group: readonly Ack[]): Plan<void> {
  const mayBeMany = group.filter(
    (one) =>
      one.kind === 'requeue' ||
      (one.kind === 'release' && one.started) ||
      (one.kind === 'retry' && one.maxAttempts > FIRST_ATTEMPTS + NEWEST_ATTEMPTS),
  )
  const rows = mayBeMany.map(({ id }) => ({ id, first: FIRST_ATTEMPTS, newest: NEWEST_ATTEMPTS }))
  yield* change('attempt_trim', rows)
}

interface ExplainOptions {
  readonly ifExpired: boolean
  /** Collects the parents that finish during this call. */
  readonly parents: FinishedParent[]
}

/**
 * Finds out why these acks did not apply. If a job's cancellation was requested, its retry, release or requeue cancels
 * it instead.
 */
function* explain(rest: readonly Ack[], { ifExpired, parents }: ExplainOptions): Plan<ReadonlyMap<Ack, AckResult>> {
  const ackResults = new Map<Ack, AckResult>()
  const found = yield* read<FoundRow>('job_find', byId(rest.map(({ id }) => id)))
  const rows = new Map(found.map((row) => [row.id, row]))
  const cancelled: Ack[] = []
  for (const ack of rest) {
    const row = rows.get(ack.id)
    if (row === undefined) ackResults.set(ack, 'gone')
    else if (row.token !== ack.token) ackResults.set(ack, 'leaseLost')
    else if (row.state === 'running' && row.cancel_requested === 1) cancelled.push(ack)
    else ackResults.set(ack, isAfter(ack, row) ? 'alreadyApplied' : 'leaseLost')
  }
  const outcome = yield* finishJobs(cancelled.map((one) => ({ ...cancellationOf(one), ifExpired })))
  parents.push(...outcome.finishedParents)
  cancelled.forEach((ack, index) => {
    ackResults.set(ack, outcome.written[index] === true ? 'cancelled' : 'leaseLost')
  })
  return ackResults
}

const isAfter = (ack: Ack, { state }: FoundRow): boolean => statesAfter(ack).includes(readState(state, ack.id))

/** Completes jobs. In a queue that retains nothing, the first statement deletes most of them. */
function* complete(acks: readonly Complete[]): Plan<Applied> {
  const unretained = acks.filter(({ keepMs }) => keepMs === 0)
  const deleted = yield* write('job_delete', unretained.map(deletionOf))
  const done = new Set(unretained.filter((_, index) => deleted.written[index] === true))
  const rest = acks.filter((ack) => !done.has(ack))
  const finished = yield* finishJobs(rest.map(completionOf))
  const missing = new Set(missed(rest, finished))
  return { written: acks.map((ack) => !missing.has(ack)), finishedParents: finished.finishedParents }
}

const deletionOf = ({ id, token }: Complete): Row => ({ id, from: 'running', token })

function completionOf({ id, token, keepMs, durationMs, output, keepOutputMs }: Complete): JobFinish {
  return { ...FINISH_DEFAULTS, id, from: 'running', token, to: 'completed', keepMs, durationMs, output, keepOutputMs }
}

function deathOf({ id, token, keepMs, durationMs, failure, crashes, code }: Kind<'dead'>): JobFinish {
  const hasCrashed = failure.code === 'PANIC' || failure.code === 'LEASE_EXPIRED'
  const attempt = { outcome: hasCrashed ? 'crashed' : 'failed', failure } as const
  const jobFinish = { ...FINISH_DEFAULTS, id, from: 'running', token, to: 'dlq', keepMs, durationMs, attempt } as const
  return { ...jobFinish, failure, crashes, dlqCode: code }
}

function cancellationOf(ack: Ack): JobFinish {
  const { id, token, keepMs, durationMs } = ack
  const failure = 'failure' in ack ? ack.failure : { code: 'CANCELLED', message: 'cancelled on request' }
  const attempt = { outcome: 'cancelled', failure } as const
  return { ...FINISH_DEFAULTS, id, from: 'running', token, to: 'cancelled', keepMs, durationMs, attempt, failure }
}

const flag = (is: boolean): number => (is ? 1 : 0)

const retryRow =
  (ifExpired: boolean) =>
  (ack: Kind<'retry'>): Row => ({
    id: ack.id,
    token: ack.token,
    outcome: ack.failure.code === 'PANIC' ? 'crashed' : 'failed',
    delay_ms: ack.delayMs,
    duration_ms: ack.durationMs,
    failure: writeObject(ack.failure),
    crashes: ack.crashes,
    retry: writeObject(ack.retry),
    max_attempts: ack.maxAttempts,
    if_expired: flag(ifExpired),
  })

const releaseRow =
  (ifExpired: boolean) =>
  ({ id, token, started, durationMs, delayMs }: Kind<'release'>): Row => ({
    id,
    token,
    started: flag(started),
    delay_ms: delayMs ?? null,
    duration_ms: durationMs,
    if_expired: flag(ifExpired),
  })

function waitRow({ id, token, delayMs, awaits, seen }: Kind<'wait'>): Row {
  return { id, token, delay_ms: delayMs, awaits: writeObject(awaits), is_awaiting: flag(awaits.length > 0), seen }
}

const requeueRow =
  (ifExpired: boolean) =>
  ({ id, token, failure, crashes }: Kind<'requeue'>): Row => ({
    id,
    token,
    failure: writeObject(failure),
    crashes,
    if_expired: flag(ifExpired),
  })
