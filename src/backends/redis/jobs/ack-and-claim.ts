/**
 * Runs one ack-and-claim request: first the acks, grouped by queue, then the claims. Each queue takes one script, so a
 * worker with one queue usually makes a single call. Acks are idempotent. A resent claim is first looked up by its
 * nonce, in case only the reply was lost.
 */
import { HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import type {
  AckResult,
  Claim,
  ClaimedJob,
  ClaimResult,
  Reply,
  Request,
  Throttle,
  ThrottleReason,
} from '../../protocol/index.ts'
import { deadRetentionIn } from '../../shared/retention.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { listOf, meaningOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'
import {
  ACK_RESULTS,
  AckSections,
  ackAndClaimArguments,
  ackBytes,
  type ClaimArguments,
  claimArguments,
  expireDeadlines,
  type LocalAck,
  NO_CLAIM,
  sendOtherAcks,
} from './ack.ts'
import { type ClaimReply, ClaimState, type QueueView, readClaimReply, readLeasedJob } from './claim.ts'
import { probe } from './lease.ts'
import { type MixedQueues, refundKeyTokens, releaseJobs, unhandledIn } from './mixed-queues.ts'
import { nonEmptyQueues, WAITING } from './non-empty-queues.ts'

/** A claim on one queue. `ordinal` numbers the token of its first job. */
interface QueueClaim {
  readonly claim: Claim
  readonly queue: string
  readonly limit: number
  readonly ordinal: number
}

/** Receives the events of a call that other workers or clients may need to know about. */
export interface ClaimListener {
  /** The queue still has runnable jobs that another worker could take. */
  left(queue: string, isClaimed: boolean): void
  /** A finished job unblocked one that may be for another worker: the next job of its partition, or its follow-up. */
  headReady(queue: string): void
  /** Jobs finished while a client waits for results from this queue. */
  ended(queue: string): void
  /** The first job of a type that this worker does not handle was parked. */
  parked(queue: string): void
  readonly mixed: MixedQueues
}

export class AckAndClaimCall {
  private readonly ackResults: AckResult[]

  constructor(
    private readonly session: RedisSession,
    private readonly request: Request<'job.ackAndClaim'>,
    private readonly listener: ClaimListener,
  ) {
    this.ackResults = request.acks.map(() => 'gone')
  }

  async run(): Promise<Reply<'job.ackAndClaim'>> {
    const { claims, resend } = this.request
    const topics = claims.flatMap(({ partitions }) => Object.keys(partitions ?? {}))
    for (const queue of topics) if (!this.session.isTopic(queue)) await this.session.detectTopic(queue)
    const [first] = claims
    const isOnly = first !== undefined && claims.length === 1 && !resend
    const only = isOnly && !this.listener.mixed.isMixed(first, first.queues[0] ?? '') ? first : null
    const joined = await this.applyAcks(only)
    const claimResults: ClaimResult[] = []
    try {
      for (const claim of claims) claimResults.push(await this.claim(claim, joined))
    } catch (error) {
      throw this.withUnknownOutcome(error)
    }
    return { ackResults: this.ackResults, claimResults, ...this.session.dependencyQueues.takeFinished() }
  }

  /** If earlier scripts of the request may have run, a `notDone` outcome becomes `unknown`. */
  private withUnknownOutcome(error: unknown): unknown {
    const { acks, claims } = this.request
    if (!isHoldfastError(error) || error.details.outcome !== 'notDone') return error
    if (acks.length === 0 && claims.length === 1 && claims[0]?.queues.length === 1) return error
    return new HoldfastError(error.code, error.message, {
      details: { ...error.details, outcome: 'unknown' },
      cause: error,
    })
  }

  /** Applies all acks. If the request has a single claim, the last call on that claim's first queue also claims. */
  private async applyAcks(only: Claim | null): Promise<QueueView | null> {
    const queue = only?.queues[0]
    const groups = groupByQueue(this.request.acks, ({ id }) => id)
    const ofClaim = groups.find((group) => group.queue === queue)
    await Promise.all(
      groups.filter((group) => group !== ofClaim).map(({ queue, items }) => this.ackQueue(queue, items)),
    )
    if (ofClaim === undefined) return null
    const last = await this.ackQueue(ofClaim.queue, ofClaim.items, only)
    return last
  }

  private async ackQueue(
    queue: string,
    items: readonly LocalAck[],
    claim: Claim | null = null,
  ): Promise<QueueView | null> {
    const rounds = withoutRepeats(items).flatMap((round) => chunksOf(round, BATCH.acks, ackBytes))
    const hadDependencies = this.session.dependencyQueues.has(queue)
    let view: QueueView | null = null
    for (const [index, round] of rounds.entries()) {
      const isLast = claim !== null && index === rounds.length - 1
      const limit = isLast ? Math.min(claim.limit, BATCH.claimJobs) : -1
      view = await this.call(queue, round, isLast ? { claim, queue, limit, ordinal: 0 } : null)
      if (isLast || !view.more || this.session.isTopic(queue)) continue
      // Wake another worker only if these acks could have made a job runnable. Otherwise a busy worker would make three
      // calls instead of two.
      const mayFree =
        view.isLimited ||
        hadDependencies ||
        this.session.dependencyQueues.has(queue) ||
        round.some(({ item }) => item.kind !== 'complete')
      this.listener.left(queue, claim !== null || !mayFree)
    }
    return view
  }

  /** Runs one script, and stores its ack results. */
  private async call(queue: string, items: readonly LocalAck[], claim: QueueClaim | null): Promise<QueueView> {
    const { workerId, nonce, leaseMs } = claim?.claim ?? NO_CLAIM
    const { ordinal, limit: count } = claim ?? NO_CLAIM
    const isTopic = this.session.isTopic(queue)
    const limit = isTopic ? limitInTopic(claim ?? this.laterClaim(queue)) : count
    const claimArgs: ClaimArguments = { limit, workerId, nonce, leaseMs, ordinal }
    const types = claim === null ? [] : this.listener.mixed.typesFor(claim.claim, queue)
    const reply = listOf(
      items.length === 0 && !isTopic
        ? await this.session.run('job_claim', queue, [...claimArguments(claimArgs), ...types])
        : await this.runAckAndClaim(queue, items, claimArgs),
    )
    return this.view(queue, readClaimReply(reply, { queue, workerId, nonce, ordinal }), claim?.claim ?? null)
  }

  /** An empty claim that names the partitions which this request claims later, so no other worker is woken for them. */
  private laterClaim(queue: string): QueueClaim | null {
    const claim = this.request.claims.find(({ partitions }) => partitions?.[queue] !== undefined)
    return claim === undefined ? null : { claim, queue, limit: 0, ordinal: 0 }
  }

  private async runAckAndClaim(
    queue: string,
    items: readonly LocalAck[],
    claimArgs: ClaimArguments,
  ): Promise<RedisReply> {
    let sections = new AckSections(items, this.session.dependencyQueues.has(queue))
    const argsOf = (): readonly RedisArgument[] => {
      if (sections.hasDependencies !== this.session.dependencyQueues.has(queue))
        sections = new AckSections(items, !sections.hasDependencies)
      return ackAndClaimArguments(claimArgs, sections)
    }
    const isGone = (ackReply: RedisReply): boolean => textOf(listOf(ackReply)[0]).includes('g')
    const reply = await this.session.runNamed('job_ack_and_claim', queue, argsOf, isGone)
    const letters = textOf(listOf(reply)[0])
    sections.order.forEach((index, place) => {
      this.ackResults[index] = meaningOf(ACK_RESULTS, letters[place])
    })
    return reply
  }

  private async view(queue: string, reply: ClaimReply, claim: Claim | null): Promise<QueueView> {
    const { jobs, damaged, flags, nextDueAt, nowMs } = reply
    if (flags.includes('w')) this.listener.ended(queue)
    if (damaged.length > 0) await this.deadLetterCorrupt(queue, damaged)
    if (flags.includes('t')) this.listener.mixed.met(queue)
    if (flags.includes('a')) this.listener.parked(queue)
    if (flags.includes('o')) this.listener.headReady(queue)
    const unhandled = claim === null ? [] : unhandledIn(jobs, claim)
    if (unhandled.length > 0 && flags.includes('l')) await refundKeyTokens(this.session, queue, unhandled)
    if (unhandled.length > 0) await this.releaseUnhandled(queue, unhandled)
    return {
      more: flags.includes('m') || unhandled.length > 0,
      isDeadlined: flags.includes('d'),
      dueInMs: nextDueAt === null ? null : Math.max(0, nextDueAt - nowMs),
      isLimited: flags.includes('l'),
      throttle: throttleOf(queue, reply.throttle),
      jobs: unhandled.length === 0 ? jobs : jobs.filter((job) => !unhandled.includes(job)),
    }
  }

  /** Releases jobs that this worker has no handler for. The next claim parks them. */
  private async releaseUnhandled(queue: string, unhandled: readonly ClaimedJob[]): Promise<void> {
    this.listener.mixed.met(queue)
    await releaseJobs(this.session, queue, unhandled)
  }

  /** Dead-letters jobs whose records are corrupt, so that they do not block their queue. */
  private async deadLetterCorrupt(
    queue: string,
    damaged: readonly { readonly local: string; readonly token: string }[],
  ): Promise<void> {
    const failure = { code: 'STORE_CORRUPT', message: 'The stored record of the job is corrupt' }
    const dead = { kind: 'dead', durationMs: 0, keepMs: null, code: failure.code, failure, crashes: 0 } as const
    const acks = damaged.map(({ local, token }) => ({ ...dead, id: `${queue}/${local}`, token }))
    await sendOtherAcks(this.session, queue, acks)
  }

  private async claim(claim: Claim, joined: QueueView | null): Promise<ClaimResult> {
    // @guard redis-resent-claim-finds-its-jobs
    const leased = this.request.resend ? await this.findLeased(claim) : []
    const state = new ClaimState(claim, leased)
    const [first, ...others] = claim.queues
    // An idle worker probes all of its queues in one call. After an ack, the first queue has already been claimed.
    const isFirstSeen = joined !== null || others.length === 0 || state.isFull
    if (first !== undefined && isFirstSeen) await this.claimQueue(first, state, joined)
    if (others.length > 0) await this.claimQueues(isFirstSeen ? others : claim.queues, state)
    return state.result()
  }

  /** Visits the queues in growing groups, so later queues cost nothing if the first ones fill the claim. */
  private async claimQueues(queues: readonly string[], state: ClaimState): Promise<void> {
    for (let from = 0, size = FIRST_QUEUES; from < queues.length; from += size, size *= 4) {
      for (const queue of await this.withRunnableJobs(queues.slice(from, from + size), state)) {
        if (state.isFull) return state.unvisited()
        await this.claimQueue(queue, state, null)
      }
    }
  }

  /** Probes several queues on one server in one call, and returns those that have runnable jobs. */
  private async withRunnableJobs(all: readonly string[], state: ClaimState): Promise<readonly string[]> {
    if (all.length < 2 || state.isFull || this.session.servers.facts().isCluster) return all
    const queues = await nonEmptyQueues(this.session, all, WAITING)
    if (queues.length === 0) return queues
    const { probes } = await probe(this.session, queues)
    return queues.filter((_queue, index) => {
      const probed = probes[index]
      if (probed === undefined || probed.isReady) return true
      state.addRemainingWork(false, probed.dueInMs)
      return false
    })
  }

  private async claimQueue(queue: string, state: ClaimState, joined: QueueView | null): Promise<void> {
    let view = joined
    for (let round = 0; ; round += 1) {
      const limit = Math.min(state.left, BATCH.claimJobs)
      view ??= await this.call(queue, [], { claim: state.claim, queue, limit, ordinal: state.count })
      state.add(view.jobs)
      state.limits(queue, view)
      const { isDeadlined, more, dueInMs } = view
      view = null
      if (isDeadlined) {
        state.deadlined.push(...(await expireDeadlines(this.session, queue, deadRetentionIn(state.claim, queue))))
        if (round < ROUNDS_MAX) continue
      }
      if (more && state.left > 0 && round < ROUNDS_MAX) continue
      state.addRemainingWork(more, dueInMs)
      if (more && !this.session.isTopic(queue)) this.listener.left(queue, true)
      return
    }
  }

  /** Returns the jobs that this claim leased when it was first sent, in their original order. */
  private async findLeased(claim: Claim): Promise<readonly ClaimedJob[]> {
    const { queues, workerId, nonce } = claim
    const owner = `:${workerId}:${nonce}.`
    const found: ClaimedJob[] = []
    for (const queue of queues) {
      for (let from = 0; ; from += BATCH.leases) {
        const reply = listOf(await this.session.run('lease_find', queue, [owner, from, BATCH.leases]))
        const nowMs = Math.floor(numberOf(reply[0]) / 1000)
        const [ids = [], definitions, runs, terms, stepped] = reply.slice(2).map(listOf)
        ids.forEach((id, index) => {
          found.push(
            readLeasedJob([id, definitions?.[index] ?? null, runs?.[index] ?? null, terms?.[index] ?? null], {
              queue,
              nowMs,
              isResumed: stepped?.[index] !== null,
            }),
          )
        })
        // @guard redis-resent-claim-reads-all-leases
        if (numberOf(reply[1]) < BATCH.leases) break
      }
    }
    const unhandled = unhandledIn(found, claim)
    for (const queue of new Set(unhandled.map((job) => job.queue)))
      await this.releaseUnhandled(
        queue,
        unhandled.filter((job) => job.queue === queue),
      )
    return found.filter((job) => !unhandled.includes(job)).sort((a, b) => ordinalOf(a) - ordinalOf(b))
  }
}

/** The most claims on one queue per request. Each round moves or removes jobs, and the next request continues. */
const ROUNDS_MAX = 100
const FIRST_QUEUES = 32

const ordinalOf = ({ token }: ClaimedJob): number => Number(token.slice(token.lastIndexOf('.') + 1))

/** Encodes the count, partitions and types of a topic claim, as `claim_heads.lua` reads them. */
function limitInTopic(queueClaim: QueueClaim | null): string {
  if (queueClaim === null) return '-1'
  const { claim, queue, limit } = queueClaim
  const { partitions, types } = claim
  const named = (partitions?.[queue] ?? []).map((number) => `,${number.toString(16).padStart(2, '0')}`)
  const known = types?.length === 0 ? [''] : (types ?? [])
  return [limit, ...named, ...known.map((type) => `\n${type}`)].join('')
}

/** A script compares all tokens before it writes, so two acks for the same job need separate calls. */
function withoutRepeats(items: readonly LocalAck[]): readonly (readonly LocalAck[])[] {
  if (new Set(items.map(({ local }) => local)).size === items.length) return items.length === 0 ? [] : [items]
  return items.map((item) => [item])
}

const REASONS: Readonly<Record<string, ThrottleReason>> = {
  I: 'IN_FLIGHT_EXCEEDED',
  R: 'RATE_EXCEEDED',
  K: 'KEY_LIMIT_EXCEEDED',
}

/** Parses a throttle reason: a letter, followed by the milliseconds until the next start if that is known. */
function throttleOf(queue: string, text: string | null): Throttle | null {
  if (text === null) return null
  return { queue, reason: meaningOf(REASONS, text[0]), inMs: text.length > 1 ? Number(text.slice(1)) : null }
}
