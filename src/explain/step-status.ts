/** How far a job has come with its steps, from its records, its signals and what its worker said last. Pure. */
import type { SeenWorker, StoredCheckpoint } from '../backends/protocol/index.ts'
import { type AttemptRecord, isTerminal, type JobRecord } from '../core/job.ts'
import { endOf, failedForGood, headOf, isReceipts, type StepHead } from '../steps/checkpoint.ts'
import { isWait, TAKEN_OVER } from '../steps/waterfall.ts'
import type { StepHeads } from './step-summaries.ts'

/** A sleep, or a wait for a signal, in a handler. Times are the store's, in epoch milliseconds. */
export interface OpenWait {
  readonly name: string
  /** null: it sleeps. */
  readonly signal: string | null
  readonly since: number
  readonly until: number
}

export interface StepStanding {
  /** Steps and transactions whose result is stored. */
  readonly done: number
  /** Of the last record; 0: there is none. */
  readonly lastNumber: number
  /** The first to end first. A job that has ended has none. */
  readonly waits: readonly OpenWait[]
  /** What its worker said with its last beat, up to 5 s ago, and has no result since; the oldest first. */
  readonly running: readonly { readonly name: string; readonly since: number }[]
  /** The step that the job died of; `tries` null: it is not known how often it was called. */
  readonly fatal: { readonly name: string; readonly tries: number | null } | null
  /** Runs that ended in a wait, which are no attempts: how many, how long their steps took, and whether the last run was one. */
  readonly suspended: { readonly count: number; readonly processingMs: number; readonly isLast: boolean }
  /** Signals that were sent to it and that no open wait is for. */
  readonly unawaited: readonly { readonly name: string; readonly count: number }[]
}

type Job = Pick<JobRecord, 'id' | 'state' | 'startedAt' | 'lastFailure'>

export interface Runs {
  readonly running: StepStanding['running']
  readonly attempts: readonly AttemptRecord[]
}

/** null: the job knows nothing of steps. */
export function stepStanding(job: Job, heads: StepHeads, { running, attempts }: Runs): StepStanding | null {
  const { steps, signals } = heads
  if (steps.length + signals.length + running.length === 0) return null
  const read = steps.map((step) => ({ step, head: headOf(step) })).filter(({ head }) => !isReceipts(head))
  const latest = new Map(read.map((record) => [record.head.name, record]))
  const isOpen = (name: string): boolean => isWaiting(latest.get(name)?.head)
  const open = isTerminal(job.state)
    ? []
    : read.filter(({ head }) => head.outcome === 'open' && head.lost === undefined && isOpen(head.name))
  const waits = open.map(({ step, head }) => {
    const { name, kind, signal = name } = head
    return { name, signal: kind === 'sleep' ? null : signal, since: step.at, until: endOf(step, head) }
  })
  // One without a name is that of `retryNow`.
  const awaited = new Set(['', ...waits.map(({ signal }) => signal)])
  const counts = new Map<string, number>()
  for (const { name } of signals) if (!awaited.has(name)) counts.set(name, (counts.get(name) ?? 0) + 1)
  const last = job.state === 'dlq' ? (job.lastFailure?.message ?? '') : ''
  const fatal = read.find(({ head }) => head.outcome === 'failed' && last.startsWith(failedForGood(head.name)))?.head
  return {
    done: read.filter(({ head }) => head.outcome === 'done' && !isWait(head.kind)).length,
    lastNumber: steps.at(-1)?.number ?? 0,
    waits: waits.sort((one, other) => one.until - other.until),
    running: running.filter(({ name }) => !latest.has(name)),
    fatal: fatal === undefined ? null : { name: fatal.name, tries: fatal.tries ?? null },
    suspended: suspendedOf(read, attempts),
    unawaited: [...counts].map(([name, count]) => ({ name, count })),
  }
}

const isWaiting = (head: StepHead | undefined): boolean => head?.outcome === 'open' && head.lost !== true

function suspendedOf(
  records: readonly { readonly step: StoredCheckpoint; readonly head: StepHead }[],
  attempts: readonly AttemptRecord[],
): StepStanding['suspended'] {
  const open = new Set<string>()
  const runs = new Map<number, { readonly from: number; readonly to: number; readonly isWaiting: boolean }>()
  for (const { step, head } of records) {
    if (isWaiting(head)) open.add(head.name)
    else open.delete(head.name)
    const from = Math.min(runs.get(head.leaseEpoch)?.from ?? step.at, step.at - (head.durationMs ?? 0))
    runs.set(head.leaseEpoch, { from, to: step.at, isWaiting: open.size > 0 })
  }
  const others = new Set([TAKEN_OVER, ...attempts.map(({ leaseEpoch }) => leaseEpoch)])
  const suspended = [...runs].filter(([epoch, { isWaiting }]) => isWaiting && !others.has(epoch))
  return {
    count: suspended.length,
    processingMs: suspended.reduce((sum, [, { from, to }]) => sum + to - from, 0),
    isLast: (suspended.at(-1)?.[0] ?? TAKEN_OVER) > Math.max(...others),
  }
}

/** Of a beat in the present run of the job. */
export function runningSteps(job: Job, owner: SeenWorker | undefined, nowMs: number): StepStanding['running'] {
  if (job.state !== 'running' || owner?.steps === undefined) return []
  const beatAt = nowMs - owner.heartbeatAgoMs
  if (beatAt < (job.startedAt ?? 0)) return []
  return owner.steps.flatMap(({ id, name, forMs }) => (id === job.id ? [{ name, since: beatAt - forMs }] : []))
}
