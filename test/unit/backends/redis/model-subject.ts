/**
 * Adapts the Redis store for model tests, on a server with a frozen clock. It may differ from the model in three ways:
 * - A job that became due by itself keeps the `updatedAt` of its last write.
 * - Jobs of different queues created in the same millisecond are listed in any order.
 * - A claim may skip a queue, and leave it unchanged, if the claim is full or the queue has no ready job.
 */
import { randomBytes } from 'node:crypto'
import type { BackendOptions } from '#dist/src/backends/backend.js'
import type { MessageType, Reply, Request, StoredJob } from '#dist/src/backends/protocol/index.js'
import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { maintainSequences } from '#dist/src/backends/redis/sequences/sequences.js'
import type { ServerClock } from '../../../support/clock/server-clock.ts'
import { storeOptions } from '../../../support/store-options.ts'
import { type Answers, likewise, type Subject } from '../model/store/store-pair.ts'

export const START_MS = 1_800_000_000_000

export function openBackend(
  url: string,
  namespace: string,
  options: Partial<BackendOptions> = {},
): Promise<RedisBackend> {
  return RedisBackend.open({ ...storeOptions(namespace, options), location: parseRedisUrl(url) })
}

export interface RedisSubject extends Subject {
  readonly namespace: string
  close(): Promise<void>
}

/** Only Redis may have to rebuild an index of sequences. Maintenance would ask for more rounds until that is done. */
async function indexSequences({ session, registry }): Promise<void> {
  for (const queue of await registry.listAvailable()) while (await maintainSequences(session, queue, () => undefined));
}

/** Opens a fresh namespace and resets the clock to `START_MS`. */
export async function openSubject(url: string, clock: ServerClock): Promise<RedisSubject> {
  clock.freeze(START_MS)
  const namespace = `model-${randomBytes(6).toString('hex')}`
  const backend = await openBackend(url, namespace)
  return {
    namespace,
    clock,
    hasTopics: true,
    defersTicks: true,
    async call(type, request) {
      if (type === 'store.maintain') await indexSequences(backend.parts.store)
      return backend.call(type, request)
    },
    excuse,
    isBehind,
    close: () => backend.close(),
  }
}

const replyOf = <T extends MessageType>(_type: T, reply: Reply<MessageType>): Reply<T> => reply as Reply<T>

/** Drops the `pause` and `waitedMs` fields wherever the expected reply lacks them. */
function alike(actual: unknown, expected: unknown): unknown {
  if (Array.isArray(actual) && Array.isArray(expected)) return actual.map((each, index) => alike(each, expected[index]))
  if (!(isRecord(actual) && isRecord(expected))) return actual
  const reported = Object.entries(actual).filter(([key]) => key in expected || !['pause', 'waitedMs'].includes(key))
  return Object.fromEntries(reported.map(([key, value]) => [key, alike(value, expected[key])]))
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)

function excuse({ actual: reported, ...others }: Answers): Reply<MessageType> {
  const { type, request, expected } = others
  const actual = ['queue.policy', 'job.ackAndClaim'].includes(type)
    ? (alike(reported, expected) as Reply<MessageType>)
    : reported
  if (type === 'job.get') return excuseJobs(replyOf(type, actual), replyOf(type, expected))
  if (type === 'job.list') {
    const [reply, wanted] = [replyOf(type, actual), replyOf(type, expected)]
    if (isNewestFirst(wanted.jobs) && !isNewestFirst(reply.jobs)) return actual
    return excuseJobs({ ...reply, jobs: likewise(reply.jobs, wanted.jobs) }, wanted)
  }
  return type === 'job.ackAndClaim'
    ? excuseTurn(request as Request<'job.ackAndClaim'>, replyOf(type, actual), replyOf(type, expected))
    : actual
}

function excuseJobs<R extends { readonly jobs: readonly (StoredJob | null)[] }>(actual: R, expected: R): R {
  const jobs = actual.jobs.map((job, index) => {
    const wanted = expected.jobs[index]
    const isDue = job?.state === 'queued' && wanted?.state === 'queued' && job.runAt >= job.updatedAt
    return isDue && wanted.updatedAt >= job.runAt ? { ...job, updatedAt: wanted.updatedAt } : job
  })
  return { ...actual, jobs }
}

/** False if the clock went back between two enqueues. */
const isNewestFirst = (jobs: readonly StoredJob[]): boolean =>
  jobs.every(({ createdAt }, index) => (jobs[index - 1]?.createdAt ?? createdAt) >= createdAt)

type Turn = Reply<'job.ackAndClaim'>

/** Whether a claim on several queues may have skipped one. */
function mayPassBy({ claims }: Request<'job.ackAndClaim'>): boolean {
  return claims.some(({ queues }) => queues.length > 1)
}

function isBehind({ type, request }: Answers): boolean {
  return type === 'job.ackAndClaim' && mayPassBy(request as Request<'job.ackAndClaim'>)
}

function excuseTurn(request: Request<'job.ackAndClaim'>, actual: Turn, expected: Turn): Turn {
  if (!mayPassBy(request)) return actual
  const deadLettered = (turn: Turn): readonly string[] => turn.claimResults.flatMap(({ deadlined }) => deadlined)
  const [mine, theirs] = [deadLettered(actual), deadLettered(expected)]
  if (new Set(mine).size !== mine.length || !mine.every((id) => theirs.includes(id))) return actual
  const claimResults = actual.claimResults.map((grant, index) => {
    const wanted = expected.claimResults[index]
    const claim = request.claims[index]
    if (wanted === undefined || claim === undefined) return grant
    const isFull = grant.jobs.length >= claim.limit || (request.resend && grant.jobs.length > 0)
    const isOpen = isFull && (grant.more || !wanted.more)
    // Jobs past their deadline in a skipped queue were not dead-lettered, so they still count toward `dueInMs`.
    const isSooner = mine.length < theirs.length && (grant.dueInMs ?? Infinity) <= (wanted.dueInMs ?? Infinity)
    const isSeen = (grant.limited ?? []).every((queue) => wanted.limited?.includes(queue))
    return {
      ...grant,
      ...(isSeen && wanted.limited !== undefined && { limited: wanted.limited }),
      deadlined: wanted.deadlined,
      dueInMs: isOpen || isSooner ? wanted.dueInMs : grant.dueInMs,
      more: isOpen ? wanted.more : grant.more,
    }
  })
  return { ...actual, claimResults }
}
