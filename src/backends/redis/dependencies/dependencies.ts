/**
 * Registers children with their parents, and notifies children when a parent has finished. A parent and its child may
 * be in different Cluster slots.
 */
import type { JobDefinition, JobId, JobState, ParentPolicy } from '../../../core/job.ts'
import { Flag, NotifyCode, ParentOutcome, StateCode } from '../../../lua/key-map/codes.ts'
import { OnParentFailure } from '../../../lua/key-map/records.ts'
import {
  CHILDREN_MAX,
  CHILDREN_PREVIEW,
  type NotificationOutcome,
  type ParentNotification,
  type ParentStatus,
  type Reply,
  type Request,
  type StoredJob,
} from '../../protocol/index.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { readJobs } from '../jobs/read.ts'
import type { QueueListener } from '../notify/wake.ts'
import { decodeLetter, hasGoneFlag, hasReleased, listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, mapInBatches, type RedisSession, splitJobId } from '../session.ts'
import type { DependencyContext } from './due-dependencies.ts'

/** Job states by the letters that the Lua scripts return. */
export const STATES: Readonly<Record<string, JobState | null>> = {
  [StateCode.NOT_FOUND]: null,
  [StateCode.RUNNING]: 'running',
  [StateCode.QUEUED]: 'queued',
  [StateCode.SCHEDULED]: 'scheduled',
  [StateCode.RETRYING]: 'retry_wait',
  [StateCode.BLOCKED]: 'waiting',
  [StateCode.COMPLETED]: 'completed',
  [StateCode.CANCELLED]: 'cancelled',
  [StateCode.DEAD]: 'dlq',
}

export async function createDependencies(
  { session, registry }: DependencyContext,
  { dependencies }: Request<'dependency.create'>,
): Promise<Reply<'dependency.create'>> {
  const parents: (ParentStatus | null)[] = dependencies.map(() => null)
  const calls = groupByQueue(dependencies, ({ parent }) => parent).map(async ({ queue, items }) => {
    for (const chunk of chunksOf(items, BATCH.claimJobs)) {
      const args = chunk.flatMap(({ item, idInQueue }) => [idInQueue, item.child])
      const isUnknown = (reply: RedisReply): boolean => listOf(reply).map(textOf).includes(StateCode.NOT_FOUND)
      const replies = listOf(await session.runOnJobs('dependency_create', queue, args, isUnknown)).map(textOf)
      chunk.forEach(({ index }, position) => {
        // The parent's state letter, followed by the id of the replay that resolved its failure, if any.
        const code = replies[position] ?? ''
        const state = decodeLetter(STATES, code[0])
        const replay = code.length > 1 && { resolvedBy: `${queue}/${code.slice(1)}` }
        parents[index] = state === null ? null : { state, isResolvedByReplay: replay !== false, ...replay }
      })
      // The queue is registered only if it has a parent, so a nonexistent queue is never listed. Children poll anyway.
      if (replies.some((code) => code !== StateCode.NOT_FOUND)) {
        session.dependencyQueues.add(queue)
        await registry.registerDependencies(queue)
      }
    }
  })
  await Promise.all(calls)
  return { parents }
}

const OUTCOMES: Readonly<Record<string, NotificationOutcome>> = {
  [NotifyCode.STILL_BLOCKED]: 'blocked',
  [NotifyCode.RELEASED]: 'released',
  [NotifyCode.CANCELLED]: 'cancelled',
  [NotifyCode.DEAD]: 'dead',
  [NotifyCode.GONE]: 'gone',
}
const OUTCOME_CODES = {
  completed: ParentOutcome.COMPLETED,
  failed: ParentOutcome.FAILED,
  missing: ParentOutcome.MISSING,
} as const

function notificationArguments(notification: ParentNotification): readonly RedisArgument[] {
  const letter = OUTCOME_CODES[notification.parentOutcome]
  if (notification.parentOutcome === 'completed') return [notification.parent, letter, '', '', '', '']
  const { parent, cancelledRetentionMs, deadRetentionMs, failure } = notification
  return [parent, letter, cancelledRetentionMs ?? '', deadRetentionMs ?? '', failure.code, JSON.stringify(failure)]
}

const bytesOf = (notification: ParentNotification): number =>
  200 + (notification.parentOutcome === 'completed' ? 0 : notification.failure.message.length)

export interface NotifyContext extends DependencyContext {
  readonly queues: QueueListener
  readonly onFinished: (queue: string) => void
}

