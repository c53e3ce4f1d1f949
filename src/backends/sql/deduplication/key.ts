/**
 * One deduplication key while it is locked: applies the rules of `deduplication-messages.ts` without any I/O, and
 * collects what must be written. Only unfinished jobs hold a `unique` or `debounce` key, whatever its row says.
 *
 * A key has at most two *holders*. The *owner* is the job that has the key now. The *follow-up* is a debounced job that
 * was enqueued after the owner had started, or a unique job whose owner is being cancelled. It waits until
 * the owner has finished.
 */
import type { Deduplication, JobDefinition, JobId, JobState } from '../../../core/job.ts'
import { withOrigin } from '../../../core/origin.ts'
import { isTrigger } from '../../../core/trigger.ts'
import { canFollowUp, DEBOUNCE_SENDERS_MAX, type DeduplicationKey, type EnqueueResult } from '../../protocol/index.ts'
import { type DebouncedTimes, debouncedRunAt } from '../../rules.ts'
import { readObject, readState } from '../jobs/row.ts'
import type { Row } from '../plan.ts'

const THROTTLE_PREFIX = 'throttle'

/** Returns the key's `name` column. `unique` and `debounce` share their keys, and `throttle` has its own. */
export const keyName = ({ queue, type, key }: DeduplicationKey, kind: Deduplication['kind']): string =>
  (kind === 'throttle' ? THROTTLE_PREFIX : '') + JSON.stringify([queue, type, key])

/** A row of `deduplication_find`. */
export interface KeyRow {
  readonly name: string
  readonly owner_id: JobId | null
  readonly follow_up_id: JobId | null
  /** The last job that `debounce` created. */
  readonly debounced_id: JobId | null
  /** The end of a throttle period. Null for other keys. */
  readonly expires_at: number | null
  readonly senders: string | null
  readonly owner_state: string | null
  readonly owner_is_cancelling: number | null
  readonly follow_up_state: string | null
  readonly unclaimed_since: number | null
  readonly debounced_run_at: number | null
  readonly is_topic: number
  readonly now: number
}

export interface Holder {
  readonly id: JobId
  state: JobState
  /** The job's times if `debounce` may replace it, otherwise null. */
  replaceable: DebouncedTimes | null
  /** True if this request creates the job. */
  readonly isNew: boolean
  /** The definition to write. Null for a stored job that is unchanged. */
  job: JobDefinition | null
}

type Debounce = Extract<Deduplication, { kind: 'debounce' }>
/** Each sender (an enqueuing client) with its last applied job id, least recent first. */
type Senders = readonly (readonly [sender: string, id: JobId])[]

/** The `senders` column also lists the replaced jobs, under a name that no client has. */
const REPLACED = '~'

/** Returns the jobs that lost the key while they were being cancelled, oldest first. */
export function replacedIn({ senders, name }: KeyRow): readonly JobId[] {
  if (senders?.includes(`"${REPLACED}"`) !== true) return []
  return (readObject<Senders>(senders, name, 'senders') ?? []).flatMap(([sender, id]) =>
    sender === REPLACED ? id : [],
  )
}

export class Key {
  owner: Holder | null
  followUp: Holder | null
  /** A stored follow-up that has become the owner and must be released. */
  readonly released: JobId | null = null
  /** A stored follow-up whose owner has returned the key to a job that it had replaced, and that job. */
  readonly redirected: { readonly id: JobId; readonly followUpOf: JobId } | null = null
  private expiresAt: number | null
  private senders: Senders
  /** The stored owner, if it is being cancelled. */
  private readonly cancelling: Holder | null
  /** The unfinished jobs that the stored owner has replaced. */
  private readonly replaced: JobId[]

