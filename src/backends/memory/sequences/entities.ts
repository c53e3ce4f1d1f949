/** The entities of the memory store. An entity is keyed state that jobs write. Its kind is its queue and name. */
import type { JobDefinition } from '../../../core/job.ts'
import type { EntityKind, EntityWrite, Reply, Request, StoredEntity } from '../../protocol/index.ts'

interface KindRecords extends EntityKind {
  readonly byKey: Map<string, StoredEntity>
}

const kindId = ({ queue, name }: EntityKind): string => `${queue}\n${name}`
const compareBytes = (left: string, right: string): number => Buffer.compare(Buffer.from(left), Buffer.from(right))

export class Entities {
  readonly recordsByKind = new Map<string, KindRecords>()

  /** Stores the state that a completed job wrote. A null `content` deletes the entity. */
  write({ id, queue }: JobDefinition, { name, key, content }: EntityWrite, now: number): void {
    const kind = kindId({ queue, name })
    const records = this.recordsByKind.get(kind) ?? { queue, name, byKey: new Map() }
    if (content === null) records.byKey.delete(key)
    else records.byKey.set(key, { key, ...content, writtenBy: id, updatedAt: now })
    if (records.byKey.size === 0) this.recordsByKind.delete(kind)
    else this.recordsByKind.set(kind, records)
  }

  /** The state is left empty if the job `unlessWrittenBy` wrote it, because the caller then has it already. */
  get({ queries }: Request<'entity.get'>, nowMs: number): Reply<'entity.get'> {
    const entities = queries.map((query) => {
      const entity = this.recordsByKind.get(kindId(query))?.byKey.get(query.key) ?? null
      return entity !== null && entity.writtenBy === query.unlessWrittenBy ? { ...entity, state: '' } : entity
    })
    return { entities, nowMs }
  }

  list({ prefix, after, limit, ...kind }: Request<'entity.list'>): Reply<'entity.list'> {
    const entities = [...(this.recordsByKind.get(kindId(kind))?.byKey.values() ?? [])]
      .filter(({ key }) => key.startsWith(prefix) && (after === null || compareBytes(key, after) > 0))
      .sort((left, right) => compareBytes(left.key, right.key))
      .slice(0, limit)
    return { entities: entities.map(({ state: _state, ...listed }) => listed) }
  }

  kinds({ countMax }: Request<'entity.kinds'>): Reply<'entity.kinds'> {
    const all = [...this.recordsByKind.values()]
    return { kinds: all.map(({ queue, name, byKey }) => ({ queue, name, count: Math.min(byKey.size, countMax) })) }
  }
}
