/**
 * Stores the signals sent to jobs. The job's row counts its signals, so a signal that arrives while the job is being
 * suspended is not missed. The number of round trips does not depend on the number of signals.
 */

import { createHash } from 'node:crypto'
import { isTerminal, type JobId } from '../../../core/job.ts'
import {
  type NewSignal,
  outcomeWhenFinished,
  type Reply,
  type Request,
  SIGNALS_MAX,
  type SignalOutcome,
} from '../../protocol/index.ts'
import { type FoundRow, readObject, readState } from '../jobs/row.ts'
import { atomically, byId, change, defer, groupBy, type Plan, type Row, read, write } from '../plan.ts'
import { idOf } from '../skip-locked.ts'

/**
 * A signal row whose key has this prefix names a replay that continues the finished job. No other key starts with it.
 */
export const REPLAY_KEY = '>'
/** A job from `holdfast move` has only the digests of its earlier signal keys, because Redis stores no more. */
export const DIGEST_KEY = '#sha1:'
export const digestKey = (key: string): string => DIGEST_KEY + createHash('sha1').update(key).digest('hex')
/** Each signal needs a distinct key, even if its sender gave none. */
export const unnamedKey = (number: number): string => `~${number}`

/**
 * PostgreSQL archives the unconsumed signals of a job in one value, which must stay below the 256 MB limit of jsonb.
 */
const SIGNAL_BYTES_MAX = 64 * 1024 * 1024

/** A job row that is locked until the transaction ends. */
export interface LockedRow {
  readonly seq: number
  readonly id: string
  readonly state: string
  readonly awaits: string | null
  readonly signals: number
}

export interface KeyRow {
  readonly id: string
  readonly key: string
}

/** The number and total size of a job's unconsumed signals. */
interface InboxRow {
  readonly id: string
  readonly waiting: number
  readonly bytes: number
}

/** A signal of a request. It has no outcome while its job is locked by another session. */
interface Delivery extends NewSignal {
  readonly digest: string
  outcome?: SignalOutcome
}

type Outcomes = ReadonlyMap<Delivery, SignalOutcome>

export const replayIdsIn = (rows: readonly KeyRow[] = []): readonly JobId[] => [
  ...new Set(rows.flatMap(({ key }) => (key.startsWith(REPLAY_KEY) ? key.slice(REPLAY_KEY.length) : []))),
]

/**
 * A transaction for several jobs skips those that are locked, and only a transaction for a single job waits. A locked
 * job therefore delays no other job, and signals cannot deadlock with a batch of acks.
 */
export function* signal({ signals, isShared }: Request<'job.signal'>): Plan<Reply<'job.signal'>> {
  const all = signals.map((each): Delivery => ({ ...each, digest: digestKey(each.key) }))
  let pending = all
  for (let isAlone = false; pending.length > 0; isAlone = !isAlone) {
    const batch = isAlone ? pending.filter(({ id }) => id === pending[0]?.id) : pending
    for (const [delivery, outcome] of yield* atomically(() => store(batch))) delivery.outcome = outcome
    pending = pending.filter(({ outcome }) => outcome === undefined)
    if (isShared) break
  }
  const outcomes = all.map(({ outcome = 'not_found' }) => outcome)
  return { outcomes, ...(pending.length > 0 && { skippedIds: pending.map(idOf) }) }
}

/** Leaves out the signals whose job was skipped, or has changed between two statements. */
function* store(deliveries: readonly Delivery[]): Plan<Outcomes> {
  const byJob = groupBy(deliveries, idOf)
  const waits = byJob.size === 1
  const locking = yield* defer(read<LockedRow>(waits ? 'job_lock' : 'signal_try_lock', byId([...byJob.keys()])))
  const found = groupBy(yield* read<InboxRow & KeyRow & { is_known: number }>('signal_find', lookups(deliveries)), idOf)
  const jobs = new Map((yield* locking).map((job) => [job.id, job]))
  const others = deliveries.filter(({ id }) => !jobs.has(id))
  const outcomes = new Map(yield* storeForFinished(others, waits))
  const rows: Row[] = []
  for (const { id, seq, state, awaits, signals } of jobs.values()) {
    const known = found.get(id)
    const keys = known?.flatMap(({ key, is_known }) => (is_known === 1 ? key : []))
    const inbox = new Inbox(signals, known?.[0], keys)
    let awaited = state === 'scheduled' ? readObject<readonly string[]>(awaits, id, 'awaits') : null
    for (const delivery of byJob.get(id) ?? []) {
      const row = inbox.add(delivery)
      const wakes = typeof row === 'object' && awaited?.includes(delivery.name) === true
      if (wakes) awaited = null
      if (typeof row === 'object') rows.push({ ...row, seq, wakes: Number(wakes) })
      outcomes.set(delivery, wakes ? 'delivered' : outcomeOf(row))
    }
  }
  yield* defer(write('signal_add', rows))
  return outcomes
}

