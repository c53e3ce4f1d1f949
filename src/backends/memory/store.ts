/**
 * The reference model: the protocol on plain maps, with the injected clock as the store's clock.
 * Synchronous and single-threaded, so every handler is atomic. The other stores are tested against it.
 */

import type { Clock } from '../../core/clock.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import { Roster } from '../../core/roster.ts'
import { keepDeadIn } from '../kept.ts'
import { Load } from '../load.ts'
import type {
  Claim,
  Grant,
  Reply,
  Request,
  Settlement,
  SyncBackendHandlers,
  Throttle,
  Verdict,
} from '../protocol/index.ts'
import { DEADLINE_FAILURE, leaseToken, nextEpoch } from '../rules.ts'
import { cancel, continueSource, promote, remove, signal } from './control.ts'
import { Lane } from './lane.ts'
import type { Limiter, Taken } from './limiter.ts'
import { Links } from './links.ts'
import { changePolicy, policyOf, usageOf } from './policy.ts'
import { purge } from './purge.ts'
import { JobRow } from './row.ts'
import { Schedules } from './schedules.ts'
import { Series } from './series.ts'
import { bury, note, settle } from './settle.ts'
import { statsOf } from './stats.ts'
import { Streams } from './streams.ts'
import { lookAtTopics } from './topics.ts'
import { type ReadyRows, upTo } from './types-aside.ts'
import { maintain } from './upkeep.ts'
import { aheadOf, attemptsOf, claimedOf, expiredOf, linesOf, listOf, statesOf, stepsOf } from './view.ts'
import { Workers } from './workers.ts'

export class MemoryStore {
  private readonly clock: Clock
  private readonly jobs = new Map<JobId, JobRow>()
  private readonly running = new Roster<JobRow>()
  /** Terminal rows and outputs with an end of their time. */
  private readonly expiring = new Set<JobRow>()
  private readonly lanes = new Map<string, Lane>()
  private readonly keys = new Map<string, JobRow>()
  private readonly workers = new Workers()
  private readonly schedules = new Schedules()
  private readonly series = new Series()
  private readonly streams = new Streams()
  private readonly links = new Links(this.jobs, (row) => {
    this.lane(row.definition.lane).dropped()
    this.movedOn(row)
  })
  private sequence = 0
  /** Until then no lane has limits. */
  hasHadPolicies = false

  private readonly kept = {
    jobs: this.jobs,
    links: this.links,
    streams: this.streams,
    expiring: this.expiring,
    running: this.running,
    lanes: this.lanes,
    lane: (name: string) => this.lane(name),
    enqueue: (jobs: readonly JobDefinition[]) => this.enqueue({ jobs }),
    forget: (row: JobRow) => this.forget(row),
    ended: (row: JobRow) => this.ended(row),
    buryDeadlined: (lane: Lane, now: number, keepMs: number | null) => this.buryDeadlined(lane, now, keepMs),
  }

  constructor(clock: Clock) {
    this.clock = clock
  }

