/**
 * A specification of the lease protocol: the reply to each message and the resulting state.
 * It is independent of the stores. The exploration compares every reply of the real store with it.
 */
import type { AckResult } from '#dist/src/backends/protocol/index.js'
import type { JobState } from '#dist/src/core/job.js'

export const LEASE_MS = 20
export const TICK_MS = 10
export const RETRY_DELAY_MS = 10

export type AckKind = 'complete' | 'retry' | 'release'

/** A message in flight from the holder of claim `grant`, or from a reaper that saw the lease expired. */
export interface Message {
  readonly kind: AckKind | 'renew' | 'requeue'
  readonly job: number
  readonly grant: number
}

export interface SpecJob {
  state: Exclude<JobState, 'waiting' | 'scheduled' | 'dlq'>
  /** The claim that may write, or 0. */
  holder: number
  expiresAt: number
  runAt: number
  attempts: number
  cancelRequested: boolean
  /** The claim whose resent ack would be recognised, or 0. */
  recognised: number
}

export interface Spec {
  now: number
  readonly jobs: SpecJob[]
  /** All claims so far, each with its worker, its job and the outcome that the worker chose. */
  readonly claimResults: { readonly worker: number; readonly job: number; decided: AckKind | null }[]
  inFlight: Message[]
}

export function begin(jobs: number): Spec {
  const job = (): SpecJob => ({
    state: 'queued',
    holder: 0,
    expiresAt: 0,
    runAt: 0,
    attempts: 0,
    cancelRequested: false,
    recognised: 0,
  })
  return { now: 0, jobs: Array.from({ length: jobs }, job), claimResults: [], inFlight: [] }
}

export function copy({ now, jobs, claimResults, inFlight }: Spec): Spec {
  return {
    now,
    jobs: jobs.map((job) => ({ ...job })),
    claimResults: claimResults.map((grant) => ({ ...grant })),
    inFlight: [...inFlight],
  }
}

/**
 * States with equal keys behave the same. The key ignores the order of messages in flight, and identifies workers by
 * the order of their first claims.
 */
export function keyOf({ now, jobs, claimResults, inFlight }: Spec): string {
  const names = [...new Set(claimResults.map(({ worker }) => worker))]
  const rows = jobs.map((job) => Object.values(job).join())
  const given = claimResults.map(({ worker, job, decided }) => `${names.indexOf(worker)}${job}${decided}`)
  const messages = inFlight.map(({ kind, job, grant }) => `${kind}${job}${grant}`).sort()
  return `${now}|${rows.join(';')}|${given.join()}|${messages.join()}`
}

const isDue = ({ state, runAt }: SpecJob, now: number): boolean =>
  state === 'queued' || (state === 'retry_wait' && runAt <= now)

/** Leases the first runnable job to `worker`. Returns the job number or null. */
export function claim(spec: Spec, worker: number): number | null {
  const ready = [...spec.jobs.keys()].filter((index) => isDue(spec.jobs[index] as SpecJob, spec.now))
  const [first] = ready.sort((a, b) => (spec.jobs[a]?.runAt ?? 0) - (spec.jobs[b]?.runAt ?? 0) || a - b)
  const job = first === undefined ? undefined : spec.jobs[first]
  if (first === undefined || job === undefined) return null
  spec.claimResults.push({ worker, job: first, decided: null })
  Object.assign(job, {
    state: 'running',
    holder: spec.claimResults.length,
    expiresAt: spec.now + LEASE_MS,
    recognised: 0,
  })
  job.attempts += 1
  return first
}

function settle(job: SpecJob, { kind, grant }: Message, now: number): AckResult {
  if (job.holder !== grant) return job.recognised === grant ? 'alreadyApplied' : 'leaseLost'
  job.holder = 0
  job.recognised = grant
  if (kind === 'complete') {
    job.state = 'completed'
    return 'applied'
  }
  if (job.cancelRequested) {
    job.state = 'cancelled'
    return 'cancelled'
  }
  job.state = kind === 'retry' ? 'retry_wait' : 'queued'
  if (kind === 'retry') job.runAt = now + RETRY_DELAY_MS
  else job.attempts -= 1
  return 'applied'
}

function requeue(job: SpecJob, grant: number, now: number): AckResult {
  if (job.holder !== grant || job.expiresAt > now) return 'leaseLost'
  Object.assign(job, { holder: 0, recognised: 0, state: job.cancelRequested ? 'cancelled' : 'queued' })
  return job.cancelRequested ? 'cancelled' : 'applied'
}

/** Applies a message and returns the expected reply. */
export function deliver(spec: Spec, message: Message): string {
  const job = spec.jobs[message.job]
  if (job === undefined) return 'gone'
  if (message.kind === 'requeue') return requeue(job, message.grant, spec.now)
  if (message.kind !== 'renew') return settle(job, message, spec.now)
  if (job.holder !== message.grant) return 'leaseLost'
  job.expiresAt = spec.now + LEASE_MS
  return job.cancelRequested ? 'cancelRequested' : 'renewed'
}

export function cancel(spec: Spec, index: number, force: boolean): string {
  const job = spec.jobs[index]
  if (job === undefined) return 'not_found'
  if (job.state === 'completed' || job.state === 'cancelled') return 'already_terminal'
  if (job.state === 'running' && !force) {
    job.cancelRequested = true
    return 'requested'
  }
  Object.assign(job, { state: 'cancelled', holder: 0, recognised: 0 })
  return 'cancelled'
}

/** The claims whose leases have expired. */
export const expired = (spec: Spec): readonly number[] =>
  spec.jobs.filter((job) => job.holder !== 0 && job.expiresAt <= spec.now).map((job) => job.holder)

/** The states that the store may report. A due job may or may not have been promoted yet. */
export const shown = (job: SpecJob, now: number): readonly JobState[] =>
  job.state === 'retry_wait' && job.runAt <= now ? ['retry_wait', 'queued'] : [job.state]
