/**
 * Sends every call to a store and to the memory store, which is the reference, and compares the replies.
 * A store declares its allowed differences with a function that maps such a reply to the expected one.
 */

import { expect } from 'vitest'
import { MemoryStore } from '#dist/src/backends/memory/store.js'
import type { JobSteps } from '#dist/src/backends/protocol/index.js'
import {
  type Claim,
  type ClaimResult,
  type DeduplicationKey,
  type EnqueueResult,
  type MessageType,
  type Reply,
  type Request,
  SERIES_BUCKETS,
  type StoredJob,
} from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'

export interface Lease {
  readonly id: string
  readonly token: string
}

/** The one clock of both stores. */
export interface ModelClock {
  now(): number
  advance(ms: number): void
}

export interface Answers<T extends MessageType = MessageType> {
  readonly type: T
  readonly request: Request<T>
  readonly actual: Reply<T>
  readonly expected: Reply<T>
}

export interface Subject {
  readonly clock: ModelClock
  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>>
  readonly hasTopics?: boolean
  readonly hasSeries?: boolean
  /** The store records who paused a queue and why. */
  readonly hasPauses?: boolean
  /** The store reports how long a claimed job waited. */
  readonly hasWaits?: boolean
  /** The store applies a schedule's change even if a queue refuses its jobs, and enqueues them later. */
  readonly defersTicks?: boolean
  /** A claim does not see a job that an ack in the same call has released. Guarantee L6 allows this. */
  readonly claimsReleasedJobsLate?: boolean
  /** Returns the actual reply with allowed differences replaced by the expected values. */
  excuse?(answers: Answers): Reply<MessageType>
  /** True if the store may have deferred work that the memory store did as a side effect. Both then run maintenance. */
  isBehind?(answers: Answers): boolean
}

type Turn = Request<'job.ackAndClaim'>
type ListQuery = Request<'job.list'>

const LISTS: readonly Pick<ListQuery, 'queue' | 'states'>[] = [
  { queue: null, states: null },
  { queue: 'a', states: null },
  { queue: null, states: ['dlq', 'queued'] },
  { queue: null, states: ['completed'] },
  { queue: null, states: ['scheduled', 'retry_wait'] },
  { queue: 'b', states: ['cancelled', 'running', 'completed'] },
]
const PAGE = 3
const UNSTARTED = ['waiting', 'scheduled', 'queued'] as const

/** Holds both stores and the leases so far, and compares every reply. */
export class Pair {
  readonly leases: Lease[] = []
  readonly ids: string[] = []
  /** The notable cases that the commands have reached. */
  readonly cases = new Set<string>()
  /** If true, no job is retained forever, so the stores can end up empty. */
  readonly isForgetful: boolean
  lastClaim: Claim | null = null
  claims = 0
  private readonly log: string[] = []
  private readonly deduplicationKeys = new Map<string, DeduplicationKey>()
  private readonly subject: Subject
  private readonly memory: MemoryStore

  constructor(subject: Subject, isForgetful = false) {
    const { clock } = subject
    this.subject = subject
    this.isForgetful = isForgetful
    this.memory = new MemoryStore({ now: () => clock.now(), monotonic: () => clock.now() })
  }

  get hasTopics(): boolean {
    return this.subject.hasTopics === true
  }

  get refusesTicks(): boolean {
    return this.subject.defersTicks !== true
  }

  get clock(): ModelClock {
    return this.subject.clock
  }

  keep(retentionMs: number | null): number | null {
    return retentionMs === null && this.isForgetful ? 100 : retentionMs
  }

  async send<T extends MessageType>(type: T, request: Request<T>, memoryRequest = request): Promise<Reply<T>> {
    if (type === 'job.ackAndClaim' && this.mayClaimLate(request as Turn))
      return this.ackThenClaim(request as Turn) as Promise<Reply<T>>
    this.log.push(`${this.clock.now()} ${type} ${JSON.stringify(request)}`)
    this.rememberKeys(request)
    const expected = this.asReported(this.ask(type, memoryRequest))
    const actual = await this.subject.call(type, request).catch((cause: unknown) => {
      throw new Error(this.story, { cause })
    })
    const answers = { type, request, actual, expected } as unknown as Answers
    const excused = this.subject.excuse?.(answers) ?? actual
    expect(normal(excused), this.story).toEqual(normal(expected))
    if (type === 'job.ackAndClaim' && this.subject.isBehind?.(answers) === true)
      await this.catchUp(request as Request<'job.ackAndClaim'>)
    return actual
  }