  readonly handlers = {
    'job.enqueue': (request) => this.enqueue(request),
    'job.turn': (request) => this.turn(request),
    'lease.renew': (request) => this.renew(request),
    'lease.reap': (request) => this.reap(request),
    'job.note': (request) => note(this.jobs, request, this.clock.now()),
    'job.logs': ({ queries }) => ({ logs: queries.map((query) => linesOf(this.jobs.get(query.id), query)) }),
    'job.cancel': (request) => this.links.withNews(cancel(this.kept, request, this.clock.now())),
    'job.remove': ({ ids }) => ({
      outcomes: ids.map((id) => remove(this.kept, this.jobs.get(id), this.clock.now())),
    }),
    'job.promote': (request) => promote(this.kept, request, this.clock.now()),
    'job.steps': (request) => stepsOf(this.jobs, request, this.clock.now()),
    'job.signal': (request) => signal(this.kept, request, this.clock.now()),
    'job.states': (request) => statesOf(this.jobs, request),
    'job.get': ({ ids, childrenAfter }) => ({
      jobs: ids.map((id) => viewOf(this.jobs.get(id), (row) => this.links.view(row, childrenAfter)) ?? null),
    }),
    'job.ahead': ({ ids, limit }) => ({
      ahead: ids.map((id) => aheadOf(this.jobs.get(id), this.lanes, limit)),
    }),
    'job.list': (request) => listOf(this.lanes, request),
    'job.history': ({ ids }) => ({ attempts: ids.map((id) => viewOf(this.jobs.get(id), attemptsOf) ?? []) }),
    'queue.stats': ({ lanes }) => ({ lanes: statsOf(lanes, this.lanes, this.clock.now()) }),
    'queue.policy': (request) => this.policy(request),
    'queue.purge': (request) => {
      const now = this.clock.now()
      return purge(this.jobs.values(), request, { now, remove: (row) => remove(this.kept, row, now) })
    },
    'store.maintain': (request) => maintain(this.kept, request, this.clock.now()),
    'topic.look': (request) => lookAtTopics(this.kept, request, this.clock.now()),
    'schedule.change': (request) => this.schedules.change(request, this.kept, this.clock.now()),
    'schedule.list': (request) => this.schedules.list(request, this.clock.now()),
    'link.make': (request) => this.links.make(request),
    'link.tell': (request) => this.links.tell(request, this.clock.now()),
    'link.due': (request) => this.links.due(request, this.clock.now()),
    'worker.beat': (request) => {
      if (request.series !== undefined) this.series.add(request.series, this.clock.now())
      return this.workers.beat(request, this.clock.now(), this.schedules)
    },
    'worker.list': (request) => this.workers.list(request, this.clock.now()),
    'store.series': (request) => this.series.read(request, this.clock.now()),
    'stream.look': (request) => this.streams.look(request, this.clock.now()),
    'stream.publish': (request) => this.streams.publish(request, this.clock.now()),
    'stream.read': (request) => this.streams.read(request),
    'stream.group': (request) => this.streams.group(request, this.clock.now()),
    'stream.prune': (request) => this.streams.prune(request, this.clock.now()),
    'store.health': ({ rights = false }) => ({
      nowMs: this.clock.now(),
      details: { jobs: this.jobs.size, ...(rights ? { missingRights: '' } : {}) },
    }),
  } satisfies SyncBackendHandlers

  private lane(name: string): Lane {
    let lane = this.lanes.get(name)
    if (lane === undefined) {
      lane = new Lane(name, this.streams)
      this.lanes.set(name, lane)
    }
    return lane
  }

  private enqueue({ jobs }: Request<'job.enqueue'>): Reply<'job.enqueue'> {
    const now = this.clock.now()
    const results = jobs.map((definition) => {
      const same = this.jobs.get(definition.id)
      // @guard memory-enqueue-deduplicates-id
      if (same !== undefined) return { outcome: 'created' as const, id: definition.id, state: same.state }
      const lane = this.lane(definition.lane)
      const isTopic = lane.topic !== null
      if (isTopic !== (definition.keyHash !== undefined))
        return { outcome: 'misplaced' as const, id: definition.id, isTopic }
      const key = definition.idempotencyKey === null ? null : keyOf(definition.lane, definition.idempotencyKey)
      const first = key === null ? undefined : this.keys.get(key)
      // @guard memory-enqueue-deduplicates-key
      if (first !== undefined) return { outcome: 'deduplicated' as const, id: first.definition.id, state: first.state }
      const retryAfterMs = lane.limiter?.admit(now) ?? 0
      if (retryAfterMs > 0) return { outcome: 'refused' as const, id: definition.id, retryAfterMs }
      this.sequence += 1
      const row =
        lane.topic === null
          ? new JobRow(definition, this.sequence, now)
          : lane.topic.enter(definition, { sequence: this.sequence, now, jobs: this.jobs })
      this.jobs.set(definition.id, row)
      lane.ledger.add(row)
      if (definition.steps !== undefined) continueSource(this.kept, row, now)
      if (key !== null) this.keys.set(key, row)
      lane.add(row)
      this.links.stored(row, now)
      return { outcome: 'created' as const, id: definition.id, state: row.state }
    })
    return { results }
  }

