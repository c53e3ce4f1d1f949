/** The jobs that one waited for, and those that wait for it, as they are read. */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import { decodeValue } from '../backends/codec.ts'
import type { StoredJob } from '../backends/protocol/index.ts'
import type { ParentJob } from '../contract/after.ts'
import type { JobDetail, JobId, JobRelative } from '../core/job.ts'
import { originOf } from '../core/origin.ts'

/** Records include inputs and outputs, so the size of a batch follows the size of the records read so far. */
const READ = { firstJobs: 4, mostJobs: 20, bytes: 2 * 1024 * 1024 } as const

type Child = Pick<StoredJob, 'id' | 'metadata'>

/** Yields the jobs that exist, in order, and holds only one batch of them in memory. */
export async function* eachJob(ids: readonly JobId[], backend: BackendActor): AsyncGenerator<StoredJob> {
  let largest = 1
  for (let from = 0, size: number = READ.firstJobs; from < ids.length; ) {
    const { jobs } = await backend.ask('job.get', { ids: ids.slice(from, from + size) })
    for (const job of jobs) {
      if (job === null) continue
      largest = Math.max(largest, job.payload.length + (job.output?.length ?? 0))
      yield job
    }
    from += size
    size = Math.min(READ.mostJobs, Math.ceil(READ.bytes / largest))
  }
}

export async function readJobs(ids: readonly JobId[], backend: BackendActor): Promise<ReadonlyMap<JobId, StoredJob>> {
  const found = new Map<JobId, StoredJob>()
  for await (const job of eachJob(ids, backend)) found.set(job.id, job)
  return found
}

/** What `ctx.parents()` gives. */
export async function parentsOf(child: Child, backend: BackendActor): Promise<readonly ParentJob[]> {
  const ids = originOf(child.metadata)?.parents ?? []
  const found = await readJobs(ids, backend)
  const replays = await replaysOf(child, [...found.values()], backend)
  const awaitsReplays = originOf(child.metadata)?.awaitsReplays === true
  return ids.map((original) => {
    const job = (awaitsReplays ? replays.get(original) : undefined) ?? found.get(original)
    const id = job?.id ?? original
    if (job === undefined) return { id, type: null, state: null, output: undefined, failure: null }
    const output = (replays.get(id) ?? job).output
    const failure = job.state === 'completed' ? null : job.lastFailure
    return { id, type: job.type, state: job.state, output: output === null ? undefined : decodeValue(output), failure }
  })
}

/** By the parent that they have made good. */
async function replaysOf(
  { id: child }: Child,
  parents: readonly StoredJob[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, StoredJob>> {
  const links = parents.flatMap(({ id, state }) => (state === 'completed' ? [] : [{ parent: id, child }]))
  if (links.length === 0) return new Map()
  const standings = (await backend.ask('link.make', { links })).parents
  const pairs = links.flatMap(({ parent }, index) => {
    const replay = standings[index]?.madeGoodBy
    return replay === undefined ? [] : [[parent, replay] as const]
  })
  const found = await readJobs(
    pairs.map(([, replay]) => replay),
    backend,
  )
  return new Map(
    pairs.flatMap(([parent, replay]) => (found.has(replay) ? [[parent, found.get(replay) as StoredJob]] : [])),
  )
}

/** What `get` says of them; nothing of a job that has none. */
export async function relativesOf(
  job: StoredJob,
  backend: BackendActor,
): Promise<Pick<JobDetail, 'parents' | 'children'>> {
  const parents = originOf(job.metadata)?.parents ?? []
  const children = job.children?.ids ?? []
  if (parents.length + children.length === 0) return {}
  const { states } = await backend.ask('job.states', { ids: [...parents, ...children] })
  const relative = (id: JobId, at: number): JobRelative => ({ id, state: states[at] ?? null })
  return {
    ...(parents.length > 0 && { parents: parents.map(relative) }),
    ...(job.children !== undefined && {
      children: {
        count: job.children.count,
        first: children.map((id, index) => relative(id, parents.length + index)),
      },
    }),
  }
}
