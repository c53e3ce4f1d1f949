/**
 * One logical client of a scenario. It tracks its leases and its calls with unknown outcomes, and builds its next
 * request from the seed. It sends nothing itself.
 */
import type { Ack, ExpiredLease, ReapDecision, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { decideExpiry, expiryFailure } from '#dist/src/backends/rules.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import type { SeededRandom } from '../../../support/simulation/random.ts'

export const LEASE_MS = 100
export const QUEUES = ['a', 'b'] as const
export const MAX_ATTEMPTS = 4
const RETRY = { kind: 'fixed', attempts: MAX_ATTEMPTS, baseMs: 20, capMs: 20, jitter: 0 } as const
const FAILURE = { code: 'HANDLER_ERROR', message: 'failed', name: 'Error' }

interface Held {
  readonly id: string
  readonly token: string
  readonly attempt: number
  crashes: number
  isCancelled: boolean
}

/** The job ids that all clients share. */
export interface Board {
  readonly ids: string[]
  /**
   * Jobs known to be stored. Only these may be removed when they finish, because a resent enqueue would recreate
   * others.
   */
  readonly heard: ReadonlySet<string>
  readonly now: () => number
}

export class ScenarioClient {
  readonly name: string
  readonly held = new Map<string, Held>()
  expired: readonly ExpiredLease[] = []
  private readonly random: SeededRandom
  private readonly board: Board
  private claims = 0
  private jobs = 0
  private lines = 0

  constructor(name: string, random: SeededRandom, board: Board) {
    this.name = name
    this.random = random
    this.board = board
  }

  enqueue(): Request<'job.enqueue'> {
    const { random } = this
    // Each call targets one queue. Otherwise the effect of an interrupted call would depend on network timing.
    const queue = random.pick(QUEUES)
    return { jobs: Array.from({ length: random.integer(1, 3) }, () => this.job(queue)), resend: false }
  }

  private job(queue: string): JobDefinition {
    const { random, board } = this
    this.jobs += 1
    const id = `${queue}/${this.name}-${this.jobs}`
    board.ids.push(id)
    return {
      id,
      type: 'task',
      queue,
      payload: '1',
      priority: random.pick([0, 0, 0, 1]),
      runAt: null,
      delayMs: random.pick([0, 0, 0, 30, 200]),
      deadlineAt: random.chance(0.1) ? board.now() + random.integer(1, 300) : null,
      timeoutMs: null,
      maxAttempts: MAX_ATTEMPTS,
      maxAttemptsFixed: false,
      retry: RETRY,
      maxCrashes: 3,
      idempotencyKey: random.chance(0.2) ? `k${random.integer(0, 2)}` : null,
      concurrencyKey: null,
      metadata: null,
      traceId: `r-${id}`,
      keepResultMs: null,
      replayOf: null,
    }
  }

  /** Acks some leased jobs and claims more. Uses a single queue if the call may be interrupted. */
  turn(isWhole = false): Request<'job.ackAndClaim'> {
    const { random } = this
    const queue = random.pick(QUEUES)
    const mine = [...this.held.values()].filter(
      ({ id }) => isWhole || (id.startsWith(`${queue}/`) && random.chance(0.7)),
    )
    const acks = mine.map((held) => this.ack(held, isWhole))
    const queues = isWhole ? QUEUES : random.pick([[queue], [queue], QUEUES])
    this.claims += 1
    const claim = {
      workerId: this.name,
      nonce: `n${this.claims}`,
      queues,
      limit: isWhole ? 50 : random.integer(1, 3),
      leaseMs: LEASE_MS,
      deadRetentionMs: null,
    }
    return { acks, claims: isWhole || random.chance(0.8) ? [claim] : [], resend: false }
  }

  private ack(held: Held, isWhole: boolean): Ack {
    const { random, board } = this
    const { id, token, attempt, crashes } = held
    this.held.delete(id)
    const retentionMs = board.heard.has(id) && random.chance(0.2) ? 0 : null
    const base = { id, token, durationMs: 1, retentionMs }
    const point = random.next()
    if (held.isCancelled && point < 0.5)
      return { ...base, kind: 'cancel', failure: { code: 'CANCELLED', message: 'cancelled' } }
    if (isWhole || point < 0.5) return { ...base, kind: 'complete', output: '"out"', outputRetentionMs: null }
    if (point < 0.75 && attempt < MAX_ATTEMPTS) {
      const terms = { retry: RETRY, maxAttempts: MAX_ATTEMPTS, crashes: 0 }
      return { ...base, kind: 'retry', delayMs: random.pick([0, 20, 150]), failure: FAILURE, ...terms }
    }
    if (point < 0.9) return { ...base, kind: 'release', started: random.chance(0.5) }
    return { ...base, kind: 'dead', code: 'HANDLER_ERROR', failure: FAILURE, crashes }
  }

  renew(): Request<'lease.renew'> {
    const leases = [...this.held.values()].map(({ id, token }) => ({ id, token }))
    return { leases: leases.slice(0, 1), leaseMs: LEASE_MS }
  }

  /** Reports progress for the first leased job, with one more log line each time. */
  note(): Request<'job.update'> {
    const [lease] = this.held.values()
    if (lease === undefined) return { updates: [] }
    this.lines += 1
    const lines = [{ number: this.lines, text: '{}' }]
    return { updates: [{ id: lease.id, token: lease.token, progress: '0.5', lines, maxLogLines: 3 }] }
  }

  /** Reaps the leases found earlier, then scans for more expired ones. */
  reap(isWhole = false): Request<'lease.reap'> {
    const decisions = this.expired.map((lease): ReapDecision => {
      // A client without leases acts as if the worker were known to be alive.
      const decision = decideExpiry(lease, lease.cancelRequested, this.held.size > 0)
      const base = { id: lease.id, token: lease.token, durationMs: 0, retentionMs: null }
      const failure = expiryFailure(lease.workerId)
      if (decision.next === 'cancel') return { ...base, kind: 'cancel', failure }
      if (decision.next === 'release') return { ...base, kind: 'release', started: true }
      if (decision.next === 'requeue') return { ...base, kind: 'requeue', failure, crashes: decision.crashes }
      return { ...base, kind: 'dead', code: decision.code, failure, crashes: decision.crashes }
    })
    this.expired = []
    return { decisions: isWhole ? decisions : decisions.slice(0, 1), limit: 100 }
  }

  cancel(): Request<'job.cancel'> {
    return { ids: [this.anyId()], force: this.random.chance(0.3), retentionMs: null }
  }

  promote(): Request<'job.promote'> {
    return { ids: [this.anyId()] }
  }

  private anyId(): string {
    const { ids } = this.board
    // Most older jobs have finished.
    return ids.length === 0 ? 'a/none' : this.random.pick(ids.slice(-8))
  }

  /** Records the claimed jobs and returns the new ones. */
  take({ claimResults }: Reply<'job.ackAndClaim'>): readonly Held[] {
    const fresh: Held[] = []
    for (const { id, token, attempt, crashes } of claimResults.flatMap(({ jobs }) => jobs)) {
      if (this.held.get(id)?.token === token) continue
      const held = { id, token, attempt, crashes, isCancelled: false }
      this.held.set(id, held)
      fresh.push(held)
    }
    return fresh
  }
}
