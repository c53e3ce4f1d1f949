/** Reads one BullMQ queue in pages. Only the two `remove` methods write to it. */
import { createHash } from 'node:crypto'
import type { Redis } from 'ioredis'
import type { BullJob, BullmqPackage, BullQueue } from './bullmq-package.ts'
import { JOB_SUMMARIES, LIST_PAGE, REMOVE_JOBS, REMOVE_REPEATABLE, SORTED_SET_PAGE } from './source-scripts.ts'

/** The lists and sorted sets that contain a queue's job ids, by the names of their keys. */
export type SourceState = 'paused' | 'wait' | 'prioritized' | 'delayed' | 'failed' | 'active' | 'waiting-children'

export interface SourceEntry {
  readonly id: string
  /** The position in a list, counted from the oldest entry, or the score in a sorted set. */
  readonly position: string
}

export interface JobSummary extends SourceEntry {
  /** Null if the id has no job, such as a marker of an early BullMQ 5 release. */
  readonly name: string | null
  readonly dataBytes: number
  readonly hasChildren: boolean
}

/** A job scheduler, or a repeatable job that was added with the `repeat` option. */
export interface Repeatable {
  readonly key: string
  /** Empty for a repeatable job of an early BullMQ 5 release, which encodes its options in the key. */
  readonly fields: Readonly<Record<string, string>>
  /** The job that BullMQ created for the next run, or null if it has started or was removed. */
  readonly pending: BullJob | null
  readonly nextAt: number
}

const PAGE_SIZE = 250
/** The score of a delayed job is its due time, followed by 12 bits that order the jobs of one millisecond. */
export const dueTime = (score: string): number => Math.floor(Number(score) / 0x1000)

export const isList = (state: string): boolean => state === 'paused' || state === 'wait' || state === 'active'
const md5 = (text: string): string => createHash('md5').update(text).digest('hex')

export class SourceQueue {
  readonly name: string
  /** The prefix of the queue's keys, such as `bull:mail:`. */
  readonly base: string
  readonly #redis: Redis
  readonly #queue: BullQueue

  constructor(redis: Redis, { QueueGetters }: BullmqPackage, prefix: string, name: string) {
    this.name = name
    this.base = `${prefix}:${name}:`
    this.#redis = redis
    this.#queue = new QueueGetters(name, { connection: redis, prefix })
    // A connection error also rejects the command that is waiting for it.
    this.#queue.on('error', () => {})
  }

  static count(redis: Redis, base: string, state: SourceState): Promise<number> {
    return isList(state) ? redis.llen(base + state) : redis.zcard(base + state)
  }

  settings(): Promise<Readonly<Record<string, string>>> {
    return this.#redis.hgetall(`${this.base}meta`)
  }

  /** Returns false if the server does not allow CLIENT LIST, for which BullMQ may return a placeholder. */
  async hasWorkers(): Promise<boolean> {
    return (await this.#queue.getWorkers().catch(() => [])).some(({ addr }) => addr !== undefined)
  }

  /** Returns the next entries in the order in which BullMQ would run them. */
  async page(state: SourceState | 'repeat', after: SourceEntry | null): Promise<readonly SourceEntry[]> {
    const script = isList(state) ? LIST_PAGE : SORTED_SET_PAGE
    const cursor = [after?.id ?? '', after?.position ?? '0']
    const reply = (await this.#redis.eval(script, 1, this.base + state, PAGE_SIZE, ...cursor)) as string[]
    return reply.flatMap((id, index) => (index % 2 === 0 ? { id, position: reply[index + 1] as string } : []))
  }

  async summaries(entries: readonly SourceEntry[]): Promise<readonly JobSummary[]> {
    const keys = entries.map(({ id }) => this.base + id)
    const reply = (await this.#redis.eval(JOB_SUMMARIES, keys.length, ...keys)) as [string | null, number, number][]
    return reply.map(([name, dataBytes, childKeys], index) => ({
      ...(entries[index] as SourceEntry),
      ...{ name, dataBytes, hasChildren: childKeys > 0 },
    }))
  }

  /** Rejects with a SyntaxError if the job's data is not JSON. */
  job(id: string): Promise<BullJob | undefined> {
    return this.#queue.getJob(id)
  }

  async repeatable({ id: key, position }: SourceEntry): Promise<Repeatable> {
    const fields = await this.#redis.hgetall(`${this.base}repeat:${key}`)
    const [name = '', jobId = ''] = key.split(':')
    // Early releases of BullMQ 5 derive the id of the pending job from a hash of the key.
    for (const checksum of [key, md5(name + jobId + md5(key)), md5(name + md5(key))]) {
      const id = `repeat:${checksum}:${position}`
      const job = await this.job(id)
      if (job === undefined) continue
      const score = await this.#redis.zscore(`${this.base}delayed`, id)
      // The delay includes the offset of an interval, which the score of the repeatable job may omit.
      const nextAt = score === null ? Number(position) : Math.max(Number(position), dueTime(score))
      return { key, fields, pending: job, nextAt: job.opts.repeat?.every ? nextAt : Number(position) }
    }
    return { key, fields, pending: null, nextAt: Number(position) }
  }

  /** Returns the ids that were not removed, because a BullMQ worker took those jobs first. */
  async removeJobs(state: SourceState, ids: readonly string[]): Promise<readonly string[]> {
    return (await this.#redis.eval(REMOVE_JOBS, 1, this.base, state, ...ids)) as string[]
  }

  async removeRepeatable(key: string, pendingId: string | null): Promise<void> {
    await this.#redis.eval(REMOVE_REPEATABLE, 1, this.base, key, pendingId ?? '')
  }

  close(): Promise<void> {
    return this.#queue.close()
  }
}
