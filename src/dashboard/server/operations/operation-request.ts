/** What `POST operations` asks for, checked; and which jobs it means: those that were so at the moment when somebody saw them. Pure. */

import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import { isTerminal, JOB_STATES, type JobId, type JobRecord, type JobState } from '../../../core/job.ts'
import { withCurrentNames } from '../../../core/lane-aliases.ts'
import { parseFlag, parseInteger, refuseUnknown, show } from '../../../core/options/config.ts'
import type { JobFilter, OperationWish } from '../../job-api.ts'
import type { Access, Asked } from '../context.ts'
import { maySee, OPERATIONS_QUEUE } from '../jobs/job-access.ts'
import { filterOf, isMeant } from '../jobs/job-filter.ts'

export type Action = OperationWish['action']

/** The input of the job that does it. */
export interface Task extends Omit<OperationWish, 'requestId'> {
  readonly by: string | null
  /** Queues that whoever asked may see; null: all. */
  readonly queues: Access['queues']
  readonly askedAt: number
  /** null: nobody has counted them yet. */
  readonly total: number | null
}

const KNOWN = new Set(['requestId', 'action', 'filter', 'ids', 'asOf', 'expect', 'overMs', 'children'])
const FILTER = new Set(['states', 'queue', 'type', 'key', 'cause', 'worker', 'text', 'meta', 'since', 'until'])
const IDS_MAX = 1_000
const TIME_MAX = 8.64e15
const OVER_MS_MAX = 7 * 86_400_000

/** In which states a job can be for it. */
export const STATES: Readonly<Record<Action, readonly JobState[]>> = {
  replay: JOB_STATES.filter(isTerminal),
  cancel: JOB_STATES.filter((state) => !isTerminal(state)),
  retry: ['scheduled', 'retry_wait'],
  remove: JOB_STATES.filter(isTerminal),
}

export function taskOf({ body, access, served }: Asked): Task {
  const wish = body ?? {}
  refuseUnknown(wish, KNOWN, 'body')
  const { action, ids, expect = null, overMs = 0 } = wish
  const askedAt = served.now()
  if (typeof action !== 'string' || !Object.hasOwn(STATES, action))
    throw invalidArgument('action', `expected one of ${Object.keys(STATES).join(', ')}; got ${show(action)}`)
  const some = ids === undefined ? undefined : idsOf(ids)
  const filter = readFilter(withCurrentNames(wish.filter ?? {}), askedAt)
  const children = parseFlag(wish.children, 'children')
  if (children && (action !== 'replay' || filter.states?.join() !== 'dlq'))
    throw invalidArgument(
      'children',
      "applies only to a replay of dead letters; set action: 'replay' and filter.states: ['dlq']",
    )
  // Children can be in any queue.
  if (children && access.queues !== null)
    throw new HoldfastError('FORBIDDEN', 'replaying with children requires access to all queues')
  return {
    action: action as Action,
    filter,
    ...(children && { children }),
    ...(some !== undefined && { ids: some }),
    asOf: parseInteger(wish.asOf, 'asOf', 0, TIME_MAX),
    expect: expect === null ? null : parseInteger(expect, 'expect', 0, Number.MAX_SAFE_INTEGER),
    overMs: parseInteger(overMs, 'overMs', 0, OVER_MS_MAX),
    ...{ by: access.name, queues: access.queues, askedAt, total: some?.length ?? null },
  }
}

/** Reads the input of an operation's job. It is stored with the keys `lanes` and `filter.lane`, which every release reads. */
export function readTask(input: unknown): Task {
  const task = withCurrentNames(input as Task)
  return { ...task, filter: withCurrentNames(task.filter) }
}

function idsOf(ids: unknown): readonly JobId[] {
  if (Array.isArray(ids) && ids.length <= IDS_MAX && ids.every((id) => typeof id === 'string')) return [...new Set(ids)]
  throw invalidArgument('ids', `expected at most ${IDS_MAX} ids of jobs; for more give a filter`, { limit: IDS_MAX })
}

/** As the parameters of an address, which are checked already. */
function readFilter(filter: unknown, nowMs: number): JobFilter {
  refuseUnknown(filter, FILTER, 'filter')
  const { states, meta, ...others } = filter as Readonly<Record<string, unknown>>
  const query = new URLSearchParams()
  if (states !== undefined) query.set('state', Array.isArray(states) ? states.join(',') : String(states))
  for (const [name, value] of Object.entries(others)) query.set(name, String(value))
  for (const [name, value] of Object.entries(meta ?? {})) query.set(`meta.${name}`, String(value))
  return filterOf(query, nowMs)
}

/** Whether a job is one that was seen. */
export function isTaken({ action, filter, ids, asOf, queues }: Task, shown?: (job: JobRecord) => JobRecord) {
  const wanted = isMeant(filter, shown)
  const only = ids === undefined ? null : new Set(ids)
  return (job: JobRecord): boolean =>
    job.queue !== OPERATIONS_QUEUE &&
    STATES[action].includes(job.state) &&
    job.createdAt <= asOf &&
    sinceOf(job) <= asOf &&
    (queues === null || queues.includes(job.queue)) &&
    (only === null || only.has(job.id)) &&
    wanted(job)
}

/** When it came into its state. */
function sinceOf({ state, finishedAt, startedAt, createdAt, updatedAt }: JobRecord): number {
  if (isTerminal(state)) return finishedAt ?? updatedAt
  return state === 'running' ? (startedAt ?? updatedAt) : state === 'retry_wait' ? updatedAt : createdAt
}

/** Throws INVALID_STATE when there are about a tenth more or fewer than whoever asked has seen. */
export function requireExpected(total: number, expect: number | null): void {
  if (expect === null || total === expect || Math.abs(total - expect) * 10 < expect) return
  throw new HoldfastError('INVALID_STATE', `${total} jobs match now, not ${expect}: look again, then decide`, {
    details: { expect, total },
  })
}

export const mayFollow = (access: Access, { queues }: Task): boolean =>
  access.queues === null || (queues?.every((queue) => maySee(access, queue)) ?? false)
