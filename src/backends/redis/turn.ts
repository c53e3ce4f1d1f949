/**
 * The turn: settlements by lane first, then what each claim may have. One lane, one script: the usual turn of a worker with one lane
 * is a single call. Settlements may be repeated freely; a claim whose answer was lost is looked up by its nonce before it claims anew.
 */
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { keepDeadIn } from '../kept.ts'
import type { Claim, ClaimedJob, Grant, Reply, Request, Throttle, ThrottleReason, Verdict } from '../protocol/index.ts'
import { type Grantee, readGrant, readHeld } from './claim.ts'
import { NEVER } from './definition.ts'
import { GrantState, type LaneView } from './grant-state.ts'
import { probe } from './lease.ts'
import { giveBack, type MixedLanes, strangeIn } from './mixed-lanes.ts'
import { occupied, WAITING } from './occupied.ts'
import { listOf, meaningOf, numberOf, optionalNumber, optionalText, textOf } from './reply.ts'
import type { RedisArgument, RedisReply } from './servers.ts'
import { BATCH, chunksOf, groupByLane, type RedisSession } from './session.ts'
import {
  DEADLINE_PASSED,
  type LocalSettlement,
  otherArguments,
  SettlementSections,
  settlementBytes,
  VERDICTS,
} from './settlement.ts'

/** A claim on one lane: how many, and where its ordinals go on. */
interface LaneClaim {
  readonly claim: Claim
  readonly lane: string
  readonly limit: number
  readonly ordinal: number
}

/** Told of lanes that others want to hear of. */
export interface TurnListener {
  /** Work is left that somebody else could do. */
  left(lane: string, isClaimed: boolean): void
  /** An attempt has ended in a topic, and the next job is for another worker. */
  freed(lane: string): void
  /** Attempts were settled, and somebody waits for ends. */
  ended(lane: string): void
  /** A job was set aside for workers with other handlers, of a type of which there were none. */
  strange(lane: string): void
  readonly mixed: MixedLanes
}

export class Turn {
  private readonly session: RedisSession
  private readonly listener: TurnListener
  private readonly request: Request<'job.turn'>
  private readonly verdicts: Verdict[]

  constructor(session: RedisSession, request: Request<'job.turn'>, listener: TurnListener) {
    this.session = session
    this.request = request
    this.listener = listener
    this.verdicts = request.settlements.map(() => 'gone')
  }

  async take(): Promise<Reply<'job.turn'>> {
    const { claims, resend } = this.request
    const topics = claims.flatMap(({ partitions }) => Object.keys(partitions ?? {}))
    for (const lane of topics) if (!this.session.isTopic(lane)) await this.session.learnTopic(lane)
    const [first] = claims
    const isOnly = first !== undefined && claims.length === 1 && !resend
    const only = isOnly && !this.listener.mixed.isMixed(first, first.lanes[0] ?? '') ? first : null
    const joined = await this.settle(only)
    const grants: Grant[] = []
    try {
      for (const claim of claims) grants.push(await this.claim(claim, joined))
    } catch (error) {
      throw this.afterSomething(error)
    }
    return { verdicts: this.verdicts, grants, ...this.session.links.news() }
  }

  /** What came before this call was done, so that the turn as a whole is not "not done". */
  private afterSomething(error: unknown): unknown {
    const { settlements, claims } = this.request
    if (!isHoldfastError(error) || error.details.outcome !== 'notDone') return error
    if (settlements.length === 0 && claims.length === 1 && claims[0]?.lanes.length === 1) return error
    return new HoldfastError(error.code, error.message, {
      details: { ...error.details, outcome: 'unknown' },
      cause: error,
    })
  }

  /** Settles all lanes; the last call on the first lane of the only claim claims too. */
  private async settle(only: Claim | null): Promise<LaneView | null> {
    const lane = only?.lanes[0]
    const groups = groupByLane(this.request.settlements, ({ id }) => id)
    const ofClaim = groups.find((group) => group.lane === lane)
    await Promise.all(
      groups.filter((group) => group !== ofClaim).map(({ lane, items }) => this.settleLane(lane, items)),
    )
    if (ofClaim === undefined) return null
    const last = await this.settleLane(ofClaim.lane, ofClaim.items, only)
    return last
  }

  private async settleLane(
    lane: string,
    items: readonly LocalSettlement[],
    claim: Claim | null = null,
  ): Promise<LaneView | null> {
    const rounds = withoutRepeats(items).flatMap((round) => chunksOf(round, BATCH.settlements, settlementBytes))
    const hadLinks = this.session.links.has(lane)
    let view: LaneView | null = null
    for (const [index, round] of rounds.entries()) {
      const isLast = claim !== null && index === rounds.length - 1
      const limit = isLast ? Math.min(claim.limit, BATCH.claimJobs) : -1
      view = await this.call(lane, round, isLast ? { claim, lane, limit, ordinal: 0 } : null)
      if (isLast || !view.more || this.session.isTopic(lane)) continue
      // Where completions let nothing start, what is left is no news: a busy worker would make a third call for each two.
      const mayFree =
        view.isLimited || hadLinks || this.session.links.has(lane) || round.some(({ item }) => item.kind !== 'complete')
      this.listener.left(lane, claim !== null || !mayFree)
    }
    return view
  }

