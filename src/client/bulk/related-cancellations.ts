/** Counts the sub-jobs and dependent jobs that a cancellation has also cancelled, by reading them before and after it. */
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { childrenAfter } from '../../actors/kernel/store-reads.ts'
import { CHILDREN_MAX, type StoredJob } from '../../backends/protocol/index.ts'
import { withDeadline } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { isTrigger } from '../../core/trigger.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { subJobIds } from '../../rules/steps/sub-jobs.ts'
import type { Engine } from '../../worker/engine.ts'
import { attachedGroups } from '../subjobs/sub-job-tree.ts'

const BATCH_SIZE = 500
/** The dependency resolver of a busy process is never idle. */
const RESOLVER_WAIT_MS = 2_000

const isCancelled = ({ state, cancelRequested }: StoredJob): boolean =>
  state === 'cancelled' || (state === 'running' && cancelRequested)

export class RelatedCancellations {
  readonly #visited = new Set<JobId>()
  readonly #related = new Set<JobId>()
  readonly #unfinished = new Set<JobId>()

  constructor(private readonly context: Pick<Engine, 'backend' | 'dependencyResolver'>) {}

  /** Call this before the jobs are cancelled. */
  async watch(ids: readonly JobId[]): Promise<void> {
    for (let level = ids; level.length > 0; ) {
      const unvisited = [...new Set(level)].filter((id) => !this.#visited.has(id))
      for (const id of unvisited) this.#visited.add(id)
      const relatives: (readonly JobId[])[] = []
      for await (const job of this.#read(unvisited)) {
        if (isTerminal(job.state)) continue
        if (!isCancelled(job)) this.#unfinished.add(job.id)
        relatives.push(await this.#relativesOf(job))
      }
      level = relatives.flat()
      for (const id of level) this.#related.add(id)
    }
  }

  /** Returns the number of relatives that have been cancelled since `watch`, apart from `countedIds`. */
  async count(countedIds: ReadonlySet<JobId> = new Set()): Promise<number> {
    const ids = [...this.#related].filter((id) => this.#unfinished.has(id) && !countedIds.has(id))
    if (ids.length === 0) return 0
    const { backend, dependencyResolver } = this.context
    const timeout = (): HoldfastError => new HoldfastError('STORE_TIMEOUT', 'dependent jobs are still being notified')
    await withDeadline(dependencyResolver.flush(), RESOLVER_WAIT_MS, backend.timers, timeout).catch(() => {})
    let remaining = 0
    // With `keepCancelled: 0`, a cancelled job is no longer stored.
    for await (const job of this.#read(ids)) if (!isCancelled(job)) remaining += 1
    return ids.length - remaining
  }

  async *#read(ids: readonly JobId[]): AsyncGenerator<StoredJob> {
    for (const batch of batchesOf(ids, BATCH_SIZE)) {
      const request = { ids: batch, ...WITHOUT_VALUES, childrenAfter: '' }
      const { jobs } = await this.context.backend.ask('job.get', request).catch(noneIfDamaged)
      for (const job of jobs) if (job !== null) yield job
    }
  }

  async #relativesOf({ id, children }: StoredJob): Promise<readonly JobId[]> {
    let page = children?.ids ?? []
    const links = [...page]
    while (page.length >= CHILDREN_MAX) {
      page = await childrenAfter(id, page.at(-1) ?? '', this.context.backend)
      links.push(...page)
    }
    const subJobs = attachedGroups('caller', links).flatMap((group) => subJobIds(group))
    return [...links.filter((link) => !isTrigger(link)), ...subJobs]
  }
}

/** A damaged relative must not prevent the cancellation. */
function noneIfDamaged(error: unknown): { readonly jobs: readonly StoredJob[] } {
  if (error instanceof HoldfastError && error.code === 'STORE_CORRUPT') return { jobs: [] }
  throw error
}
