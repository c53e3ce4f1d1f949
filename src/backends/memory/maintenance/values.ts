/** Scans and replaces the values of the memory store. A location names a job, an entity or a stream event. */
import type { Failure, JobId, Payload } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'
import type { Entities } from '../sequences/entities.ts'
import type { Streams } from '../streams/streams.ts'

type Location =
  | readonly [kind: 'job', id: JobId]
  | readonly [kind: 'entity', entityKind: string, key: string]
  | readonly [kind: 'event', stream: string, partition: number, offset: number]

interface Field {
  readonly data: Payload
  replace(data: Payload): void
}

/** Each page sorts all locations, so a large store gets larger pages. They refer to its values without copying them. */
const PAGES_MAX = 20

function fieldIn<Name extends string>(holder: Record<Name, Payload | null> | undefined, name: Name): readonly Field[] {
  const data: Payload | null = holder?.[name] ?? null
  return holder === undefined || data === null ? [] : [{ data, replace: (next) => Reflect.set(holder, name, next) }]
}

const bytesIn: typeof fieldIn = (holder, name) => fieldIn(holder, name).filter(({ data }) => typeof data !== 'string')

function failureIn<Name extends string>(holder: Record<Name, Failure | null>, name: Name): readonly Field[] {
  if (holder[name] === null) return []
  return [{ data: JSON.stringify(holder[name]), replace: (next) => Reflect.set(holder, name, JSON.parse(`${next}`)) }]
}

const fieldsOfJob = ({ definition, view: run }: JobRow): readonly Field[] => [
  ...bytesIn(definition, 'payload'),
  ...bytesIn(run, 'output'),
  ...bytesIn(run, 'progress'),
  ...failureIn(run, 'lastFailure'),
  ...(run.history ?? []).flatMap((attempt) => failureIn(attempt, 'failure')),
  ...(run.log ?? []).flatMap((line) => fieldIn(line, 'text')),
  ...(run.emitted ?? []).flatMap((chunk) => bytesIn(chunk, 'data')),
  ...(run.steps?.steps ?? []).flatMap((step) => [...fieldIn(step, 'head'), ...bytesIn(step, 'value')]),
  ...(run.steps?.signals ?? []).flatMap((signal) => bytesIn(signal, 'value')),
]

const isSame = (left: Payload, right: Payload): boolean =>
  typeof left === 'string' || typeof right === 'string' ? left === right : Buffer.compare(left, right) === 0

export class StoredValues {
  constructor(
    private readonly jobs: ReadonlyMap<JobId, JobRow>,
    private readonly entities: Entities,
    private readonly streams: Streams,
  ) {}

  scan({ cursor, limit }: Request<'value.scan'>): Reply<'value.scan'> {
    const all = Array.from(this.locations(), (location) => JSON.stringify(location))
    const size = Math.max(limit, Math.ceil(all.length / PAGES_MAX))
    const page = all
      .filter((location) => location > (cursor ?? ''))
      .sort()
      .slice(0, size)
    const fields = page.flatMap((location) =>
      this.fieldsAt(JSON.parse(location)).map(({ data }) => ({ location, data })),
    )
    return { fields, cursor: page[size - 1] ?? null }
  }

  swap({ location, from, to }: Request<'value.swap'>): Reply<'value.swap'> {
    const field = this.fieldsAt(JSON.parse(location)).find(({ data }) => isSame(data, from))
    field?.replace(to)
    return { isSwapped: field !== undefined }
  }

  private *locations(): Generator<Location> {
    for (const id of this.jobs.keys()) yield ['job', id]
    for (const [kind, { byKey }] of this.entities.recordsByKind)
      for (const key of byKey.keys()) yield ['entity', kind, key]
    for (const [stream, { partitions }] of this.streams.logs) {
      const retained = partitions.flatMap(({ events, prunedCount }) => events.slice(prunedCount))
      for (const { partition, offset } of retained) yield ['event', stream, partition, offset]
    }
  }

  private fieldsAt(location: Location): readonly Field[] {
    if (location[0] === 'job') {
      const row = this.jobs.get(location[1])
      return row === undefined ? [] : fieldsOfJob(row)
    }
    if (location[0] === 'entity')
      return bytesIn(this.entities.recordsByKind.get(location[1])?.byKey.get(location[2]), 'state')
    const [, stream, partition, offset] = location
    const { events = [], end = 0 } = this.streams.logs.get(stream)?.partitions[partition] ?? {}
    return bytesIn(events[events.length - 1 - (end - offset)], 'payload')
  }
}
