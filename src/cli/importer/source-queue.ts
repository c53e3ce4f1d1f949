/** Reads one BullMQ queue in pages. Only the two `remove` methods write to it. */
import type { Redis } from 'ioredis'
import type { BullJob } from './bullmq-package.ts'
import {
  JOB_SUMMARIES,
  LIST_PAGE,
  READ_JOBS,
  REMOVE_JOBS,
  REMOVE_REPEATABLE,
  SORTED_SET_PAGE,
} from './source-scripts.ts'

/** The lists and sorted sets that contain a queue's job ids, by the names of their keys. */
export type SourceState = 'paused' | 'wait' | 'prioritized' | 'delayed' | 'failed' | 'active' | 'waiting-children'

export interface SourceEntry {
  readonly id: string
  /** The position in a list, counted from the oldest entry, or the score in a sorted set. */
  readonly position: string
}

/** What the importer knows about a job before it reads the job's large fields. */
export interface JobSummary {
  readonly id: string
  /** The start of the name. Null if the id has no job, such as a marker of an early BullMQ 5 release. */
  readonly name: string | null
  readonly dataBytes: number
  /** The size of the name and the options. */
  readonly optionBytes: number
  readonly errorBytes: number
  readonly isInFlow: boolean
  /** The key of the repeatable job whose next run this job is, or null. */
  readonly pendingOf: string | null
}

type SummaryReply = [
  name: string | null,
  dataBytes: number,
  optionBytes: number,
  errorBytes: number,
  flowMarks: number,
  pendingOf: string | null,
]

/** The states of unfinished jobs, in the order in which a job passes through them. */
const UNFINISHED_STATES: readonly SourceState[] = ['delayed', 'prioritized', 'paused', 'wait', 'active']
const PAGE_SIZE = 250
/** The score of a delayed job is its due time, followed by 12 bits that order the jobs of one millisecond. */
export const dueTime = (score: string): number => Math.floor(Number(score) / 0x1000)

export const isTooLarge = ({ dataBytes, optionBytes }: JobSummary, limit: number): boolean =>
  Math.max(dataBytes, optionBytes) > limit

export const isList = (state: string): boolean => state === 'paused' || state === 'wait' || state === 'active'

export class SourceQueue {
  readonly name: string
  /** The prefix of the queue's keys, such as `bull:mail:`. */
  readonly base: string
  readonly #redis: Redis
  readonly #workerName: string
  #pendingIds: Promise<ReadonlyMap<string, string>> | null = null

  constructor(redis: Redis, prefix: string, name: string) {
    this.name = name
    this.base = `${prefix}:${name}:`
    this.#redis = redis
    this.#workerName = `${prefix}:${Buffer.from(name).toString('base64')}`
  }

