/** Test helpers for flow control per concurrency key, on the queue `default`. */
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  Claim,
  ClaimedJob,
  ClaimResult,
  KeyChange,
  KeyUsage,
  PolicyChange,
  RateLimit,
} from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { claimResultOf, complete, definition } from './protocol.ts'

export const QUEUE = 'default'
export const HOUR = 3_600_000
/** The name under which `keyOf` reports a job without a key. */
export const KEYLESS = 'keyless'

export const perHour = (limit: number, burst = limit): RateLimit => ({ limit, perMs: HOUR, burst })

/** Changes the queue's policy, and repeats the request while the store is indexing. */
export async function setPolicy(raw: Backend, change: Omit<PolicyChange, 'queue'>): Promise<void> {
  const request = { changes: [{ queue: QUEUE, ...change }] }
  let reply = await raw.call('queue.policy', request)
  while (reply.isIndexing === true) reply = await raw.call('queue.policy', request)
}

export const changeKeys = (raw: Backend, ...changes: readonly KeyChange[]): Promise<unknown> =>
  raw.call('key.change', { queue: QUEUE, changes })

export const pauseFor = (forMs: number) => ({ paused: true, pause: { by: null, reason: null, forMs } }) as const

/** Enqueues the given number of jobs for each key, one key after the other. The payload of a job is its key. */
export async function fill(
  raw: Backend,
  counts: Readonly<Record<string, number>>,
  overrides: Partial<JobDefinition> = {},
): Promise<readonly string[]> {
  const jobs = Object.entries(counts).flatMap(([key, length]) =>
    Array.from({ length }, () =>
      definition({ concurrencyKey: key === KEYLESS ? null : key, payload: JSON.stringify(key), ...overrides }),
    ),
  )
  const size = raw.limits.enqueueJobs
  for (let from = 0; from < jobs.length; from += size)
    await raw.call('job.enqueue', { jobs: jobs.slice(from, from + size) })
  return jobs.map(({ id }) => id)
}

export const keyOf = ({ payload }: ClaimedJob): string => JSON.parse(String(payload))

export const idsOf = (jobs: readonly ClaimedJob[]): readonly string[] => jobs.map(({ id }) => id)

export function countByKey(jobs: readonly ClaimedJob[]): Record<string, number> {
  const counts = new Map<string, number>()
  for (const job of jobs) counts.set(keyOf(job), (counts.get(keyOf(job)) ?? 0) + 1)
  return Object.fromEntries(counts)
}

/**
 * Claims up to `total` jobs as a worker does: it repeats the claim while the store reports more. Returns all jobs,
 * with the other fields of the last reply.
 */
export async function claimUpTo(raw: Backend, total: number, claim: Partial<Claim> = {}): Promise<ClaimResult> {
  const jobs: ClaimedJob[] = []
  for (;;) {
    const result = await claimResultOf(raw, { ...claim, limit: Math.min(claim.limit ?? total, total - jobs.length) })
    jobs.push(...result.jobs)
    if (jobs.length >= total || !result.more) return { ...result, jobs }
  }
}

/** Claims every job that may start now, and counts them by key. */
export const startAll = async (raw: Backend, claim: Partial<Claim> = {}): Promise<Record<string, number>> =>
  countByKey((await claimUpTo(raw, 500, claim)).jobs)

export const completeAll = (raw: Backend, jobs: readonly ClaimedJob[]): Promise<unknown> =>
  raw.call('job.ackAndClaim', { acks: jobs.map((job) => complete(job)), claims: [], resend: false })

export async function usageOfKey(raw: Backend, key: string): Promise<KeyUsage> {
  const [usage] = (await raw.call('key.list', { queue: QUEUE, keys: [key], limit: 1, cursor: null })).keys
  if (usage === undefined) throw new Error(`the store did not return key ${key}`)
  return usage
}

/** Follows the cursor through all pages, and returns the keys in ascending order. */
export async function listKeys(raw: Backend, limit = 100): Promise<readonly KeyUsage[]> {
  const all: KeyUsage[] = []
  let cursor: string | null = null
  do {
    const page: { keys: readonly KeyUsage[]; cursor: string | null } = await raw.call('key.list', {
      queue: QUEUE,
      keys: null,
      limit,
      cursor,
    })
    if (page.keys.length > limit) throw new Error(`a page has ${page.keys.length} keys, and the limit is ${limit}`)
    all.push(...page.keys)
    cursor = page.cursor
  } while (cursor !== null)
  return all.sort((a, b) => (a.key < b.key ? -1 : 1))
}

export const maintain = (raw: Backend): Promise<unknown> =>
  raw.call('store.maintain', { limit: 1_000, deadRetentionMs: null })