  /** `unfinished` says which of `replacedIn(row)` have not finished. */
  constructor(
    readonly row: KeyRow,
    unfinished?: ReadonlySet<JobId>,
  ) {
    const { owner_id: ownerId, expires_at: expiresAt, now } = row
    const isThrottling = expiresAt !== null && expiresAt > now
    // A throttle key outlives its job, so its owner may be finished or deleted. `refreshStates` reads the real state.
    const throttleOwnerState = isThrottling ? (row.owner_state ?? 'completed') : null
    this.expiresAt = isThrottling ? expiresAt : null
    this.owner = this.storedHolder(ownerId, row.name.startsWith(THROTTLE_PREFIX) ? throttleOwnerState : row.owner_state)
    this.followUp = this.storedHolder(row.follow_up_id, row.follow_up_state)
    this.replaced = replacedIn(row).filter((id) => unfinished?.has(id))
    const previousOwner = this.owner === null ? this.storedHolder(this.replaced.pop() ?? null, 'running') : null
    const isCancelling = row.owner_is_cancelling === 1 && !row.name.startsWith(THROTTLE_PREFIX)
    this.cancelling = previousOwner ?? (isCancelling ? this.owner : null)
    this.owner ??= previousOwner
    if (previousOwner !== null && this.followUp !== null)
      this.redirected = { id: this.followUp.id, followUpOf: previousOwner.id }
    // @guard sql-follow-up-takes-over-key
    if (this.owner === null && this.followUp !== null) {
      this.released = this.followUp.id
      this.owner = this.followUp
      this.followUp = null
    }
    this.senders = this.owner === null ? [] : this.storedSenders(this.owner.id)
  }

  private storedSenders(id: JobId): Senders {
    return (readObject<Senders>(this.row.senders, id, 'senders') ?? []).filter(([sender]) => sender !== REPLACED)
  }

  private storedHolder(id: JobId | null, state: string | null): Holder | null {
    if (id === null || state === null) return null
    const { debounced_id: debouncedId, unclaimed_since: createdAt, debounced_run_at: runAt } = this.row
    const replaceable = id === debouncedId && createdAt !== null && runAt !== null ? { createdAt, runAt } : null
    return { id, state: readState(state, id), replaceable, isNew: false, job: null }
  }

  get holders(): readonly Holder[] {
    return [this.owner, this.followUp].filter((holder) => holder !== null)
  }

  /** Applies one enqueue. `state` is the state that the job would have without deduplication. */
  enqueue(job: JobDefinition, rule: Deduplication, state: JobState, mayBeResend: boolean): EnqueueResult {
    const sameJob = this.holders.find(({ id }) => id === job.id)
    if (sameJob !== undefined) return toResult('created', sameJob)
    const duplicate = this.asDuplicate(job, rule, mayBeResend)
    if (duplicate !== null) return duplicate
    if (rule.kind === 'debounce') return this.debounce(job, rule)
    if (this.owner !== null)
      return canFollowUp(job) ? this.follow(job, rule, this.owner.id) : this.takeOver(job, state, this.owner.id)
    if (rule.kind === 'throttle') this.expiresAt = this.row.now + rule.forMs
    this.owner = { id: job.id, state, replaceable: null, isNew: true, job }
    return toResult('created', this.owner)
  }

  /** Returns the result of an enqueue that changes nothing, or null if the job must be stored or merged. */
  asDuplicate(job: JobDefinition, rule: Deduplication, mayBeResend: boolean): EnqueueResult | null {
    const newestHolder = this.followUp ?? this.owner
    if (newestHolder === null) return null
    if (rule.kind !== 'debounce')
      return newestHolder === this.cancelling ? null : toResult('deduplicated', newestHolder)
    // The job ids of one sender increase, so an id that is not above its last one was already applied or replaced.
    const isSuperseded = this.lastIdOf(rule) >= job.id
    // @guard sql-resend-keeps-newer-input
    if (mayBeResend && isSuperseded) return toResult('deduplicated', newestHolder)
    return null
  }

  private lastIdOf(rule: Debounce): JobId {
    return this.senders.find(([sender]) => sender === rule.sender)?.[1] ?? ''
  }

