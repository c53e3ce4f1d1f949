/** Names the concurrency key, such as a tenant, that has most of the failed jobs of a finding. */
import type { JobRecord } from '../../core/job.ts'
import { groupBy } from '../../core/values/chunks.ts'
import type { ListOptions } from '../../definitions/job-requests.ts'
import { formatNumber } from '../../observe/explain/wording.ts'
import { FAILING, recentTotals } from '../../observe/findings/failure-level.ts'
import { byQueue, failedCount } from '../../observe/findings/series-totals.ts'
import { unrecoveredTries } from '../../observe/findings/step-retries.ts'
import type { Finding } from '../api.ts'
import type { ReadContext } from '../context.ts'
import { HIDDEN, redactRecord } from '../jobs/job-view.ts'
import { redactorFor } from '../queues/key-redaction.ts'
import type { Snapshot } from '../queues/queue-rows.ts'
import { sharedPage } from '../shared-pages.ts'

const KINDS: readonly Finding['kind'][] = ['failing', 'dead_letters']
/** These bound the reads of one check, which must stay cheap during an outage of many queues. */
const QUEUES_MAX = 10
const SAMPLE = { limit: 200, within: 200 } as const

/** The findings and the snapshot must have only the queues that the user may see. */
export async function withFailingKeys(
  findings: readonly Finding[],
  ctx: ReadContext,
  snapshot: Snapshot,
): Promise<readonly Finding[]> {
  const examined = findings.filter(({ kind }) => KINDS.includes(kind)).slice(0, QUEUES_MAX)
  const withKey = async (finding: Finding): Promise<Finding> => {
    // The finding is valid without the key.
    const jobs = await readFailedJobs(finding, ctx, snapshot).catch(() => [])
    const groups = [...groupBy(jobs, ({ concurrencyKey }) => concurrencyKey)]
    const [key = null, own = []] = groups.find(([, { length }]) => length > jobs.length / 2) ?? []
    if (key === null) return finding
    const masks = [...groupBy(own, ({ queue }) => queue)].map(([queue, inQueue]) =>
      redactorFor({ queue, storedTypes: inQueue.map(({ type }) => type) }, ctx.redact, snapshot)(key),
    )
    // A hook inherits its key from the failed job, whose type may be redacted, and whose queue may be hidden.
    const isHidden = own.some((job) => job.hookOf && redactRecord(job, ctx.redact).concurrencyKey === HIDDEN)
    const shown = !isHidden && new Set(masks).size === 1 ? masks[0] : HIDDEN
    const share = `${formatNumber(own.length)} of the ${formatNumber(jobs.length)} newest failed jobs`
    return { ...finding, text: `${finding.text}; concurrency key ${shown} has ${share}` }
  }
  return Promise.all(findings.map((each) => (examined.includes(each) ? withKey(each) : each)))
}

async function readFailedJobs(
  { kind, queue }: Finding,
  { source }: ReadContext,
  { queues, minutes, nowMs }: Snapshot,
): Promise<readonly JobRecord[]> {
  const list = (filter: ListOptions): Promise<readonly JobRecord[]> =>
    sharedPage(
      source,
      `failed ${JSON.stringify(filter)}`,
      async () => (await source.list({ ...filter, ...SAMPLE })).jobs,
    )
  if (kind === 'dead_letters')
    return (await source.unresolved(await list({ queue, state: 'dlq' }))).map(({ job }) => job)
  const series = byQueue(minutes)
  const reads = queues
    .map((stats) => ({ ...stats, recent: recentTotals(series.get(stats.queue) ?? [], nowMs) }))
    // A finding without a queue is about the failures of all queues.
    .filter((each) =>
      queue === undefined ? failedCount(each.recent) + unrecoveredTries(each.recent) > 0 : each.queue === queue,
    )
    .slice(0, QUEUES_MAX)
    .flatMap(({ queue, counts, recent }) => [
      ...(counts.dlq > 0 ? [list({ queue, state: 'dlq' })] : []),
      ...(counts.retry_wait > 0 ? [list({ queue, state: 'retry_wait' })] : []),
      ...(unrecoveredTries(recent) > 0 ? [list({ queue, waitingFor: 'backoff' })] : []),
    ])
  return (await Promise.all(reads)).flat().filter(({ finishedAt }) => nowMs - (finishedAt ?? nowMs) <= FAILING.withinMs)
}
