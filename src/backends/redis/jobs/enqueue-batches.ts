/**
 * Packs the jobs of one queue and cuts them into calls, where it can between graphs: what waits for each other and is stored by one script needs no
 * entries of its own for that, and nobody has to ask how it stands. Each part is given as soon as it is full, so that the server has it while the next is packed.
 */
import type { JobDefinition, JobId } from '../../../core/job.ts'
import type { RedisArgument } from '../connection/servers.ts'
import { BATCH, type QueueGroup } from '../session.ts'
import { packDefinition, packSpec } from './definition.ts'

export interface Packed {
  readonly index: number
  readonly local: string
  readonly spec: string
  readonly body: RedisArgument
  /** How many ids of other jobs go with it. */
  readonly links: number
}

/** What an id of another job costs, in bytes of payload that cost the same. */
const LINK_BYTES = 100

export const bytesOf = ({ body, links }: Packed): number =>
  (typeof body === 'number' ? 8 : body.length) + links * LINK_BYTES

type Items = QueueGroup<JobDefinition>['items']

export const packed = ({ item, local, index }: Items[number]): Packed => ({
  index,
  local,
  spec: packSpec(item),
  body: packDefinition(item),
  links: (item.after?.parents.length ?? 0) + (item.children?.length ?? 0),
})

/** Jobs for one call, and how much they are. */
class Part {
  readonly jobs: Packed[] = []
  bytes = 0

  add(jobs: readonly Packed[], bytes: number): void {
    this.jobs.push(...jobs)
    this.bytes += bytes
  }

  hasRoom(count: number, bytes: number): boolean {
    return this.jobs.length + count <= BATCH.enqueueJobs && this.bytes + bytes <= BATCH.bytes
  }
}

export function* partsOf(items: Items): Generator<readonly Packed[]> {
  const places = new Map<JobId, number>()
  if (items.some(({ item }) => item.children !== undefined))
    items.forEach(({ item }, place) => {
      places.set(item.id, place)
    })
  let [part, graph, reach] = [new Part(), new Part(), 0]
  for (const [place, each] of items.entries()) {
    const job = packed(each)
    const bytes = bytesOf(job)
    if (part.jobs.length > 0 && !part.hasRoom(graph.jobs.length + 1, graph.bytes + bytes)) {
      yield part.jobs
      part = new Part()
    }
    if (places.size === 0) {
      part.jobs.push(job)
      part.bytes += bytes
      continue
    }
    // One that is too large for a call goes as it comes.
    if (!graph.hasRoom(1, bytes)) {
      if (graph.jobs.length > 0) yield graph.jobs
      graph = new Part()
    }
    graph.add([job], bytes)
    for (const child of each.item.children ?? []) reach = Math.max(reach, places.get(child) ?? 0)
    if (place < reach) continue
    part.add(graph.jobs, graph.bytes)
    graph = new Part()
  }
  part.add(graph.jobs, graph.bytes)
  if (part.jobs.length > 0) yield part.jobs
}
