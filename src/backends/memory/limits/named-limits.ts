/** The records of named limits in the memory store. */
import type { Reply, Request } from '../../protocol/index.ts'
import { BUSY_EXPIRY, DUE_LIMITS_MAX } from '../../shared/limit-record.ts'
import { changeLimit } from '../../shared/named-limit.ts'

export class NamedLimits {
  readonly #records = new Map<
    string,
    { readonly state: string; readonly expiresAt: number; readonly entries: string[] }
  >()

  change(request: Request<'limit.change'>, now: number): Reply<'limit.change'> {
    const { state: stored = null, entries = [] } = this.#records.get(request.id) ?? {}
    const { state, expiresAt, ...reply } = changeLimit(stored, request, now, entries)
    this.#records.set(request.id, { state, expiresAt, entries })
    return reply
  }

  due(now: number): Pick<Reply<'lease.reap'>, 'dueLimits'> {
    const due = [...this.#records].filter(
      ([, { expiresAt }]) => expiresAt >= BUSY_EXPIRY && expiresAt <= BUSY_EXPIRY + now,
    )
    return due.length === 0 ? {} : { dueLimits: due.slice(0, DUE_LIMITS_MAX).map(([id]) => id) }
  }

  list(request: Request<'limit.list'>, nowMs: number): Reply<'limit.list'> {
    const records = [...this.#records]
      .filter(([id, { expiresAt }]) => expiresAt > nowMs && id === (request.id ?? id))
      .sort(([, left], [, right]) => right.expiresAt - left.expiresAt)
    return { records: records.slice(0, request.limit).map(([id, { state }]) => ({ id, state })), nowMs }
  }

  prune(now: number): void {
    for (const [id, { expiresAt }] of this.#records) if (expiresAt <= now) this.#records.delete(id)
  }
}
