/**
 * Enqueues a batch that has unique or debounced jobs. One transaction locks the keys, reads them, decides each job in
 * request order and writes the outcome. The number of statements does not depend on the size of the batch, and a job
 * that is replaced many times is written once.
 */
import { HoldfastError } from '../../../core/errors.ts'
import type { Deduplication, JobDefinition, JobId } from '../../../core/job.ts'
import type { EnqueueResult } from '../../protocol/index.ts'
import type { Waits } from '../dependencies/release.ts'
import { createdAs, enqueueRow } from '../jobs/enqueue-row.ts'
import { type FoundRow, readState, writeObject } from '../jobs/row.ts'
import { isForTopic } from '../limits/enqueue-rate.ts'
import { atomically, byId, change, groupBy, type Plan, type Row, read, write } from '../plan.ts'
import { Key, type KeyRow, keyName } from './key.ts'
import { releaseFollowUps, saveKeys } from './stored-keys.ts'

export interface DeduplicationOptions {
  readonly mayBeResend: boolean
  /** If true, a job whose key stays locked is reported as `isLocked`, and the other jobs are enqueued. */
  readonly skipsLocked: boolean
  /** Enqueues jobs without regard to their deduplication keys. */
  insert(jobs: readonly JobDefinition[]): Plan<readonly EnqueueResult[]>
}

/** How long `skipsLocked` waits for a key. This is usually enough for the batch of another process to commit. */
const LOCK_WAIT_MS = 200

/** A follow-up is stored like a child without parents. It has nothing to poll, so its first poll is never due. */
const NO_PARENTS: Waits = { parents: [], onFailure: 'run', delayMs: null }
const followUpRow = ({ id, queue }: JobDefinition): Row => ({
  id,
  queue,
  waits: writeObject(NO_PARENTS),
  in_ms: 2 ** 52,
})

export const isDeduplicated = ({ deduplication }: JobDefinition): boolean => deduplication !== undefined

interface Keyed {
  readonly job: JobDefinition
  readonly rule: Deduplication
  readonly name: string
}

type Results = Map<JobId, EnqueueResult>

/** The ids of `jobs` must be distinct. */
export function deduplicate(
  jobs: readonly JobDefinition[],
  options: DeduplicationOptions,
): Plan<readonly EnqueueResult[]> {
  const keyed = jobs.flatMap((job): Keyed[] => {
    const { queue, type, deduplication: rule } = job
    return rule === undefined ? [] : [{ job, rule, name: keyName({ queue, type, key: rule.key }, rule.kind) }]
  })
  return atomically(function* () {
    const keys = yield* lockKeys(keyed, options.skipsLocked)
    const all = [...keys.values()]
    const results: Results = options.mayBeResend ? yield* findResent(keyed) : new Map()
    yield* releaseFollowUps(all)
    yield* refreshStates(all)
    for (const { job, rule, name } of keyed) {
      const key = keys.get(name)
      if (!results.has(job.id)) results.set(job.id, decide(job, rule, key, options.mayBeResend))
    }
    yield* replaceJobs(all)
    const ordered = yield* createJobs(jobs, all, results, options)
    yield* saveKeys(all)
    return ordered
  })
}

/** Returns the keys that were locked, by name. */
function* lockKeys(keyed: readonly Keyed[], skipsLocked: boolean): Plan<ReadonlyMap<string, Key>> {
  const rows = [...groupBy(keyed, ({ name }) => name)].map(([name, group]) => ({
    name,
    queue: group[0]?.job.queue,
    owner_id: group[0]?.job.id,
    replaces: group.some(({ rule }) => rule.kind === 'debounce') ? 1 : 0,
  }))
  const busy = yield* read<{ name: string }>('deduplication_lock', rows, { wait_ms: skipsLocked ? LOCK_WAIT_MS : null })
  const busyNames = new Set(busy.map(({ name }) => name))
  const found = yield* read<KeyRow>(
    'deduplication_find',
    rows.filter(({ name }) => !busyNames.has(name)),
  )
  return new Map(found.map((row) => [row.name, new Key(row)]))
}

