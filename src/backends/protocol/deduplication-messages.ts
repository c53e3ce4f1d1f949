/**
 * The rules for unique and debounced jobs, and the messages that change a job before it starts.
 *
 * Keys are scoped to a queue and a job type. `unique` and `debounce` share their keys, and `throttle` has its own. A
 * shared key has at most two unfinished jobs: its owner, and one follow-up. The follow-up is `waiting` until the owner
 * has finished or was removed. It then becomes the owner, and is `scheduled` or `queued` according to its run time.
 *
 * `job.enqueue` applies the first matching rule to each job, in request order:
 * 1. A job with this id exists: `created`, as for any resend.
 * 2. `unique`: if the key has an unfinished job, `deduplicated` with the newest one, unless its cancellation was
 *    requested. The new job is then its follow-up, which rule 5 treats like a debounced job, or else takes over the
 *    key (see `canFollowUp`).
 * 3. `throttle`: if a job with the key was created less than `forMs` ago, `deduplicated` with that job, even if it was
 *    deleted since. Its state is then reported as `completed`. The `forMs` of that earlier job decides. A resend
 *    of that job itself is `created`.
 * 4. `debounce`, if the request may be a resend and the key has already applied this or a greater id from the same
 *    sender: `deduplicated` with the newest job, and nothing changes. A key remembers `DEBOUNCE_SENDERS_MAX` senders.
 * 5. `debounce`, if the newest job of the key was created by `debounce` and was never claimed: `deduplicated` with that
 *    job. It keeps its id, creation time, signals and children, gains the triggers of the new job, and takes every other
 *    field from it. A job that is already due keeps its run time, and with it its position in the queue. The run time
 *    of any other job becomes `min(now + waitMs, createdAt + maxWaitMs)`.
 * 6. Otherwise the job is created, subject to the enqueue rate limit. A debounced job runs at `now + waitMs`, and is a
 *    follow-up if the key has an owner.
 *
 * A job that takes over a key *replaces* its owner, and the unfinished jobs that this owner has replaced. Its origin lists
 * them, and a worker does not call its handler until they have finished. If it leaves the key before then, the newest of
 * them becomes the owner again, so that the next job waits too.
 *
 * The client never combines deduplication with an idempotency key. It never combines `debounce` with a topic, parents,
 * `runAt` or `delayMs`. It sends the replay of a unique or debounced job as `unique`.
 */
import type { JobDefinition, JobId, JobState } from '../../core/job.ts'

/** A key remembers the last applied id of this many senders. The least recent sender is forgotten first. */
export const DEBOUNCE_SENDERS_MAX = 32

/** A store lets a job wait for only one thing: its parents, its sequence, its partition or the owner of its key. */
export const canFollowUp = ({ after, sequence, keyHash }: JobDefinition): boolean =>
  after === undefined && sequence === undefined && keyHash === undefined

/** The fields to change. Omitted fields are unchanged. At most one of `runAt` and `delayMs` is set. */
export interface JobEdit extends Partial<Pick<JobDefinition, 'payload' | 'priority' | 'metadata' | 'delayMs'>> {
  readonly id: JobId
  readonly runAt?: number
  /** Null removes the label. It shares a stored field with `metadata`, so stores apply both with `editedMetadata`. */
  readonly label?: string | null
  /** Whether a schema has accepted the new payload. It comes only with `label`, and shares the same field. */
  readonly isValidated?: boolean
}

/**
 * - `edited`: all fields were changed atomically. `state` is the state afterwards.
 * - `started`: the job is running or finished, has been suspended, has an attempt in its history, or has checkpoints and
 *   was claimed. Nothing changed.
 */
export type EditResult =
  { readonly outcome: 'edited' | 'started'; readonly state: JobState } | { readonly outcome: 'not_found' }

export interface DeduplicationKey {
  readonly queue: string
  readonly type: string
  readonly key: string
}

export interface DeduplicationProtocol {
  /**
   * Changes a job that has not started. `delayMs` counts from now, or from its release if the job waits for parents. A
   * `waiting` job stays `waiting`. A job in a topic keeps its position, and the client sends no priority for it.
   */
  'job.edit': { request: JobEdit; reply: EditResult }
  /**
   * Returns the jobs that hold a key, without a scan: the owner, then the follow-up, then the job whose `throttle`
   * period is still open. The last one may no longer exist.
   */
  'job.keyHolders': { request: DeduplicationKey; reply: { readonly ids: readonly JobId[] } }
}
