/** Reads jobs, their states, queue positions and attempt history. None of these plans needs the write lock. */

import type { AttemptRecord, JobId } from '../../../core/job.ts'
import {
  CHILDREN_MAX,
  CHILDREN_PREVIEW,
  type Dependency,
  type Reply,
  type Request,
  type StoredJob,
} from '../../protocol/index.ts'
import { trimHistory } from '../../shared/retention.ts'
import { parseBlockingParents } from '../dependencies/child.ts'
import { childrenByParent } from '../dependencies/parent.ts'
import { byId, defer, type Plan, read } from '../plan.ts'
import { type AttemptRow, type FoundRow, type JobRow, readAttempt, readJob, readPayload, readState } from './row.ts'

export function* get({ ids, childrenAfter, valueBytesMax }: Request<'job.get'>): Plan<Reply<'job.get'>> {
  const rows = yield* readJobRows(ids, valueBytesMax)
  const jobs = new Map(rows.map((row) => [row.id, toJob(row)]))
  const parents = rows.filter(({ is_parent }) => is_parent === 1).map(({ id }) => id)
  const childrenById = yield* readChildren(parents, childrenAfter)
  for (const { id, state, waits } of rows) {
    const job = jobs.get(id)
    const children = childrenById.get(id)
    if (job === undefined || (state !== 'waiting' && children === undefined)) continue
    // A debounced follow-up and a job in a sequence also wait, but have no parents.
    const waitsForParents = state === 'waiting' && job.followUpOf === undefined && job.sequence === undefined
    const blockingParents = waitsForParents && { blockingParents: parseBlockingParents(waits, id) }
    jobs.set(id, { ...job, ...blockingParents, ...(children !== undefined && { children }) })
  }
  return { jobs: ids.map((id) => jobs.get(id) ?? null) }
}

interface JobDetailRow extends JobRow {
  readonly is_parent: number
  readonly waits: string | null
  readonly has_omitted_values: number
}

/** Omits each input and output above `bytes`. */
const readJobRows = (ids: readonly JobId[], bytes: number | null = null): Plan<readonly JobDetailRow[]> =>
  read(
    'job_get',
    [...new Set(ids)].map((id) => ({ id, bytes })),
  )

const toJob = (row: JobDetailRow): StoredJob =>
  row.has_omitted_values === 1 ? { ...readJob(row), hasOmittedValues: true } : readJob(row)

/**
 * Returns the `children` field of each parent that has one. Without `after`, it is a short preview of the child jobs.
 * With `after`, it is a full page that also lists triggers: actions, such as failure hooks, that are stored like
 * children.
 */
function* readChildren(
  parents: readonly JobId[],
  after: JobId | undefined,
): Plan<ReadonlyMap<JobId, NonNullable<StoredJob['children']>>> {
  const isPreview = after === undefined
  const countRows = yield* read<{ children: number; triggers: number }>('dependency_count', byId(parents))
  const counts = parents.flatMap((id, index) => {
    const { children = 0, triggers = 0 } = countRows[index] ?? {}
    const count = isPreview ? children - triggers : children
    return count === 0 ? [] : [{ id, count }]
  })
  const pages = counts.map(({ id, count }) => ({
    id,
    after: after ?? '',
    // Triggers sort last, so a preview of at most `count` children has none.
    limit: isPreview ? Math.min(count, CHILDREN_PREVIEW) : CHILDREN_MAX,
  }))
  const children = childrenByParent(yield* read<Dependency>('dependency_list', pages))
  return new Map(counts.map(({ id, count }) => [id, { count, ids: children.get(id) ?? [] }]))
}

/** Returns queue positions. Only the front of the queue is read, so a job with `limit` or more ahead gets null. */
export function* positions({ ids, limit }: Request<'job.position'>): Plan<Reply<'job.position'>> {
  const lookups = [...new Set(ids)].map((id) => ({ id, limit }))
  const rows = yield* read<{ id: string; jobs_ahead: number }>('job_position', lookups)
  const positionById = new Map(rows.map((row) => [row.id, row.jobs_ahead]))
  return { positions: ids.map((id) => positionById.get(id) ?? null) }
}

