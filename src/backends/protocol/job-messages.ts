/**
 * The messages about single jobs: enqueue, turn (settle and claim), leases, cancel, reads.
 * All are batches of plain data that can cross a thread; a single job is a batch of one.
 */
import type {
  AttemptRecord,
  Failure,
  JobDefinition,
  JobId,
  JobRecord,
  JobState,
  LeaseToken,
  Payload,
  RetryPolicy,
} from '../../core/job.ts'
import type { WithEndedParents } from './dependency-messages.ts'
import type { FieldsWith } from './job-fields.ts'
import type { Checkpoint } from './step-messages.ts'
import type { KeepDead, ThrottleReason } from './store-messages.ts'

/**
 * `created` is also the answer when the very same id is sent again, so that an enqueue may be repeated after a lost reply.
 * `deduplicated`: the queue has a job with the same idempotency key, whose id and state are given.
 * `refused`: the queue accepts no more for now; nothing was stored. Entries count one by one, in their order.
 * `misplaced`: a job with a `keyHash` for a queue that is no topic, or one without for a topic; nothing was stored, whatever its idempotency key.
 */
export type EnqueueResult =
  | {
      readonly outcome: 'created' | 'deduplicated'
      readonly id: JobId
      readonly state: JobState
      /** All that it waits for was stored in the same step, so that none of these can have ended before; absent: that is not known. */
      readonly isWithParents?: true
    }
  | { readonly outcome: 'refused'; readonly id: JobId; readonly retryAfterMs: number }
  | { readonly outcome: 'misplaced'; readonly id: JobId; readonly isTopic: boolean }

/** One line of a job's log. `number` counts the lines of the attempt from 1; `text` is the line as JSON, which stores keep unread. */
export interface UpdateLine {
  readonly number: number
  readonly text: string
}

/**
 * What a running job says of itself. A note may come twice: a line whose number is not above the last one stored of the same
 * lease is known already.
 */
export interface JobUpdate {
  /** null: as it was. */
  readonly progress: Payload | null
  /** By rising number; some may have been left out. */
  readonly lines: readonly UpdateLine[]
  /** How many lines the job keeps in all, the newest. */
  readonly keepLines: number
  /** What the run did, by rising number; absent: nothing that is stored. Only where the store has `steps`. */
  readonly steps?: readonly Checkpoint[]
}

export interface LogQuery {
  readonly id: JobId
  /** The last line that is known; null: from the oldest that is kept. */
  readonly after: LinePlace | null
  readonly limit: number
}

/** Where a line is in the log of its job: lines are in the order of these two. */
export interface LinePlace {
  readonly leaseEpoch: number
  readonly number: number
}

export type StoredLine = LinePlace & UpdateLine

interface AckBase {
  readonly id: JobId
  readonly token: LeaseToken
  /** What the attempt had not told yet, stored in the same step if this settlement applies and the job is kept. */
  readonly note?: JobUpdate
  /** How long the handler ran. */
  readonly durationMs: number
  /** How long the record is kept if this ends the job; null: for ever; 0: not at all. */
  readonly keepMs: number | null
}

/** How an attempt ends, with the token that proves the right to say so. */
export type Ack =
  | (AckBase & {
      readonly kind: 'complete'
      /** null: the output is not kept. */
      readonly output: Payload | null
      readonly keepOutputMs: number | null
    })
  | (AckBase & {
      readonly kind: 'retry'
      readonly delayMs: number
      readonly failure: Failure
      readonly crashes: number
      /** Frozen with the job from the first failure on. */
      readonly retry: RetryPolicy
      readonly maxAttempts: number
    })
  | (AckBase & {
      readonly kind: 'dead'
      readonly code: string
      readonly failure: Failure
      readonly crashes: number
    })
  | (AckBase & { readonly kind: 'cancel'; readonly failure: Failure })
  /** Gives the job back uncharged. `started`: the handler was called, so the attempt is worth a record. */
  | (AckBase & { readonly kind: 'release'; readonly started: boolean })
  /**
   * The job sleeps, `scheduled`, for so long or until a signal of one of those names comes, and has its whole budget again. It is queued at once when it
   * waits for signals and was sent more than the run has `seen`. Only where the store has `steps`.
   */
  | (AckBase & {
      readonly kind: 'wait'
      readonly delayMs: number
      readonly awaits: readonly string[]
      readonly seen: number
    })
  /** Only in `lease.reap`: the lease ran out and budget is left. */
  | (AckBase & { readonly kind: 'requeue'; readonly failure: Failure; readonly crashes: number })

/** What is decided about an expired lease; only its owner can complete a job. */
export type ReapDecision = Exclude<Ack, { readonly kind: 'complete' | 'wait' }>

