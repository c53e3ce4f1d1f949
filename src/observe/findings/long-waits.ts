/**
 * Finds the waits that have an ordinary reason, but will not end soon: a rate limit with hours of backlog, and a
 * sequence whose head has failed. The texts contain no keys or errors, so they need no redaction.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { QueueStats, QueueUsage, RateLimit, SeriesBucket, SeriesPoint } from '../../backends/protocol/index.ts'
import { leastTimeToStart } from '../../backends/shared/limits.ts'
import { spanOf } from '../../backends/shared/start-log.ts'
import { stepTriesIn } from '../../core/series.ts'
import { awaitsBackoff } from '../../core/steps/backoff.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { formatDuration, formatNumber } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'
import { readQueueUsage } from './queue-usage.ts'
import { GRACE_MS, hasOldJob, LONG_BACKLOG_MS } from './rules.ts'
import type { Evidence } from './stuck/evidence.ts'

/** Longer than all retries of the default policy. */
const STANDSTILL_MS = 300_000
const SAMPLE = { type: null, limit: 50, cursor: null, isOldestFirst: true, timeLimitMs: 200 } as const
const SEQUENCES_MAX = 5
const CONCURRENT_READS = 10

export async function readLongWaits(
  queues: readonly QueueStats[],
  minutes: readonly SeriesBucket[],
  evidence: Evidence,
): Promise<readonly Finding[]> {
  const backlogs = queues.filter(hasOldJob)
  const reads = [
    () => readRateBacklogs(backlogs, evidence),
    ...queues
      .filter((stats) => mayHaveBlockedSequence(stats, minutes))
      .map((stats) => () => readBlockedSequence(stats, evidence.backend, evidence.nowMs)),
  ]
  const findings: Finding[] = []
  for (const batch of batchesOf(reads, CONCURRENT_READS))
    findings.push(...(await Promise.all(batch.map((read) => read()))).flat())
  return findings
}

async function readRateBacklogs(backlogs: readonly QueueStats[], evidence: Evidence): Promise<readonly Finding[]> {
  const long = new Map<string, readonly [QueueStats, RateLimit]>()
  for (const stats of backlogs) {
    const rate = (await evidence.policyOf(stats))?.rate
    // The usage need not be read if the backlog is short even with a limit that was just used up.
    if (rate && rateBacklog(stats, rate, { tokens: 0, nextStartInMs: spanOf(rate) }).length > 0)
      long.set(stats.queue, [stats, rate])
  }
  const usage = await readQueueUsage(long.keys(), evidence.backend)
  return [...long.values()].flatMap(([stats, rate]) =>
    rateBacklog(
      stats,
      rate,
      usage.find(({ queue }) => queue === stats.queue),
    ),
  )
}

function rateBacklog(
  { queue, counts }: QueueStats,
  rate: RateLimit,
  usage?: Pick<QueueUsage, 'tokens' | 'nextStartInMs'>,
): readonly Finding[] {
  const { tokens, nextStartInMs = 0 } = usage ?? {}
  const backlogMs = nextStartInMs + leastTimeToStart(rate, counts.queued, tokens ?? 0)
  if (backlogMs < LONG_BACKLOG_MS) return []
  const next = nextStartInMs > 0 ? `; the next job can start in ${formatDuration(nextStartInMs)}` : ''
  const text = `the backlog will take ${formatDuration(backlogMs)} or more at the rate limit of ${formatNumber(rate.limit)} per ${formatDuration(rate.perMs)}${next}`
  return [finding('rate_backlog', 'warn', text, queue)]
}

export function mayHaveBlockedSequence({ queue, counts }: QueueStats, minutes: readonly SeriesBucket[]): boolean {
  if (counts.waiting === 0) return false
  if (counts.dlq + counts.retry_wait > 0) return true
  const hasRetries = (point: SeriesPoint): boolean => point.queue === queue && stepTriesIn(point.numbers, 'retried') > 0
  return counts.scheduled > 0 && minutes.some(({ points }) => points.some(hasRetries))
}

/** Other sequences move on, so the jobs of a blocked one become the oldest waiting jobs of their queue. */
async function readBlockedSequence(
  { queue }: QueueStats,
  backend: BackendActor,
  nowMs: number,
): Promise<readonly Finding[]> {
  const { jobs } = await backend.ask('job.list', { ...SAMPLE, queue, states: ['waiting'] })
  const seen = new Set<string>()
  for (const { id, type, sequence: key, createdAt } of jobs) {
    if (key === undefined || seen.has(key) || seen.size === SEQUENCES_MAX || nowMs - createdAt < GRACE_MS) continue
    seen.add(key)
    const { ids } = await backend.ask('sequence.get', { queue, key, id, limit: 1 })
    const [head] = ids.length === 0 ? [] : (await backend.ask('job.get', { ids, ...WITHOUT_VALUES })).jobs
    if (head == null) continue
    const report = (level: Finding['level'], blocker: string): readonly Finding[] => {
      const text = `${type} has waited ${formatDuration(nowMs - createdAt)}; its sequence is blocked by ${blocker}`
      return [{ ...finding('sequence_blocked', level, text, queue), jobId: head.id }]
    }
    if (head.state === 'dlq') return report('bad', 'a dead letter')
    const isRetrying = head.state === 'retry_wait' || awaitsBackoff(head)
    if (isRetrying && head.runAt > nowMs && head.runAt - head.updatedAt >= STANDSTILL_MS)
      return report('warn', `a failed job that retries in ${formatDuration(head.runAt - nowMs)}`)
  }
  return []
}
