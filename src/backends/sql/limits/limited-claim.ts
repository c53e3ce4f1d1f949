/**
 * A claim on a queue under limits, inside a transaction that holds the queue's policy: one after the other, so that what is counted is still so
 * when the grant is written. What runs is counted from the leases. A job whose key is at its limit is parked when a claim meets it, and
 * met again only under its key, when that has a free place. A job that the claim may not have, since its worker has no handler for the type, is
 * parked under its type, and met again only by claims for that.
 *
 * Cost, with n jobs granted, R running and P parked jobs, K of their keys: O(R) to count, min(K, KEYS_MAX) look-ups by key, O(n) to grant,
 * and at most LOOKED_MAX jobs parked, each once for each time its key fills up again: a flood of one key is moved aside once.
 */
import type { JobId } from '../../../core/job.ts'
import type { Claim, ClaimedJob, Throttle } from '../../protocol/index.ts'
import type { Load } from '../../shared/claim-bytes.ts'
import { allowanceOf, limitsClaims, mayGiveMore, nextTokenInMs, taken, throttleOf } from '../../shared/limits.ts'
import { BEHIND_LABELS, isLabel, labelOf } from '../jobs/deferred-types.ts'
import { change, type Plan, read } from '../plan.ts'
import { holdersOf, isAnyParked } from './policy.ts'
import { bucketOf, type GateRow, gateRateOf, limitsOf, type QueueRow } from './policy-row.ts'

/** Keys with parked jobs that one claim looks at; the next one goes on behind them. */
const KEYS_MAX = 250
/** Jobs that one claim parks. */
const LOOKED_MAX = 1_000
const BATCH = 100
/** Parked jobs that one claim reads. */
const ASIDE_MAX = 5_000

export interface Candidate {
  readonly seq: number
  readonly id: JobId
  readonly type: string
  readonly key: string | null
  readonly priority: number
  readonly run_at: number
  /** Of its payload as it is stored. */
  readonly bytes: number
  readonly isParked: boolean
  /** Its key or label, while it is parked. */
  readonly place?: string
}

export interface QueueClaim {
  readonly claim: Claim
  readonly queue: string
  readonly wanted: number
  /** Of the first job that is granted. */
  readonly ordinal: number
  /** Of the whole claim. */
  readonly load: Load
}

export interface QueueClaimResult {
  readonly jobs: readonly ClaimedJob[]
  readonly more: boolean
  readonly throttle: Throttle | null
  /** False: it only has jobs for other workers set aside. */
  readonly isLimited: boolean
  /** Jobs for other workers were set aside now. */
  readonly isForOthers: boolean
}

const NOTHING: QueueClaimResult = { jobs: [], more: false, throttle: null, isLimited: false, isForOthers: false }

/** The first claim that meets jobs for other workers in a queue: from then on claims look at what is set aside there. */
export function* claimMixed(
  queueClaim: QueueClaim,
  grant: (picked: readonly Candidate[], queueClaim: QueueClaim) => Plan<readonly ClaimedJob[]>,
): Plan<QueueClaimResult> {
  yield* change('queue_mix', [{ queue: queueClaim.queue }])
  return yield* claimLimited(queueClaim, grant)
}

