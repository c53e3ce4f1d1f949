/**
 * Pure functions that decide what happens to a job after a failure or an expired lease, and when it runs again. Stores
 * only validate and apply these decisions, so the Lua and SQL implementations cannot drift apart.
 */
import type { Clock } from '../core/clock.ts'
import {
  type Deduplication,
  type Failure,
  failureClass,
  type JobDefinition,
  type JobId,
  type JobState,
  type RetryPolicy,
} from '../core/job.ts'
import type { Random } from '../core/random.ts'
import { CLOCK_TOLERANCE_MS } from './protocol/clock-messages.ts'
import type { Ack, ClaimedJob } from './protocol/index.ts'

/** The attempt and crash counts of a job, with their limits. */
export type AttemptCounts = Pick<ClaimedJob, 'attempt' | 'maxAttempts' | 'crashes' | 'maxCrashes'>

export type FailureDecision =
  | { readonly next: 'retry'; readonly delayMs: number; readonly crashes: number }
  | { readonly next: 'dead'; readonly code: string; readonly crashes: number }
  | { readonly next: 'cancel'; readonly crashes: number }

/**
 * Returns the backoff delay after failure number `failures` (from 1). Jitter is applied after the cap, and the result
 * is clamped to [0, cap]. https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/ explains why jitter
 * is on by default.
 */
export function retryDelayMs(policy: RetryPolicy, failures: number, random: Random): number {
  if (policy.kind === 'immediate' || policy.kind === 'none' || policy.kind === 'onCrash') return 0
  // 2 ** 1024 is Infinity, which would make a base of 0 NaN.
  const exponent = Math.min(failures - 1, 1023)
  const backoffMs = policy.kind === 'fixed' ? policy.baseMs : Math.min(policy.capMs, policy.baseMs * 2 ** exponent)
  if (policy.jitter === 0) return backoffMs
  const jittered = backoffMs * (1 + policy.jitter * (2 * random.next() - 1))
  return Math.round(Math.min(Math.max(0, jittered), policy.capMs))
}

/** Decides whether a failed attempt retries, dead-letters or cancels the job. */
export function decideFailure(
  failure: Failure,
  counts: AttemptCounts,
  policy: RetryPolicy,
  random: Random,
): FailureDecision {
  const kind = failure.permanent === true ? 'permanent' : failureClass(failure.code)
  if (kind === 'cancelled') return { next: 'cancel', crashes: 0 }
  const isFinal = kind === 'permanent' || kind === 'deadline' || (policy.kind === 'onCrash' && kind !== 'panic')
  if (isFinal) return { next: 'dead', code: failure.code.toUpperCase(), crashes: 0 }
  const crashes = kind === 'panic' ? counts.crashes + 1 : 0
  if (crashes > 0 && crashes >= counts.maxCrashes) return { next: 'dead', code: 'PANIC', crashes }
  // @guard retry-checks-max-attempts
  if (counts.attempt >= counts.maxAttempts) return { next: 'dead', code: 'MAX_ATTEMPTS_EXCEEDED', crashes }
  return { next: 'retry', delayMs: failure.retryAfterMs ?? retryDelayMs(policy, counts.attempt, random), crashes }
}

export type ExpiryDecision =
  | { readonly next: 'requeue'; readonly crashes: number }
  | { readonly next: 'dead'; readonly code: string; readonly crashes: number }
  | { readonly next: 'cancel'; readonly crashes: number }
  | { readonly next: 'release' }

/**
 * Decides what happens after a lease expires. If the worker died, the attempt is used and counts as a crash. If the
 * worker only failed to renew the lease, the job is not at fault and is released without using an attempt.
 */
export function decideExpiry(counts: AttemptCounts, cancelRequested: boolean, hasDied = true): ExpiryDecision {
  const crashes = counts.crashes + 1
  if (cancelRequested) return { next: 'cancel', crashes }
  if (!hasDied) return { next: 'release' }
  // @guard lease-expiry-checks-max-attempts
  if (counts.attempt >= counts.maxAttempts) return { next: 'dead', code: 'MAX_ATTEMPTS_EXCEEDED', crashes }
  if (crashes >= counts.maxCrashes) return { next: 'dead', code: 'CRASH_LOOP', crashes }
  return { next: 'requeue', crashes }
}

/** The failure recorded for an attempt whose lease expired. */
export function expiryFailure(workerId: string): Failure {
  return { code: 'LEASE_EXPIRED', message: `the lease of ${workerId} expired before the attempt finished` }
}

/** The failure that the history records for a release with `isInterrupted`. It is not the job's `lastFailure`. */
export const INTERRUPTION: Failure = {
  code: 'SHUTTING_DOWN',
  message: 'the worker shut down before the job made progress',
}

/** The failure recorded for a job that was not running when its deadline passed. */
export const DEADLINE_FAILURE: Failure = {
  code: 'DEADLINE_EXCEEDED',
  message: 'the deadline passed while the job was waiting to start or resume',
}

