/**
 * The turn: settlements by queue first, then what each claim may have. One queue, one script: the usual turn of a worker with one queue
 * is a single call. Settlements may be repeated freely; a claim whose answer was lost is looked up by its nonce before it claims anew.
 */
import { HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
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
import { keepDeadIn } from '../../shared/retention.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { listOf, meaningOf, numberOf, optionalNumber, optionalText, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'
import { ACK_RESULTS, AckSections, ackBytes, DEADLINE_PASSED, type LocalAck, otherArguments } from './ack.ts'
import { type Grantee, readClaimResult, readHeld } from './claim.ts'
import { ClaimState, type QueueView } from './claim-state.ts'
import { NEVER } from './definition.ts'
import { probe } from './lease.ts'
import { giveBack, type MixedQueues, strangeIn } from './mixed-queues.ts'
import { occupied, WAITING } from './non-empty-queues.ts'

/** A claim on one queue: how many, and where its ordinals go on. */
interface QueueClaim {
  readonly claim: Claim
  readonly queue: string
  readonly limit: number
  readonly ordinal: number
}

/** Told of queues that others want to hear of. */
export interface ClaimListener {
  /** Work is left that somebody else could do. */
  left(queue: string, isClaimed: boolean): void
  /** An attempt has ended in a topic, and the next job is for another worker. */
  freed(queue: string): void
  /** Attempts were settled, and somebody waits for ends. */
  ended(queue: string): void
  /** A job was set aside for workers with other handlers, of a type of which there were none. */
  strange(queue: string): void
  readonly mixed: MixedQueues
}

export class Turn {
  private readonly session: RedisSession
  private readonly listener: ClaimListener
  private readonly request: Request<'job.ackAndClaim'>
  private readonly ackResults: AckResult[]

  constructor(session: RedisSession, request: Request<'job.ackAndClaim'>, listener: ClaimListener) {
    this.session = session
    this.request = request
    this.listener = listener
    this.ackResults = request.acks.map(() => 'gone')
  }

  async take(): Promise<Reply<'job.ackAndClaim'>> {
    const { claims, resend } = this.request
    const topics = claims.flatMap(({ partitions }) => Object.keys(partitions ?? {}))
    for (const queue of topics) if (!this.session.isTopic(queue)) await this.session.learnTopic(queue)
    const [first] = claims
    const isOnly = first !== undefined && claims.length === 1 && !resend
    const only = isOnly && !this.listener.mixed.isMixed(first, first.queues[0] ?? '') ? first : null
    const joined = await this.settle(only)
    const claimResults: ClaimResult[] = []
    try {
      for (const claim of claims) claimResults.push(await this.claim(claim, joined))
    } catch (error) {
      throw this.afterSomething(error)
    }
    return { ackResults: this.ackResults, claimResults, ...this.session.links.news() }
  }

  /** What came before this call was done, so that the turn as a whole is not "not done". */
  private afterSomething(error: unknown): unknown {
    const { acks, claims } = this.request
    if (!isHoldfastError(error) || error.details.outcome !== 'notDone') return error
    if (acks.length === 0 && claims.length === 1 && claims[0]?.queues.length === 1) return error
    return new HoldfastError(error.code, error.message, {
      details: { ...error.details, outcome: 'unknown' },
      cause: error,
    })
  }

  /** Settles all queues; the last call on the first queue of the only claim claims too. */
  private async settle(only: Claim | null): Promise<QueueView | null> {
    const queue = only?.queues[0]
    const groups = groupByQueue(this.request.acks, ({ id }) => id)
    const ofClaim = groups.find((group) => group.queue === queue)
    await Promise.all(
      groups.filter((group) => group !== ofClaim).map(({ queue, items }) => this.settleQueue(queue, items)),
    )
    if (ofClaim === undefined) return null
    const last = await this.settleQueue(ofClaim.queue, ofClaim.items, only)
    return last
  }

  private async settleQueue(
    queue: string,
    items: readonly LocalAck[],
    claim: Claim | null = null,
  ): Promise<QueueView | null> {
    const rounds = withoutRepeats(items).flatMap((round) => chunksOf(round, BATCH.acks, ackBytes))
    const hadLinks = this.session.links.has(queue)
    let view: QueueView | null = null
    for (const [index, round] of rounds.entries()) {
      const isLast = claim !== null && index === rounds.length - 1
      const limit = isLast ? Math.min(claim.limit, BATCH.claimJobs) : -1
      view = await this.call(queue, round, isLast ? { claim, queue, limit, ordinal: 0 } : null)
      if (isLast || !view.more || this.session.isTopic(queue)) continue
      // Where completions let nothing start, what is left is no news: a busy worker would make a third call for each two.
      const mayFree =
        view.isLimited ||
        hadLinks ||
        this.session.links.has(queue) ||
        round.some(({ item }) => item.kind !== 'complete')
      this.listener.left(queue, claim !== null || !mayFree)
    }
    return view
  }

  /** One script. Verdicts go to their places. */
  private async call(queue: string, items: readonly LocalAck[], claim: QueueClaim | null): Promise<QueueView> {
    const { workerId = '', nonce = '', leaseMs = 0 } = claim?.claim ?? {}
    const ordinal = claim?.ordinal ?? 0
    const isTopic = this.session.isTopic(queue)
    const limit = isTopic ? limitInTopic(claim ?? this.laterClaim(queue)) : (claim?.limit ?? -1)
    const asked = [limit, workerId, nonce, leaseMs, ordinal]
    const types = claim === null ? [] : this.listener.mixed.typesFor(claim.claim, queue)
    const reply = listOf(
      items.length === 0 && !isTopic
        ? await this.session.run('job_claim', queue, [...asked, ...types])
        : await this.settleAnd(queue, items, asked),
    )
    const nowUs = numberOf(reply[1])
    return this.view(reply, { queue, workerId, nonce, ordinal, nowUs }, claim?.claim ?? null)
  }

  /** What this turn claims of a topic after it has settled: then the next jobs of these partitions are not for others. */
  private laterClaim(queue: string): QueueClaim | null {
    const claim = this.request.claims.find(({ partitions }) => partitions?.[queue] !== undefined)
    return claim === undefined ? null : { claim, queue, limit: 0, ordinal: 0 }
  }

  private async settleAnd(
    queue: string,
    items: readonly LocalAck[],
    asked: readonly RedisArgument[],
  ): Promise<RedisReply> {
    let sections = new AckSections(items, this.session.links.has(queue))
    const argsOf = (): readonly RedisArgument[] => {
      if (sections.hasDependencies !== this.session.links.has(queue))
        sections = new AckSections(items, !sections.hasDependencies)
      return [...asked, ...sections.counts, ...sections.arguments]
    }
    const isGone = (answer: RedisReply): boolean => textOf(listOf(answer)[0]).includes('g')
    const reply = await this.session.runNamed('job_ack_and_claim', queue, argsOf, isGone)
    const letters = textOf(listOf(reply)[0])
    sections.order.forEach((index, place) => {
      this.ackResults[index] = meaningOf(ACK_RESULTS, letters[place])
    })
    return reply
  }

  private async view(reply: readonly RedisReply[], grantee: Grantee, claim: Claim | null): Promise<QueueView> {
    const flags = textOf(reply[2])
    const nextAt = optionalNumber(reply[3])
    const dueAt = nextAt === NEVER ? null : nextAt
    if (flags.includes('w')) this.listener.ended(grantee.queue)
    const { jobs, damaged } = readClaimResult(reply.slice(4, 8), grantee)
    if (damaged.length > 0) await this.bury(grantee.queue, damaged)
    if (flags.includes('t')) this.listener.mixed.met(grantee.queue)
    if (flags.includes('a')) this.listener.strange(grantee.queue)
    if (flags.includes('o')) this.listener.freed(grantee.queue)
    const strange = claim === null ? [] : strangeIn(jobs, claim)
    if (strange.length > 0) await this.refuse(grantee.queue, strange)
    return {
      more: flags.includes('m') || strange.length > 0,
      isDeadlined: flags.includes('d'),
      dueInMs: dueAt === null ? null : Math.max(0, dueAt - Math.floor(grantee.nowUs / 1000)),
      isLimited: flags.includes('l'),
      throttle: throttleOf(grantee.queue, optionalText(reply[8])),
      grant: strange.length === 0 ? jobs : jobs.filter((job) => !strange.includes(job)),
    }
  }

  /** The next claim sets them aside. */
  private async refuse(queue: string, strange: readonly ClaimedJob[]): Promise<void> {
    this.listener.mixed.met(queue)
    await giveBack(this.session, queue, strange)
  }

  /** Jobs that cannot be read must not hold up their queue for ever. */
  private async bury(
    queue: string,
    damaged: readonly { readonly local: string; readonly token: string }[],
  ): Promise<void> {
    const failure = { code: 'STORE_CORRUPT', message: 'the record of the job is damaged' }
    const args = damaged.flatMap(({ local, token }) =>
      otherArguments(
        { kind: 'dead', id: '', token, durationMs: 0, keepMs: null, code: failure.code, failure, crashes: 0 },
        local,
      ),
    )
    await this.session.end('job_ack_and_claim', queue, () => [-1, '', '', 0, 0, 0, 0, 0, damaged.length, ...args])
  }

  private async claim(claim: Claim, joined: QueueView | null): Promise<ClaimResult> {
    // @guard redis-resent-claim-finds-its-jobs
    const held = this.request.resend ? await this.heldBy(claim) : []
    const state = new ClaimState(claim, held)
    const [first, ...others] = claim.queues
    // An idle worker with many queues looks at all of them in one call; one that has just settled has seen the first.
    const isFirstSeen = joined !== null || others.length === 0 || state.isFull
    if (first !== undefined && isFirstSeen) await this.claimQueue(first, state, joined)
    if (others.length > 0) await this.claimQueues(isFirstSeen ? others : claim.queues, state)
    return state.grant()
  }

  /** In growing parts: where the first queues fill the claim, the others cost nothing. */
  private async claimQueues(queues: readonly string[], state: ClaimState): Promise<void> {
    for (let from = 0, size = FIRST_QUEUES; from < queues.length; from += size, size *= 4) {
      for (const queue of await this.worthwhile(queues.slice(from, from + size), state)) {
        if (state.isFull) return state.unvisited()
        await this.claimQueue(queue, state, null)
      }
    }
  }

  /** Of several queues on one server, a look at all of them in one call tells which can give something. */
  private async worthwhile(all: readonly string[], state: ClaimState): Promise<readonly string[]> {
    if (all.length < 2 || state.isFull || this.session.servers.facts().isCluster) return all
    const queues = await occupied(this.session, all, WAITING)
    if (queues.length === 0) return queues
    const { looks } = await probe(this.session, queues)
    return queues.filter((_queue, index) => {
      const look = looks[index]
      if (look === undefined || look.isReady) return true
      state.look(false, look.dueInMs)
      return false
    })
  }

  private async claimQueue(queue: string, state: ClaimState, joined: QueueView | null): Promise<void> {
    let view = joined
    for (let round = 0; ; round += 1) {
      const limit = Math.min(state.left, BATCH.claimJobs)
      view ??= await this.call(queue, [], { claim: state.claim, queue, limit, ordinal: state.count })
      state.add(view.grant)
      state.limits(queue, view)
      const { isDeadlined, more, dueInMs } = view
      view = null
      if (isDeadlined) {
        state.deadlined.push(...(await this.deadLetterExpired(queue, keepDeadIn(state.claim, queue))))
        if (round < ROUNDS_MAX) continue
      }
      if (more && state.left > 0 && round < ROUNDS_MAX) continue
      state.look(more, dueInMs)
      if (more && !this.session.isTopic(queue)) this.listener.left(queue, true)
      return
    }
  }

  private async deadLetterExpired(queue: string, keepMs: number | null): Promise<readonly JobId[]> {
    const ids = await this.session.end('queue_expire_deadlines', queue, () => [
      BATCH.buried,
      keepMs ?? '',
      DEADLINE_PASSED,
    ])
    return listOf(ids).map((id) => `${queue}/${textOf(id)}`)
  }

  /** What this very claim was given when it was first sent, in the same order. */
  private async heldBy(claim: Claim): Promise<readonly ClaimedJob[]> {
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
            readHeld([id, definitions?.[index] ?? null, runs?.[index] ?? null, terms?.[index] ?? null], {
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
    const strange = strangeIn(found, claim)
    for (const queue of new Set(strange.map((job) => job.queue)))
      await this.refuse(
        queue,
        strange.filter((job) => job.queue === queue),
      )
    return found.filter((job) => !strange.includes(job)).sort((a, b) => ordinalOf(a) - ordinalOf(b))
  }
}

/** Looks at one queue in one turn: each moves or removes something, the next turn goes on. */
const ROUNDS_MAX = 100
const FIRST_QUEUES = 32

const ordinalOf = ({ token }: ClaimedJob): number => Number(token.slice(token.lastIndexOf('.') + 1))

/** As `topic_pick.lua` reads it: how many, the partitions, and the types. */
function limitInTopic(wanted: QueueClaim | null): string {
  if (wanted === null) return '-1'
  const { claim, queue, limit } = wanted
  const { partitions, types } = claim
  const named = (partitions?.[queue] ?? []).map((number) => `,${number.toString(16).padStart(2, '0')}`)
  const known = types?.length === 0 ? [''] : (types ?? [])
  return [limit, ...named, ...known.map((type) => `\n${type}`)].join('')
}

/** A script compares all tokens before it writes, so a job that is settled twice in one turn needs a call for each. */
function withoutRepeats(items: readonly LocalAck[]): readonly (readonly LocalAck[])[] {
  if (new Set(items.map(({ local }) => local)).size === items.length) return items.length === 0 ? [] : [items]
  return items.map((item) => [item])
}

const REASONS: Readonly<Record<string, ThrottleReason>> = {
  I: 'IN_FLIGHT_EXCEEDED',
  R: 'RATE_EXCEEDED',
  K: 'KEY_LIMIT_EXCEEDED',
}

/** A letter, and behind that of a rate when the next may start. */
function throttleOf(queue: string, text: string | null): Throttle | null {
  if (text === null) return null
  return { queue, reason: meaningOf(REASONS, text[0]), inMs: text.length > 1 ? Number(text.slice(1)) : null }
}