/** A finished job keeps a signal for its future replay if it is in the state `keepIf`. */
function* storeForFinished(deliveries: readonly Delivery[], waits: boolean): Plan<Outcomes> {
  const found = groupBy(yield* read<FoundRow>('job_find', byId([...new Set(deliveries.map(idOf))])), idOf)
  const states = new Map([...found].map(([id, [{ state }]]) => [id, readState(state, id)]))
  const finished = deliveries.filter(({ id }) => isTerminal(states.get(id) ?? 'queued'))
  const keeping = new Set(finished.filter(({ id, keepIf }) => states.get(id) === keepIf).map(idOf))
  const locking = yield* defer(read<StateRow>(waits ? 'signal_lock_finished' : 'archive_lock', byId([...keeping])))
  const counting = yield* defer(read<InboxRow & { signals: number }>('signal_count_finished', byId([...keeping])))
  const keyRows = groupBy(yield* read<KeyRow>('signal_finished', lookups(finished)), idOf)
  const locked = new Set((yield* locking).filter(({ id, state }) => state === states.get(id)).map(idOf))
  const counts = new Map((yield* counting).map((row) => [row.id, row]))
  const outcomes = new Map<Delivery, SignalOutcome>()
  for (const delivery of deliveries) if (!states.has(delivery.id)) outcomes.set(delivery, 'not_found')
  const rows: Row[] = []
  for (const [id, ofJob] of groupBy(finished, idOf)) {
    if (keeping.has(id) && !locked.has(id)) continue
    const replays = replayIdsIn(keyRows.get(id))
    const keys = keyRows.get(id)?.map(({ key }) => key)
    const inbox = new Inbox(counts.get(id)?.signals ?? 0, counts.get(id), keys)
    for (const delivery of ofJob) {
      const outcome = outcomeWhenFinished(replays, inbox.has(delivery))
      const row = outcome === 'already_terminal' && delivery.keepIf === states.get(id) ? inbox.add(delivery) : null
      if (typeof row === 'object' && row !== null) rows.push({ ...row, id })
      outcomes.set(delivery, row === null ? outcome : outcomeOf(row))
    }
  }
  yield* defer(change('signal_keep', rows))
  return outcomes
}

type StateRow = Pick<FoundRow, 'id' | 'state'>

const lookups = (deliveries: readonly Delivery[]): readonly Row[] =>
  deliveries.map(({ id, key, digest }) => ({ id, key, digest }))

const outcomeOf = (added: ReturnType<Inbox['add']>): SignalOutcome => (added === 'full' ? 'full' : 'stored')

/** The signals of a locked job, including those that this transaction adds. */
class Inbox {
  private readonly keys: Set<string>
  private waiting: number
  private bytes: number

  constructor(
    private lastNumber: number,
    unconsumed: InboxRow | undefined,
    knownKeys: readonly string[] = [],
  ) {
    this.keys = new Set(knownKeys)
    this.waiting = unconsumed?.waiting ?? 0
    this.bytes = unconsumed?.bytes ?? 0
  }

  has({ key, digest }: Delivery): boolean {
    return this.keys.has(key) || this.keys.has(digest)
  }

  /** Returns the row to write, or the reason why there is none. */
  add(delivery: Delivery): Row | 'duplicate' | 'full' {
    if (this.has(delivery)) return 'duplicate'
    if (this.waiting >= SIGNALS_MAX || this.bytes >= SIGNAL_BYTES_MAX) return 'full'
    const { key, name, value, isValidated } = delivery
    this.keys.add(key)
    this.waiting += 1
    this.bytes += Buffer.byteLength(value)
    this.lastNumber += 1
    return { number: this.lastNumber, key, name, value, is_validated: isValidated ? 1 : null }
  }
}

/**
 * Sends suspended jobs an unnamed signal, which ends their current wait. Runs in the transaction that promotes them.
 */
export function* wake(ids: readonly JobId[]): Plan<void> {
  const jobs = yield* read<LockedRow>('job_lock', byId(ids))
  const suspended = jobs.filter(({ state, awaits }) => state === 'scheduled' && awaits !== null)
  const rows = suspended.map(({ seq, signals }): Row => {
    const number = signals + 1
    // `wakes` is 0, because the promotion that follows queues the job.
    return { seq, number, key: unnamedKey(number), name: '', value: '', is_validated: null, wakes: 0 }
  })
  yield* defer(write('signal_add', rows))
}