  private mayClaimLate({ acks, claims }: Turn): boolean {
    if (this.subject.claimsReleasedJobsLate !== true || claims.length === 0) return false
    const { jobs } = this.ask('job.get', { ids: this.ids })
    const waiting = jobs.filter((job) => job?.state === 'waiting')
    const isAwaited = ({ id, queue, sequence }: StoredJob): boolean =>
      waiting.some((job) => job?.followUpOf === id || (sequence && job?.sequence === sequence && job.queue === queue))
    return jobs.some((job) => job !== null && acks.some(({ id }) => id === job.id) && isAwaited(job))
  }

  /** With two calls, the released job must start in order on every store. */
  private async ackThenClaim(turn: Turn): Promise<Reply<'job.ackAndClaim'>> {
    const acked = await this.send('job.ackAndClaim', { ...turn, claims: [] })
    const { claimResults } = await this.send('job.ackAndClaim', { ...turn, acks: [] })
    return { ...acked, claimResults }
  }

  private rememberKeys(request: object): void {
    const { jobs = [], changes = [] } = request as Partial<Request<'job.enqueue'> & Request<'schedule.change'>>
    for (const { queue, type, deduplication } of [...jobs, ...changes.flatMap((change) => change.jobs ?? [])]) {
      const key = deduplication && { queue, type, key: deduplication.key }
      if (key !== undefined) this.deduplicationKeys.set(JSON.stringify(key), key)
    }
  }

  async compareKeyHolders(): Promise<void> {
    for (const key of this.deduplicationKeys.values()) await this.send('job.keyHolders', key)
  }

  /** Gives each replay the position of its source, as the client does. Each store numbers positions in its own way. */
  async enqueueReplays(jobs: readonly JobDefinition[]): Promise<void> {
    const ids = jobs.map(({ id, replayOf }) => replayOf ?? id)
    const withPositions = ({ jobs: sources }: Reply<'job.get'>): Request<'job.enqueue'> => ({
      jobs: jobs.map((job, index) => {
        const position = job.keyHash === undefined ? undefined : sources[index]?.position
        return position === undefined ? job : { ...job, position }
      }),
    })
    const request = withPositions(await this.subject.call('job.get', { ids }))
    await this.send('job.enqueue', request, withPositions(this.ask('job.get', { ids })))
  }

  /** Removes the fields that the store does not report. */
  private asReported<R extends Reply<MessageType>>(reply: R): R {
    const { hasPauses = false, hasWaits = false } = this.subject
    if ('policies' in reply && !hasPauses)
      return { ...reply, policies: reply.policies.map(({ pause: _, ...policy }) => policy) }
    if (!('claimResults' in reply) || hasWaits) return reply
    const jobsOf = ({ jobs }: ClaimResult) => jobs.map(({ waitedMs: _, ...job }) => job)
    return { ...reply, claimResults: reply.claimResults.map((grant) => ({ ...grant, jobs: jobsOf(grant) })) }
  }

  /** Promotes due jobs and applies missed deadlines in both stores. */
  private async catchUp({ claims }: Request<'job.ackAndClaim'>): Promise<void> {
    const request = { limit: 1_000, deadRetentionMs: claims[0]?.deadRetentionMs ?? null }
    const { pruned, outputsDropped, more } = this.ask('store.maintain', request)
    expect(await this.subject.call('store.maintain', request), this.story).toMatchObject({
      pruned,
      outputsDropped,
      more,
    })
  }

  /** All calls so far, oldest first. */
  get story(): string {
    return this.log.join('\n')
  }

  private ask<T extends MessageType>(type: T, request: Request<T>): Reply<T> {
    const handler = this.memory.handlers[type] as (request: Request<T>) => Reply<T>
    return handler(request)
  }