  private takeOver(job: JobDefinition, state: JobState, ownerId: JobId): EnqueueResult {
    const metadata = withOrigin(job.metadata, { replaces: [...this.replaced, ownerId] })
    this.senders = []
    this.owner = { id: job.id, state, replaceable: null, isNew: true, job: { ...job, metadata } }
    return toResult('created', this.owner)
  }

  /** A key has room for one follow-up, so a later debounced job must be able to replace this job. */
  private follow(job: JobDefinition, rule: Deduplication, followUpOf: JobId): EnqueueResult {
    const { now } = this.row
    const deduplication = { ...rule, followUpOf }
    const replaceable = { createdAt: now, runAt: job.runAt ?? now + job.delayMs }
    this.followUp = { id: job.id, state: 'waiting', replaceable, isNew: true, job: { ...job, deduplication } }
    return toResult('created', this.followUp)
  }

  private debounce(job: JobDefinition, rule: Debounce): EnqueueResult {
    const { now } = this.row
    const newestHolder = this.followUp ?? this.owner
    const lastId = this.lastIdOf(rule)
    const isSuperseded = lastId >= job.id
    // Keep the most recent senders, and leave room for this one.
    const otherSenders = this.senders.filter(([sender]) => sender !== rule.sender).slice(1 - DEBOUNCE_SENDERS_MAX)
    this.senders = [...otherSenders, [rule.sender, isSuperseded ? lastId : job.id]]
    if (newestHolder !== null && newestHolder.replaceable !== null) {
      const times = newestHolder.replaceable
      this.replace(newestHolder, job, rule, { ...times, runAt: debouncedRunAt(times, rule, now) })
      return toResult('deduplicated', newestHolder)
    }
    const holder: Holder = { id: job.id, state: 'waiting', replaceable: null, isNew: true, job }
    if (this.owner === null) this.owner = holder
    else this.followUp = holder
    this.replace(holder, job, rule, { createdAt: now, runAt: now + rule.waitMs })
    return toResult('created', holder)
  }

  private replace(holder: Holder, job: JobDefinition, rule: Debounce, times: DebouncedTimes): void {
    const { now } = this.row
    const { runAt } = times
    holder.replaceable = times
    const followUpOf = holder === this.followUp ? this.owner?.id : undefined
    const deduplication = followUpOf === undefined ? rule : { ...rule, followUpOf }
    // The wait of a new job counts from its insert.
    const startTime = holder.isNew ? { runAt: null, delayMs: runAt - now } : { runAt, delayMs: 0 }
    // A replacement keeps the children of the job that it replaces, and adds its own triggers.
    const { children: newChildren = [], ...fields } = job
    const children = [...new Set([...(holder.job?.children ?? []), ...newChildren.filter(isTrigger)])]
    holder.job = { ...fields, ...startTime, ...(children.length > 0 && { children }), id: holder.id, deduplication }
    if (followUpOf === undefined) holder.state = runAt > now ? 'scheduled' : 'queued'
  }

  /** Forgets a new job that the store did not create. */
  withdraw(holder: Holder): void {
    if (holder === this.owner) this.owner = this.cancelling
    this.followUp = null
    this.senders = this.storedSenders(holder.id)
  }

  /** The parameters of `deduplication_set`, or null if the key is free. */
  toRow(): Row | null {
    const { owner, followUp, cancelling, row } = this
    if (owner === null) return null
    const replaced = cancelling === null || cancelling === owner ? this.replaced : [...this.replaced, cancelling.id]
    const senders = [...replaced.map((id) => [REPLACED, id]), ...this.senders]
    return {
      name: row.name,
      owner_id: owner.id,
      follow_up_id: followUp?.id ?? null,
      debounced_id: this.holders.findLast(({ replaceable }) => replaceable !== null)?.id ?? null,
      expires_at: this.expiresAt,
      senders: senders.length === 0 ? null : JSON.stringify(senders),
    }
  }
}

const toResult = (outcome: 'created' | 'deduplicated', { id, state }: Holder): EnqueueResult => ({ outcome, id, state })
