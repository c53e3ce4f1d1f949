/**
 * Stores schedules in Redis. Schedules are in the namespace's slot and their jobs are in the slots of their queues, so
 * the two cannot be written atomically. A change therefore stores its jobs as pending, and the same process then
 * enqueues them. If that fails, they are enqueued by the next process that reads this schedule, or that reads any
 * schedule after RETRY_MS. The schedule produces no further jobs until then.
 */

import type { Clock } from '../../../core/clock.ts'
import type { JobDefinition } from '../../../core/job.ts'
import { loadScheduleEdit } from '../../../lua/catalog.ts'
import { ScheduleCode, ScheduleQuery } from '../../../lua/key-map/codes.ts'
import type {
  Reply,
  Request,
  ScheduleChange,
  ScheduleOutcome,
  ScheduleRecord,
  StoredSchedule,
} from '../../protocol/index.ts'
import { batchesOf, filterSchedules } from '../../shared/schedule-requests.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { type EnqueueContext, enqueue } from '../jobs/enqueue.ts'
import { decodeJobs, encodeJobs } from '../jobs/job-json.ts'
import { namespaceKeys } from '../key.ts'
import { bufferOf, decodeLetter, listOf, numberOf, optionalNumber, storedValue, textOf } from '../reply.ts'
import { chunksOf } from '../session.ts'
import { valueArgument } from '../value-argument.ts'

export interface ScheduleContext extends EnqueueContext {
  readonly clock: Clock
}

const RETRY_MS = 10_000
/** A process that stalled this long must not enqueue the pending jobs: others may have run and removed them already. */
const STALE_MS = 60_000
const CHANGES_PER_CALL = 100

/** The jobs of one change that are stored with the schedules until they are enqueued. */
interface PendingJobs {
  readonly name: string
  readonly jobs: readonly JobDefinition[]
}

export async function changeSchedules(
  context: ScheduleContext,
  { changes }: Request<'schedule.change'>,
): Promise<Reply<'schedule.change'>> {
  const rejectedDestinations = await misplacedQueues(context, changes)
  const isRefused = ({ jobs = [] }: ScheduleChange): boolean =>
    jobs.some((job) => rejectedDestinations.has(destinationOf(job)))
  const outcomes = new Map<ScheduleChange, ScheduleOutcome>()
  for (const batch of batchesOf(changes.filter((change) => !isRefused(change)))) {
    const packed = batch.map((change) => ({ change, args: encodeChange(change) }))
    for (const chunk of chunksOf(packed, CHANGES_PER_CALL, bytesOf)) await applyBatch(context, chunk, outcomes)
  }
  return { outcomes: changes.map((change) => outcomes.get(change) ?? 'refused') }
}

interface EncodedChange {
  readonly change: ScheduleChange
  readonly args: readonly RedisArgument[]
}

const bytesOf = ({ args }: EncodedChange): number =>
  args.reduce<number>((sum, arg) => sum + (typeof arg === 'number' ? 8 : arg.length), 0)

async function applyBatch(
  context: ScheduleContext,
  packed: readonly EncodedChange[],
  outcomes: Map<ScheduleChange, ScheduleOutcome>,
): Promise<void> {
  const startedAt = context.clock.monotonic()
  const args = packed.flatMap((each) => each.args)
  const { servers, scripts, namespace } = context.session
  const script = packed.some(({ change }) => change.jobs?.length) ? scripts.schedule_change : loadScheduleEdit()
  const letters = textOf(await servers.run(script, namespaceKeys(namespace, script), [RETRY_MS, ...args]))
  for (const [index, { change }] of packed.entries()) outcomes.set(change, decodeLetter(OUTCOMES, letters[index]))
  const pendingLists = packed.flatMap(({ change }, index) =>
    letters[index] === ScheduleCode.MUST_ENQUEUE ? [pendingJobsOf(change)] : [],
  )
  if (context.clock.monotonic() - startedAt < STALE_MS) await enqueuePending(context, pendingLists)
}

const OUTCOMES: Readonly<Record<string, ScheduleOutcome>> = {
  [ScheduleCode.APPLIED]: 'applied',
  [ScheduleCode.MUST_ENQUEUE]: 'applied',
  [ScheduleCode.CONFLICT]: 'conflict',
  [ScheduleCode.PREVIOUS_TICK_PENDING]: 'refused',
}

/** Identifies a job's queue together with the kind of queue that the job needs: plain, or a topic. */
const destinationOf = ({ queue, keyHash }: JobDefinition): string =>
  `${keyHash === undefined ? 'plain' : 'ordered'} ${queue}`

/**
 * Finds the destinations that would reject their jobs: a topic for a job without a key, or a plain queue for a job
 * with one. This is checked first, because a change cannot be rolled back.
 */