  /** Compares everything that can be read. */
  async compareAll(): Promise<void> {
    const { ids } = this
    await this.send('job.get', { ids })
    await this.send('job.history', { ids })
    await this.send('job.states', { ids, withProgress: true })
    await this.send('job.logs', { queries: ids.map((id) => ({ id, after: null, limit: 100 })) })
    await this.send('job.liveOutput', { queries: ids.flatMap((id) => [0, 4].map((after) => ({ id, after }))) })
    await this.send('job.steps', { queries: ids.map((id) => ({ id, after: 0 })) })
    await this.send('job.replays', { ids })
    await this.compareKeyHolders()
    await this.send('schedule.list', { due: false, after: null, limit: 100 })
    await this.send('queue.stats', { queues: null })
    await this.send('queue.stats', { queues: ['a', 'b', 'none'] })
    await this.send('queue.policy', { changes: [], usage: ['a', 'b', 'c', 'none'] })
    if (this.hasTopics) await this.send('topic.describe', { changes: [], backlogs: null })
    if (this.subject.hasSeries === true)
      for (const { everyMs } of SERIES_BUCKETS) await this.send('store.series', { everyMs, since: 0 })
    await this.send('lease.reap', { decisions: [], limit: 1_000 })
    for (const filter of LISTS) await this.comparePages({ ...filter, type: null, limit: PAGE })
  }

  /** Stores may purge in batches of different sizes, but must remove the same jobs. */
  async purge(wish: Omit<PurgeStep, 'cursor'>): Promise<void> {
    // A removal can release a waiting job. Unless all its states qualify, the batch size would decide if it stays.
    const waiting = { queue: wish.queue, states: ['waiting'], type: null, limit: 1, cursor: null } as const
    const isRacy =
      UNSTARTED.some((state) => wish.states.includes(state)) && this.ask('job.list', waiting).jobs.length > 0
    const query = isRacy ? { ...wish, states: [...new Set([...wish.states, ...UNSTARTED])] } : wish
    this.log.push(`${this.clock.now()} queue.purge ${JSON.stringify(query)}`)
    const expected = await purged(async (request) => this.ask('queue.purge', request), query)
    expect(await purged((request) => this.subject.call('queue.purge', request), query), this.story).toBe(expected)
  }

  /** Cursors are specific to a store, so each store is paged separately. */
  private async comparePages(query: Omit<ListQuery, 'cursor'>): Promise<void> {
    const expected = await pagesOf(async (request) => this.ask('job.list', request), query)
    const actual = await pagesOf((request) => this.subject.call('job.list', request), query)
    expect(actual.map(({ length }) => length)).toEqual(expected.map(({ length }) => length))
    const asReply = (pages: readonly Page[]): Reply<'job.list'> => ({ jobs: pages.flat(), cursor: null })
    const [all, reference] = [asReply(actual), asReply(expected)]
    const answers = { type: 'job.list', request: { ...query, cursor: null }, actual: all, expected: reference }
    const excused = this.subject.excuse?.(answers as unknown as Answers) ?? all
    expect(normal(excused), `${this.story}\n${JSON.stringify(query)}`).toEqual(normal(reference))
  }
}

type PurgeStep = Request<'queue.purge'>

async function purged(
  ask: (request: PurgeStep) => Promise<Reply<'queue.purge'>>,
  query: Omit<PurgeStep, 'cursor'>,
): Promise<number> {
  let total = 0
  let cursor: string | null = null
  do {
    const reply: Reply<'queue.purge'> = await ask({ ...query, cursor })
    total += reply.removed
    cursor = reply.cursor
  } while (cursor !== null)
  return total
}

type Page = Reply<'job.list'>['jobs']

async function pagesOf(
  ask: (request: ListQuery) => Promise<Reply<'job.list'>>,
  query: Omit<ListQuery, 'cursor'>,
): Promise<readonly Page[]> {
  const pages: Page[] = []
  let cursor: string | null = null
  do {
    const reply: Reply<'job.list'> = await ask({ ...query, cursor })
    pages.push(reply.jobs)
    cursor = reply.cursor
  } while (cursor !== null)
  return pages
}

const byText = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)

/** Only the order of positions is the same on all stores, and claims compare that order. */
const withoutPositionValue = (job: object | null): object | null =>
  job !== null && 'position' in job ? { ...job, position: typeof job.position } : job

