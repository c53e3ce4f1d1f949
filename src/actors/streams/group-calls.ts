/**
 * Makes one consumer's store calls for its group. Requests from all of its partitions are merged while a call is in
 * flight.
 */
import type { EventsRead, GroupChange, GroupOutcome, Reply } from '../../backends/protocol/index.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { Merger } from '../kernel/merger.ts'

type Changed = Reply<'stream.group'>

interface Read {
  readonly partition: number
  readonly after: number
}

/** The maximum number of events that one read returns for one partition. */
export const EVENTS_MAX = 1_000
const BYTES_MAX = 1024 * 1024
const CALLS_MAX = 1_000

export class GroupCalls {
  readonly stream: string
  readonly group: string
  private readonly changes: Merger<readonly GroupChange[], Changed>
  private readonly reads: Merger<readonly Read[], readonly (EventsRead | null)[]>

  constructor(backend: BackendActor, { stream, group }: { readonly stream: string; readonly group: string }) {
    this.stream = stream
    this.group = group
    const limits = { inFlightMax: 1, sizeMax: CALLS_MAX, waitingMax: Number.POSITIVE_INFINITY }
    this.changes = new Merger({
      ...limits,
      size: ({ length }) => length,
      join: (requests) => requests.flat(),
      split: ({ outcomes, positions }, requests) =>
        slices(outcomes, requests).map((own) => ({ outcomes: own, positions })),
      call: (changes) => backend.ask('stream.group', { stream, group, changes }),
    })
    this.reads = new Merger({
      ...limits,
      size: ({ length }) => length,
      join: (requests) => requests.flat(),
      split: slices,
      call: async (reads) => {
        const wanted = reads.map((read) => ({ ...read, stream, limit: EVENTS_MAX, bytes: BYTES_MAX }))
        return (await backend.ask('stream.read', { reads: wanted })).parts
      },
    })
  }

  change(changes: readonly GroupChange[]): Promise<Changed> {
    return this.changes.send(changes)
  }

  /** Applies a single change and returns its outcome. */
  async changeOne(change: GroupChange): Promise<GroupOutcome> {
    return (await this.change([change])).outcomes[0] ?? 'unknown'
  }

  /** Returns null if the partition does not exist. */
  async read(read: Read): Promise<EventsRead | null> {
    return (await this.reads.send([read]))[0] ?? null
  }
}

/** Splits `all` into one slice per request, each as long as its request. */
function slices<T>(all: readonly T[], requests: readonly (readonly unknown[])[]): readonly (readonly T[])[] {
  let from = 0
  return requests.map(({ length }) => {
    from += length
    return all.slice(from - length, from)
  })
}
