/**
 * The history of a run, as facts in the order in which the store applied them. The memory store is atomic, so this
 * order is a linearization. Facts are derived from the messages, not from the store's state.
 */

import type { Ack, AckResult, MessageType, PauseChange, Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { JobId, JobState, LeaseToken } from '#dist/src/core/job.js'
import { isClosure } from '#dist/src/core/origin.js'

/** One execution of one message by the store. `copy` counts from 0; a duplicate delivered later has 1, 2, … */
export interface Executed<T extends MessageType = MessageType> {
  readonly at: number
  readonly origin: string
  readonly type: T
  readonly request: Request<T>
  readonly reply: Reply<T>
  readonly copy: number
}

/** `at` is virtual time, which is monotone whatever the clocks of stores and processes say; `storeNow` is the store's clock. */
interface Moment {
  readonly at: number
  readonly storeNow: number
  readonly job: JobId
}

export type Fact =
  | (Moment & {
      readonly kind: 'enqueue'
      /** The job only records the cancellation of a dead letter. */
      readonly isClosure?: true
      readonly outcome: 'created' | 'deduplicated'
      /** The job that the key resolved to. It differs from `job` when deduplicated. */
      readonly result: JobId
      readonly queue: string
      readonly key: string | null
      readonly ref: string | null
      /** The earliest and latest start of the job, in store time. */
      readonly eligibleAt: number
      readonly deadlineAt: number | null
      /** The job type and key of a unique job. */
      readonly uniqueKey?: string
    })
  | (Moment & {
      readonly kind: 'grant'
      readonly token: LeaseToken
      readonly worker: string
      readonly attempt: number
      readonly maxAttempts: number
      readonly expiresAt: number
      /** The claim was marked as a resend. */
      readonly resend: boolean
    })
  | (Moment & {
      readonly kind: 'settle'
      readonly how: Ack['kind']
      readonly via: 'turn' | 'reap'
      readonly token: LeaseToken
      readonly ackResult: AckResult
      readonly delayMs: number
    })
  | (Moment & {
      readonly kind: 'renew'
      readonly token: LeaseToken
      readonly outcome: 'renewed' | 'cancelRequested' | 'leaseLost' | 'gone'
      readonly expiresAt: number
    })
  | (Moment & { readonly kind: 'progress'; readonly token: LeaseToken; readonly ackResult: AckResult })
  | (Moment & {
      readonly kind: 'cancel'
      readonly force: boolean
      readonly outcome: 'cancelled' | 'requested' | 'already_terminal' | 'not_found'
    })
  | (Moment & { readonly kind: 'promote'; readonly outcome: 'promoted' | 'invalid_state' | 'not_found' })
  | (Moment & { readonly kind: 'deadLetter' })
  /** `hf.update` changed the input and the delay of a job. */
  | (Moment & { readonly kind: 'edit'; readonly payload: string; readonly eligibleAt: number })
  /** A queue, or one of its concurrency keys, was paused or resumed; `job` is empty. */
  | (Moment & {
      readonly kind: 'policy'
      readonly queue: string
      readonly key?: string | undefined
      readonly paused: boolean
      readonly pause?: PauseChange['pause']
    })
  /** The store's clock is about to jump from `storeNow`. Jobs that are due stay due. `job` is empty. */
  | (Moment & { readonly kind: 'jump' })

export type FactOf<K extends Fact['kind']> = Extract<Fact, { kind: K }>

/** An event recorded by a handler. `epoch` identifies the claim. */
export interface Effect {
  readonly kind: 'start' | 'end'
  readonly at: number
  readonly job: JobId
  readonly attempt: number
  readonly epoch: number
  /** For a start event, the handler's input as JSON. */
  readonly payload?: string
  /** For an end event, how the handler finished. `postponed` means that it threw `Snooze` or `RateLimited`. */
  readonly result?: 'returned' | 'threw' | 'postponed'
}

/** The result of one producer call. `ambiguous` means that the outcome is unknown. */
export interface Produced {
  /** Unique to the call and stored with the job. */
  readonly ref: string
  readonly queue: string
  readonly key: string | null
  readonly status: 'ok' | 'ambiguous' | 'failed'
  readonly id: JobId | null
}

/** A job as stored at the end of the run. */
export interface DumpedJob {
  readonly id: JobId
  readonly queue: string
  readonly key: string | null
  readonly state: JobState
  readonly attempts: number
  readonly finishedAt: number | null
}

/** The input of a checker. */
export interface Run {
  readonly facts: readonly Fact[]
  readonly effects: readonly Effect[]
  readonly produced: readonly Produced[]
  readonly dump: readonly DumpedJob[]
  /** Jobs that retention removed. */
  readonly pruned?: ReadonlySet<JobId>
}

export const epochOf = (token: LeaseToken): number => Number(token.slice(0, token.indexOf(':')))

type Translators = { [T in MessageType]?: (entry: Executed<T>, storeNow: number) => Fact[] }

const translators: Translators = {
  'job.enqueue': ({ at, request, reply }, storeNow) =>
    request.jobs.flatMap((job, index) => {
      const result = reply.results[index]
      if (result === undefined || !('state' in result)) return []
      const eligibleAt = job.runAt ?? storeNow + job.delayMs
      const { queue, idempotencyKey: key, traceId: ref, deadlineAt } = job
      const { outcome, id } = result
      const unique = job.deduplication?.kind === 'unique' && { uniqueKey: `${job.type} ${job.deduplication.key}` }
      const closure = isClosure(job) && { isClosure: true as const }
      const fields = { outcome, result: id, queue, key, ref, eligibleAt, deadlineAt, ...unique, ...closure }
      return [{ kind: 'enqueue', at, storeNow, job: job.id, ...fields }]
    }),
  'job.edit': ({ at, request: { id: job, payload, delayMs = 0 }, reply }, storeNow) =>
    reply.outcome === 'edited'
      ? [{ kind: 'edit', at, storeNow, job, payload: String(payload), eligibleAt: storeNow + delayMs }]
      : [],
  'job.ackAndClaim': ({ at, request, reply }, storeNow) => [
    ...settlementFacts({ at, storeNow, via: 'turn' }, request.acks, reply.ackResults),
    ...reply.claimResults.flatMap((grant, index) => grantFacts({ at, storeNow }, request, { grant, index })),
  ],
  'lease.renew': ({ at, request, reply }, storeNow) =>
    request.leases.flatMap(({ id, token }, index) => {
      const outcome = reply.outcomes[index]
      if (outcome === undefined) return []
      return [{ kind: 'renew', at, storeNow, job: id, token, outcome, expiresAt: storeNow + request.leaseMs }]
    }),
  'lease.reap': ({ at, request, reply }, storeNow) =>
    settlementFacts({ at, storeNow, via: 'reap' }, request.decisions, reply.ackResults),
  'job.update': ({ at, request, reply }, storeNow) =>
    request.updates.flatMap(({ id, token }, index) => {
      const ackResult = reply.ackResults[index]
      return ackResult === undefined ? [] : [{ kind: 'progress', at, storeNow, job: id, token, ackResult }]
    }),
  'queue.policy': ({ at, request }, storeNow) =>
    request.changes.flatMap(({ queue, paused, pause }) =>
      paused === undefined ? [] : [{ kind: 'policy', at, storeNow, job: '', queue, paused, pause }],
    ),
  'key.change': ({ at, request: { queue, changes } }, storeNow) =>
    changes.flatMap(({ key, paused, pause }) =>
      paused === undefined ? [] : [{ kind: 'policy', at, storeNow, job: '', queue, key, paused, pause }],
    ),
  'job.cancel': ({ at, request, reply }, storeNow) =>
    request.ids.flatMap((job, index) => {
      const outcome = reply.outcomes[index]
      return outcome === undefined ? [] : [{ kind: 'cancel', at, storeNow, job, force: request.force, outcome }]
    }),
  'store.maintain': ({ at, reply }, storeNow) =>
    [...(reply.deadlinedIds ?? []), ...(reply.unknownTypeIds ?? [])].map((job) => ({
      kind: 'deadLetter',
      at,
      storeNow,
      job,
    })),
  'job.promote': ({ at, request, reply }, storeNow) =>
    request.ids.flatMap((job, index) => {
      const outcome = reply.outcomes[index]
      return outcome === undefined ? [] : [{ kind: 'promote', at, storeNow, job, outcome }]
    }),
}

function settlementFacts(
  { at, storeNow, via }: { readonly at: number; readonly storeNow: number; readonly via: 'turn' | 'reap' },
  acks: readonly Ack[],
  ackResults: readonly AckResult[],
): Fact[] {
  return acks.flatMap((ack, index) => {
    const ackResult = ackResults[index]
    if (ackResult === undefined) return []
    const { id: job, token, kind: how } = ack
    const delayMs = ack.kind === 'retry' || ack.kind === 'release' ? (ack.delayMs ?? 0) : 0
    return [{ kind: 'settle', at, storeNow, job, how, via, token, ackResult, delayMs }]
  })
}

function grantFacts(
  { at, storeNow }: { readonly at: number; readonly storeNow: number },
  request: Request<'job.ackAndClaim'>,
  { grant, index }: { readonly grant: Reply<'job.ackAndClaim'>['claimResults'][number]; readonly index: number },
): Fact[] {
  const claim = request.claims[index]
  if (claim === undefined) return []
  const { workerId: worker, leaseMs } = claim
  const { resend } = request
  // A claim dead-letters jobs past their deadline before it leases any.
  const deadLettered = grant.deadlined.map((job): Fact => ({ kind: 'deadLetter', at, storeNow, job }))
  const granted = grant.jobs.map(({ id: job, token, attempt, maxAttempts }): Fact => {
    const expiresAt = storeNow + leaseMs
    return { kind: 'grant', at, storeNow, job, token, worker, attempt, maxAttempts, expiresAt, resend }
  })
  return [...deadLettered, ...granted]
}

/** The facts of one executed message. `storeNow`: the store's clock when it was executed. */
export function factsOf(entry: Executed, storeNow: number): readonly Fact[] {
  const translate = translators[entry.type] as ((entry: Executed, storeNow: number) => Fact[]) | undefined
  return translate?.(entry, storeNow) ?? []
}
