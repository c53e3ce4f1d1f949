/** Decodes the rows that the claim statements return. */
import { isHoldfastError } from '../../../../core/errors.ts'
import { compactBytes } from '../../../../core/values/byte-views.ts'
import type { ClaimedJob, Throttle } from '../../../protocol/index.ts'
import { deadLetterCorrupt } from '../../../sql/jobs/claim.ts'
import { CLAIM_COLUMN, type ClaimRow, readLeased } from '../../../sql/jobs/row.ts'
import type { Plan } from '../../../sql/plan.ts'
import type { ScannedClaimResult } from './scan-position.ts'

/** The kinds of row that the claim statements return. ack.sql and claim.sql describe them. */
const FINISHED = 0
const CLAIMED = 1
const SUMMARY = 2

/** The last column is the payload, if that is binary. */
export type AckAndClaimRow = readonly [kind: number, ordinal: number | null, ...ClaimRow]

/** An unpaused queue that the plain claim does not serve. */
interface PolicyRow {
  readonly queue: string
  readonly has_limits: boolean
  /** Set if the queue is full. */
  readonly throttle: Throttle | null
  readonly may_be_full: boolean
  /** False for an empty or full queue with limits. A queue without limits becomes plain again in its separate claim. */
  readonly needs_separate_claim: boolean
}

/** The JSON of the SUMMARY row. A statement omits the fields that do not apply to it. */
interface Summary extends Partial<Pick<ClaimStatement, 'isBlocked' | 'mixed' | 'deferred'>> {
  readonly policies?: readonly PolicyRow[] | null
  readonly counted?: Readonly<Record<string, boolean>> | null
  readonly more?: boolean | null
  readonly dueInMs?: number | null
  /** The number of dead rows that the claim read, and the position of its last job (see `scan-position.ts`). */
  readonly deadRows?: number | null
  readonly position?: string | null
}

interface FullQueue {
  readonly throttle: Throttle
  /** Undefined if the claim ended before this queue, and was therefore not throttled. */
  readonly isCounted: boolean | undefined
}

/** The result of one claim statement. */
export interface ClaimStatement {
  /** Whether nothing was claimed because due or expired jobs must be handled first, or a topic must be locked. */
  readonly isBlocked: boolean
  /** The first queue with job types that this worker cannot handle, or null. */
  readonly mixed: string | null
  /** Queues that have limits. */
  readonly limited: readonly string[]
  /** Queues that need a separate claim, because they have ready jobs under a limit or have parked jobs. */
  readonly separate: readonly string[]
  /** Whether the statement could not check for full queues, because some of its acks remain to be applied. */
  readonly mayHaveFullQueues: boolean
  /** The full queues, which the statement has skipped. */
  readonly full: readonly FullQueue[]
  /** Queues with deferred sequences, which block the claim like due jobs. */
  readonly deferred: readonly string[]
  readonly result: ScannedClaimResult
}

/** Returns the text of the FINISHED or SUMMARY row, which is in the column of a job's id. */
function textOf(rows: readonly AckAndClaimRow[], kind: number): string | undefined {
  const [, , ...row] = rows.find(([rowKind]) => rowKind === kind) ?? []
  return row[CLAIM_COLUMN.id] ?? undefined
}

/** Returns the 0-based input positions of the jobs that `job_ack_and_claim` finished. */
export function finishedIndexes(rows: readonly AckAndClaimRow[]): readonly number[] {
  const positions = textOf(rows, FINISHED)
  return positions?.split('/').map((position) => Number(position) - 1) ?? []
}

export const summaryOf = <Fields>(rows: readonly AckAndClaimRow[]): Fields => JSON.parse(textOf(rows, SUMMARY) ?? '{}')

/** Decodes the jobs of a claim. A corrupt job is dead-lettered, so that it cannot block its queue. */
export function* readClaimedJobs(rows: readonly AckAndClaimRow[]): Plan<readonly ClaimedJob[]> {
  const jobs: ClaimedJob[] = []
  // The index is the ordinal, so there are gaps if the statement is not the first of its claim.
  const leased: (ClaimRow | undefined)[] = []
  for (const [kind, ordinal, ...row] of rows) {
    if (kind !== CLAIMED) continue
    const bytes = row.pop() as Uint8Array | null
    if (bytes !== null) row[CLAIM_COLUMN.payload] = bytes.length === 0 ? '' : compactBytes(bytes)
    leased[ordinal ?? 0] = row
  }
  for (const row of leased) {
    if (row === undefined) continue
    try {
      jobs.push(readLeased(row))
    } catch (error) {
      if (!isHoldfastError(error)) throw error
      yield* deadLetterCorrupt(row, 'running', error.message)
    }
  }
  return jobs
}

export function* readClaimResult(rows: readonly AckAndClaimRow[]): Plan<ClaimStatement> {
  const jobs = yield* readClaimedJobs(rows)
  const summary = summaryOf<Summary>(rows)
  const { deadRows = null, position = null } = summary
  const policies = summary.policies ?? []
  const counted = new Map(Object.entries(summary.counted ?? {}))
  const queuesWhere = (matches: (policy: PolicyRow) => boolean): readonly string[] =>
    policies.filter(matches).map(({ queue }) => queue)
  return {
    isBlocked: summary.isBlocked === true,
    mixed: summary.mixed ?? null,
    limited: queuesWhere((policy) => policy.has_limits || policy.throttle !== null),
    separate: queuesWhere((policy) => policy.needs_separate_claim),
    mayHaveFullQueues: policies.some((policy) => policy.may_be_full),
    full: policies.flatMap(({ queue, throttle }) =>
      throttle === null ? [] : { throttle, isCounted: counted.get(queue) },
    ),
    deferred: summary.deferred ?? [],
    result: {
      jobs,
      more: summary.more === true,
      dueInMs: summary.dueInMs ?? null,
      deadlined: [],
      ...(deadRows !== null && { scan: { deadRows, position } }),
    },
  }
}
