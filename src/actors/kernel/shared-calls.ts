/**
 * Lets concurrent requests about single jobs share a store call, so that features can be written for one job at a time.
 *
 * Unlike a `Merger`, it never makes a request wait for an earlier call, which may hang on a lock or on a server that is
 * down. A request that a shared call cannot answer is repeated alone, so a locked or damaged job fails only its own.
 */
import { type BackendLimits, isLockError } from '../../backends/backend.ts'
import type { MessageType, Reply, Request, SharedReply } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { LOCK_WAIT_MS } from './lock-backoff.ts'

/** The values in the reply to one batched read. */
export const REPLY_BYTES_MAX = 16 * 1024 * 1024

type Item = JobId | { readonly id: JobId; readonly value?: { readonly length: number } } | { readonly parent: JobId }
type Fields = Readonly<Record<string, unknown>>

interface Rule<T extends MessageType> {
  /** The list in the request. */
  readonly items: keyof Request<T>
  /** The lists in the reply that have one entry per item. */
  readonly results: readonly (keyof Reply<T>)[]
  readonly itemsMax: number
  readonly isWrite?: true
  /** Whether the options of a request apply to each item alike, and leave the size of the reply bounded. */
  readonly accepts?: (request: Request<T>) => boolean
  /** For a message with `valueBytesMax`: whether that limit may have left a value out of the reply. */
  readonly isCut?: (reply: Reply<T>) => boolean
}

// A skipped job repeats its whole request, which would change the outcomes of the request's other jobs.
const isSingle = ({ length }: readonly unknown[]): boolean => length === 1

const RULES: { readonly [T in MessageType]?: Rule<T> } = {
  'job.get': {
    items: 'ids',
    results: ['jobs'],
    itemsMax: 250,
    isCut: ({ jobs }) => jobs.some((job) => job?.hasOmittedValues),
  },
  'job.states': {
    items: 'ids',
    results: ['states', 'outputs'],
    itemsMax: 500,
    accepts: ({ withProgress, locksOf }) => withProgress !== true && locksOf === undefined,
    isCut: ({ states, outputs = [] }) => outputs.some((output, at) => output === null && states[at] === 'completed'),
  },
  'job.steps': { items: 'queries', results: ['jobs'], itemsMax: 100 },
  'job.replays': { items: 'ids', results: ['replays'], itemsMax: 500 },
  'job.signal': {
    items: 'signals',
    results: ['outcomes'],
    itemsMax: 500,
    isWrite: true,
    accepts: ({ signals }) => isSingle(signals),
  },
  'job.cancel': {
    items: 'ids',
    results: ['outcomes'],
    itemsMax: 250,
    isWrite: true,
    accepts: ({ ids }) => isSingle(ids),
  },
  'job.remove': { items: 'ids', results: ['outcomes'], itemsMax: 250, isWrite: true },
  'job.promote': {
    items: 'ids',
    results: ['outcomes'],
    itemsMax: 250,
    isWrite: true,
    accepts: ({ ids, releasedBy }) => isSingle(ids) && releasedBy === undefined,
  },
  'dependency.create': { items: 'dependencies', results: ['parents'], itemsMax: 500, isWrite: true },
}

/** A `Rule` without the types of its message. */
interface AnyRule extends Pick<Rule<MessageType>, 'itemsMax' | 'isWrite'> {
  readonly items: string
  readonly results: readonly string[]
  readonly accepts?: (request: Fields) => boolean
  readonly isCut?: (reply: Fields) => boolean
}

/** A signal counts as one more item for every this many bytes. */
const BYTES_PER_ITEM = 8_192

const idOf = (item: Item): JobId => (typeof item === 'string' ? item : 'id' in item ? item.id : item.parent)
const weightOf = (item: Item): number =>
  typeof item === 'object' && 'id' in item ? 1 + Math.floor((item.value?.length ?? 0) / BYTES_PER_ITEM) : 1

/** True for an error that one job of a call may have caused. Any other error is the answer to every request. */
const mayConcernOneJob = (error: HoldfastError): boolean =>
  (!error.retryable && error.code !== 'CLOSED') || isLockError(error)

interface Member {
  readonly request: Fields
  readonly items: readonly Item[]
  readonly resolve: (reply: Fields) => void
  readonly reject: (error: unknown) => void
}

/** Requests of one type with equal options. */
interface Batch {
  readonly type: MessageType
  readonly rule: AnyRule
  readonly members: Member[]
  weight: number
}

export interface SharedCallsOptions {
  readonly call: (type: MessageType, request: object) => Promise<object>
  readonly timers: Pick<Timers, 'defer'>
  readonly limits: Pick<BackendLimits, 'isSharded' | 'jobsPerWrite'>
}

export class SharedCalls {
  readonly #options: SharedCallsOptions
  /** The unsent batches by their options, oldest first. */
  readonly #open = new Map<string, Batch>()
  readonly #latestBatchOfJob = new Map<JobId, Batch>()
  #inFlight = 0

  constructor(options: SharedCallsOptions) {
    this.#options = options
  }