/** A stored failure can have either message. */
export const isDeadlineWhileWaiting = (failure: Failure | null): boolean =>
  failure?.message === DEADLINE_FAILURE.message || failure?.message === 'the deadline passed before the job could start'

/** The failure recorded for a job whose type no worker handled in time. */
export const unknownTypeFailure = (type: string): Failure => ({
  code: 'UNKNOWN_JOB_TYPE',
  message: `no live worker has had a handler for the job type '${type}'`,
})

/**
 * Returns the epoch of the next lease. It is greater than the previous epoch, and at least the store's time in
 * microseconds.
 */
export function nextEpoch(previous: number, storeNowMs: number): number {
  return nextEpochUs(previous, Math.floor(storeNowMs * 1000))
}

/**
 * Returns the time beyond which a stored time must come from a clock that was ahead. This process's clock has to agree,
 * because the stored times are right if the store's clock has wrongly gone back.
 */
export const clockHorizon = (storeNowMs: number, clock: Pick<Clock, 'now'>): number =>
  Math.max(storeNowMs, clock.now()) + CLOCK_TOLERANCE_MS

/** Like `nextEpoch`, for a store whose clock reports microseconds. */
export function nextEpochUs(previous: number, storeNowUs: number): number {
  return Math.max(previous + 1, storeNowUs)
}

/**
 * Caches the prefix of the last token as a flat string. The jobs of one claim share the prefix, and without the cache
 * each token would be a V8 rope of seven pieces.
 */
let tokenPrefix = { epoch: 0, workerId: '', nonce: '', text: '0::.' }

/** Returns the fencing token of a lease. `ordinal` distinguishes the jobs of one claim. */
export function leaseToken(epoch: number, workerId: string, nonce: string, ordinal: number): string {
  if (epoch !== tokenPrefix.epoch || nonce !== tokenPrefix.nonce || workerId !== tokenPrefix.workerId)
    tokenPrefix = { epoch, workerId, nonce, text: [epoch, workerId, `${nonce}.`].join(':') }
  return tokenPrefix.text + ordinal
}

/** Returns the epoch at the start of a lease token. */
export const tokenEpoch = (token: string): number => Number(token.slice(0, token.indexOf(':')))

/** Returns when a lease began, on the store's clock. */
export const claimTimeOf = (token: string): number => Math.floor(tokenEpoch(token) / 1000)

/** The states that a job can be in after each kind of ack was applied. Stores use them to recognize a resent ack. */
const STATES_AFTER: Readonly<Record<Ack['kind'], readonly JobState[]>> = {
  complete: ['completed'],
  retry: ['retry_wait', 'queued', 'cancelled'],
  dead: ['dlq'],
  cancel: ['cancelled'],
  release: ['queued', 'cancelled'],
  wait: ['scheduled', 'queued', 'cancelled'],
  requeue: ['queued'],
}

/** Returns the states that `ack` can leave its job in. A release with a delay schedules the job, as a wait does. */
export function statesAfter(ack: Ack): readonly JobState[] {
  if (isYield(ack)) return ['waiting', ...STATES_AFTER.release]
  return STATES_AFTER[ack.kind === 'release' && ack.delayMs !== undefined ? 'wait' : ack.kind]
}

export type YieldAck = Extract<Ack, { kind: 'release' }> & { readonly yieldTo: readonly JobId[] }

export const isYield = (ack: Ack): ack is YieldAck => ack.kind === 'release' && ack.yieldTo !== undefined

/** Returns the requested front of the sequence. It lists each job once, including the job that yields. */
export const yieldOrder = ({ id, yieldTo }: YieldAck): readonly JobId[] => [...new Set([...yieldTo, id])]

/** Makes a job from `CompletionEffects` fit a queue that is a topic. A worker then dead-letters it with the reason. */
export const asTopicJob = ({ sequence: _sequence, ...job }: JobDefinition): JobDefinition => ({ ...job, keyHash: 0 })

/** How long a store remembers the nonce of a publish, so that it can deduplicate a resend. */
export const PUBLISH_DEDUP_MS = 60_000

type Debounce = Extract<Deduplication, { readonly kind: 'debounce' }>

export interface DebouncedTimes {
  readonly createdAt: number
  readonly runAt: number
}

/**
 * Returns the run time of an unclaimed job after another debounced enqueue at `now`. `debounce_rules.lua` applies the
 * same rule on Redis.
 */
export function debouncedRunAt({ createdAt, runAt }: DebouncedTimes, rule: Debounce, now: number): number {
  // A later run time would move a due job to the back of the queue. In a backlog, the job would then never run.
  // @guard debounce-keeps-due-job-in-place
  if (runAt <= now) return runAt
  return Math.min(now + rule.waitMs, createdAt + (rule.maxWaitMs ?? Number.POSITIVE_INFINITY))
}
