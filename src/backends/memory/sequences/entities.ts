/** The entities of the memory store. An entity is keyed state that jobs write. Its kind is its queue and name. */

import type { JobDefinition } from '../../../core/job.ts'
import type { EntityKind, EntityWrite, Reply, Request, StoredEntity } from '../../protocol/index.ts'
import { ANY_WRITER } from '../../protocol/index.ts'

interface KindRecords extends EntityKind {
  readonly byKey: Map<string, StoredEntity>
  /** The keys as bytes, in order. Absent until the kind is first listed. */
  sorted?: string[]
}

const kindId = ({ queue, name }: EntityKind): string => `${queue}\n${name}`
/** Returns a string with one character per UTF-8 byte, so that such strings compare by their bytes. */
const toBytes = (key: string): string => Buffer.from(key).toString('latin1')

/** Returns the index of the first item that is not below `bound`. */
function lowerBound(sorted: readonly string[], bound: string): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((sorted[middle] as string) < bound) low = middle + 1
    else high = middle
  }
  return low
}

export class Entities {
  readonly recordsByKind = new Map<string, KindRecords>()

  /** Stores the state that a completed job wrote. A null `content` deletes the entity. */
  write({ id, queue }: JobDefinition, { name, key, content }: EntityWrite, now: number): void {
    const kind = kindId({ queue, name })
    const records: KindRecords = this.recordsByKind.get(kind) ?? { queue, name, byKey: new Map() }
    const { sorted, byKey } = records
    if (content === null && byKey.has(key)) sorted?.splice(lowerBound(sorted, toBytes(key)), 1)
    if (content !== null && !byKey.has(key)) sorted?.splice(lowerBound(sorted, toBytes(key)), 0, toBytes(key))
    if (content === null) records.byKey.delete(key)
    else records.byKey.set(key, { key, ...content, writtenBy: id, updatedAt: now })
    if (records.byKey.size === 0) this.recordsByKind.delete(kind)
    else this.recordsByKind.set(kind, records)
  }

  /** The state is left empty if the job `unlessWrittenBy` wrote it, because the caller then has it already. */
  get({ queries }: Request<'entity.get'>, nowMs: number): Reply<'entity.get'> {
    const entities = queries.map((query) => {
      const entity = this.recordsByKind.get(kindId(query))?.byKey.get(query.key) ?? null
      const omitsState = query.unlessWrittenBy === ANY_WRITER || query.unlessWrittenBy === entity?.writtenBy
      return entity !== null && omitsState ? { ...entity, state: '' } : entity
    })
    return { entities, nowMs }
  }

  list({ prefix, after, limit, ...kind }: Request<'entity.list'>): Reply<'entity.list'> {
    const records = this.recordsByKind.get(kindId(kind))
    if (records === undefined) return { entities: [] }
    records.sorted ??= [...records.byKey.keys()].map(toBytes).sort()
    const { sorted, byKey } = records
    const start = Math.max(
      lowerBound(sorted, toBytes(prefix)),
      after === null ? 0 : lowerBound(sorted, `${toBytes(after)}\0`),
    )
    const entities = sorted
      .slice(start, start + limit)
      .flatMap((bytes) => byKey.get(Buffer.from(bytes, 'latin1').toString()) ?? [])
      .filter(({ key }) => key.startsWith(prefix))
    return { entities: entities.map(({ state: _state, ...listed }) => listed) }
  }

  kinds({ countMax }: Request<'entity.kinds'>): Reply<'entity.kinds'> {
    const all = [...this.recordsByKind.values()]
    return { kinds: all.map(({ queue, name, byKey }) => ({ queue, name, count: Math.min(byKey.size, countMax) })) }
  }
}