  async count(states: readonly (SourceState | 'repeat')[]): Promise<number> {
    const counts = await Promise.all(
      states.map((state) => this.#redis[isList(state) ? 'llen' : 'zcard'](this.base + state)),
    )
    return counts.reduce((sum, count) => sum + count, 0)
  }

  settings(): Promise<Readonly<Record<string, string>>> {
    return this.#redis.hgetall(`${this.base}meta`)
  }

  /** Returns false if the server does not allow CLIENT LIST. */
  async hasWorkers(): Promise<boolean> {
    const clients = String(await this.#redis.client('LIST').catch(() => ''))
    return [' ', ':w:'].some((suffix) => clients.includes(` name=${this.#workerName}${suffix}`))
  }

  /** Returns the next entries in the order in which BullMQ would run them. */
  async page(state: SourceState | 'repeat', after: SourceEntry | null): Promise<readonly SourceEntry[]> {
    const script = isList(state) ? LIST_PAGE : SORTED_SET_PAGE
    const cursor = [after?.id ?? '', after?.position ?? '0']
    const reply = (await this.#redis.eval(script, 1, this.base + state, PAGE_SIZE, ...cursor)) as string[]
    return reply.flatMap((id, index) => (index % 2 === 0 ? { id, position: reply[index + 1] as string } : []))
  }

  /** Reads a state that the caller does not change. */
  async *pages(state: SourceState | 'repeat'): AsyncGenerator<readonly SourceEntry[]> {
    for (let page = await this.page(state, null); page.length > 0; page = await this.page(state, page.at(-1) ?? null))
      yield page
  }

  async summaries(ids: readonly string[]): Promise<readonly JobSummary[]> {
    const reply = (await this.#redis.eval(JOB_SUMMARIES, 1, this.base, ...ids)) as SummaryReply[]
    return reply.map(([name, dataBytes, optionBytes, errorBytes, flowMarks, pendingOf], index) => ({
      id: ids[index] as string,
      ...{ name, dataBytes, optionBytes, errorBytes, isInFlow: flowMarks > 0, pendingOf },
    }))
  }

  /** Leaves out the jobs that no longer exist. Check the sizes in their summaries first. */
  async jobs(state: SourceState, ids: readonly string[]): Promise<readonly BullJob[]> {
    const reply = (await this.#redis.eval(READ_JOBS, 1, this.base, state, ...ids)) as ((string | null)[] | null)[]
    return reply.flatMap((fields, index) => {
      if (fields === null) return []
      const [name, data, opts, priority, legacyAttemptsMade, attemptsMade, timestamp, failedReason, stack] = fields
      return {
        id: ids[index] as string,
        name: name ?? undefined,
        data: data || '{}',
        opts: opts || '{}',
        priority: priority ? Number(priority) : undefined,
        attemptsMade: Number(legacyAttemptsMade || attemptsMade) || 0,
        timestamp: Math.trunc(Number(timestamp)) || 0,
        failedReason: failedReason ?? '',
        stack: stack ?? '',
      }
    })
  }

  /** Returns the unfinished job that BullMQ created for the next run of a repeatable job, or null if there is none. */
  async pendingJob(key: string): Promise<JobSummary | null> {
    const nextAt = await this.#redis.zscore(`${this.base}repeat`, key)
    const [usual] = await this.summaries([`repeat:${key}:${nextAt}`])
    if (usual?.pendingOf === key) return usual
    // Early releases of BullMQ 5 derive the id from a hash of values that the key does not determine.
    this.#pendingIds ??= this.#findPendingIds()
    const id = (await this.#pendingIds).get(key)
    const [found] = id === undefined ? [] : await this.summaries([id])
    return found?.pendingOf === key ? found : null
  }

  async #findPendingIds(): Promise<ReadonlyMap<string, string>> {
    const idsByKey = new Map<string, string>()
    for (const state of UNFINISHED_STATES)
      for await (const page of this.pages(state)) {
        const ids = page.flatMap(({ id }) => (id.startsWith('repeat:') ? id : []))
        for (const { id, pendingOf } of await this.summaries(ids)) if (pendingOf !== null) idsByKey.set(pendingOf, id)
      }
    return idsByKey
  }

  /** Empty for a repeatable job of an early BullMQ 5 release, which has its options only in its pending job. */
  repeatableFields(key: string): Promise<Readonly<Record<string, string>>> {
    return this.#redis.hgetall(`${this.base}repeat:${key}`)
  }

  /** Returns null if the job is not delayed. */
  async delayedUntil(id: string): Promise<number | null> {
    const score = await this.#redis.zscore(`${this.base}delayed`, id)
    return score === null ? null : dueTime(score)
  }

  /** Returns the ids that were not removed, because a BullMQ worker took those jobs first. */
  async removeJobs(state: SourceState, ids: readonly string[]): Promise<readonly string[]> {
    return (await this.#redis.eval(REMOVE_JOBS, 1, this.base, state, ...ids)) as string[]
  }

  async removeRepeatable(key: string, pendingId: string | null): Promise<void> {
    await this.#redis.eval(REMOVE_REPEATABLE, 1, this.base, key, pendingId ?? '')
  }
}