/** `grant` gives leases to what was picked, in that order. */
export function* claimLimited(
  queueClaim: QueueClaim,
  grant: (picked: readonly Candidate[], queueClaim: QueueClaim) => Plan<readonly ClaimedJob[]>,
): Plan<QueueClaimResult> {
  const { queue, wanted } = queueClaim
  const [row] = yield* read<QueueRow>('limit_lock', [{ queue }])
  // Somebody paused it, or took its limits away: the next claim sees it as it is.
  if (row === undefined || row.paused === 1 || row.limited === 0) return { ...NOTHING, more: row?.paused !== 1 }
  const limits = limitsOf(row, undefined)
  const { inFlight, keys } = yield* holdersOf(queue)
  const allowance = allowanceOf(limits, bucketOf(row), inFlight, row.now)
  const allowed = Math.min(wanted, allowance.slots, allowance.tokens)
  const picking = new Picking(queueClaim, keys, limits.maxPerKey ?? Number.POSITIVE_INFINITY)
  const after = allowed > 0 ? yield* picking.pick(allowed, row.parked_after) : row.parked_after
  const jobs = picking.picked.length > 0 ? yield* grant(picking.picked, queueClaim) : []
  const isReady = (yield* read('ready_keys', [{ queue, limit: 1, offset: 0 }])).length > 0
  const hasReady = isReady || picking.isCut
  const hasParked = yield* isAnyParked(queue, BEHIND_LABELS)
  const outcome = { wanted, granted: picking.picked.length, hasReady, hasParked }
  let bucket = bucketOf(row)
  if (limits.rate !== null && jobs.length > 0) bucket = taken(limits.rate, bucket, row.now, jobs.length)
  const reason = throttleOf(allowance, outcome)
  if (reason !== null) yield* change('throttle_add', [{ queue, reason, count: 1 }])
  const staysLimited = limitsClaims(limits) || hasParked
  if (!staysLimited && !(yield* isAnyParked(queue))) yield* tidy(queue)
  else if (bucket.at !== row.rate_at || bucket.debt !== row.rate_debt || after !== row.parked_after)
    yield* change('limit_use', [{ queue, rate_debt: bucket.debt, rate_at: bucket.at, parked_after: after }])
  const inMs = reason === 'RATE_EXCEEDED' && limits.rate !== null ? nextTokenInMs(limits.rate, bucket, row.now) : null
  const throttle = reason === null ? null : { queue, reason, inMs }
  const isLimited = staysLimited || picking.hadKeys
  return { jobs, more: mayGiveMore(allowance, outcome), throttle, isLimited, isForOthers: picking.isForOthers }
}

/** Lets go of what an unlimited queue with nothing parked does not need. */
function* tidy(queue: string): Plan<void> {
  yield* change('queue_drop', [{ queue }])
  const gates = yield* read<GateRow>('gate_list', [{}])
  if (!gates.some((gate) => gate.lane === queue && gateRateOf(gate) !== null))
    yield* change('throttle_drop', [{ queue }])
}

/** Chooses what a claim gets, in the order in which jobs run, and parks what it must pass over. */
class Picking {
  readonly picked: Candidate[] = []
  private readonly queue: string
  /** null: it may have all. */
  private readonly types: ReadonlySet<string> | null
  private readonly keys: Map<string, number>
  private readonly max: number
  private readonly load: Load
  /** There might be more than was read of what is parked. */
  isCut = false
  isForOthers = false
  /** Jobs waited for their keys when the claim began. */
  hadKeys = false
  private aside: Candidate[] = []
  private readyPicked = 0
  private toPark: { readonly seq: number; readonly label: string | null }[] = []

  constructor({ queue, claim, load }: QueueClaim, keys: Map<string, number>, max: number) {
    this.queue = queue
    this.load = load
    this.types = claim.types === undefined ? null : new Set(claim.types)
    this.keys = keys
    this.max = max
  }

  /** Returns the key behind which the next claim goes on. */
  *pick(allowed: number, after: string): Plan<string> {
    const places = yield* this.parkedPlaces(after)
    const isCut = places.length >= KEYS_MAX
    this.hadKeys = places.some((place) => !isLabel(place))
    yield* this.readAside(this.openPlaces(places, isCut), allowed)
    for (let looked = 0; this.hasRoom(allowed) && looked < LOOKED_MAX; ) {
      const limit = Math.min(allowed - this.picked.length + BATCH, LOOKED_MAX)
      const ready = yield* this.readReady(limit)
      looked += ready.length
      this.merge(ready, allowed)
      if (ready.length < limit) this.takeAside(allowed, null)
      yield* this.park()
      if (ready.length < limit) break
    }
    this.isCut ||= this.load.isFull || this.aside.some(({ place = '' }) => isLabel(place))
    return isCut ? (places.at(-1) ?? '') : ''
  }