  /** One script. Verdicts go to their places. */
  private async call(lane: string, items: readonly LocalSettlement[], claim: LaneClaim | null): Promise<LaneView> {
    const { workerId = '', nonce = '', leaseMs = 0 } = claim?.claim ?? {}
    const ordinal = claim?.ordinal ?? 0
    const isTopic = this.session.isTopic(lane)
    const limit = isTopic ? limitInTopic(claim ?? this.laterClaim(lane)) : (claim?.limit ?? -1)
    const asked = [limit, workerId, nonce, leaseMs, ordinal]
    const types = claim === null ? [] : this.listener.mixed.typesFor(claim.claim, lane)
    const reply = listOf(
      items.length === 0 && !isTopic
        ? await this.session.run('job_claim', lane, [...asked, ...types])
        : await this.settleAnd(lane, items, asked),
    )
    const nowUs = numberOf(reply[1])
    return this.view(reply, { lane, workerId, nonce, ordinal, nowUs }, claim?.claim ?? null)
  }

  /** What this turn claims of a topic after it has settled: then the next jobs of these partitions are not for others. */
  private laterClaim(lane: string): LaneClaim | null {
    const claim = this.request.claims.find(({ partitions }) => partitions?.[lane] !== undefined)
    return claim === undefined ? null : { claim, lane, limit: 0, ordinal: 0 }
  }

  private async settleAnd(
    lane: string,
    items: readonly LocalSettlement[],
    asked: readonly RedisArgument[],
  ): Promise<RedisReply> {
    let sections = new SettlementSections(items, this.session.links.has(lane))
    const argsOf = (): readonly RedisArgument[] => {
      if (sections.hasLinks !== this.session.links.has(lane))
        sections = new SettlementSections(items, !sections.hasLinks)
      return [...asked, ...sections.counts, ...sections.arguments]
    }
    const isGone = (answer: RedisReply): boolean => textOf(listOf(answer)[0]).includes('g')
    const reply = await this.session.runNamed('job_turn', lane, argsOf, isGone)
    const letters = textOf(listOf(reply)[0])
    sections.order.forEach((index, place) => {
      this.verdicts[index] = meaningOf(VERDICTS, letters[place])
    })
    return reply
  }

  private async view(reply: readonly RedisReply[], grantee: Grantee, claim: Claim | null): Promise<LaneView> {
    const flags = textOf(reply[2])
    const nextAt = optionalNumber(reply[3])
    const dueAt = nextAt === NEVER ? null : nextAt
    if (flags.includes('w')) this.listener.ended(grantee.lane)
    const { jobs, damaged } = readGrant(reply.slice(4, 8), grantee)
    if (damaged.length > 0) await this.bury(grantee.lane, damaged)
    if (flags.includes('t')) this.listener.mixed.met(grantee.lane)
    if (flags.includes('a')) this.listener.strange(grantee.lane)
    if (flags.includes('o')) this.listener.freed(grantee.lane)
    const strange = claim === null ? [] : strangeIn(jobs, claim)
    if (strange.length > 0) await this.refuse(grantee.lane, strange)
    return {
      more: flags.includes('m') || strange.length > 0,
      isDeadlined: flags.includes('d'),
      dueInMs: dueAt === null ? null : Math.max(0, dueAt - Math.floor(grantee.nowUs / 1000)),
      isLimited: flags.includes('l'),
      throttle: throttleOf(grantee.lane, optionalText(reply[8])),
      grant: strange.length === 0 ? jobs : jobs.filter((job) => !strange.includes(job)),
    }
  }

  /** The next claim sets them aside. */
  private async refuse(lane: string, strange: readonly ClaimedJob[]): Promise<void> {
    this.listener.mixed.met(lane)
    await giveBack(this.session, lane, strange)
  }

  /** Jobs that cannot be read must not hold up their lane for ever. */
  private async bury(
    lane: string,
    damaged: readonly { readonly local: string; readonly token: string }[],
  ): Promise<void> {
    const failure = { code: 'STORE_CORRUPT', message: 'the record of the job is damaged' }
    const args = damaged.flatMap(({ local, token }) =>
      otherArguments(
        { kind: 'dead', id: '', token, durationMs: 0, keepMs: null, code: failure.code, failure, crashes: 0 },
        local,
      ),
    )
    await this.session.end('job_turn', lane, () => [-1, '', '', 0, 0, 0, 0, 0, damaged.length, ...args])
  }

  private async claim(claim: Claim, joined: LaneView | null): Promise<Grant> {
    // @guard redis-resent-claim-finds-its-jobs
    const held = this.request.resend ? await this.heldBy(claim) : []
    const state = new GrantState(claim, held)
    const [first, ...others] = claim.lanes
    // An idle worker with many lanes looks at all of them in one call; one that has just settled has seen the first.
    const isFirstSeen = joined !== null || others.length === 0 || state.isFull
    if (first !== undefined && isFirstSeen) await this.claimLane(first, state, joined)
    if (others.length > 0) await this.claimLanes(isFirstSeen ? others : claim.lanes, state)
    return state.grant()
  }