/** Applies the notifications in order, because one child may be notified about several parents. */
export async function notifyChildren(
  { session, queues, onFinished }: NotifyContext,
  { notifications, lostAfterMs }: Request<'dependency.notify'>,
): Promise<Reply<'dependency.notify'>> {
  const outcomes: NotificationOutcome[] = notifications.map(() => 'gone')
  const calls = groupByQueue(notifications, ({ child }) => child).map(async ({ queue, items }) => {
    for (const chunk of chunksOf(items, BATCH.notifications, ({ item }) => bytesOf(item))) {
      const args = chunk.flatMap(({ item, idInQueue }) => [idInQueue, ...notificationArguments(item)])
      const notifying = session.runOnJobs('dependency_notify', queue, [lostAfterMs, ...args], hasGoneFlag)
      queues.soon(queue)
      const letters = textOf(await notifying)
      chunk.forEach(({ index }, position) => {
        outcomes[index] = decodeLetter(OUTCOMES, letters[position])
      })
      const hasFinished = letters.includes(NotifyCode.CANCELLED) || letters.includes(NotifyCode.DEAD)
      if (letters.includes(NotifyCode.RELEASED) || hasReleased(letters) || (hasFinished && session.isTopic(queue)))
        queues.ready(queue)
      if (hasFinished) onFinished(queue)
    }
  })
  await Promise.all(calls)
  return { outcomes, ...session.dependencyQueues.takeFinished() }
}

export const POLICIES: Readonly<Record<ParentPolicy, string>> = {
  cancel: OnParentFailure.CANCEL,
  run: OnParentFailure.RUN,
  wait: OnParentFailure.WAIT,
}

export const hasParents = ({ after }: JobDefinition): boolean => after !== undefined && after.parents.length > 0

/** A replay counts too, because the children of the original job may be waiting for it. */
export const hasDependencies = (job: JobDefinition): boolean =>
  job.replayOf !== null || job.children !== undefined || job.after !== undefined

/** Joins ids with spaces, and omits the queue prefix from the ids that belong to `queue`. */
const withinQueue = (ids: readonly JobId[], queue: string): string =>
  ids.map((id) => (id.startsWith(queue) && id[queue.length] === '/' ? id.slice(queue.length + 1) : id)).join(' ')

/** Returns the dependency arguments that follow the job arguments of an enqueue, or null if no job has dependencies. */
export function dependencyArguments(jobs: readonly JobDefinition[]): readonly RedisArgument[] | null {
  const args: RedisArgument[] = []
  jobs.forEach((job, index) => {
    if (!hasDependencies(job)) return
    const { after, children = [], replayOf, queue, priority, delayMs, runAt } = job
    const source = replayOf === null ? null : splitJobId(replayOf)
    const replayed = source?.queue === queue ? source.idInQueue : ''
    const parents = after?.parents ?? []
    if (replayed === '' && parents.length + children.length === 0) return
    // A job with one child and no parents has a short form.
    if (after === undefined && replayed === '' && children.length === 1) {
      args.push(`${index + 1}|${withinQueue(children, queue)}`)
      return
    }
    const policy = after === undefined ? '-' : POLICIES[after.onFailure]
    const others = `${withinQueue(parents, queue)}|${withinQueue(children, queue)}`
    args.push(`${index + 1} ${policy} ${priority} ${delayMs} ${runAt ?? '-'} ${replayed}|${others}`)
  })
  return args.length === 0 ? null : [...args, args.length]
}

/** Reads jobs together with the parents that block them and the children that depend on them. */
export async function getJobs(
  session: RedisSession,
  { ids, childrenAfter, valueBytesMax }: Request<'job.get'>,
): Promise<Reply<'job.get'>> {
  const views = await readJobs(session, ids, 'values', { valueBytesMax })
  const jobs = views.map((view) => view?.job ?? null)
  const withDependencies = views.flatMap((view) => (view?.hasDependencies ? [view.job] : []))
  if (withDependencies.length === 0) return { jobs }
  const page = childrenAfter === undefined ? [CHILDREN_PREVIEW, '', Flag.OFF] : [CHILDREN_MAX, childrenAfter, Flag.ON]
  const batching = { idOf: ({ id }: StoredJob) => id, maxItems: BATCH.values, fallback: null }
  const replies = await mapInBatches(withDependencies, batching, async (queue, chunk) =>
    listOf(await session.run('dependency_read', queue, [...page, ...chunk.map(({ idInQueue }) => idInQueue)])),
  )
  const found = new Map(withDependencies.map((job, index) => [job.id, addDependencies(job, listOf(replies[index]))]))
  return { jobs: jobs.map((job) => job && (found.get(job.id) ?? job)) }
}

const addDependencies = (job: StoredJob, [parents, count, children]: readonly RedisReply[]): StoredJob => ({
  ...job,
  ...(job.state === 'waiting' &&
    job.followUpOf === undefined &&
    job.sequence === undefined && { blockingParents: listOf(parents).map(textOf) }),
  ...(numberOf(count) > 0 && { children: { count: numberOf(count), ids: listOf(children).map(textOf) } }),
})
