/**
 * A snapshot of every job, read directly from the database. If the reply to a call is lost, the snapshots from before
 * and after the call show what it did.
 */
import type { Ack, MessageType, Request } from '#dist/src/backends/protocol/index.js'
import type { Fact } from '../../simulation/history.ts'

const LETTERS: Readonly<Record<string, string>> = {
  scheduled: 'S',
  queued: 'Q',
  retry_wait: 'W',
  running: 'R',
  completed: 'C',
  cancelled: 'K',
  dlq: 'D',
}

/** The letter that the tables use for a state. */
export const letterOf = (state: string, isCancelRequested: boolean): string =>
  state === 'running' && isCancelRequested ? 'X' : (LETTERS[state] ?? '?')

/**
 * State letters: S scheduled, Q queued, W waiting to retry, R running, X running with cancellation requested, C
 * completed, K cancelled, D dead. `-` means not yet run, for stores that do not distinguish further.
 */
export interface Seen {
  readonly state: string
  readonly token: string
  readonly attempts: number
  readonly expiresAt: number | null
}

export interface Snapshot {
  readonly jobs: ReadonlyMap<string, Seen>
  readonly paused: ReadonlySet<string>
}

export const sameSnapshot = (a: Snapshot, b: Snapshot): boolean =>
  JSON.stringify([[...a.jobs].sort(), [...a.paused]]) === JSON.stringify([[...b.jobs].sort(), [...b.paused]])

export interface UnansweredCall<T extends MessageType = MessageType> {
  readonly type: T
  readonly request: Request<T>
  readonly before: Snapshot
  readonly after: Snapshot
  readonly at: number
  readonly storeNow: number
  maxAttemptsOf(id: string): number
}

/** Returns the facts of a call whose reply was lost, in the order in which the store applied them. */
export function factsOfUnanswered(unheard: UnansweredCall): readonly Fact[] {
  switch (unheard.type) {
    case 'job.enqueue':
      return enqueueFacts(unheard as UnansweredCall<'job.enqueue'>)
    case 'job.ackAndClaim':
      return turnFacts(unheard as UnansweredCall<'job.ackAndClaim'>)
    case 'lease.reap':
      return settleFacts(unheard, (unheard.request as Request<'lease.reap'>).decisions, 'reap')
    case 'lease.renew':
      return renewFacts(unheard as UnansweredCall<'lease.renew'>)
    case 'job.cancel':
      return cancelFacts(unheard as UnansweredCall<'job.cancel'>)
    case 'job.promote':
      return promoteFacts(unheard as UnansweredCall<'job.promote'>)
    case 'queue.policy':
      return policyFacts(unheard as UnansweredCall<'queue.policy'>)
    default:
      return []
  }
}

const isHeld = (job: Seen | undefined): job is Seen => job?.state === 'R' || job?.state === 'X'

function enqueueFacts({ request, before, after, at, storeNow }: UnansweredCall<'job.enqueue'>): Fact[] {
  return request.jobs.flatMap((job) => {
    if (before.jobs.has(job.id) || !after.jobs.has(job.id)) return []
    const { id, queue, idempotencyKey: key, traceId: ref, deadlineAt } = job
    const eligibleAt = job.runAt ?? storeNow + job.delayMs
    const what = { job: id, outcome: 'created' as const, result: id, queue, key, ref, eligibleAt, deadlineAt }
    return [{ kind: 'enqueue' as const, at, storeNow, ...what }]
  })
}

function settleFacts(
  { before, after, at, storeNow }: UnansweredCall,
  acks: readonly Ack[],
  via: 'turn' | 'reap',
): Fact[] {
  return acks.flatMap((ack) => {
    const { id: job, token, kind: how } = ack
    const [was, is] = [before.jobs.get(job), after.jobs.get(job)]
    if (!isHeld(was) || was.token !== token || (isHeld(is) && is.token === token)) return []
    const isTurned = was.state === 'X' && (how === 'retry' || how === 'release' || how === 'requeue')
    const delayMs = ack.kind === 'retry' ? ack.delayMs : 0
    const ackResult = isTurned ? 'cancelled' : 'applied'
    return [{ kind: 'settle', at, storeNow, job, how, via, token, ackResult, delayMs } as const]
  })
}

function turnFacts(unheard: UnansweredCall<'job.ackAndClaim'>): Fact[] {
  const { request, before, after, at, storeNow } = unheard
  const settled = settleFacts(unheard, request.acks, 'turn')
  const settledIds = new Set(settled.map(({ job }) => job))
  const deadLettered = [...after.jobs].flatMap(([job, { state }]): Fact[] => {
    const isDeadLettered = state === 'D' && before.jobs.get(job)?.state !== 'D' && !settledIds.has(job)
    return isDeadLettered ? [{ kind: 'deadLetter', at, storeNow, job }] : []
  })
  const granted = request.claims.flatMap(({ workerId: worker, nonce, leaseMs }) =>
    [...after.jobs].flatMap(([job, { state, token, attempts: attempt }]): Fact[] => {
      const isNew = state === 'R' && token.includes(`:${worker}:${nonce}.`) && before.jobs.get(job)?.token !== token
      if (!isNew) return []
      const limits = { maxAttempts: unheard.maxAttemptsOf(job), expiresAt: storeNow + leaseMs }
      return [{ kind: 'grant', at, storeNow, job, token, worker, attempt, ...limits, resend: request.resend }]
    }),
  )
  return [...settled, ...deadLettered, ...granted]
}

function renewFacts({ request, before, after, at, storeNow }: UnansweredCall<'lease.renew'>): Fact[] {
  return request.leases.flatMap(({ id: job, token }): Fact[] => {
    const [was, is] = [before.jobs.get(job), after.jobs.get(job)]
    if (is?.token !== token || is.expiresAt === null || is.expiresAt === was?.expiresAt) return []
    const outcome = is.state === 'X' ? 'cancelRequested' : 'renewed'
    return [{ kind: 'renew', at, storeNow, job, token, outcome, expiresAt: is.expiresAt }]
  })
}

function cancelFacts({ request, before, after, at, storeNow }: UnansweredCall<'job.cancel'>): Fact[] {
  return request.ids.flatMap((job): Fact[] => {
    const [was, is] = [before.jobs.get(job), after.jobs.get(job)]
    if (was === undefined || was.state === is?.state) return []
    const outcome = is?.state === 'X' ? 'requested' : 'cancelled'
    return [{ kind: 'cancel', at, storeNow, job, force: request.force, outcome }]
  })
}

function promoteFacts({ request, before, after, at, storeNow }: UnansweredCall<'job.promote'>): Fact[] {
  return request.ids.flatMap((job): Fact[] => {
    const hasMoved = before.jobs.get(job)?.state !== 'Q' && after.jobs.get(job)?.state === 'Q'
    return hasMoved ? [{ kind: 'promote', at, storeNow, job, outcome: 'promoted' }] : []
  })
}

function policyFacts({ request, before, after, at, storeNow }: UnansweredCall<'queue.policy'>): Fact[] {
  return request.changes.flatMap(({ queue, paused }): Fact[] =>
    after.paused.has(queue) === paused && before.paused.has(queue) !== paused
      ? [{ kind: 'policy', at, storeNow, job: '', queue, paused }]
      : [],
  )
}
