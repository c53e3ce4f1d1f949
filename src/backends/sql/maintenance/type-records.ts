/** The hooks and the codec that workers have recorded for their job types (see `type-messages.ts`). */
import {
  OWNER_REFRESH_MS,
  OWNER_RETENTION_MS,
  type Reply,
  type StoredType,
  type TypeRecord,
} from '../../protocol/index.ts'
import { change, type Plan, read } from '../plan.ts'

export function* recordTypes(types: readonly TypeRecord[]): Plan<void> {
  const periods = { keep_ms: OWNER_RETENTION_MS, refresh_ms: OWNER_REFRESH_MS }
  const rows = types.map((record, index) => ({ ...record, ...periods, prunes: Number(index === 0) }))
  yield* change('type_record_set', rows)
}

export function* listTypes(): Plan<Reply<'type.list'>> {
  const rows = yield* read<Omit<StoredType, 'expiresAt'> & { readonly expires_at: number }>('type_record_list', [{}])
  return { types: rows.map(({ queue, type, facts, expires_at }) => ({ queue, type, facts, expiresAt: expires_at })) }
}
