/**
 * Runs an enqueue. A batch has a fast path if it is sent for the first time, has no keys, and its jobs differ only in
 * id and payload. That takes 5.8 µs of server time per job instead of 9.3 µs, at 1,000 jobs per call. Other batches use
 * the shared plan.
 */
import { HoldfastError } from '../../../../core/errors.ts'
import type { JobDefinition, Payload } from '../../../../core/job.ts'
import { JOB_FIELD_LIST, type Reply, type Request } from '../../../protocol/index.ts'
import { enqueue } from '../../../sql/jobs/enqueue.ts'
import { createdAs, enqueueRow } from '../../../sql/jobs/enqueue-row.ts'
import { type Plan, read } from '../../../sql/plan.ts'
import type { OnRequest } from '../../connection/database.ts'
import { sqlStateOf } from '../../connection/errors.ts'
import { admitInOneRoundTrip } from '../../limits/enqueue-rate.ts'
import type { Runner } from '../../runner.ts'

type Enqueue = Request<'job.enqueue'>
type Enqueued = Reply<'job.enqueue'>

const INVALID_TEXT_REPRESENTATION = '22P02'
const UNIQUE_VIOLATION = '23505'
const OPTIONS = { admission: admitInOneRoundTrip }

export async function runEnqueue(runner: Runner, request: Enqueue, onRequest?: OnRequest): Promise<Enqueued> {
  if (request.resend !== false || !areUniform(request.jobs)) return runSharedPlan(runner, request, onRequest)
  try {
    const added = await runner.run(() => addUniform(request.jobs), false, undefined, onRequest)
    return added ?? (await runSharedPlan(runner, request, onRequest))
  } catch (error) {
    if (isInvalidJson(error)) return runSharedPlan(runner, request, onRequest)
    // Nothing was written. An id already exists, so this is a resend although `resend` is false.
    // @guard postgres-batch-deduplicates-id
    if (sqlStateOf(error) === UNIQUE_VIOLATION) return runSharedPlan(runner, { ...request, resend: true }, onRequest)
    throw error
  }
}

/**
 * Runs the shared plan. Only a resend can insert a duplicate that must be rolled back, so only a resend uses a
 * transaction.
 */
async function runSharedPlan(runner: Runner, request: Enqueue, onRequest?: OnRequest): Promise<Enqueued> {
  const isAtomic = request.resend !== false
  try {
    return await runner.run(() => enqueue(request, OPTIONS), isAtomic, request.lockWaitMs, onRequest)
  } catch (error) {
    const withBytePayloads = isInvalidJson(error) ? invalidJsonAsBytes(request) : null
    if (withBytePayloads === null) throw error
    return runner.run(() => enqueue(withBytePayloads, OPTIONS), isAtomic, request.lockWaitMs, onRequest)
  }
}

/** The fast path. Returns null, having written nothing, if the queue has an enqueue rate limit. */
function* addUniform(jobs: readonly JobDefinition[]): Plan<Enqueued | null> {
  const [firstJob] = jobs
  if (firstJob === undefined) return { results: [] }
  const rows = jobs.map(({ id, payload }) => ({ id, payload }))
  const [added] = yield* read<{ now: number; written: number }>('job_enqueue_bulk', rows, enqueueRow(firstJob, false))
  if (added?.written === 0) return null
  if (added?.written !== jobs.length)
    throw new HoldfastError('INTERNAL', `job_enqueue_bulk wrote ${added?.written} of ${jobs.length} rows`)
  return { results: jobs.map((job) => createdAs(job, added.now)) }
}

const fieldsWith = (kind: 'batch' | 'unset'): readonly (keyof JobDefinition)[] =>
  JOB_FIELD_LIST.flatMap(([name, { bulk }]) => (bulk === kind ? [name] : []))
const SHARED_FIELDS = fieldsWith('batch')
const UNSET_FIELDS = fieldsWith('unset')

/** Whether the jobs differ only in id and payload, and use no field that the bulk insert cannot store. */
function areUniform(jobs: readonly JobDefinition[]): boolean {
  const [firstJob] = jobs
  if (firstJob === undefined) return false
  const expected = [...SHARED_FIELDS.map((name) => firstJob[name]), ...UNSET_FIELDS.map(() => null)]
  const names = [...SHARED_FIELDS, ...UNSET_FIELDS]
  return jobs.every((job) => names.every((name, index) => (job[name] ?? null) === expected[index]))
}

// Handles a payload that should be JSON but is not, which only external corruption can cause. PostgreSQL rejects the
// whole batch in that case. The payload is stored as bytes instead, so that the other jobs are accepted and the error
// surfaces when this job is read.

const isInvalidJson = (error: unknown): boolean => sqlStateOf(error) === INVALID_TEXT_REPRESENTATION

/** Returns the request with its invalid JSON payloads converted to bytes, or null if all payloads are valid. */
function invalidJsonAsBytes({ jobs, ...rest }: Request<'job.enqueue'>): Request<'job.enqueue'> | null {
  const converted = jobs.map((job) =>
    isJson(job.payload) ? job : { ...job, payload: Buffer.from(String(job.payload)) },
  )
  return converted.every((job, index) => job === jobs[index]) ? null : { ...rest, jobs: converted }
}

function isJson(payload: Payload): boolean {
  if (typeof payload !== 'string' || payload === '') return true
  try {
    JSON.parse(payload)
    return true
  } catch {
    return false
  }
}
