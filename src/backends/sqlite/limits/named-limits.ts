/** Changes one key of a named limit: reads its row, applies the shared rules, and writes the row and its entries. */
import type { Reply, Request } from '../../protocol/index.ts'
import { EntryWrites, entriesNamedBy } from '../../shared/limit-entries.ts'
import { applyChanges } from '../../shared/named-limit.ts'
import type { LimitRow } from '../../sql/limits/named-limits.ts'
import { atomically, change, type Plan, type Row, read } from '../../sql/plan.ts'

/** Each new key deletes this many idle ones. That bounds the table without a periodic task, and without workers. */
const PRUNED_PER_KEY = 100

export const changeNamedLimit = (request: Request<'limit.change'>): Plan<Reply<'limit.change'>> =>
  atomically(function* () {
    const { id } = request
    const [stored] = yield* read<LimitRow>('named_limit_lock', [{ id }])
    const found = yield* readEntries('limit_waiter_find', entryRows(id, entriesNamedBy(request.changes)))
    const row = stored ?? ((yield* read<LimitRow>('named_limit_create', [{ id }]))[0] as LimitRow)
    const writes = new EntryWrites(found)
    const changing = applyChanges(row.state, request, row.now, writes)
    let step = changing.next()
    while (step.done !== true) {
      yield* storeEntries(id, writes)
      step = changing.next(yield* readEntries('limit_waiter_range', [{ id, ...step.value }]))
    }
    yield* storeEntries(id, writes)
    const { state, expiresAt, ...reply } = step.value
    if (!isRefusedProbe(request, reply)) yield* change('named_limit_set', [{ id, state, expires_at: expiresAt }])
    if (row.state === '') yield* change('named_limit_prune', [{ limit: PRUNED_PER_KEY }])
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
  if (isCleared) yield* change('limit_waiter_clear', [{ id }])
  yield* change('limit_waiter_remove', entryRows(id, removed))
  yield* change('limit_waiter_add', entryRows(id, added))
}
