/**
 * Derives the findings about the store itself. They take one cheap store call, so health probes can ask for them. To add
 * one, report its facts in `StoreCondition` and give `conditionFindings` a rule.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { CLOCK_TOLERANCE_MS, type StoreCondition, type StoreSpace } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Warn } from '../../core/telemetry.ts'
import { formatDuration, showBytes } from '../explain/wording.ts'
import { bySeverity, type Finding, finding } from './finding.ts'

/** The time limit for a health probe. A person who asks for the findings waits as long as for any other store call. */
export const INSPECTION_MS = 1_000
/** A tenth of a large disk is still plenty of room. */
const NEARLY_FULL = { freeShare: 0.1, freeBytes: { memory: Number.POSITIVE_INFINITY, disk: 1e9 } } as const
const REJECTED_RECENTLY_MS = 60_000
/** By default, a live worker checks for expired leases three times within `warn`. */
const UNRECOVERED_MS = { warn: 15_000, bad: 60_000 } as const
/** Leases and delays use the store's clock, but absolute times come from the producer's clock. */
const CLOCK_SKEW_MS = { warn: 1_000, bad: 60_000 } as const
const FINDINGS_MAX = 20
const TASKS_SHOWN = 3

/** Resolves within `timeLimitMs`. Never rejects. */
export async function readStoreFindings(
  backend: BackendActor,
  timeLimitMs: number = backend.deadlineMs,
  only?: 'space',
): Promise<Finding[]> {
  const findings = await backend
    .inspect(timeLimitMs, only)
    .then(conditionFindings, (error: HoldfastError) => [uncheckedFinding(error)])
  const rejected = rejectedWrite(backend).filter(({ kind }) => !findings.some((each) => each.kind === kind))
  return [...rejected, ...findings].sort(bySeverity).slice(0, FINDINGS_MAX)
}

export const isUnchecked = ({ kind }: Finding): boolean => kind === 'store_unchecked'

function uncheckedFinding({ code, message }: HoldfastError): Finding {
  const cause = code === 'STORE_TIMEOUT' ? '. The store or its network is slow, which can delay or stop jobs' : ''
  return finding('store_unchecked', 'warn', `could not check the store for problems: ${message}${cause}`)
}

function conditionFindings({
  refusals = [],
  space = [],
  expiredLeases = [],
  futureTimes,
  lockedTasks = [],
  ...aboutArchive
}: StoreCondition): readonly Finding[] {
  return [
    ...refusals.map(refusalFinding),
    ...space.flatMap(spaceFindings),
    ...leaseFindings(expiredLeases),
    ...futureFindings(futureTimes),
    ...lockFindings(lockedTasks),
    ...archiveFindings(aboutArchive),
  ]
}

function archiveFindings({
  largeHistories = [],
  isRestoringArchive,
  historyReachMs,
}: StoreCondition): readonly Finding[] {
  if (isRestoringArchive)
    return [finding('archive_restoring', 'warn', 'the archive is being turned off, and may still hold jobs')]
  if (historyReachMs !== undefined) {
    const text = `Redis was nearly full, so completed jobs were deleted early. The history reaches back ${formatDuration(historyReachMs)}`
    return [finding('history_shortened', 'warn', text)]
  }
  const [largest] = largeHistories.toSorted((left, right) => right.bytes - left.bytes)
  if (largest === undefined) return []
  const text = `the archive is off, and the finished jobs of queue '${largest.queue}' take about ${showBytes(largest.bytes)}. They can fill Redis, or keep a Cluster from moving the queue`
  return [finding('archive_off', 'warn', text)]
}

const refusalFinding = ({ code, message }: Pick<HoldfastError, 'code' | 'message'>): Finding => ({
  ...finding(code === 'STORE_FULL' ? 'store_full' : 'writes_refused', 'bad', message),
  ...(code === 'STORE_MOVED' && { advice: 'Restart this process with the URL of the new store.' }),
})