  private turn({ settlements, claims, resend }: Request<'job.turn'>): Reply<'job.turn'> {
    const now = this.clock.now()
    const verdicts = settlements.map((settlement) => this.settle(settlement, now))
    const grants = claims.map((claim) => this.claim(claim, now, resend))
    return this.links.withNews({ verdicts, grants })
  }

  private settle(settlement: Settlement, now: number): Verdict {
    const row = this.jobs.get(settlement.id)
    if (row === undefined) return 'gone'
    const verdict = settle(row, settlement, now)
    if (verdict !== 'applied' && verdict !== 'cancelled') return verdict
    this.running.delete(row)
    this.movedOn(row)
    return verdict
  }

  private movedOn(row: JobRow): void {
    if (isTerminal(row.state)) this.ended(row)
    else this.lane(row.definition.lane).add(row)
  }

  private ended(row: JobRow): void {
    this.streams.ended(row)
    this.links.ended(row)
    const isOver = row.run.keepUntil !== null && row.run.keepUntil <= row.updatedAt
    if (isOver && !this.links.keeps(row, row.updatedAt)) this.forget(row)
    else if (row.run.keepUntil !== null || row.run.outputUntil !== null) this.expiring.add(row)
  }

  private forget(row: JobRow): void {
    const { id, lane, idempotencyKey } = row.definition
    this.jobs.delete(id)
    this.lane(lane).ledger.remove(row)
    if (this.expiring.size > 0) this.expiring.delete(row)
    this.links.removed(id)
    row.forget()
    if (idempotencyKey !== null) this.keys.delete(keyOf(lane, idempotencyKey))
  }

  private claim(claim: Claim, now: number, resend: boolean): Grant {
    const rows = resend ? this.grantedBefore(claim) : []
    const limit = rows.length > 0 ? rows.length : claim.limit
    const load = new Load(claim.bytes)
    const deadlined: JobId[] = []
    let dueAt: number | null = null
    const throttled: Throttle[] = []
    const limited = claim.lanes.filter((name) => this.isLimited(name) && this.lanes.get(name)?.pause === null)
    const types = claim.types === undefined ? null : new Set(claim.types)
    let more = false
    for (const name of claim.lanes) {
      const lane = this.lanes.get(name)
      if (lane === undefined || lane.pause !== null) continue
      lane.promoteDue(now)
      deadlined.push(...this.buryDeadlined(lane, now, keepDeadIn(claim, lane.name)))
      const wanted = limit - rows.length
      const ready = lane.readyFor(types, claim.partitions?.[name])
      const limiter = lane.limiter?.holdsClaims === true ? lane.limiter : null
      const taken = limiter === null ? null : this.takeLimited(lane, limiter, { ready, wanted, now, load })
      for (const row of taken?.rows ?? upTo(wanted, ready, load)) {
        this.grant(row, claim, now, rows.length)
        lane.topic?.start(row)
        rows.push(row)
      }
      if (taken !== null && taken.throttle !== null) throttled.push({ lane: name, ...taken.throttle })
      more ||= taken === null ? ready.firstReady() !== undefined : taken.more
      const laneDueAt = lane.nextDueAt()
      if (laneDueAt !== null) dueAt = Math.min(dueAt ?? laneDueAt, laneDueAt)
    }
    return {
      jobs: rows.map((row) => claimedOf(row, now)),
      more,
      dueInMs: dueAt === null ? null : dueAt - now,
      deadlined,
      ...(throttled.length > 0 && { throttled }),
      ...(limited.length > 0 && { limited }),
    }
  }

  private takeLimited(
    lane: Lane,
    limiter: Limiter,
    { ready, wanted, now, load }: { ready: ReadyRows; wanted: number; now: number; load: Load },
  ): Taken {
    const running = this.running.list().filter(({ definition }) => definition.lane === lane.name)
    const taken = limiter.take(ready, wanted, { running, now, load })
    lane.tidy()
    return taken
  }

