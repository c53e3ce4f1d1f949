/**
 * Operations: acts on many jobs, each of which is a job of ours in a queue of ours. A worker of this process takes them from the first request on that
 * needs it, and stops with its client.
 */

import type { QueueStats } from '../../../backends/protocol/index.ts'
import { isTerminal, type JobDetail } from '../../../core/job.ts'
import { withLaneKeys } from '../../../core/lane-aliases.ts'
import { defineJob, handle } from '../../../definitions/job-definition.ts'
import type { Operation } from '../../job-api.ts'
import { boardOf } from '../cache.ts'
import type { Served } from '../client.ts'
import type { Asked, Routes } from '../context.ts'
import { requestIdOf } from '../idempotent-requests.ts'
import { noSuchJob, OPERATIONS_QUEUE, requireAbility } from '../jobs/job-access.ts'
import { mayFollow, readTask, requireExpected, type Task, taskOf } from './operation-request.ts'
import { OperationRun, type Standing } from './operation-run.ts'

/** Crashes are those of processes that have other work too. */
const OPERATION = defineJob<Task>('holdfast.operation', {
  queue: OPERATIONS_QUEUE,
  ...{ timeout: 0, maxCrashes: 1_000 },
  retry: { kind: 'exponential', attempts: 1_000, baseMs: 1_000, capMs: 60_000, jitter: 0.2 },
})
/** An operation goes on so long after its process has died. */
const LEASE_MS = 5_000
const REAP_MS = 1_000
const AT_ONCE = 2
/** So long the request waits for their number; an operation that needs longer counts first. */
const COUNT_MS = 1_000

const workers = new WeakMap<Served, Promise<unknown>>()

function work({ served, redact }: Asked): Promise<unknown> {
  const known = workers.get(served)
  if (known !== undefined) return known
  const handler = handle(OPERATION, async (task: Task, context) => {
    const before = (await served.get(context.jobId))?.progress ?? null
    return new OperationRun(served, readTask(task), redact).run(context, before as Standing | null)
  })
  const worker = served.worker({
    handlers: [handler],
    concurrency: AT_ONCE,
    lease: LEASE_MS,
    reap: REAP_MS,
    prefetch: 0,
  })
  workers.set(served, worker)
  worker.catch(() => workers.delete(served))
  return worker
}

/** Goes on with what a process left behind that has died. The counts tell of it: a list of that queue would read every job that waits. */
export function resumeOperations(asked: Asked): void {
  const { served } = asked
  if (workers.has(served)) return
  const isOpen = ({ queue, counts }: QueueStats): boolean =>
    queue === OPERATIONS_QUEUE && counts.queued + counts.running + counts.retry_wait > 0
  boardOf(served)
    .queues.latest()
    .then(({ value }) => (value.some(isOpen) ? work(asked) : null))
    // The next request tries again.
    .catch(() => {})
}

async function start(asked: Asked): Promise<Operation> {
  const { served, redact, told } = asked
  const task = taskOf(asked)
  requireAbility(asked, task.action)
  const requestId = requestIdOf(asked)
  const until = performance.now() + COUNT_MS
  const total = task.total ?? (await new OperationRun(served, task, redact).count(() => performance.now() < until))
  if (total !== null) requireExpected(total, task.expect)
  const key = { idempotencyKey: `request ${requestId}` }
  const { id, deduplicated } = await served.enqueue(OPERATION, withLaneKeys({ ...task, total }), key)
  const subject = task.ids === undefined ? JSON.stringify(task.filter) : `${task.ids.length} jobs`
  if (!deduplicated) told({ action: task.action, subject, ...(total !== null && { count: total }) })
  await work(asked)
  return show({ ...asked, params: { id } })
}

async function existing({ served, access, params: { id = '' } }: Asked): Promise<JobDetail & { readonly input: Task }> {
  const job = id.startsWith(`${OPERATIONS_QUEUE}/`) ? await served.get(id) : null
  if (job === null || !mayFollow(access, readTask(job.input))) throw noSuchJob(id)
  return job as JobDetail & { readonly input: Task }
}

async function show(asked: Asked): Promise<Operation> {
  const job = await existing(asked)
  if (!isTerminal(job.state)) await work(asked)
  const { done = 0, skipped = 0, failed = 0, total = job.input.total, startedAt = null } = standingOf(job)
  return {
    ...{ nowMs: asked.served.now(), id: job.id, action: job.input.action, state: stateOf(job) },
    ...{ done, skipped, failed, total, by: job.input.by, startedAt },
    message: job.state === 'completed' || job.state === 'cancelled' ? null : (job.lastFailure?.message ?? null),
  }
}

const standingOf = ({ progress }: JobDetail): Partial<Standing> => (progress ?? {}) as Partial<Standing>

function stateOf({ state }: JobDetail): Operation['state'] {
  if (state === 'completed') return 'done'
  if (state === 'cancelled') return 'stopped'
  return state === 'dlq' ? 'failed' : state === 'running' ? 'running' : 'waiting'
}

async function stop(asked: Asked): Promise<Operation> {
  const { id, input } = await existing(asked)
  requireAbility(asked, input.action)
  await asked.served.cancel(id)
  asked.told({ action: 'stop', subject: id })
  return show(asked)
}

export const OPERATION_ROUTES: Routes = {
  'POST operations': start,
  'GET operations/:id': show,
  'DELETE operations/:id': stop,
}