  /** In growing parts: where the first lanes fill the claim, the others cost nothing. */
  private async claimLanes(lanes: readonly string[], state: GrantState): Promise<void> {
    for (let from = 0, size = FIRST_LANES; from < lanes.length; from += size, size *= 4) {
      for (const lane of await this.worthwhile(lanes.slice(from, from + size), state)) {
        if (state.isFull) return state.unvisited()
        await this.claimLane(lane, state, null)
      }
    }
  }

  /** Of several lanes on one server, a look at all of them in one call tells which can give something. */
  private async worthwhile(all: readonly string[], state: GrantState): Promise<readonly string[]> {
    if (all.length < 2 || state.isFull || this.session.servers.facts().isCluster) return all
    const lanes = await occupied(this.session, all, WAITING)
    if (lanes.length === 0) return lanes
    const { looks } = await probe(this.session, lanes)
    return lanes.filter((_lane, index) => {
      const look = looks[index]
      if (look === undefined || look.isReady) return true
      state.look(false, look.dueInMs)
      return false
    })
  }

  private async claimLane(lane: string, state: GrantState, joined: LaneView | null): Promise<void> {
    let view = joined
    for (let round = 0; ; round += 1) {
      const limit = Math.min(state.left, BATCH.claimJobs)
      view ??= await this.call(lane, [], { claim: state.claim, lane, limit, ordinal: state.count })
      state.add(view.grant)
      state.limits(lane, view)
      const { isDeadlined, more, dueInMs } = view
      view = null
      if (isDeadlined) {
        state.deadlined.push(...(await this.buryDeadlined(lane, keepDeadIn(state.claim, lane))))
        if (round < ROUNDS_MAX) continue
      }
      if (more && state.left > 0 && round < ROUNDS_MAX) continue
      state.look(more, dueInMs)
      if (more && !this.session.isTopic(lane)) this.listener.left(lane, true)
      return
    }
  }

  private async buryDeadlined(lane: string, keepMs: number | null): Promise<readonly JobId[]> {
    const ids = await this.session.end('lane_bury', lane, () => [BATCH.buried, keepMs ?? '', DEADLINE_PASSED])
    return listOf(ids).map((id) => `${lane}/${textOf(id)}`)
  }

  /** What this very claim was given when it was first sent, in the same order. */
  private async heldBy(claim: Claim): Promise<readonly ClaimedJob[]> {
    const { lanes, workerId, nonce } = claim
    const owner = `:${workerId}:${nonce}.`
    const found: ClaimedJob[] = []
    for (const lane of lanes) {
      for (let from = 0; ; from += BATCH.leases) {
        const reply = listOf(await this.session.run('lease_find', lane, [owner, from, BATCH.leases]))
        const nowMs = Math.floor(numberOf(reply[0]) / 1000)
        const [ids = [], definitions, runs, terms, stepped] = reply.slice(2).map(listOf)
        ids.forEach((id, index) => {
          found.push(
            readHeld([id, definitions?.[index] ?? null, runs?.[index] ?? null, terms?.[index] ?? null], {
              lane,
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
    for (const lane of new Set(strange.map((job) => job.lane)))
      await this.refuse(
        lane,
        strange.filter((job) => job.lane === lane),
      )
    return found.filter((job) => !strange.includes(job)).sort((a, b) => ordinalOf(a) - ordinalOf(b))
  }
}

/** Looks at one lane in one turn: each moves or removes something, the next turn goes on. */
const ROUNDS_MAX = 100
const FIRST_LANES = 32

const ordinalOf = ({ token }: ClaimedJob): number => Number(token.slice(token.lastIndexOf('.') + 1))

/** As `topic_pick.lua` reads it: how many, the partitions, and the types. */
function limitInTopic(wanted: LaneClaim | null): string {
  if (wanted === null) return '-1'
  const { claim, lane, limit } = wanted
  const { partitions, types } = claim
  const named = (partitions?.[lane] ?? []).map((number) => `,${number.toString(16).padStart(2, '0')}`)
  const known = types?.length === 0 ? [''] : (types ?? [])
  return [limit, ...named, ...known.map((type) => `\n${type}`)].join('')
}

/** A script compares all tokens before it writes, so a job that is settled twice in one turn needs a call for each. */
function withoutRepeats(items: readonly LocalSettlement[]): readonly (readonly LocalSettlement[])[] {
  if (new Set(items.map(({ local }) => local)).size === items.length) return items.length === 0 ? [] : [items]
  return items.map((item) => [item])
}

const REASONS: Readonly<Record<string, ThrottleReason>> = {
  I: 'IN_FLIGHT_EXCEEDED',
  R: 'RATE_EXCEEDED',
  K: 'KEY_LIMIT_EXCEEDED',
}

/** A letter, and behind that of a rate when the next may start. */
function throttleOf(lane: string, text: string | null): Throttle | null {
  if (text === null) return null
  return { lane, reason: meaningOf(REASONS, text[0]), inMs: text.length > 1 ? Number(text.slice(1)) : null }
}