/** Returns the results of the jobs that an earlier send of this request created. */
function* findResent(keyed: readonly Keyed[]): Plan<Results> {
  const found = yield* read<FoundRow>('job_find', byId(keyed.map(({ job }) => job.id)))
  return new Map(found.map(({ id, state }) => [id, { outcome: 'created', id, state: readState(state, id) }]))
}

/** Reads the states that the keys lack: those of released follow-ups, and of finished jobs in a throttle period. */
function* refreshStates(keys: readonly Key[]): Plan<void> {
  const owners = keys.flatMap(({ owner, row }) => (owner !== null && row.owner_state === null ? owner : []))
  const found = yield* read<FoundRow>('job_find', byId(owners.map(({ id }) => id)))
  const states = new Map(found.map(({ id, state }) => [id, readState(state, id)]))
  for (const owner of owners) owner.state = states.get(owner.id) ?? owner.state
}

function decide(job: JobDefinition, rule: Deduplication, key: Key | undefined, mayBeResend: boolean): EnqueueResult {
  if (key === undefined) return { outcome: 'refused', id: job.id, retryAfterMs: LOCK_WAIT_MS, isLocked: true }
  const isTopic = key.row.is_topic === 1
  if (isForTopic(job) !== isTopic) return { outcome: 'misplaced', id: job.id, isTopic }
  return key.enqueue(job, rule, createdAs(job, key.row.now).state, mayBeResend)
}

function* replaceJobs(keys: readonly Key[]): Plan<void> {
  const rows = keys.flatMap(({ holders, row }) =>
    holders.flatMap(({ job, isNew, state }): Row[] =>
      job === null || isNew ? [] : [{ ...enqueueRow(job, true), state, updated_at: row.now }],
    ),
  )
  const { written } = yield* write('job_replace', rows)
  if (written.includes(false)) throw new HoldfastError('INTERNAL', 'a debounced job changed although it was locked')
}

/** Inserts the new holders and the jobs without a key in request order. Returns the results of all jobs. */
function* createJobs(
  jobs: readonly JobDefinition[],
  keys: readonly Key[],
  decided: Results,
  { insert }: DeduplicationOptions,
): Plan<readonly EnqueueResult[]> {
  const fresh = new Map(
    keys.flatMap((key) => key.holders.filter(({ isNew }) => isNew).map((holder) => [holder.id, { key, holder }])),
  )
  const inserts = jobs.flatMap((job) => (isDeduplicated(job) ? (fresh.get(job.id)?.holder.job ?? []) : job))
  const outcomes = yield* insert(inserts)
  const inserted = new Map(inserts.map(({ id }, index) => [id, outcomes[index]]))
  for (const [id, { key, holder }] of fresh) if (inserted.get(id)?.outcome !== 'created') key.withdraw(holder)
  const followUps = keys.flatMap(({ followUp }) => (followUp?.isNew === true ? (followUp.job ?? []) : []))
  yield* change('child_hold', followUps.map(followUpRow))
  const refused: JobDefinition[] = []
  const results = jobs.map((job): EnqueueResult => {
    const result = decided.get(job.id) ?? inserted.get(job.id)
    if (result === undefined) throw new HoldfastError('INTERNAL', `the enqueue has no result for job ${job.id}`)
    const actual = inserted.get(result.id)
    if (!isDeduplicated(job) || actual === undefined || actual.outcome === 'created') return result
    // A duplicate of a job that was not stored is rejected for the same reason.
    if (actual.outcome === 'refused' && actual.id !== job.id) refused.push(job)
    return { ...actual, id: job.id }
  })
  for (const [queue, { length: count }] of groupBy(refused, (job) => job.queue))
    yield* change('throttle_add', [{ queue, reason: 'ENQUEUE_RATE_EXCEEDED', count }])
  return results
}
