/**
 * Deletes the jobs of a purge in batches, and spares unfinished hook jobs. A store cannot tell those from other jobs,
 * so it deletes unfinished jobs in bulk only after a scan has found no hook job among them.
 *
 * Deleting the head of a sequence changes the state of the next job, and with it whether the purge selects that job. A
 * queue with sequences is therefore purged by id, newest first.
 */
import type { Reply, Request, StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, JOB_STATES, type JobId, type JobState } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { Engine } from '../../worker/engine.ts'

type Context = Pick<Engine, 'backend' | 'clock'>
type Selection = Pick<Request<'queue.purge'>, 'queue' | 'states' | 'olderThanMs'>
type Order = 'oldest' | 'newest'
/** `hookIds` lists the unfinished hook jobs (`onDead`, `onCancelled`) that the batch has spared. */
type PurgedBatch = Omit<Reply<'queue.purge'>, 'cursor'> & { readonly hookIds?: readonly JobId[] }

/** Jobs per store call. Each call blocks other clients for a few milliseconds. */
const BATCH_SIZE = 200
/** Covers the time that a request needs to reach the store, which measures the age of a job only then. */
const IN_FLIGHT_MS = 60_000
const UNFINISHED_STATES = JOB_STATES.filter((state) => !isTerminal(state))

const isHookJob = ({ metadata }: StoredJob): boolean => originOf(metadata)?.hookOf !== undefined

export async function* purgeBatches(selection: Selection, context: Context): AsyncGenerator<PurgedBatch> {
  const { queue, states, olderThanMs } = selection
  const unfinished = { ...selection, states: states.filter((state) => !isTerminal(state)) }
  if (unfinished.states.length > 0) {
    const startedAt = context.clock.monotonic()
    // The scan misses jobs that are enqueued after it began, so jobs below this age are checked and deleted by id.
    const scannedAgeMs = (): number => Math.ceil(context.clock.monotonic() - startedAt) + IN_FLIGHT_MS
    const { hasHooks, hasSequences } = await scanUnfinished(queue, context)
    const allowsBulk = !hasHooks && !hasSequences
    if (allowsBulk) yield* deleteInBulk(unfinished, context, scannedAgeMs)
    if (!allowsBulk || olderThanMs < scannedAgeMs())
      yield* deleteById(unfinished, hasSequences ? 'newest' : 'oldest', context)
  }
  if (states.some(isTerminal)) yield* deleteInBulk({ ...selection, states: states.filter(isTerminal) }, context)
}

async function* listPages(
  queue: string,
  states: readonly JobState[],
  order: Order,
  { backend }: Context,
): AsyncGenerator<readonly StoredJob[]> {
  const query = {
    queue,
    states,
    type: null,
    limit: BATCH_SIZE,
    ...(order === 'oldest' && { isOldestFirst: true as const }),
  }
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...query, cursor })
    if (page.jobs.length > 0) yield page.jobs
    cursor = page.cursor
  } while (cursor !== null)
}

/** Scans every unfinished state, because a hook job may enter a selected state during the purge. */
async function scanUnfinished(queue: string, context: Context): Promise<{ hasHooks: boolean; hasSequences: boolean }> {
  let hasHooks = false
  for await (const jobs of listPages(queue, UNFINISHED_STATES, 'oldest', context)) {
    hasHooks ||= jobs.some(isHookJob)
    if (jobs.some(({ sequence }) => sequence !== undefined)) return { hasHooks, hasSequences: true }
  }
  return { hasHooks, hasSequences: false }
}

async function* deleteInBulk(
  selection: Selection,
  { backend }: Context,
  minAgeMs = (): number => 0,
): AsyncGenerator<PurgedBatch> {
  let cursor: string | null = null
  do {
    const request = { ...selection, olderThanMs: Math.max(selection.olderThanMs, minAgeMs()), limit: BATCH_SIZE }
    const reply: Reply<'queue.purge'> = await backend.ask('queue.purge', { ...request, cursor })
    yield reply
    cursor = reply.cursor
  } while (cursor !== null)
}

async function* deleteById(
  { queue, states, olderThanMs }: Selection,
  order: Order,
  context: Context,
): AsyncGenerator<PurgedBatch> {
  const { backend } = context
  const cutoff =
    olderThanMs === 0 ? Number.POSITIVE_INFINITY : (await backend.ask('store.health', {})).nowMs - olderThanMs
  for await (const page of listPages(queue, states, order, context)) {
    const jobs = page.filter(({ createdAt }) => createdAt <= cutoff)
    const ids = jobs.filter((job) => !isHookJob(job)).map(({ id }) => id)
    const reply: Reply<'job.remove'> =
      ids.length === 0 ? { outcomes: [] } : await backend.ask('job.remove', { ids, states })
    const removed = reply.outcomes.filter((outcome) => outcome === 'removed').length
    yield { ...reply, removed, hookIds: jobs.filter(isHookJob).map(({ id }) => id) }
  }
}
