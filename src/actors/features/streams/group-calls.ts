/**
 * Makes one consumer's store calls for its group. Requests from all of its partitions are merged while a call is in
 * flight.
 */
import type { EventPage, GroupChange, GroupOutcome, Reply } from '../../../backends/protocol/index.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'
import { loadEach } from '../../kernel/blobs.ts'
import { batched, Merger, resultReader } from '../../kernel/merger.ts'

type GroupReply = Reply<'stream.group'>

interface ChangeRequest {
  readonly changes: readonly GroupChange[]
  readonly omitsPositions: boolean
}

interface PartitionRead {
  readonly partition: number
  readonly after: number
}

/** The maximum number of events that one read returns for one partition. */
export const EVENTS_MAX = 1_000
const BYTES_MAX = 1024 * 1024
/** The maximum number of changes, or of partition reads, that are merged into one store call. */
const CALLS_MAX = 1_000

export class GroupCalls {
  readonly stream: string
  private readonly changes: Merger<ChangeRequest, GroupReply>
  private readonly reads: (reads: readonly PartitionRead[]) => Promise<readonly (EventPage | null)[]>

  constructor(
    private readonly backend: BackendActor,
    { stream, group }: { readonly stream: string; readonly group: string },
  ) {
    this.stream = stream
    this.changes = new Merger({
      inFlightMax: 1,
      sizeMax: CALLS_MAX,
      waitingMax: Number.POSITIVE_INFINITY,
      size: ({ changes }) => changes.length,
      join: (requests) => ({
        changes: requests.flatMap(({ changes }) => changes),
        omitsPositions: requests.every(({ omitsPositions }) => omitsPositions),
      }),
      split: ({ outcomes, positions }, requests) => {
        const nextOutcomes = resultReader(outcomes)
        return requests.map(({ changes }) => ({ outcomes: nextOutcomes(changes.length), positions }))
      },
      call: (request) => backend.ask('stream.group', { stream, group, ...request }),
    })
    this.reads = batched(async (reads) => {
      const queries = reads.map((read) => ({ ...read, stream, limit: EVENTS_MAX, bytes: BYTES_MAX }))
      return (await backend.ask('stream.read', { reads: queries })).pages
    }, CALLS_MAX)
  }

  change(changes: readonly GroupChange[]): Promise<GroupReply> {
    return this.changes.send({ changes, omitsPositions: false })
  }

  /** Like `change`, but does not read the group's position in every partition. */
  async outcomesOf(changes: readonly GroupChange[]): Promise<readonly GroupOutcome[]> {
    return (await this.changes.send({ changes, omitsPositions: true })).outcomes
  }

  /** Applies a single change and returns its outcome. */
  async changeOne(change: GroupChange): Promise<GroupOutcome> {
    return (await this.outcomesOf([change]))[0] ?? 'unknown'
  }

  /** Returns null if the partition does not exist. */
  async read(read: PartitionRead): Promise<EventPage | null> {
    const [page = null] = await this.reads([read])
    if (page === null || this.backend.blobs === null) return page
    return { ...page, events: await loadEach(this.backend, page.events, 'payload', BYTES_MAX) }
  }
}
