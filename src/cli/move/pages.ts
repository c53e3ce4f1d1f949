/** Reads everything that a move copies, page by page and in the order of import. */
import { MOVE_PAGE } from '../../backends/mover.ts'
import type {
  ExportedKind,
  MovedJob,
  MovedStream,
  MoveKind,
  MoveRecords,
  Reply,
} from '../../backends/protocol/index.ts'
import { EVENTS_QUEUE } from '../../core/event-names.ts'
import { isCancelledWithParent } from '../../core/job.ts'
import { batchesOf, chunksOf } from '../../core/values/chunks.ts'
import type { Store } from './store.ts'

export interface Page<Kind extends MoveKind = MoveKind> {
  readonly kind: Kind
  readonly records: readonly MoveRecords[Kind][]
  /** The jobs that were read, but are left out as history. */
  readonly skipped?: number
}

const ITEMS_PER_READ_MAX = 32

/** The approximate size of a record's values, without any store's overhead. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Buffer.byteLength(value)
  if (typeof value === 'number') return 8
  if (typeof value !== 'object' || value === null) return 0
  return Object.values(value).reduce((sum: number, each) => sum + sizeOf(each), 0)
}

/** Entities, schedules and live output have no limit on the size of a reply, so each read follows the last one's size. */
function nextLimit(limit: number, records: readonly object[]): number {
  const fitting = Math.floor((limit * MOVE_PAGE.bytes) / sizeOf(records))
  return Math.max(1, Math.min(fitting, 2 * limit, ITEMS_PER_READ_MAX))
}

/** True for a finished job that no key, event, dependency or replay can need. */
function isHistory(job: MovedJob): boolean {
  if (job.state !== 'completed' && job.state !== 'cancelled') return false
  if (job.hasChildren || job.idempotencyKey !== null || job.queue === EVENTS_QUEUE) return false
  if (job.replayOf !== null || job.replays !== undefined || job.resolvedBy !== undefined) return false
  // Replaying a dead letter also replays the jobs that were cancelled because of it.
  return job.state === 'completed' || !(isCancelledWithParent(job) || job.signals?.pending.length)
}

export async function* readPages(store: Store, skipsHistory: boolean): AsyncGenerator<Page> {
  yield* exported(store, 'limit')
  yield* exported(store, 'queue')
  yield* exported(store, 'key')
  yield* exported(store, 'retention')
  yield* split('type', (await store.backend.ask('type.list', {})).types)
  for await (const jobs of store.mover.export('job')) {
    const records = skipsHistory ? jobs.filter((job) => !isHistory(job)) : jobs
    yield { kind: 'job', records, skipped: jobs.length - records.length }
    yield* liveOutput(store, records)
  }
  yield* exported(store, 'dependency')
  yield* exported(store, 'deduplication')
  yield* entities(store)
  yield* schedules(store)
  yield* exported(store, 'stream')
  for await (const streams of store.mover.export('stream')) for (const stream of streams) yield* events(store, stream)
}

async function* exported(store: Store, kind: ExportedKind): AsyncGenerator<Page> {
  for await (const records of store.mover.export(kind)) yield { kind, records }
}

function* split<Kind extends MoveKind>(kind: Kind, all: readonly MoveRecords[Kind][]): Generator<Page<Kind>> {
  for (const batch of batchesOf(all, MOVE_PAGE.records))
    for (const records of chunksOf(batch, sizeOf, { size: MOVE_PAGE.bytes })) yield { kind, records }
}

async function* liveOutput({ backend }: Store, jobs: readonly MovedJob[]): AsyncGenerator<Page> {
  const unread = jobs.flatMap(({ id, lastChunk }) => (lastChunk === undefined ? [] : [{ id, after: 0 }]))
  for (let limit = 1; unread.length > 0; ) {
    const queries = unread.splice(0, limit)
    const { pages } = await backend.ask('job.liveOutput', { queries })
    const records = queries.flatMap(({ id }, index) => {
      const { chunks = [], last = 0 } = pages[index] ?? {}
      const after = chunks.at(-1)?.end ?? last
      if (after < last) unread.push({ id, after })
      return chunks.map((chunk) => ({ id, ...chunk }))
    })
    yield* split('chunk', records)
    limit = nextLimit(limit, records)
  }
}

async function* entities({ backend }: Store): AsyncGenerator<Page> {
  for (const { queue, name } of (await backend.ask('entity.kinds', { countMax: 1 })).kinds) {
    let limit = 1
    let after: string | null = null
    do {
      const listed: Reply<'entity.list'> = await backend.ask('entity.list', { queue, name, prefix: '', after, limit })
      const queries = listed.entities.map(({ key }) => ({ queue, name, key }))
      if (queries.length === 0) break
      const stored = await backend.ask('entity.get', { queries })
      const records = stored.entities.flatMap((entity) => (entity === null ? [] : [{ queue, name, ...entity }]))
      yield* split('entity', records)
      after = queries[limit - 1]?.key ?? null
      limit = nextLimit(limit, records)
    } while (after !== null)
  }
}

async function* schedules({ backend }: Store): AsyncGenerator<Page> {
  let limit = 1
  let after: string | null = null
  do {
    const page: Reply<'schedule.list'> = await backend.ask('schedule.list', { due: false, after, limit })
    yield* split('schedule', page.schedules)
    after = page.schedules.at(-1)?.id ?? null
    limit = nextLimit(limit, page.schedules)
  } while (after !== null)
}

async function* events({ backend }: Store, { stream, partitions }: MovedStream): AsyncGenerator<Page> {
  for (const [partition, { first, end }] of partitions.entries())
    for (let after = first - 1; after < end; ) {
      const reads = [{ stream, partition, after, limit: MOVE_PAGE.records, bytes: MOVE_PAGE.bytes }]
      const [page] = (await backend.ask('stream.read', { reads })).pages
      const records = (page?.events ?? []).map((event) => ({ stream, ...event }))
      yield { kind: 'event', records }
      after = records.at(-1)?.offset ?? end
    }
}
