/** Time-based transitions: due jobs become ready, and jobs that are past their deadline are dead-lettered. */

import type { JobId } from '../../../core/job.ts'
import type { DeadRetention } from '../../protocol/index.ts'
import { DEADLINE_FAILURE } from '../../rules.ts'
import { deadRetentionIn, queueOf } from '../../shared/retention.ts'
import { finishJobs } from '../dependencies/parent.ts'
import { withOwnerAges } from '../maintenance/retention-owners.ts'
import { atomically, byQueue, change, defer, type Plan, read } from '../plan.ts'
import { idOf, skipLocked } from '../skip-locked.ts'
import { FINISH_DEFAULTS, type JobFinish } from './finish.ts'
import type { FoundRow } from './row.ts'

/** The most jobs per queue that one claim promotes or dead-letters. The next claim handles the rest. */
export const MOVED_PER_CLAIM_MAX = 10_000

/** Makes up to `limit` due jobs per queue ready, and returns how many it promoted. */
export function promoteDue(queues: readonly string[], limit: number): Plan<number> {
  return change('due_promote', byQueue(queues, { limit }))
}

export interface ExpiryScan {
  readonly queues: readonly string[]
  /** The maximum number of jobs per queue. */
  readonly limit: number
  readonly keepDead: DeadRetention
}

/**
 * Dead-letters jobs that waited past their deadline, and returns their ids. Each job keeps its last lease token, so a
 * resent ack is still recognised.
 */
export function* deadLetterExpired(scan: ExpiryScan): Plan<readonly JobId[]> {
  const { parts } = yield* skipLocked({
    task: 'enforce deadline',
    items: yield* listExpired(scan),
    keyOf: idOf,
    // The jobs stay locked until they are finished, because a debounced enqueue could give one a new deadline.
    plan: (jobs) => atomically(() => finishExpired(scan, new Set(jobs.map(idOf)))),
  })
  return parts.flatMap(({ value }) => value)
}

const listExpired = ({ queues, limit }: ExpiryScan): Plan<readonly Pick<FoundRow, 'id' | 'state' | 'token'>[]> =>
  read('deadline_passed', byQueue(queues, { limit }))

function* finishExpired(scan: ExpiryScan, ids: ReadonlySet<JobId>): Plan<readonly JobId[]> {
  const { keepDead } = scan
  const targets = [...ids].map((id) => ({ id, retentionMs: deadRetentionIn(keepDead, queueOf(id)) }))
  // The ages are read in the round trip that locks the jobs.
  const ages = yield* defer(withOwnerAges(targets, () => 'dead'))
  const rows = (yield* listExpired(scan)).filter(({ id }) => ids.has(id))
  const retentions = new Map((yield* ages).map(({ id, retentionMs }) => [id, retentionMs]))
  const finishes = rows.map(
    ({ id, state, token }): JobFinish => ({
      ...FINISH_DEFAULTS,
      id,
      from: state,
      token,
      to: 'dlq',
      retentionMs: retentions.get(id) ?? null,
      failureIfNone: DEADLINE_FAILURE,
      dlqCode: DEADLINE_FAILURE.code,
    }),
  )
  const { written } = yield* finishJobs(finishes)
  return rows.filter((_, index) => written[index] === true).map(({ id }) => id)
}
