/**
 * Applies acks, each guarded by its full lease token. Acks of the same kind are written in one step. The jobs whose ack
 * did not apply are then read to find the reason. Two acks for the same job are applied in the order given.
 */

import type { Ack, AckResult, ClaimResult, FinishedParent, Reply, UnreadSignal } from '../../protocol/index.ts'
import { statesAfter } from '../../rules.ts'
import { FIRST_ATTEMPTS, NEWEST_ATTEMPTS } from '../../shared/retention.ts'
import { finishInTransaction, finishJobs } from '../dependencies/parent.ts'
import {
  atomically,
  byId,
  change,
  groupBy,
  type Plan,
  type Row,
  read,
  unwrittenItems,
  write,
  writtenItems,
} from '../plan.ts'
import { applyEffects } from '../sequences/effects.ts'
import { FINISH_DEFAULTS, type JobFinish } from './finish.ts'
import { type FoundRow, readState, writeObject } from './row.ts'
import { storeFinalUpdates } from './update.ts'

type AckOfKind<K extends Ack['kind']> = Extract<Ack, { kind: K }>
export type Complete = AckOfKind<'complete'>

export interface AppliedAcks {
  readonly ackResults: readonly AckResult[]
  readonly unreadSignals: readonly UnreadSignal[]
  readonly finishedParents: readonly FinishedParent[]
}

/** Builds the reply to `job.ackAndClaim`, which omits empty lists. */
export const ackAndClaimReply = <Result extends ClaimResult>(
  { ackResults, finishedParents, unreadSignals }: AppliedAcks,
  claimResults: readonly Result[],
): Omit<Reply<'job.ackAndClaim'>, 'claimResults'> & { readonly claimResults: readonly Result[] } => ({
  ackResults,
  claimResults,
  ...(finishedParents.length > 0 && { finishedParents }),
  ...(unreadSignals.length > 0 && { unreadSignals }),
})

/** The result of writing a group of acks. */
interface GroupResult {
  readonly written: readonly boolean[]
  readonly unreadSignals?: readonly UnreadSignal[]
  readonly finishedParents?: readonly FinishedParent[]
}

/** The reaper passes `ifExpired`, which applies an ack only if the job's lease has expired. */
export function* applyAcks(acks: readonly Ack[], { ifExpired = false } = {}): Plan<AppliedAcks> {
  const ackResults = new Map<Ack, AckResult>()
  const parents: FinishedParent[] = []
  const unread: UnreadSignal[] = []
  for (const group of groupAcks(acks)) {
    const { written, finishedParents = [], unreadSignals = [] } = yield* applyWithUpdates(group, ifExpired)
    parents.push(...finishedParents)
    for (const signal of unreadSignals) unread.push(signal)
    for (const ack of writtenItems(group, { written })) ackResults.set(ack, 'applied')
    yield* trimAttemptHistory(group.filter((ack) => ackResults.has(ack)))
    const unapplied = group.filter((ack) => !ackResults.has(ack))
    for (const [ack, ackResult] of yield* explainUnapplied(unapplied, { ifExpired, parents }))
      ackResults.set(ack, ackResult)
  }
  return {
    ackResults: acks.map((ack) => ackResults.get(ack) ?? 'leaseLost'),
    finishedParents: parents,
    unreadSignals: unread,
  }
}

/**
 * Returns true if the ack carries progress or checkpoints, which must be written in the same transaction as the ack.
 * Otherwise an older progress value that is still in flight could land between the two writes, or another worker could
 * claim the job between them.
 */
const hasProgressOrSteps = ({ update }: Ack): boolean =>
  update !== undefined && (update.progress !== null || update.steps !== undefined)

/** `hasProgressOrSteps` is either true for every ack in `group` or for none. */
function* applyWithUpdates(group: readonly Ack[], ifExpired: boolean): Plan<GroupResult> {
  const plan = function* (): Plan<GroupResult> {
    yield* storeFinalUpdates(group)
    return yield* applyGroup(group, ifExpired)
  }
  return yield* group.some(hasProgressOrSteps) ? atomically(plan) : plan()
}

/** Groups acks by kind, in order of first appearance. If a job occurs twice, each ack gets its own group. */
function groupAcks(acks: readonly Ack[]): readonly (readonly Ack[])[] {
  if (acks.length < 2) return acks.length === 0 ? [] : [acks]
  if (new Set(acks.map(({ id }) => id)).size < acks.length) return acks.map((ack) => [ack])
  return [...groupBy(acks, (ack) => `${ack.kind} ${hasProgressOrSteps(ack)}`).values()]
}

const ofKind = <K extends Ack['kind']>(group: readonly Ack[], kind: K): readonly AckOfKind<K>[] =>
  group.filter((ack): ack is AckOfKind<K> => ack.kind === kind)

/** All acks in `group` have the same kind. */
function* applyGroup(group: readonly Ack[], ifExpired: boolean): Plan<GroupResult> {
  const kind = group[0]?.kind ?? 'complete'
  const rowsFor = <K extends Ack['kind']>(ackKind: K, toRow: (ack: AckOfKind<K>, ifExpired: boolean) => Row): Row[] =>
    ofKind(group, ackKind).map((ack) => toRow(ack, ifExpired))
  switch (kind) {
    case 'complete':
      return yield* complete(ofKind(group, kind))
    case 'dead':
      return yield* finishJobs(ofKind(group, kind).map((ack) => deadLetterFinish(ack, ifExpired)))
    case 'cancel':
      return yield* finishJobs(ofKind(group, kind).map((ack) => cancelledFinish(ack, ifExpired)))
    case 'retry':
      return yield* write('job_retry', rowsFor(kind, retryRow))
    case 'release':
      return yield* write('job_release', rowsFor(kind, releaseRow))
    case 'requeue':
      return yield* write('job_requeue', rowsFor(kind, requeueRow))
    case 'wait':
      return yield* write('job_suspend', rowsFor(kind, waitRow))
    default:
      return kind satisfies never
  }
}

