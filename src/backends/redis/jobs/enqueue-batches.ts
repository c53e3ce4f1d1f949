/**
 * Encodes the jobs of one queue and splits them into batches, between graphs where possible. A graph that one script
 * stores keeps its dependencies inline, which needs no extra entries and no polling. Each batch is yielded as soon as
 * it is full, so that the server works on it while the next one is encoded.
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
  /** The number of parent and child ids that are sent with the job. */
  readonly dependencies: number
}

/** The cost of one parent or child id, expressed in bytes of payload. */
const DEPENDENCY_BYTES = 100

export const bytesOf = ({ body, dependencies }: Packed): number =>
  (typeof body === 'number' ? 8 : body.length) + dependencies * DEPENDENCY_BYTES

type Items = QueueGroup<JobDefinition>['items']

export const packed = ({ item, local, index }: Items[number]): Packed => ({
  index,
  local,
  spec: packSpec(item),
  body: packDefinition(item),
  dependencies: (item.after?.parents.length ?? 0) + (item.children?.length ?? 0),
})

/** The jobs for one call, and their size. */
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
    // A graph that is too large for one call is split where the call is full.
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
