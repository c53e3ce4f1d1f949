/** The part of a worker's heartbeat that a user may see. */
import type { QueueType } from '../../backends/protocol/index.ts'
import type { WorkerProblem } from '../../core/worker-problem.ts'
import type { HandlerUsage } from '../../core/worker-usage.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import type { Access, Viewer } from '../context.ts'
import { canView, isInternalQueue } from '../jobs/job-access.ts'
import { redactFailure } from '../jobs/job-view.ts'
import { HIDDEN, isHiddenJob } from './hidden-jobs.ts'

type Reported = NonNullable<WorkerProblem['error']>

export const isShownTo = (access: Access, queue: string): boolean => !isInternalQueue(queue) && canView(access, queue)

export const servesHiddenQueue = (access: Access, { queues, moreQueues }: ListedWorker): boolean =>
  access.queues !== null && (moreQueues > 0 || queues.some((queue) => !canView(access, queue)))

/** Returns the workers that serve a visible queue. `known` has job types that were recorded with their queues. */
export function visibleWorkers(
  workers: readonly ListedWorker[],
  viewer: Viewer,
  known: readonly QueueType[],
): readonly ListedWorker[] {
  const { access } = viewer
  const knownTypes = typesShownTo(access, access.queues === null ? [] : known)
  return workers
    .filter(({ queues, moreQueues }) =>
      access.queues === null && moreQueues > 0 ? true : queues.some((queue) => isShownTo(access, queue)),
    )
    .map((worker) => {
      const isShared = servesHiddenQueue(access, worker)
      const {
        outcomes: _outcomes,
        suspects: _suspects,
        ...own
      } = isShared ? narrow(worker, access, knownTypes) : worker
      const { problems = [], blobErrors = [], ...rest } = own
      // An error can name servers, and the jobs of any queue that the worker serves.
      const messageOf = (error: Reported, type: string | undefined): string =>
        isShared || (type === undefined && access.queues !== null) ? HIDDEN : shownMessage(error, type ?? '', viewer)
      return {
        ...rest,
        queues: own.queues.filter((queue) => isShownTo(access, queue)),
        ...(problems.length > 0 && {
          problems: problems.map(({ error, ...problem }) => ({
            ...problem,
            ...(error && {
              error: { code: isShared ? 'HIDDEN' : error.code, message: messageOf(error, problem.type) },
            }),
          })),
        }),
        ...(blobErrors.length > 0 && {
          blobErrors: blobErrors.map((each) => ({
            ...each,
            message: messageOf({ code: 'BLOB_UNAVAILABLE', message: each.message }, each.type),
          })),
        }),
      }
    })
}

/** A heartbeat omits the middle of a long message, which can leave the end of a URL without its start. */
export function shownMessage({ code, message }: Reported, type: string, { access, redact }: Viewer): string {
  const shown = redactFailure({ code, message }, type, redact).message
  return access.inputs ? shown : shown.replace(/…\S+/g, '…')
}

const typesShownTo = (access: Access, records: readonly QueueType[]): ReadonlySet<string> =>
  new Set(records.filter(({ queue }) => canView(access, queue)).map(({ type }) => type))

/**
 * A heartbeat does not say to which queue a job type belongs, so a type is shown only if it was recorded in a visible
 * queue. The fields are picked one by one, so that a new field of the heartbeat stays hidden.
 */
function narrow(worker: ListedWorker, access: Access, knownTypes: ReadonlySet<string>): ListedWorker {
  const ownTypes = typesShownTo(access, [...(worker.queueTypes ?? []), ...(worker.outcomes ?? [])])
  const isShown = (type: string): boolean => knownTypes.has(type) || ownTypes.has(type)
  const isVisible = ({ type, queue }: { readonly type?: string; readonly queue?: string }): boolean =>
    (type === undefined || isShown(type)) && (queue === undefined || canView(access, queue))
  const narrowHandler = ({ shortage, ...handler }: HandlerUsage): HandlerUsage => ({
    ...handler,
    ...(shortage && {
      shortage: {
        ...shortage,
        ...(shortage.reservedFor !== undefined && !isShown(shortage.reservedFor) && { reservedFor: HIDDEN }),
        ...(shortage.heldBy && { heldBy: shortage.heldBy.filter((id) => !isHiddenJob(access, id)) }),
      },
    }),
  })
  const { queueTypes, unreadableTypes, limitedHandlers, pools, problems, blobErrors } = worker
  const neutral = Object.entries(worker).filter(([field]) => NEUTRAL_FIELDS.has(field))
  return {
    ...(Object.fromEntries(neutral) as ListedWorker),
    types: worker.types.filter(isShown),
    ...(queueTypes && { queueTypes: queueTypes.filter(isVisible) }),
    ...(unreadableTypes && { unreadableTypes: unreadableTypes.filter(isShown) }),
    ...(limitedHandlers && { limitedHandlers: limitedHandlers.filter(isVisible).map(narrowHandler) }),
    ...(problems && { problems: problems.filter(isVisible) }),
    ...(blobErrors && { blobErrors: blobErrors.filter(isVisible) }),
    ...(pools && {
      pools: pools
        .map((pool) => ({ ...pool, types: pool.types.filter(isShown) }))
        .filter(({ types }) => types.length > 0),
    }),
  }
}

/** The fields about the worker as a whole. The caller filters `queues`. */
const NEUTRAL_FIELDS: ReadonlySet<string> = new Set<keyof ListedWorker>([
  ...(['id', 'host', 'pid', 'nodeVersion', 'version', 'release', 'startedAt', 'lastBeatMs'] as const),
  ...(['isAlive', 'isStopping', 'isPaused', 'isLoading', 'isWaitingForJobs', 'waitingTakes'] as const),
  ...(['queues', 'moreQueues', 'moreTypes', 'concurrency', 'running', 'resources'] as const),
  ...(['memoryMb', 'childMemoryMb', 'cpuCores', 'childCpuCores'] as const),
])
