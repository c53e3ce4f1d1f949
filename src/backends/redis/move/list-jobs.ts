/** Lists the jobs of a namespace in enqueue order, with their sizes but without their values. */
import { HoldfastError } from '../../../core/errors.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { Entry } from '../../../lua/key-map/records.ts'
import { FINISHED_SETS } from '../archive/queue-archiver.ts'
import { parseNumbers } from '../limits/settings.ts'
import { listOf, textOf } from '../reply.ts'
import { BATCH } from '../session.ts'
import type { Slot } from './slot.ts'

export interface ListedJob {
  readonly slot: Slot
  readonly id: string
  readonly bytes: number
  /** The four scores of move_list.lua. */
  readonly scores: readonly (number | null)[]
}

type Ranked<T> = readonly (readonly [item: T, rank: number])[]

/** The page length of each queue is its share of this total, within these bounds. */
const LISTED = { total: 20_000, min: 10, max: BATCH.leases }

/** Merges sorted sources. Each round yields the items up to the rank that every source has reached. */
async function* merge<T>(sources: readonly AsyncIterator<Ranked<T>>[], limit: number): AsyncGenerator<readonly T[]> {
  const cursors = sources.map((source) => ({ source, items: [] as Ranked<T>, last: 0 }))
  for (let reached = 0; reached < Infinity; ) {
    reached = Infinity
    for (const cursor of cursors) {
      while (cursor.items.length <= limit / 2 && cursor.last < Infinity) {
        const next = await cursor.source.next()
        if (!next.done) cursor.items = [...cursor.items, ...next.value]
        cursor.last = next.done ? Infinity : (cursor.items.at(-1)?.[1] ?? 0)
      }
      reached = Math.min(reached, cursor.last)
    }
    const due = cursors.flatMap(({ items }) => items.filter(([, rank]) => rank <= reached))
    for (const cursor of cursors) cursor.items = cursor.items.filter(([, rank]) => rank > reached)
    yield due.sort((a, b) => a[1] - b[1]).map(([item]) => item)
  }
}

async function* listFifo(slot: Slot, limit: number): AsyncGenerator<Ranked<string>> {
  for (let index = 0; ; index += limit) {
    const entries = listOf(await slot.read('LRANGE', Key.fifo, index, index + limit - 1)).map(textOf)
    yield entries
      .filter(({ length }) => length > Entry.SEQUENCE_END)
      .map((entry) => [entry.slice(Entry.SEQUENCE_END), Number(entry.slice(Entry.RUN_AT_END, Entry.SEQUENCE_END)) || 0])
    if (entries.length < limit) return
  }
}

async function* listQueue(slot: Slot, limit: number, isClosed: boolean): AsyncGenerator<Ranked<ListedJob>> {
  const sets = [Key.waiting_index, ...FINISHED_SETS].map((role) => slot.members(role, limit))
  let [count, latest] = [0, 0]
  for await (const ids of merge([listFifo(slot, limit), ...sets], limit))
    for (let offset = 0; offset < ids.length; ) {
      const rows = listOf(await slot.session.run('move_list', slot.name, ids.slice(offset, offset + limit)))
      const jobs = rows.flatMap((row, index): Ranked<ListedJob> => {
        const [createdAt, bytes, ...scores] = parseNumbers(textOf(row))
        // A queue keeps its order even where the clock has gone back.
        latest = Math.max(latest, createdAt || 0)
        return bytes === undefined ? [] : [[{ slot, id: ids[offset + index] ?? '', bytes: bytes || 0, scores }, latest]]
      })
      offset += rows.length
      count += jobs.length
      yield jobs
    }
  if (isClosed) await checkCount(slot, count)
}

/** The comparison would not notice a job that no index lists. */
async function checkCount(slot: Slot, listed: number): Promise<void> {
  const stored = (await slot.count('HLEN', Key.definitions)) - (await slot.count('ZCARD', Key.leases))
  if (stored === listed) return
  const message = `Queue '${slot.name}' stores ${stored} jobs, but its indexes list ${listed}. Restore its keys from a backup, or remove the unlisted jobs of ${slot.key(Key.definitions)}`
  throw new HoldfastError('STORE_CORRUPT', message, { details: { outcome: 'refused', queue: slot.name } })
}

export function listJobs(queues: readonly Slot[], isClosed: boolean): AsyncGenerator<readonly ListedJob[]> {
  const limit = Math.max(LISTED.min, Math.min(LISTED.max, Math.floor(LISTED.total / queues.length)))
  return merge(
    queues.map((slot) => listQueue(slot, limit, isClosed)),
    limit,
  )
}
