/**
 * Sequences on the SQL stores. The jobs of a sequence run one at a time, in order (see `sequence-messages.ts`). Only
 * its *head* may run, and the other jobs wait. A transaction that adds or finishes jobs of a sequence ends by
 * *advancing* it: if the sequence has no head, its first waiting job is released. Every job in a sequence is marked
 * `has_dependencies`, so it cannot finish in any other way.
 *
 * On PostgreSQL, advancing locks the sequences. A transaction must therefore advance all of them in one call, after
 * every statement that can wait for another lock. It then neither deadlocks nor holds a sequence while it waits for the
 * application's transaction.
 */
import { HoldfastError } from '../../../core/errors.ts'
import type { JobDefinition, JobId, JobState } from '../../../core/job.ts'
import type { EnqueueResult, Reply, Request } from '../../protocol/index.ts'
import { change, defer, type Plan, type Row, read } from '../plan.ts'
import { addHolds, endHolds, type Hold } from './holds.ts'

interface SequenceMember {
  readonly queue: string
  readonly sequence?: string | null
}

interface HeadRow {
  readonly id: JobId
  readonly state: JobState
}

export const isSequenced = ({ sequence }: JobDefinition): boolean => sequence !== undefined

/** Returns one parameter row for each sequence of these jobs. */
function bySequence(jobs: readonly SequenceMember[]): readonly Row[] {
  const rows = new Map<string, Row>()
  for (const { queue, sequence: key = null } of jobs) if (key !== null) rows.set(`${queue}\n${key}`, { queue, key })
  return [...rows.values()]
}

/** Advances the sequences of jobs that were added or have finished. Returns the heads that need a worker. */
export function* advanceSequences(jobs: readonly SequenceMember[]): Plan<readonly JobId[]> {
  const heads = yield* read<HeadRow>('sequence_advance', bySequence(jobs))
  return heads.filter(({ state }) => state !== 'running').map(({ id }) => id)
}

/** Adds holds, and then advances the sequences. The result is deferred, so that COMMIT can follow without a wait. */
export function* holdAndAdvance(
  jobs: readonly SequenceMember[],
  newHolds: readonly Hold[],
): Plan<Plan<readonly JobId[]>> {
  if (newHolds.length > 0) yield* addHolds(newHolds, bySequence(jobs))
  return yield* defer(advanceSequences(jobs))
}

/** Continues the sequences whose dead letters were removed. Returns the heads that need a worker. */
export function* releaseHolds(holds: readonly Hold[]): Plan<readonly JobId[]> {
  yield* endHolds(holds, bySequence(holds))
  return yield* advanceSequences(holds)
}

/** Places these jobs before the other waiting jobs of their sequences, in this order. */
export function* moveToFront(jobs: readonly (SequenceMember & { readonly id: JobId })[]): Plan<void> {
  yield* defer(change('sequence_move', jobs.map(({ id, queue, sequence: key }) => ({ id, queue, key })).reverse()))
}

/**
 * Ends an enqueue, whose results still report every new job of a sequence as `waiting`. The final results are deferred,
 * so that the sequences are locked in the round trip of COMMIT.
 */
export function* joinSequences(
  jobs: readonly JobDefinition[],
  results: readonly EnqueueResult[],
): Plan<Plan<readonly EnqueueResult[]>> {
  const created = jobs.filter((_, index) => results[index]?.outcome === 'created')
  const sequences = bySequence(created)
  const replays = created.flatMap(({ id, queue, sequence, replayOf }) =>
    replayOf === null || sequence === undefined ? [] : { queue, sequence, id: replayOf, replayId: id },
  )
  const replaced = yield* endHolds(replays, sequences)
  yield* moveToFront(replaced.map((hold) => ({ ...hold, id: hold.replayId })))
  const heads = yield* defer(read<HeadRow>(replaced.length > 0 ? 'sequence_advance' : 'sequence_join', sequences))
  return withHeadStates(results, heads)
}

function* withHeadStates(
  results: readonly EnqueueResult[],
  heads: Plan<readonly HeadRow[]>,
): Plan<readonly EnqueueResult[]> {
  const headStates = new Map((yield* heads).map(({ id, state }) => [id, state]))
  return results.map((result) =>
    'state' in result ? { ...result, state: headStates.get(result.id) ?? result.state } : result,
  )
}

/**
 * An insert skips a job whose idempotency key is taken. If the key is then freed, a second insert would put that job
 * behind the later jobs of its batch. This error rolls the batch back, and the client sends it again.
 */
export function requireNotOvertaken(
  jobs: readonly JobDefinition[],
  results: ReadonlyMap<JobDefinition, EnqueueResult>,
): void {
  const sequencesWithGaps = new Set<string>()
  for (const job of jobs.filter(isSequenced)) {
    const sequence = `${job.queue}\n${job.sequence}`
    const outcome = results.get(job)?.outcome
    if (outcome === undefined) sequencesWithGaps.add(sequence)
    if (outcome !== 'created' || !sequencesWithGaps.has(sequence)) continue
    const problem = 'an idempotency key was freed while the jobs of a sequence were being stored. Try again'
    throw new HoldfastError('STORE_BUSY', problem, { details: { outcome: 'notDone' } })
  }
}

interface SequenceRow {
  readonly head_id: JobId | null
  /** JSON arrays with the first waiting jobs that were moved to the front, and the first other ones. */
  readonly moved_ids: string
  readonly waiting_ids: string
  readonly waiting: number
  /** The number of waiting jobs ahead of the requested job. Null unless that job waits in this sequence. */
  readonly waiting_ahead: number | null
}

export function* getSequence({ queue, key, limit, id }: Request<'sequence.get'>): Plan<Reply<'sequence.get'>> {
  const [row] = yield* read<SequenceRow>('sequence_get', [{ queue, key, limit, id: id ?? null }])
  if (row === undefined) return { ids: [], length: 0, position: null }
  const head = row.head_id === null ? [] : [row.head_id]
  const waitingPosition = row.waiting_ahead === null ? null : head.length + row.waiting_ahead
  return {
    ids: [...head, ...[row.moved_ids, row.waiting_ids].flatMap((ids) => JSON.parse(ids) as JobId[])].slice(0, limit),
    length: head.length + row.waiting,
    position: row.head_id === id ? 0 : waitingPosition,
  }
}