/**
 * `applied`: done now. `alreadyApplied`: this same settlement was applied before. `cancelled`: a retry, release, wait or
 * requeue of a job whose cancellation was requested became its cancellation. `leaseLost`: another grant, an expiry or
 * a forced cancellation took the job; nothing was changed. `gone`: the job is not there any more.
 */
export type AckResult = 'applied' | 'alreadyApplied' | 'cancelled' | 'leaseLost' | 'gone'

export interface Claim extends KeepDead {
  readonly workerId: string
  /** Unique to this claim; a turn sent again under the same nonce gets the jobs it was given the first time. */
  readonly nonce: string
  /** In the order in which they are to be looked at; paused queues give nothing. */
  readonly queues: readonly string[]
  readonly limit: number
  /**
   * No more is granted once the payloads come to so many bytes, so that the first job always goes; absent: any number. A store may look at a few jobs
   * at a time, and go by what it keeps compressed.
   */
  readonly bytes?: number
  readonly leaseMs: number
  /**
   * Only jobs of these types are granted; absent: of all. Those of other types stay `queued` in their order and hold up nobody: a store may
   * set them aside, and names such types in `store.maintain`. `more` and `throttled` say nothing of them.
   */
  readonly types?: readonly string[]
  /**
   * Those of `queues` that are topics, with the partitions to be looked at; absent: none, and a topic among `queues` gives nothing. Of each
   * partition at most its head is granted, and only while it is not running; one of another type than `types` stays the head.
   */
  readonly partitions?: Readonly<Record<string, readonly number[]>>
  /** Topics that other workers also claim from. This affects only wake-up hints, see `topicsToHandOver`. */
  readonly sharedTopics?: readonly string[]
}

/** A job with a fresh lease. Times are the store's. */
export interface ClaimedJob {
  readonly id: JobId
  readonly type: string
  readonly queue: string
  readonly payload: Payload
  readonly token: LeaseToken
  readonly attempt: number
  readonly maxAttempts: number
  readonly maxAttemptsFixed: boolean
  readonly crashes: number
  readonly maxCrashes: number
  readonly retry: RetryPolicy | null
  readonly timeoutMs: number | null
  readonly deadlineAt: number | null
  /** Time to the deadline on the store's clock when the lease was given. */
  readonly deadlineInMs: number | null
  readonly metadata: Readonly<Record<string, unknown>> | null
  readonly traceId: string | null
  readonly keepResultMs: number | null
  /** How long after its `runAt` it was granted, never below 0; absent: the store does not say. */
  readonly waitedMs?: number
  /** There may be records of steps from before this run; absent: there are none. */
  readonly resumed?: true
}

/** A queue that gave less than was asked for and waits, because of a limit. */
export interface Throttle {
  readonly queue: string
  readonly reason: ThrottleReason
  /** Time until its rate permits the next start; null: nobody knows. */
  readonly inMs: number | null
}

export interface ClaimResult {
  readonly jobs: readonly ClaimedJob[]
  /** True when the queues may hold more that could run now. */
  readonly more: boolean
  /** Time until the next delayed job of these queues is due; null: none is waiting. */
  readonly dueInMs: number | null
  /** Jobs that were found past their deadline and are in the dead letters now. */
  readonly deadlined: readonly JobId[]
  /** Absent: no limit held anything back. */
  readonly throttled?: readonly Throttle[]
  /** Queues that were looked at and are under limits, so that an end of an attempt there may let another begin; absent: none. */
  readonly limited?: readonly string[]
  /** Queues where this claim set jobs aside for workers with other handlers, which may be idle; absent: none, or the store has told them. */
  readonly forOthers?: readonly string[]
}

export interface LeaseRef {
  readonly id: JobId
  readonly token: LeaseToken
}

/** `cancelRequested`: renewed, and somebody asked for the cancellation of the job. */
export type RenewOutcome = 'renewed' | 'cancelRequested' | 'leaseLost' | 'gone'

export interface ExpiredLease extends LeaseRef {
  readonly workerId: string
  readonly attempt: number
  readonly maxAttempts: number
  readonly crashes: number
  readonly maxCrashes: number
  readonly cancelRequested: boolean
  readonly startedAt: number
  readonly expiredForMs: number
}

export type CancelOutcome = 'cancelled' | 'requested' | 'already_terminal' | 'not_found'
export type PromoteOutcome = 'promoted' | 'invalid_state' | 'not_found'
/** `running`: it stays, and its owner goes on. */
export type RemoveOutcome = 'removed' | 'running' | 'not_found'

/** A record as a store holds it: values still encoded. */
export interface StoredJob
  extends ReadFields,
    Omit<JobRecord, keyof ReadFields | 'lane' | 'progress' | 'scheduleId' | 'scheduledFor'> {
  /** Of a `waiting` job: the parents that it still waits for. Only from `job.get`. */
  readonly openParents?: readonly JobId[]
  /** Jobs noted under it as waiting for it, the first 25 by id. Only from `job.get`; absent: none. */
  readonly children?: { readonly count: number; readonly ids: readonly JobId[] }
  readonly output: Payload | null
  readonly progress: Payload | null
}