  /** Returns null if the request needs a call of its own. The earlier requests have then been sent. */
  send(type: MessageType, message: object): Promise<object> | null {
    const request = message as Fields
    const rule = RULES[type] as AnyRule | undefined
    const key = rule === undefined ? null : this.#keyOf(type, rule, request)
    if (rule === undefined || key === null) {
      this.flush()
      return null
    }
    const items = request[rule.items] as readonly Item[]
    const weight = items.reduce((sum, item) => sum + weightOf(item), 0)
    const joined = this.#open.get(key)
    const mayOvertake = (item: Item): boolean => {
      const earlier = this.#latestBatchOfJob.get(idOf(item))
      return earlier !== undefined && earlier !== joined && (rule.isWrite ?? earlier.rule.isWrite) === true
    }
    const isFull = joined !== undefined && joined.weight + weight > this.#itemsMax(rule)
    if (isFull || items.some(mayOvertake)) this.flush()
    if (this.#open.size === 0) this.#scheduleFlush()
    const batch = this.#open.get(key) ?? { type, rule, members: [], weight: 0 }
    this.#open.set(key, batch)
    batch.weight += weight
    for (const item of items) this.#latestBatchOfJob.set(idOf(item), batch)
    return new Promise((resolve, reject) => batch.members.push({ request, items, resolve, reject }))
  }

  /** Sends the waiting requests now. */
  flush(): void {
    if (this.#open.size === 0) return
    const batches = [...this.#open.values()]
    this.#open.clear()
    this.#latestBatchOfJob.clear()
    for (const batch of batches) this.#sendTogether(batch, batch.members)
  }

  /** A shared write must be one step in the store. A later call could overtake a second step, which could also fail. */
  #itemsMax({ itemsMax, isWrite }: AnyRule): number {
    return isWrite ? Math.min(itemsMax, this.#options.limits.jobsPerWrite ?? itemsMax) : itemsMax
  }

  #keyOf(type: MessageType, rule: AnyRule, request: Fields): string | null {
    const { [rule.items]: list, ...options } = request
    const items = list as readonly Item[]
    const [first] = items
    if (first === undefined || items.length >= this.#itemsMax(rule) || rule.accepts?.(request) === false) return null
    // A shard can fail alone. Redis also writes each queue separately, so one could fail after another has changed.
    const isPerQueue = this.#options.limits.isSharded === true || rule.isWrite === true
    const queue = isPerQueue ? queueOf(idOf(first)) : ''
    if (isPerQueue && items.some((item) => queueOf(idOf(item)) !== queue)) return null
    return `${type} ${queue} ${JSON.stringify(options)}`
  }

  /**
   * An idle client sends as soon as the running code has ended. A busy client first handles the pending I/O, which may
   * bring more requests. The end of its last call also sends them, in case a test has frozen the timers.
   */
  #scheduleFlush(): void {
    if (this.#inFlight === 0) void Promise.resolve().then(() => this.flush())
    else this.#options.timers.defer(() => this.flush())
  }

  #call(type: MessageType, request: Fields): Promise<Fields> {
    const onEnd = (): void => {
      this.#inFlight -= 1
      if (this.#inFlight === 0) this.flush()
    }
    this.#inFlight += 1
    const reply = this.#options.call(type, request) as Promise<Fields>
    reply.then(onEnd, onEnd)
    return reply
  }

  #sendAlone({ type }: Batch, members: readonly Member[]): void {
    for (const { request, resolve, reject } of members) this.#call(type, request).then(resolve, reject)
  }

  #sendTogether(batch: Batch, members: readonly Member[]): void {
    const [first] = members
    if (first === undefined || members.length === 1) {
      this.#sendAlone(batch, members)
      return
    }
    const { type, rule } = batch
    const items = members.flatMap((member) => member.items)
    const shareBytes = Math.floor(REPLY_BYTES_MAX / items.length)
    const isLimited = rule.isCut !== undefined && shareBytes < Number(first.request.valueBytesMax ?? Infinity)
    const request = {
      ...first.request,
      [rule.items]: items,
      ...(isLimited && { valueBytesMax: shareBytes }),
      ...(rule.isWrite && { isShared: true, lockWaitMs: LOCK_WAIT_MS.retry }),
    }
    this.#call(type, request).then(
      (reply) => this.#answer(batch, members, reply, isLimited),
      (error: HoldfastError) => {
        if (mayConcernOneJob(error)) this.#sendAlone(batch, members)
        else for (const { reject } of members) reject(error)
      },
    )
  }

  #answer(
    batch: Batch,
    members: readonly Member[],
    { skippedIds, ...reply }: Fields & SharedReply,
    isLimited: boolean,
  ): void {
    const { results, isCut } = batch.rule
    const skipped = new Set(skippedIds)
    const unanswered: Member[] = []
    let end = 0
    for (const member of members) {
      const own: Record<string, unknown> = { ...reply }
      const start = end
      end += member.items.length
      for (const name of results) if (name in own) own[name] = (own[name] as readonly unknown[]).slice(start, end)
      if (member.items.some((item) => skipped.has(idOf(item)))) unanswered.push(member)
      else if (isLimited && isCut?.(own)) this.#sendAlone(batch, [member])
      else member.resolve(own)
    }
    if (unanswered.length < members.length) this.#sendTogether(batch, unanswered)
    else this.#sendAlone(batch, unanswered)
  }
}
