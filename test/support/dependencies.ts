/** Test helpers for the dependency messages of the backend protocol. */
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  FinishedParent,
  NotificationOutcome,
  ParentNotification,
  ParentStatus,
  Reply,
  Request,
} from '#dist/src/backends/protocol/index.js'
import type { JobDefinition, JobId, ParentPolicy } from '#dist/src/core/job.js'
import { definition, put } from './protocol.ts'

export const LOST_AFTER_MS = 60_000
export const FAILURES = {
  failed: { code: 'PARENT_FAILED', message: 'the parent failed' },
  missing: { code: 'PARENT_LOST', message: 'the parent is not there' },
} as const

export const notificationOf = (
  parent: JobId,
  child: JobId,
  parentOutcome: ParentNotification['parentOutcome'],
): ParentNotification => ({
  ...{ parent, child },
  ...(parentOutcome === 'completed'
    ? { parentOutcome }
    : { parentOutcome, failure: FAILURES[parentOutcome], cancelledRetentionMs: null, deadRetentionMs: null }),
})

export const notificationsFrom = ({
  parent,
  state,
  isResolvedByReplay,
  children,
}: FinishedParent): readonly ParentNotification[] =>
  children.map((child) =>
    notificationOf(parent, child, state === 'completed' || isResolvedByReplay ? 'completed' : 'failed'),
  )

export async function registerChild(
  raw: Backend,
  parent: JobId,
  child: JobId,
): Promise<ParentStatus | null | undefined> {
  return (await raw.call('dependency.create', { dependencies: [{ parent, child }] })).parents[0]
}

export const notifyAll = (
  raw: Backend,
  notifications: readonly ParentNotification[],
): Promise<Reply<'dependency.notify'>> => raw.call('dependency.notify', { notifications, lostAfterMs: LOST_AFTER_MS })

export async function notifyChild(
  raw: Backend,
  ...notifications: Parameters<typeof notificationOf>
): Promise<NotificationOutcome | undefined> {
  return (await notifyAll(raw, [notificationOf(...notifications)])).outcomes[0]
}

export const due = (
  raw: Backend,
  overrides: Partial<Request<'dependency.due'>> = {},
): Promise<Reply<'dependency.due'>> =>
  raw.call('dependency.due', { notified: [], forget: [], limit: 100, ...overrides })

/** Stores a job that depends on these parents, and registers it with each one that exists. */
export async function putAfter(
  raw: Backend,
  parents: readonly JobDefinition[],
  overrides: Partial<JobDefinition> & { readonly onFailure?: ParentPolicy } = {},
): Promise<JobDefinition> {
  const { onFailure = 'cancel', ...rest } = overrides
  const child = definition({ ...rest, after: { parents: parents.map(({ id }) => id), onFailure } })
  await raw.call('dependency.create', { dependencies: parents.map(({ id }) => ({ parent: id, child: child.id })) })
  return put(raw, child)
}