  /** What this very claim was given when it was first sent, in the same order. */
  private grantedBefore({ workerId, nonce }: Claim): JobRow[] {
    const ordinalOf = ({ run }: JobRow): number => Number(run.token?.slice(run.token.lastIndexOf('.') + 1))
    return this.running
      .list()
      .filter(({ run }) => run.token?.includes(`:${workerId}:${nonce}.`))
      .sort((a, b) => ordinalOf(a) - ordinalOf(b))
  }

  private grant(row: JobRow, claim: Claim, now: number, ordinal: number): void {
    row.move('claim', now)
    // @guard memory-claim-counts-attempt
    row.run.attempts += 1
    row.run.leaseEpoch = nextEpoch(row.run.leaseEpoch, now)
    row.run.token = leaseToken(row.run.leaseEpoch, claim.workerId, claim.nonce, ordinal)
    row.run.workerId = claim.workerId
    row.run.startedAt = now
    row.run.leaseExpiresAt = now + claim.leaseMs
    this.running.add(row)
    this.streams.moved(row)
  }

  private buryDeadlined(lane: Lane, now: number, keepMs: number | null): JobId[] {
    return Array.from(lane.takeDeadlined(now), (row) => {
      bury(row, DEADLINE_FAILURE, { now, keepMs })
      lane.dropped()
      this.ended(row)
      return row.definition.id
    })
  }

  private renew({ leases, leaseMs }: Request<'lease.renew'>): Reply<'lease.renew'> {
    const now = this.clock.now()
    const outcomes = leases.map(({ id, token }) => {
      const row = this.jobs.get(id)
      if (row === undefined) return 'gone' as const
      if (!row.isHeldBy(token)) return 'leaseLost' as const
      row.run.leaseExpiresAt = now + leaseMs
      return row.run.cancelRequested ? ('cancelRequested' as const) : ('renewed' as const)
    })
    return { outcomes }
  }

  private reap({ decisions, limit }: Request<'lease.reap'>): Reply<'lease.reap'> {
    const now = this.clock.now()
    const verdicts = decisions.map((decision) => {
      const row = this.jobs.get(decision.id)
      if (row === undefined) return 'gone' as const
      // @guard memory-reap-checks-lease
      if (!row.isHeldBy(decision.token) || row.run.leaseExpiresAt > now) return 'leaseLost' as const
      const verdict = this.settle(decision, now)
      // @guard memory-reap-clears-token
      row.run.token = null
      return verdict
    })
    const expired = this.running
      .list()
      .filter(({ run }) => run.leaseExpiresAt <= now)
      .sort((a, b) => a.run.leaseExpiresAt - b.run.leaseExpiresAt || a.sequence - b.sequence)
      .slice(0, limit)
    const reply = this.links.withNews({ verdicts, expired: expired.map((row) => expiredOf(row, now)) })
    return this.links.isDue(now) ? { ...reply, linksDue: true } : reply
  }

  private policy({ changes, usage = [] }: Request<'queue.policy'>): Reply<'queue.policy'> {
    const now = this.clock.now()
    this.hasHadPolicies ||= changes.length > 0
    for (const change of changes) changePolicy(this.lane(change.lane), change, now)
    const content = { running: this.running.list(), now }
    return {
      policies: [...this.lanes.values()].flatMap(policyOf),
      usage: usage.map((name) => usageOf(name, this.lanes.get(name), content)),
    }
  }

  isTopic(lane: string): boolean {
    return (this.lanes.get(lane)?.topic ?? null) !== null
  }

  /** Whether a start in the lane may wait for an attempt to end. */
  isLimited(lane: string): boolean {
    return this.lanes.get(lane)?.limiter?.holdsClaims === true
  }
}

const keyOf = (lane: string, idempotencyKey: string): string => `${lane}\n${idempotencyKey}`

const viewOf = <T>(row: JobRow | undefined, view: (row: JobRow) => T): T | undefined =>
  row === undefined ? undefined : view(row)
