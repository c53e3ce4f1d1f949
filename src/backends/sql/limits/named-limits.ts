/** Reads the records of named limits. Each dialect has its own way to change them. */
import type { Reply, Request } from '../../protocol/index.ts'
import { BUSY_EXPIRY, DUE_LIMITS_MAX } from '../../shared/limit-record.ts'
import { type Plan, read } from '../plan.ts'

export interface LimitRow {
  readonly id: string
  readonly state: string
  readonly now: number
}

export function* dueNamedLimits(): Plan<Pick<Reply<'lease.reap'>, 'dueLimits'>> {
  const rows = yield* read<{ id: string }>('named_limit_due', [{ busy_expiry: BUSY_EXPIRY, limit: DUE_LIMITS_MAX }])
  return rows.length === 0 ? {} : { dueLimits: rows.map(({ id }) => id) }
}

export function* listNamedLimits({ id, limit }: Request<'limit.list'>): Plan<Reply<'limit.list'>> {
  const rows = yield* id === null
    ? read<LimitRow>('named_limit_list', [{ limit }])
    : read<LimitRow>('named_limit_find', [{ id }])
  return { records: rows.map((row) => ({ id: row.id, state: row.state })), nowMs: rows[0]?.now ?? 0 }
}