export function* states({
  ids,
  withProgress,
  withOutputs,
  valueBytesMax,
}: Request<'job.states'>): Plan<Reply<'job.states'>> {
  const found = yield* defer(read<FoundRow>('job_find', byId([...new Set(ids)])))
  const foundOutputs = withOutputs === true ? yield* defer(readOutputs(ids, valueBytesMax)) : null
  const rows = yield* found
  const stateById = new Map(rows.map(({ id, state }) => [id, readState(state, id)]))
  const states = ids.map((id) => stateById.get(id) ?? null)
  const outputs = foundOutputs !== null && { outputs: yield* foundOutputs }
  if (withProgress !== true) return { states, ...outputs }
  const progressRows = yield* read<{ id: string; progress: unknown }>('job_progress', byId([...stateById.keys()]))
  const progressById = new Map(progressRows.map(({ id, progress }) => [id, readPayload(progress, id, 'progress')]))
  return { states, ...outputs, progress: ids.map((id) => progressById.get(id) ?? null) }
}

function* readOutputs(ids: readonly JobId[], valueBytesMax?: number): Plan<readonly StoredJob['output'][]> {
  const rows = yield* readJobRows(ids, valueBytesMax)
  const outputById = new Map(rows.map((row) => [row.id, readJob(row).output]))
  return ids.map((id) => outputById.get(id) ?? null)
}

interface LastAttemptRow
  extends Omit<AttemptRow, 'outcome' | 'failure' | 'started_at' | 'finished_at' | 'worker_id'>,
    Pick<JobRow, 'id' | 'state' | 'worker_id' | 'started_at' | 'updated_at' | 'finished_at'> {
  /** How many attempts were trimmed from the history. Null if none. */
  readonly trimmed_attempts: number | null
}

export function* history({ ids }: Request<'job.history'>): Plan<Reply<'job.history'>> {
  const lastAttempts = yield* read<LastAttemptRow>('attempt_last', byId([...new Set(ids)]))
  const existingJobs = byId(lastAttempts.map(({ id }) => id))
  const pastAttempts = yield* read<AttemptRow & { readonly id: string }>('attempt_list', existingJobs)
  const lastAttemptById = new Map(lastAttempts.map((row) => [row.id, row]))
  return { attempts: ids.map((id) => buildHistory(lastAttemptById.get(id), pastAttempts)) }
}

/** A running or successful attempt has no row of its own, so it is built from the job's row. */
export function buildHistory(
  row: LastAttemptRow | undefined,
  attemptRows: readonly (AttemptRow & { readonly id: string })[],
): readonly AttemptRecord[] {
  if (row === undefined) return []
  const stored = attemptRows.filter(({ id }) => id === row.id).map((attempt) => readAttempt(attempt, row.id))
  const pastAttempts = trimHistory(stored, row.trimmed_attempts ?? 0)
  if (row.state !== 'running' && row.state !== 'completed') return pastAttempts
  // On PostgreSQL, the attempt can end after the job's row was read, and before the stored attempts are.
  if (row.state === 'running' && stored.some(({ leaseEpoch }) => leaseEpoch >= row.lease_epoch)) return pastAttempts
  const lastAttempt: AttemptRecord = {
    attempt: row.attempt,
    outcome: row.state === 'running' ? 'running' : 'succeeded',
    workerId: row.worker_id ?? '',
    leaseEpoch: row.lease_epoch,
    startedAt: row.started_at ?? row.updated_at,
    finishedAt: row.finished_at,
    durationMs: row.duration_ms,
    failure: null,
  }
  return [...pastAttempts, lastAttempt]
}

export function* idempotencyOwner({
  queue,
  key,
}: Request<'job.idempotencyOwner'>): Plan<Reply<'job.idempotencyOwner'>> {
  const [owner] = yield* read<{ id: string }>('idempotency_key_find', [{ queue, key }])
  return { id: owner?.id ?? null }
}