/** PostgreSQL does not report its free space, and no store reports a quota, so only a failed write reveals these. */
function rejectedWrite(backend: BackendActor): readonly Finding[] {
  const rejected = backend.rejectedWrite()
  if (rejected === null || rejected.agoMs > REJECTED_RECENTLY_MS) return []
  const { code, message } = rejected.error
  return [refusalFinding({ code, message: `a write failed ${formatDuration(rejected.agoMs)} ago: ${message}` })]
}

function spaceFindings({ name, resource, freeBytes, totalBytes }: StoreSpace): readonly Finding[] {
  if (freeBytes >= Math.min(totalBytes * NEARLY_FULL.freeShare, NEARLY_FULL.freeBytes[resource])) return []
  const text = `${name} has ${showBytes(freeBytes)} of ${showBytes(totalBytes)} free`
  return [freeBytes === 0 ? finding('store_full', 'bad', text) : finding('store_nearly_full', 'warn', text)]
}

export const expiredLeaseLevel = (expiredForMs: number): Finding['level'] =>
  expiredForMs > UNRECOVERED_MS.bad ? 'bad' : 'warn'

function leaseFindings(leases: NonNullable<StoreCondition['expiredLeases']>): readonly Finding[] {
  const longestMs = new Map<string, number>()
  for (const { queue, expiredForMs } of leases)
    if (expiredForMs > (longestMs.get(queue) ?? UNRECOVERED_MS.warn)) longestMs.set(queue, expiredForMs)
  return [...longestMs].map(([queue, ms]) => {
    const text = `the lease of a running job expired ${formatDuration(ms)} ago, and no worker has recovered the job`
    return finding('lease_expired', expiredLeaseLevel(ms), text, queue)
  })
}

function lockFindings(tasks: readonly string[]): readonly Finding[] {
  if (tasks.length === 0) return []
  const more = tasks.length > TASKS_SHOWN ? ` and ${tasks.length - TASKS_SHOWN} more` : ''
  const text = `another session keeps rows locked that these tasks need: ${tasks.slice(0, TASKS_SHOWN).join(', ')}${more}`
  return [finding('row_locked', 'bad', text)]
}

function futureFindings(times: StoreCondition['futureTimes']): readonly Finding[] {
  if (times === undefined) return []
  const { markAheadMs, jobIds } = times
  if (markAheadMs > CLOCK_TOLERANCE_MS) {
    const text = `the store's clock went back by ${formatDuration(markAheadMs)}, so schedules, retries and leases wait`
    return [finding('clock_behind', 'bad', text)]
  }
  return jobIds.map((jobId) => {
    const text = `jobs such as ${jobId} were delayed while the store's clock was ahead, and may start late`
    return { ...finding('future_time', 'warn', text, queueOf(jobId)), jobId }
  })
}

/** The skew was measured during a round trip of `latencyMs`, so a smaller skew proves nothing. */
export function clockSkewFindings(aheadMs: number, latencyMs: number): readonly Finding[] {
  const skewMs = Math.abs(aheadMs)
  if (skewMs < Math.max(CLOCK_SKEW_MS.warn, latencyMs)) return []
  const text = `the store's clock is ${formatDuration(skewMs)} ${aheadMs > 0 ? 'ahead of' : 'behind'} this machine`
  return [finding('clock_skew', skewMs >= CLOCK_SKEW_MS.bad ? 'bad' : 'warn', text)]
}

/** A full Redis accepts every call of a worker, so no failed call would put the problem in the worker's log. */
export async function warnOfFullStore(backend: BackendActor, warn: Warn): Promise<void> {
  for (const { kind, text, advice } of await readStoreFindings(backend, INSPECTION_MS, 'space')) {
    if (kind === 'store_full') warn({ code: 'STORE_FULL', advice }, text)
    if (kind === 'store_nearly_full') warn({ code: 'STORE_NEARLY_FULL', advice }, text)
  }
}
