/** Stores each key of a named limit in one row, which a change locks, reads and writes. That lock also guards its entries. */
import type { Reply, Request } from '../../protocol/index.ts'
import { EntryWrites, entriesNamedBy } from '../../shared/limit-entries.ts'
import { BUSY_EXPIRY, DUE_LIMITS_MAX } from '../../shared/limit-record.ts'
import { applyChanges } from '../../shared/named-limit.ts'
import { atomically, change, defer, type Plan, type Row, read } from '../plan.ts'

interface LimitRow {
  readonly id: string
  readonly state: string
  readonly now: number
}

/** Each new key deletes this many idle ones. That bounds the table without a periodic task, and without workers. */
const PRUNED_PER_KEY = 100

export const changeNamedLimit = (request: Request<'limit.change'>): Plan<Reply<'limit.change'>> =>
  atomically(function* () {
    const { id } = request
    const locked = yield* defer(read<LimitRow>('named_limit_lock', [{ id }]))
    const found = yield* readEntries('limit_waiter_find', entryRows(id, entriesNamedBy(request.changes)))
    const row = (yield* locked)[0] ?? ((yield* read<LimitRow>('named_limit_create', [{ id }]))[0] as LimitRow)
    const writes = new EntryWrites(found)
    const changing = applyChanges(row.state, request, row.now, writes)
    let step = changing.next()
    while (step.done !== true) {
      yield* storeEntries(id, writes)
      step = changing.next(yield* readEntries('limit_waiter_range', [{ id, ...step.value }]))
    }
    yield* storeEntries(id, writes)
    const { state, expiresAt, ...reply } = step.value
    if (!isRefusedProbe(request, reply)) yield* defer(change('named_limit_set', [{ id, state, expires_at: expiresAt }]))
    if (row.state === '') yield* defer(change('named_limit_prune', [{ limit: PRUNED_PER_KEY }]))
    return reply
  })

/** Such a call needs no write, because the same takes follow at once. */
const isRefusedProbe = ({ changes }: Request<'limit.change'>, { results, notices }: Reply<'limit.change'>): boolean =>
  notices.length === 0 &&
  changes.length > 0 &&
  changes.every((each, index) => each.kind === 'take' && each.isProbe === true && results[index]?.waitMs !== 0)

const entryRows = (id: string, entries: readonly string[]): readonly Row[] => entries.map((entry) => ({ id, entry }))

function* readEntries(name: 'limit_waiter_find' | 'limit_waiter_range', rows: readonly Row[]): Plan<readonly string[]> {
  return (yield* read<{ entry: string }>(name, rows)).map(({ entry }) => entry)
}

function* storeEntries(id: string, writes: EntryWrites): Plan<void> {
  const { isCleared, added, removed } = writes.drain()
  if (isCleared) yield* defer(change('limit_waiter_clear', [{ id }]))
  yield* defer(change('limit_waiter_remove', entryRows(id, removed)))
  yield* defer(change('limit_waiter_add', entryRows(id, added)))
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