type ReadFields = Pick<JobDefinition, FieldsWith<{ isRead: true }>>

export interface ListQuery {
  readonly queue: string | null
  readonly states: readonly JobState[] | null
  readonly type: string | null
  readonly limit: number
  /** Opaque text from the reply before, at most about 1 kB; null: from the newest on. */
  readonly cursor: string | null
  /**
   * The page may end after this time with fewer jobs than asked, or none, and a cursor; absent: a store looks on until it has some, or
   * there are no more.
   */
  readonly budgetMs?: number
}

export interface JobProtocol {
  'job.enqueue': {
    /** `resend` false: none of these ids was ever sent before, so that a store need not look for them among ended jobs. */
    request: { readonly jobs: readonly JobDefinition[]; readonly resend?: boolean }
    reply: { readonly results: readonly EnqueueResult[] }
  }
  'job.ackAndClaim': {
    /** `resend`: this very turn was sent before and its outcome is not known. */
    request: {
      readonly acks: readonly Ack[]
      readonly claims: readonly Claim[]
      readonly resend: boolean
    }
    reply: WithEndedParents & {
      readonly ackResults: readonly AckResult[]
      readonly claimResults: readonly ClaimResult[]
    }
  }
  'lease.renew': {
    request: { readonly leases: readonly LeaseRef[]; readonly leaseMs: number }
    reply: { readonly outcomes: readonly RenewOutcome[] }
  }
  /** Applies decisions about expired leases (only if still expired), then names up to `limit` more that are. */
  'lease.reap': {
    request: { readonly decisions: readonly ReapDecision[]; readonly limit: number }
    reply: WithEndedParents & {
      readonly ackResults: readonly AckResult[]
      readonly expired: readonly ExpiredLease[]
      /** `dependency.due` has something to name; absent: nothing. */
      readonly dependenciesDue?: true
    }
  }
  'job.update': {
    request: { readonly notes: readonly (LeaseRef & JobUpdate)[] }
    reply: { readonly ackResults: readonly AckResult[] }
  }
  /** For each query its lines in order; none for a job that is not there. */
  'job.logs': {
    request: { readonly queries: readonly LogQuery[] }
    reply: { readonly logs: readonly (readonly StoredLine[])[] }
  }
  /** `force` takes a running job from its owner at once. With `dead` it ends in the dead letters for that reason, and the outcome is the same. */
  'job.cancel': {
    request: {
      readonly ids: readonly JobId[]
      readonly force: boolean
      readonly keepMs: number | null
      readonly dead?: Failure
    }
    reply: WithEndedParents & { readonly outcomes: readonly CancelOutcome[] }
  }
  /** Removes jobs that do not run, with all that is kept of them; their idempotency keys are free. */
  'job.remove': {
    request: { readonly ids: readonly JobId[] }
    reply: { readonly outcomes: readonly RemoveOutcome[] }
  }
  /** Makes scheduled and retrying jobs due now. */
  'job.promote': {
    request: { readonly ids: readonly JobId[] }
    reply: { readonly outcomes: readonly PromoteOutcome[] }
  }
  /** null: not there. `progress`: only where it is asked for; what it tells is not older than the state. */
  'job.states': {
    request: { readonly ids: readonly JobId[]; readonly withProgress?: boolean }
    reply: { readonly states: readonly (JobState | null)[]; readonly progress?: readonly (Payload | null)[] }
  }
  /** `childrenAfter`: instead of the first 25 `children` those behind this id, up to CHILDREN_MAX; `''`: from the first on. */
  'job.get': {
    request: { readonly ids: readonly JobId[]; readonly childrenAfter?: JobId }
    reply: { readonly jobs: readonly (StoredJob | null)[] }
  }
  /** How many ready jobs of its queue come before each, `limit` standing for so many or more; null: it is not ready, or goes by its key. */
  'job.position': {
    request: { readonly ids: readonly JobId[]; readonly limit: number }
    reply: { readonly ahead: readonly (number | null)[] }
  }
  /** Newest first. Payloads and outputs are left empty. */
  'job.list': {
    request: ListQuery
    /** `looked`: jobs that were held against the query; absent: as many as there are. */
    reply: { readonly jobs: readonly StoredJob[]; readonly cursor: string | null; readonly looked?: number }
  }
  /** Attempts of each job in order, the running one last. */
  'job.history': {
    request: { readonly ids: readonly JobId[] }
    reply: { readonly attempts: readonly (readonly AttemptRecord[])[] }
  }
}