async function misplacedQueues(
  { session }: ScheduleContext,
  changes: readonly ScheduleChange[],
): Promise<ReadonlySet<string>> {
  const jobs = new Map(changes.flatMap((change) => change.jobs ?? []).map((job) => [destinationOf(job), job]))
  const rejectedDestinations = new Set<string>()
  const check = async ([destination, { queue, keyHash }]: readonly [string, JobDefinition]): Promise<void> => {
    if ((await session.detectTopic(queue)) !== (keyHash !== undefined)) rejectedDestinations.add(destination)
  }
  await Promise.all([...jobs].map(check))
  return rejectedDestinations
}

/** The name is unique for each change of a schedule, because revisions are never reused. */
const pendingJobsOf = ({ id, from, to, jobs = [] }: ScheduleChange): PendingJobs => ({
  name: `${to === null ? `!${encodeRevision(from)}` : encodeRevision(to.revision)} ${id}`,
  jobs,
})
/** Encodes a revision without spaces. Null becomes the empty string. */
const encodeRevision = (revision: string | null): string => Buffer.from(revision ?? '').toString('base64url')

function encodeChange(change: ScheduleChange): readonly RedisArgument[] {
  const { id, from, to } = change
  const { name, jobs } = pendingJobsOf(change)
  const checkAt = to?.checkAt ?? ''
  const record = to === null ? '' : encodeRecord(to)
  return [id, encodeRevision(from), encodeRevision(to?.revision ?? null), checkAt, record, name, encodeJobs(jobs)]
}

/** A record is `<revision> <next check time or empty> <body>`. */
export function encodeRecord({ revision, checkAt, body }: ScheduleRecord): RedisArgument {
  return valueArgument(body, `${encodeRevision(revision)} ${checkAt ?? ''} `)
}

function decodeRecord([id, reply]: readonly RedisReply[]): StoredSchedule {
  const record = bufferOf(reply)
  const revisionEnd = record.indexOf(' ')
  const checkAtEnd = record.indexOf(' ', revisionEnd + 1)
  const checkAt = record.toString('latin1', revisionEnd + 1, checkAtEnd)
  return {
    id: textOf(id),
    revision: Buffer.from(record.toString('latin1', 0, revisionEnd), 'base64url').toString(),
    checkAt: checkAt === '' ? null : Number(checkAt),
    body: storedValue(record.subarray(checkAtEnd + 1)) ?? '',
  }
}

/** Enqueues pending jobs and clears those that their queues accepted. Other processes retry the rest. */
async function enqueuePending(context: ScheduleContext, pendingLists: readonly PendingJobs[]): Promise<void> {
  if (pendingLists.length === 0) return
  try {
    const { results } = await enqueue(context, { jobs: pendingLists.flatMap(({ jobs }) => jobs), resend: true })
    let offset = 0
    const args = pendingLists.flatMap(({ name, jobs }): readonly RedisArgument[] => {
      const listResults = results.slice(offset, offset + jobs.length)
      offset += jobs.length
      const retryDelays = listResults.flatMap((result) => (result.outcome === 'refused' ? [result.retryAfterMs] : []))
      const refused = jobs.filter((_, index) => listResults[index]?.outcome === 'refused')
      return [name, encodeJobs(refused), Math.max(0, ...retryDelays)]
    })
    await context.session.runShared('schedule_confirm', args)
  } catch {
    // The change has been applied either way, and the jobs stay pending for a retry.
  }
}

export async function listSchedules(
  context: ScheduleContext,
  query: Request<'schedule.list'>,
): Promise<Reply<'schedule.list'>> {
  const { ids, due, after, limit } = query
  const kind = ids !== undefined ? ScheduleQuery.BY_ID : due ? ScheduleQuery.DUE : ScheduleQuery.ALL
  const args = [kind, after ?? '', limit, ...new Set(ids)]
  const [now, nextCheck, pendingNames, rows] = listOf(await context.session.runShared('schedule_list', args))
  const names = new Set(listOf(pendingNames).map(textOf))
  // @guard redis-tick-enqueues-pending-jobs
  if (names.size > 0) await resumePending(context, [...names])
  const nowMs = numberOf(now)
  const nextAt = optionalNumber(nextCheck)
  const schedules = listOf(rows).map(listOf).map(decodeRecord)
  return {
    schedules: ids === undefined ? schedules : filterSchedules(schedules, query, nowMs),
    nowMs,
    nextInMs: nextAt === null ? null : Math.max(0, nextAt - nowMs),
  }
}

export async function resumePending(context: ScheduleContext, names: readonly string[]): Promise<void> {
  const rows = listOf(await context.session.runShared('schedule_left', [RETRY_MS, ...names]))
  const pendingLists = rows.map(listOf).flatMap(([name, encodedJobs]) => {
    const jobs = decodeJobs(textOf(encodedJobs))
    return jobs === null ? [] : { name: textOf(name), jobs }
  })
  await enqueuePending(context, pendingLists)
}
