/** What the store's time does to waiting jobs: those that are due become ready, those past their deadline are dead letters. */
import type { JobId } from '../../../core/job.ts'
import type { KeepDead } from '../../protocol/index.ts'
import { DEADLINE_FAILURE } from '../../rules.ts'
import { keepDeadIn, queueOf } from '../../shared/retention.ts'
import { end } from '../dependencies/parent.ts'
import { change, type Plan, read } from '../plan.ts'
import { ENDING, type Ending } from './finish.ts'

/** More of one queue than any claim moves at once; the next claim goes on. */
export const MOVED_PER_CLAIM_MAX = 10_000

/** Moves what is due into the ready order, up to `limit` of each queue; returns how many. */
export function promoteDue(queues: readonly string[], limit: number): Plan<number> {
  return change(
    'due_promote',
    queues.map((queue) => ({ queue, limit })),
  )
}

export interface Burial {
  readonly queues: readonly string[]
  /** Of each queue. */
  readonly limit: number
  readonly keepDead: KeepDead
}

/** Dead-letters what waited past its deadline. The token stays: a settlement sent again is still recognised. */
export function* deadLetterExpired({ queues, limit, keepDead }: Burial): Plan<readonly JobId[]> {
  const rows = yield* read<{ id: string; state: string; token: string | null }>(
    'deadline_passed',
    queues.map((queue) => ({ queue, limit })),
  )
  const endings = rows.map(
    ({ id, state, token }): Ending => ({
      ...ENDING,
      id,
      from: state,
      token,
      to: 'dlq',
      keepMs: keepDeadIn(keepDead, queueOf(id)),
      failureIfNone: DEADLINE_FAILURE,
      dlqCode: DEADLINE_FAILURE.code,
    }),
  )
  const { written } = yield* end(endings)
  return rows.filter((_, index) => written[index] === true).map(({ id }) => id)
}
