/**
 * One take from one or more limits. It succeeds only if all of them grant in the same round, because a grant that has
 * aged no longer protects the provider. Between rounds, it waits in the list of the limit that had no room.
 */
import type { LimitResult, LimitTake, LimitTicket } from '../../backends/protocol/index.ts'
import { marginOf, spanOf, TOP_LEVEL } from '../../backends/shared/named-limit.ts'
import type { Clock } from '../../core/clock.ts'
import type { TakeRequest } from '../../definitions/named-limit.ts'
import type { LimitCalls } from './limit-calls.ts'

/** How long a take keeps its slot if a suspension could make it miss its turn again. It covers a minute's window. */
export const PATIENT_WAIT_MS = 65_000
/** The age that a grant may reach during its round. It doubles with each repeat, so that a slow store still grants. */
const FRESH_MS = 50
/** A faster reply is never late, so that a distant store needs only one call. */
const LATE_REPLY_MIN_MS = 500
/** The store treats a ticket of an unknown list as a missed turn, and moves it up one level. */
const TOP_TICKET: LimitTicket = { level: TOP_LEVEL - 1, listId: -1, from: 0, to: 0 }

export type SendTake = (request: TakeRequest, change: LimitTake) => Promise<LimitResult>

export class JointTake {
  /** The limit for which the take waits, and which the next round asks first. */
  awaited: TakeRequest
  ticket: LimitTicket | undefined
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
    const level = this.ticket?.level ?? -1
    const askedAt = clock.monotonic()
    for (let freshMs = FRESH_MS; ; freshMs *= 2) {
      let firstAt: number | undefined
      for (const request of new Set([this.awaited, ...this.requests])) {
        const { at, waitMs, ticket } = await this.#askOne(request, level, send)
        this.ticket = ticket
        if (waitMs > 0) {
          this.awaited = request
          // Two busy limits may never have room at the same moment, so a take that has waited for both keeps its units.
          await this.refund(level > 0 && waitMs <= PATIENT_WAIT_MS ? waitMs : undefined)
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

  /** `level` is that of the list in which the take has waited. It goes one level higher in the other limits. */
  async #askOne(request: TakeRequest, level: number, send: SendTake): Promise<LimitResult> {
    const take = { kind: 'take', cost: request.cost } as const
    if (this.ticket !== undefined) return await send(request, { ...take, ticket: this.ticket })
    if (level > 0 || this.#grantedAt.has(request)) {
      // It never waits at the top level, where takes could block each other in two lists while both limits have room.
      const first = { ...take, ticket: TOP_TICKET, maxWaitMs: 0 }
      const [, result] = await Promise.all([this.#refundOne(request), send(request, first)])
      if (result.waitMs === 0) return result
    }
    return await send(request, { ...take, ...(level >= 0 && { isUrgent: true }) })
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