/** Trims the history of jobs that may have many attempts, so that only the first and the newest attempts remain. */
function* trimAttemptHistory(group: readonly Ack[]): Plan<void> {
  const acksToTrim = group.filter(
    (ack) =>
      ack.kind === 'requeue' ||
      (ack.kind === 'release' && ack.started) ||
      (ack.kind === 'retry' && ack.maxAttempts > FIRST_ATTEMPTS + NEWEST_ATTEMPTS),
  )
  const rows = acksToTrim.map(({ id }) => ({ id, first: FIRST_ATTEMPTS, newest: NEWEST_ATTEMPTS }))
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
function* explainUnapplied(
  unapplied: readonly Ack[],
  { ifExpired, parents }: ExplainOptions,
): Plan<ReadonlyMap<Ack, AckResult>> {
  const ackResults = new Map<Ack, AckResult>()
  const jobRows = yield* read<FoundRow>('job_find', byId(unapplied.map(({ id }) => id)))
  const rows = new Map(jobRows.map((row) => [row.id, row]))
  const cancelled: Ack[] = []
  for (const ack of unapplied) {
    const row = rows.get(ack.id)
    if (row === undefined) ackResults.set(ack, 'gone')
    else if (row.token !== ack.token) ackResults.set(ack, 'leaseLost')
    else if (row.state === 'running' && row.cancel_requested === 1) cancelled.push(ack)
    else ackResults.set(ack, isAlreadyApplied(ack, row) ? 'alreadyApplied' : 'leaseLost')
  }
  const outcome = yield* finishJobs(cancelled.map((ack) => cancelledFinish(ack, ifExpired)))
  parents.push(...outcome.finishedParents)
  for (const ack of writtenItems(cancelled, outcome)) ackResults.set(ack, 'cancelled')
  for (const ack of unwrittenItems(cancelled, outcome)) ackResults.set(ack, 'leaseLost')
  return ackResults
}

const isAlreadyApplied = (ack: Ack, { state }: FoundRow): boolean => statesAfter(ack).includes(readState(state, ack.id))

/** Completes jobs. In a queue that retains nothing, the first statement deletes most of them. */
function* complete(acks: readonly Complete[]): Plan<GroupResult> {
  if (acks.some(({ effects }) => effects !== undefined))
    return yield* finishInTransaction(acks.map(completedFinish), applyEffects)
  const unretained = acks.filter(({ retentionMs }) => retentionMs === 0)
  const deleted = yield* write('job_delete', unretained.map(deletionRow))
  const deletedAcks = new Set(writtenItems(unretained, deleted))
  const undeleted = acks.filter((ack) => !deletedAcks.has(ack))
  const finished = yield* finishJobs(undeleted.map(completedFinish))
  const unapplied = new Set(unwrittenItems(undeleted, finished))
  return { ...finished, written: acks.map((ack) => !unapplied.has(ack)) }
}

const deletionRow = ({ id, token }: Complete): Row => ({ id, from: 'running', token })

/** The fields that all finishes of a running job have in common. */
function finishFields({ id, token, retentionMs, durationMs }: Ack, to: JobFinish['to']): JobFinish {
  return { ...FINISH_DEFAULTS, id, from: 'running', token, to, retentionMs, durationMs }
}

function completedFinish(ack: Complete): JobFinish {
  const { output, outputRetentionMs, effects } = ack
  return { ...finishFields(ack, 'completed'), output, outputRetentionMs, effects }
}

function deadLetterFinish(ack: AckOfKind<'dead'>, ifExpired: boolean): JobFinish {
  const { failure, crashes, code } = ack
  const outcome = failure.code === 'PANIC' || failure.code === 'LEASE_EXPIRED' ? 'crashed' : 'failed'
  return { ...finishFields(ack, 'dlq'), attempt: { outcome, failure }, failure, crashes, dlqCode: code, ifExpired }
}

function cancelledFinish(ack: Ack, ifExpired: boolean): JobFinish {
  const failure = 'failure' in ack ? ack.failure : { code: 'CANCELLED', message: 'cancelled on request' }
  return { ...finishFields(ack, 'cancelled'), attempt: { outcome: 'cancelled', failure }, failure, ifExpired }
}

const retryRow = (ack: AckOfKind<'retry'>, ifExpired: boolean): Row => ({
  id: ack.id,
  token: ack.token,
  outcome: ack.failure.code === 'PANIC' ? 'crashed' : 'failed',
  delay_ms: ack.delayMs,
  duration_ms: ack.durationMs,
  failure: writeObject(ack.failure),
  crashes: ack.crashes,
  retry: writeObject(ack.retry),
  max_attempts: ack.maxAttempts,
  if_expired: Number(ifExpired),
})

const releaseRow = ({ id, token, started, durationMs, delayMs }: AckOfKind<'release'>, ifExpired: boolean): Row => ({
  id,
  token,
  started: Number(started),
  delay_ms: delayMs ?? null,
  duration_ms: durationMs,
  if_expired: Number(ifExpired),
})

function waitRow({ id, token, delayMs, awaits, signalsSeen }: AckOfKind<'wait'>): Row {
  return {
    id,
    token,
    delay_ms: delayMs,
    awaits: writeObject(awaits),
    is_awaiting: Number(awaits.length > 0),
    seen: signalsSeen,
  }
}

const requeueRow = ({ id, token, failure, crashes }: AckOfKind<'requeue'>, ifExpired: boolean): Row => ({
  id,
  token,
  failure: writeObject(failure),
  crashes,
  if_expired: Number(ifExpired),
})
