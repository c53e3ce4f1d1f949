/**
 * One take from one or more limits. It succeeds only if all of them grant in the same round, because a grant that has
 * aged no longer protects the provider. Between rounds, it waits in the list of the limit that had no room.
 */
import type { LimitResult, LimitTake, LimitTicket, LimitWaiter } from '../../../backends/protocol/index.ts'
import { marginOf, spanOf } from '../../../backends/shared/limit-record.ts'
import type { Clock } from '../../../core/clock.ts'
import type { TakeRequest } from '../../../definitions/named-limit.ts'
import type { LimitCalls } from './limit-calls.ts'

/** The longest wait for one limit through which a take keeps the units of another. It covers a minute's window. */
const KEEP_UNITS_MS = 65_000
/** The age that a grant may reach during its round. It doubles with each repeat, so that a slow store still grants. */
const FRESH_MS = 50
/** A faster reply is never late, so that a distant store needs only one call. */
const LATE_REPLY_MIN_MS = 500

export type SendTake = (request: TakeRequest, change: LimitTake) => Promise<LimitResult>

/**
 * A take that has waited for two limits ranks one priority higher, or its units would expire during each wait. It joins
 * the next group with the same flags.
 */
export const waiterFor = ({ isUrgent }: LimitTake, waiter: LimitWaiter): LimitWaiter =>
  isUrgent
    ? { order: Math.max(0, waiter.order - 1), groups: [waiter.groups[1] + 4, waiter.groups[1] + 4], flow: 0 }
    : waiter

export class JointTake {
  /** The limit for which the take waits, and which the next round asks first. */
  awaited: TakeRequest
  ticket: LimitTicket | undefined
  /** The number of waiting lists that the take has joined. */
  waits = 0
  readonly #grantedAt = new Map<TakeRequest, number>()

  constructor(
    readonly requests: readonly TakeRequest[],
    private readonly services: { readonly limits: LimitCalls; readonly clock: Clock },
  ) {
    this.awaited = requests[0] as TakeRequest
  }

  /** Such a take must stay in memory. A stored grant could be refunded twice after a crash. */
  get holdsUnits(): boolean {
    return this.#grantedAt.size > 0
  }

  /** Returns the time to wait before the next call, or zero if all limits have granted. */
  async ask(send: SendTake): Promise<number> {
    const { clock } = this.services
    const hasWaitedTwice = this.waits > 1
    const askedAt = clock.monotonic()
    for (let freshMs = FRESH_MS; ; freshMs *= 2) {
      let firstAt: number | undefined
      for (const request of new Set([this.awaited, ...this.requests])) {
        const { at, waitMs, ticket } = await this.#askOne(request, hasWaitedTwice, send)
        if (this.ticket === undefined && ticket !== undefined) this.waits += 1
        this.ticket = ticket
        if (waitMs > 0) {
          this.awaited = request
          // Two busy limits may never have room at the same moment, so a take that has waited for both keeps its units.
          await this.refund(hasWaitedTwice && waitMs <= KEEP_UNITS_MS ? waitMs : undefined)
          return waitMs
        }
        this.#grantedAt.set(request, at)
        firstAt ??= clock.monotonic()
      }
      // The units count from their grant. After a stall, they would leave Holdfast's window before the provider's.
      if (freshMs === FRESH_MS && this.#isLate(clock.monotonic() - askedAt)) continue
      if (this.requests.length === 1 || clock.monotonic() - (firstAt ?? 0) <= freshMs) return 0
    }
  }

  /** The other half of the margin is left for the call's way to the provider. */
  #isLate(replyMs: number): boolean {
    if (replyMs <= LATE_REPLY_MIN_MS) return false
    return this.requests.some(({ windows }) => windows.some((window) => replyMs > marginOf(window) / 2))
  }

  async #askOne(request: TakeRequest, hasWaitedTwice: boolean, send: SendTake): Promise<LimitResult> {
    const take = { kind: 'take', cost: request.cost } as const
    if (this.ticket !== undefined) return await send(request, { ...take, ticket: this.ticket })
    if (hasWaitedTwice || this.#grantedAt.has(request)) {
      const first = { ...take, skipsWaiters: true, isProbe: true }
      const [, result] = await Promise.all([this.#refundOne(request), send(request, first)])
      if (result.waitMs === 0) return result
    }
    return await send(request, { ...take, ...(hasWaitedTwice && { isUrgent: true }) })
  }

  /** Gives up the place in the list. If that fails, the entry is dropped when it reaches the front. */
  async leave(job = ''): Promise<void> {
    const { awaited, ticket } = this
    if (ticket !== undefined) await this.services.limits.send(awaited, { kind: 'leave', ticket, job }).catch(() => null)
  }

  /** Hands the units to the caller. Returns the times of the grants, in the order of the requests. */
  accept(): readonly number[] {
    const times = this.requests.map((request) => this.#grantedAt.get(request) as number)
    this.#grantedAt.clear()
    return times
  }

  /** Returns the units that were not accepted, except those whose window outlasts `keepForMs`. Never rejects. */
  async refund(keepForMs = Number.POSITIVE_INFINITY): Promise<void> {
    const expiring = this.requests.filter(({ windows }) => windows.every((window) => spanOf(window) < keepForMs))
    await Promise.all(expiring.map((request) => this.#refundOne(request)))
  }

  async #refundOne(request: TakeRequest): Promise<void> {
    const grantedAt = this.#grantedAt.get(request)
    if (grantedAt === undefined) return
    this.#grantedAt.delete(request)
    await this.services.limits.adjust(request, { kind: 'settle', grantedAt, cost: request.cost, actual: 0 })
  }
}
