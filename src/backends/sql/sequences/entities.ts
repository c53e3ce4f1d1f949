/** Reads entity records. Only `effects.ts` writes them. */
import type { JobId } from '../../../core/job.ts'
import type { EntityKind, ListedEntity, Reply, Request } from '../../protocol/index.ts'
import { readPayload } from '../jobs/row.ts'
import { type Plan, read } from '../plan.ts'

interface EntityRow {
  readonly key: string
  readonly header: string
  readonly written_by: JobId
  readonly updated_at: number
}

/** `state` is null if the caller already has it. */
type LookupRow = ((EntityRow & { readonly state: unknown }) | { readonly key: null }) & { readonly now: number }

const toListed = ({ key, header, written_by, updated_at }: EntityRow): ListedEntity => ({
  key,
  header,
  writtenBy: written_by,
  updatedAt: updated_at,
})

/** Matches no record. A request without queries uses it to read the store's time. */
const EMPTY_LOOKUP = { queue: '', name: '', key: '', known_writer: null }

export function* getEntities({ queries }: Request<'entity.get'>): Plan<Reply<'entity.get'>> {
  const lookups = queries.map(({ unlessWrittenBy = null, ...address }) => ({
    ...address,
    known_writer: unlessWrittenBy,
  }))
  const rows = yield* read<LookupRow>('entity_get', lookups.length === 0 ? [EMPTY_LOOKUP] : lookups)
  const entities = rows.slice(0, queries.length).map((row) => {
    if (row.key === null) return null
    return { ...toListed(row), state: readPayload(row.state ?? '', row.written_by, 'entity state') }
  })
  return { entities, nowMs: rows[0]?.now ?? 0 }
}

/** The keys with a prefix are adjacent, so the page starts at the prefix and is cut where the prefix ends. */
export function* listEntities(query: Request<'entity.list'>): Plan<Reply<'entity.list'>> {
  const rows = yield* read<EntityRow>('entity_list', [{ ...query }])
  return { entities: rows.filter(({ key }) => key.startsWith(query.prefix)).map(toListed) }
}

export function* listEntityKinds({ countMax }: Request<'entity.kinds'>): Plan<Reply<'entity.kinds'>> {
  return { kinds: yield* read<EntityKind & { count: number }>('entity_kinds', [{ limit: countMax }]) }
}