  /** Keys and labels of parked jobs. */
  private *parkedPlaces(after: string): Plan<readonly string[]> {
    const find = (from: string, limit: number): Plan<readonly { readonly key: string }[]> =>
      read<{ key: string }>('parked_keys', [{ queue: this.queue, after: from, limit }])
    const keys = (yield* find(after, KEYS_MAX)).map(({ key }) => key)
    if (after === '' || keys.length === KEYS_MAX) return keys
    const before = (yield* find('', KEYS_MAX - keys.length)).map(({ key }) => key).filter((key) => key <= after)
    return [...keys, ...before]
  }

  /** Without the labels of what the claim may not have. Where not all places were seen, its own are looked up without. */
  private openPlaces(places: readonly string[], isCut: boolean): readonly string[] {
    if (this.types === null) return places
    const own = [...this.types].map(labelOf)
    const seen = new Set(places)
    return [...places.filter((place) => !isLabel(place)), ...own.filter((label) => isCut || seen.has(label))]
  }

  /** As many of each key as it has free places. */
  private *readAside(places: readonly string[], allowed: number): Plan<void> {
    const most = Math.max(1, Math.floor(ASIDE_MAX / Math.max(1, places.length)))
    const rows = places.flatMap((key) => {
      const free = isLabel(key) ? allowed : Math.min(allowed, this.max - this.held(key))
      this.isCut ||= free > most && !isLabel(key)
      return free > 0 ? [{ queue: this.queue, key, limit: Math.min(free, most) }] : []
    })
    const found = yield* read<Omit<Candidate, 'isParked'>>('parked_first', rows)
    this.aside = found.map((row) => ({ ...row, isParked: true })).sort(byReadiness)
    // Of a type there may be more than was read; no limit is to blame for what is left of it.
    const ofTypes = found.filter(({ place = '' }) => isLabel(place))
    this.isCut ||= ofTypes.length >= Math.min(allowed, most)
  }

  private *readReady(limit: number): Plan<readonly Candidate[]> {
    const row = { queue: this.queue, limit, offset: this.readyPicked }
    const rows = yield* read<Omit<Candidate, 'isParked'>>('ready_keys', [row])
    return rows.map((each) => ({ ...each, isParked: false }))
  }

  /** What is ready up to the last one that was picked, or all of it. */
  private merge(ready: readonly Candidate[], allowed: number): void {
    for (const candidate of ready) {
      this.takeAside(allowed, candidate)
      if (!this.hasRoom(allowed)) return
      this.take(candidate)
    }
  }

  private *park(): Plan<void> {
    yield* change('job_park', this.toPark)
    this.toPark = []
  }

  private hasRoom(allowed: number): boolean {
    return this.picked.length < allowed && !this.load.isFull
  }

  /** Takes those that come before another one; null: all of them. */
  private takeAside(allowed: number, before: Candidate | null): void {
    while (this.hasRoom(allowed)) {
      const [first] = this.aside
      if (first === undefined || (before !== null && byReadiness(before, first) < 0)) return
      this.aside.shift()
      this.take(first)
    }
  }

  private held(key: string | null): number {
    return key === null ? 0 : (this.keys.get(key) ?? 0)
  }

  /** Picks it, or has it parked where the next one that may have it looks. */
  private take({ seq, type, key, place, ...candidate }: Candidate): void {
    const isStrange = this.types !== null && !this.types.has(type)
    if (isStrange || (key !== null && this.held(key) >= this.max)) {
      const label = isStrange ? labelOf(type) : null
      if (place === (label ?? key)) return
      // Behind one that leaves its place may be others that were not read.
      this.isCut ||= place !== undefined
      this.isForOthers ||= isStrange
      this.toPark.push({ seq, label })
      return
    }
    if (key !== null) this.keys.set(key, this.held(key) + 1)
    if (!candidate.isParked) this.readyPicked += 1
    this.picked.push({ seq, type, key, ...candidate })
    this.load.add(candidate.bytes)
  }
}

const byReadiness = (a: Candidate, b: Candidate): number =>
  b.priority - a.priority || a.run_at - b.run_at || a.seq - b.seq
