/** Test helpers for the backend protocol: default jobs, single claims and acks, and reads that must succeed. */
import { randomBytes } from 'node:crypto'
import type { AttemptRecord } from 'holdfast'
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  Ack,
  AckResult,
  Claim,
  ClaimedJob,
  ClaimResult,
  Heartbeat,
  LeaseRef,
  ReapDecision,
  RenewOutcome,
  StoredJob,
} from '#dist/src/backends/protocol/index.js'
import { systemClock } from '#dist/src/core/clock.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { createUlidFactory, systemRandom } from '#dist/src/core/random.js'
import { DEFAULT_RETRY } from '#dist/src/definitions/retry-policy.js'

export const ulid = createUlidFactory(systemClock, systemRandom)

/** A job with nothing special about it; `queue` also makes the id. */
export function definition(overrides: Partial<JobDefinition> = {}): JobDefinition {
  const { queue = 'default' } = overrides
  return {
    id: `${queue}/${ulid()}`,
    type: 'task',
    queue,
    payload: '{"n":1}',
    priority: 0,
    runAt: null,
    delayMs: 0,
    deadlineAt: null,
    timeoutMs: null,
    maxAttempts: 7,
    maxAttemptsFixed: false,
    retry: null,
    maxCrashes: 3,
    idempotencyKey: null,
    concurrencyKey: null,
    metadata: null,
    traceId: null,
    keepResultMs: null,
    replayOf: null,
    ...overrides,
  }
}

/** Stores a new job. */
export async function put(backend: Backend, overrides: Partial<JobDefinition> = {}): Promise<JobDefinition> {
  const job = definition(overrides)
  const { results } = await backend.call('job.enqueue', { jobs: [job] })
  if (results[0]?.outcome !== 'created') throw new Error(`not created: ${JSON.stringify(results[0])}`)
  return job
}

export const claimOf = (overrides: Partial<Claim> = {}): Claim => ({
  workerId: 'worker-a',
  nonce: randomBytes(12).toString('hex'),
  queues: ['default'],
  limit: 1,
  leaseMs: 30_000,
  deadRetentionMs: null,
  ...overrides,
})

export async function claimResultOf(backend: Backend, overrides: Partial<Claim> = {}): Promise<ClaimResult> {
  const { claimResults } = await backend.call('job.ackAndClaim', {
    acks: [],
    claims: [claimOf(overrides)],
    resend: false,
  })
  const [grant] = claimResults
  if (grant === undefined) throw new Error('the claim was not answered')
  return grant
}

export async function claim(backend: Backend, overrides: Partial<Claim> = {}): Promise<readonly ClaimedJob[]> {
  return (await claimResultOf(backend, overrides)).jobs
}

/** Claims one job that must be there. */
export async function claimOne(backend: Backend, overrides: Partial<Claim> = {}): Promise<ClaimedJob> {
  const [job] = await claim(backend, overrides)
  if (job === undefined) throw new Error('nothing to claim')
  return job
}

export async function sendAck(backend: Backend, ack: Ack): Promise<AckResult> {
  const { ackResults } = await backend.call('job.ackAndClaim', { acks: [ack], claims: [], resend: false })
  const [ackResult] = ackResults
  if (ackResult === undefined) throw new Error('the settlement was not answered')
  return ackResult
}

const base = ({ id, token }: LeaseRef) => ({ id, token, durationMs: 5, retentionMs: null })
const FAILURE = { code: 'HANDLER_ERROR', message: 'it failed' }

export const complete = (job: LeaseRef, output = '"done"'): Ack => ({
  ...base(job),
  kind: 'complete',
  output,
  outputRetentionMs: null,
})
export const retryIn = (job: LeaseRef, delayMs: number): Ack => ({
  ...base(job),
  kind: 'retry',
  delayMs,
  failure: FAILURE,
  crashes: 0,
  retry: DEFAULT_RETRY,
  maxAttempts: 7,
})
export const dead = (job: LeaseRef): ReapDecision => ({
  ...base(job),
  kind: 'dead',
  code: 'PERMANENT_ERROR',
  failure: { code: 'PERMANENT_ERROR', message: 'no use' },
  crashes: 0,
})
export const cancelled = (job: LeaseRef): ReapDecision => ({
  ...base(job),
  kind: 'cancel',
  failure: { code: 'CANCELLED', message: 'cancelled' },
})
export const release = (job: LeaseRef): Ack => ({ ...base(job), kind: 'release', started: true })
export const requeue = (job: LeaseRef): ReapDecision => ({
  ...base(job),
  kind: 'requeue',
  failure: { code: 'LEASE_EXPIRED', message: 'the lease ran out' },
  crashes: 1,
})

/** Every kind of ack that a lease holder can send. */
export const ACKS = { complete, retry: (job: LeaseRef) => retryIn(job, 1_000), dead, cancel: cancelled, release }

export async function stored(backend: Backend, id: string): Promise<StoredJob> {
  const [job] = (await backend.call('job.get', { ids: [id] })).jobs
  if (job === null || job === undefined) throw new Error(`no job ${id}`)
  return job
}

export async function history(backend: Backend, id: string): Promise<readonly AttemptRecord[]> {
  return (await backend.call('job.history', { ids: [id] })).attempts[0] ?? []
}

/** Reads everything about a job, for before-and-after comparisons. */
export async function picture(backend: Backend, id: string): Promise<object> {
  return { job: await stored(backend, id), attempts: await history(backend, id) }
}

export async function renew(backend: Backend, job: LeaseRef, leaseMs = 30_000): Promise<RenewOutcome | undefined> {
  const { outcomes } = await backend.call('lease.renew', { leases: [{ id: job.id, token: job.token }], leaseMs })
  return outcomes[0]
}

export async function progress(backend: Backend, job: LeaseRef): Promise<AckResult | undefined> {
  const updates = [{ id: job.id, token: job.token, progress: '0.5', lines: [], maxLogLines: 0 }]
  return (await backend.call('job.update', { updates })).ackResults[0]
}

/** A worker heartbeat with default values. */
export const heartbeatOf = (id: string, overrides: Partial<Heartbeat> = {}): Heartbeat => ({
  id,
  queues: ['default'],
  types: ['task'],
  moreTypes: 0,
  moreQueues: 0,
  concurrency: 3,
  running: 1,
  isStopping: false,
  host: 'a',
  pid: 7,
  upMs: 60_000,
  nodeVersion: '20.0.0',
  version: '0.0.1',
  ...overrides,
})

/** Sends worker heartbeats and departures. */
export const announce = (
  backend: Backend,
  workers: readonly Heartbeat[],
  gone: readonly string[] = [],
): Promise<{ readonly recorded: number }> =>
  backend.call('worker.heartbeat', { workers, stoppedWorkerIds: gone, forgetAfterMs: 300_000 })

/** Registers a worker that owns partitions of the topic, but never claims a job. */
export async function announceOwner(backend: Backend, id: string, topic: string): Promise<void> {
  const record = { topics: [topic], concurrency: 6 }
  await backend.call('worker.heartbeat', {
    workers: [heartbeatOf(id, { queues: [topic], ...record })],
    stoppedWorkerIds: [],
    forgetAfterMs: 300_000,
    member: { record: JSON.stringify(record), since: 0, locks: [], unlocks: [], lockMs: 60_000 },
  })
}