/** The size of an omitted value depends on how a store encodes it. */
const withoutSizes = (job: Partial<JobSteps> | null): object | null =>
  job?.steps === undefined
    ? job
    : { ...job, steps: job.steps.map((step) => ({ ...step, omittedBytes: typeof step.omittedBytes })) }

/** If one call finishes a head and its successor, a store may release the successor first, which sets its run time. */
function withoutUnusedRunTime(job: Partial<StoredJob> | null): object | null {
  const finishedUnstarted = job?.attempts === 0 && (job.state === 'cancelled' || job.state === 'dlq')
  return finishedUnstarted && job.sequence !== undefined ? { ...job, runAt: null } : job
}

/** If a later job of the same call changes the holder of a key, a store may report either state for a duplicate. */
function withoutInterimState(result: EnqueueResult, index: number, results: readonly EnqueueResult[]): object {
  const isInterim = result.outcome === 'deduplicated' && results.findLastIndex(({ id }) => id === result.id) > index
  return isInterim ? { ...result, state: null } : result
}

/** Sorts lists that the protocol leaves unordered, and drops empty queue entries. */
function normal(reply: Reply<MessageType>): unknown {
  if ('finishedParents' in reply && reply.finishedParents?.every(({ children }) => children.length === 0)) {
    // An entry without children is only a hint to wake workers for the jobs that a sequence has released.
    const { finishedParents: _, ...withoutHints } = reply
    return normal(withoutHints)
  }
  if ('claimResults' in reply) {
    // A store may flag any job that ran before as resumed.
    const jobsOf = ({ jobs }: ClaimResult) => jobs.map(({ resumed: _, ...job }) => job)
    const normalGrant = (grant: ClaimResult) => ({
      ...grant,
      jobs: jobsOf(grant),
      deadlined: [...grant.deadlined].sort(),
    })
    return { ...reply, claimResults: reply.claimResults.map(normalGrant) }
  }
  if ('results' in reply) return { ...reply, results: reply.results.map(withoutInterimState) }
  // A store may read its clock only together with a job.
  if ('jobs' in reply && reply.jobs.every((job) => job === null)) return { ...reply, nowMs: null }
  if ('jobs' in reply)
    return { ...reply, jobs: reply.jobs.map(withoutUnusedRunTime).map(withoutPositionValue).map(withoutSizes) }
  if ('expired' in reply) return { ...reply, expired: [...reply.expired].sort(byText) }
  if ('workers' in reply) return { ...reply, workers: [...reply.workers].sort(byText) }
  if ('policies' in reply) return { ...reply, policies: [...reply.policies].sort(byText) }
  if ('missed' in reply) return { ...reply, missed: [...reply.missed].sort(byText) }
  if ('buckets' in reply)
    return { ...reply, buckets: reply.buckets.map(({ at, points }) => ({ at, points: [...points].sort(byText) })) }
  if ('queues' in reply) {
    const isKnown = (counts: object): boolean => Object.values(counts).some((count) => count > 0)
    return { queues: reply.queues.filter(({ counts, paused }) => paused || isKnown(counts)) }
  }
  return reply
}

/** Interleaves the queues of `actual` like `expected`, preserving the order within each queue. */
export function likewise(actual: readonly StoredJob[], expected: readonly StoredJob[]): readonly StoredJob[] {
  const rest = new Map<string, StoredJob[]>()
  for (const job of actual) rest.set(job.queue, [...(rest.get(job.queue) ?? []), job])
  return expected.flatMap(({ queue }) => rest.get(queue)?.shift() ?? []).concat([...rest.values()].flat())
}

/** Jobs that one call stored in several queues may be listed in any order if one of the queues counts its enqueues. */
export function excuseSameTime({ type, actual, expected }: Answers): Reply<MessageType> {
  if (type !== 'job.list') return actual
  const [reply, wanted] = [actual as Reply<'job.list'>, expected as Reply<'job.list'>]
  const times = (jobs: readonly StoredJob[]): string => jobs.map(({ createdAt }) => createdAt).join()
  return times(reply.jobs) === times(wanted.jobs) ? { ...reply, jobs: likewise(reply.jobs, wanted.jobs) } : actual
}
