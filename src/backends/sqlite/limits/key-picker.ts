/**
 * Picks the jobs of one claim under a queue's limits. Jobs come from *sources*: the queue's ready jobs, and groups of
 * parked (set aside) jobs. A group belongs to a concurrency key, or to a label, which names a job type that some worker
 * had no handler for.
 *
 * A fair queue serves its keys in weighted round robin (`rotate`). Any other queue takes jobs from all sources in run
 * order (`merge`). A job that cannot start is parked under its key or label.
 *
 * Nothing is written before `finish`, so reading more of a key or of the rotation sees the same rows again.
 */
import { type ByteLimit, typeSetIn } from '../../shared/claim-limits.ts'
import { keyAllowance } from '../../shared/key-flow.ts'
import { isLabel, keyedLabel, listDeferredTypes, MAIN_ROTATION, typeLabel } from '../../sql/jobs/deferred-types.ts'
import type { KeyStatus } from '../../sql/limits/keys/key-status.ts'
import {
  byRank,
  jobRank,
  type KeyRow,
  type KeyState,
  type KeyTable,
  type Rank,
  storedRank,
} from '../../sql/limits/keys/key-table.ts'
import { byReadiness, type Candidate, type QueueClaim } from '../../sql/limits/queue-claim.ts'
import { change, groupBy, type Plan, read } from '../../sql/plan.ts'
import type { KeyIndex } from './key-index.ts'

/** A claim stops after this much work that starts no job: parking a job, or removing a key that has become empty. */
const SKIPPED_MAX = 1_000

interface PickLimits {
  readonly maxJobs: number
  /** The running jobs per key. The picker adds those that it picks. */
  readonly running: Map<string, number>
  /** False if only `maxPerKey` can block a key. The state of a key then need not be read to start its jobs. */
  readonly hasKeyLimits: boolean
}

interface Source {
  /** The key or label of the group. Null for the ready jobs. */
  readonly parkedUnder: string | null
  /** Null if the jobs may have different keys. */
  readonly state: KeyState | null
  /** The jobs that were read and are not yet taken. */
  readonly jobs: Candidate[]
  /** The `seq` of every job that was read. A further read starts at the key's first job again. */
  readonly seenSeqs: Set<number>
  /** The limit of the latest read. */
  limit: number
  isDrained: boolean
}

type KeySource = Source & { readonly state: KeyState }

const needsRead = ({ jobs, isDrained }: Source): boolean => jobs.length === 0 && !isDrained

export class KeyPicker {
  readonly picked: Candidate[] = []
  /** True if the claim parked jobs for other workers. */
  isForOthers = false
  private readonly types: ReadonlySet<string> | null
  private readonly load: ByteLimit
  private readonly table: KeyTable
  private readonly maxPerKey: number
  private readonly sources: Source[] = []
  private readonly toPark: { readonly job: Candidate; readonly parkUnder: string }[] = []
  /** The keys with parked jobs that the claim has visited, including those at their concurrency limit. */
  private readonly visitedKeys: KeyState[] = []
  /** The rotations to read: the main one, and one for each of the worker's types that has deferred jobs. */
  private readonly rotations = [MAIN_ROTATION]
  private skippedCount = 0
  private keysRead = 0
  private hasMoreKeys: boolean
  private lastRank: Rank | null = null

  constructor(
    { claim, queue, load }: QueueClaim,
    private readonly index: KeyIndex,
    private readonly limits: PickLimits,
  ) {
    this.types = typeSetIn(claim, queue)
    this.load = load
    this.table = index.table
    this.maxPerKey = index.row.max_per_key ?? Number.POSITIVE_INFINITY
    this.hasMoreKeys = index.row.by_key === 1
  }

  /** True if more jobs might be able to start. */
  get hasReady(): boolean {
    return this.hasMoreKeys || this.sources.some((source) => this.isOpen(source))
  }

  /** True if jobs remain under a key that may not start any. */
  get hasBlocked(): boolean {
    return this.visitedKeys.some((state) => state.rank !== null && this.isBlocked(state))
  }

  *pick(status: KeyStatus): Plan<void> {
    const { queue, by_key, is_rescanning } = this.index.row
    // The status was read before this claim's part of the scan, which may have added the first labels.
    const mayHaveLabels = status.has_deferred === 1 || this.index.hasScanned
    const deferredTypes = mayHaveLabels ? yield* listDeferredTypes(queue) : []
    const handledTypes = deferredTypes.filter((type) => this.types?.has(type) !== false)
    this.rotations.push(...handledTypes)
    const firstKeys = by_key === 1 ? yield* this.openKeys() : []
    if (this.table.isFair) yield* this.rotate(firstKeys)
    else {
      if (status.has_ready === 1) this.sources.push(newSource(null, null))
      // Until `key_state` covers all parked jobs, some may be parked under their type alone.
      if (by_key === 0 || is_rescanning === 1)
        this.sources.push(...handledTypes.map((type) => newSource(typeLabel(type), null)))
      yield* this.merge()
    }
    yield* this.finish()
  }

  private *rotate(firstRound: readonly KeySource[]): Plan<void> {
    let round = firstRound
    let nextRound: KeySource[] = []
    while (this.hasRoom()) {
      for (const source of round) {
        const usedWholeTurn = yield* this.serveTurn(source)
        if (usedWholeTurn) nextRound.push(source)
      }
      if (!this.hasRoom()) return
      if (this.hasMoreKeys) round = yield* this.openKeys()
      else if (nextRound.length === 0) return
      else [round, nextRound] = [nextRound, []]
    }
  }

  /** Returns true if the key used its whole turn. A turn that is cut short continues in a later claim. */
  private *serveTurn(source: KeySource): Plan<boolean> {
    const { state } = source
    while (this.hasRoom() && this.isOpen(source)) {
      if (needsRead(source)) yield* this.readMore()
      const hadJob = this.takeFrom(source)
      if (!hadJob) return false
      // A job that was parked for another worker counts too, so that a backlog of such jobs delays no other key.
      state.served += 1
      if (state.served < state.limitSource.weight) continue
      this.table.endTurn(state)
      return true
    }
    return false
  }

  /** Takes jobs from all sources in run order. */
  private *merge(): Plan<void> {
    while (this.hasRoom()) {
      while (this.sources.some(needsRead)) yield* this.readMore()
      let headSource: Source | undefined
      let head: Candidate | undefined
      for (const source of this.sources) {
        const job = source.jobs[0]
        if (job === undefined || (head !== undefined && byReadiness(job, head) > 0) || !this.isOpen(source)) continue
        headSource = source
        head = job
      }
      // A key that has not been read yet may have a job that runs before `head`.
      const mayHaveEarlierJob = head === undefined || this.lastRank === null || byRank(this.lastRank, jobRank(head)) < 0
      if (this.hasMoreKeys && mayHaveEarlierJob) yield* this.openKeys()
      else if (headSource === undefined) return
      else this.takeFrom(headSource)
    }
  }

  /**
   * Reads the next page of keys, and for each about as many jobs as it will start, plus one that shows whether it has
   * more.
   */
  private *openKeys(): Plan<readonly KeySource[]> {
    const { table, maxPerKey, keysRead: offset } = this
    // Keys at their concurrency limit stay in the rotation, so the first page makes room for them. Later pages double.
    const fullKeys = offset > 0 ? 0 : [...this.limits.running.values()].filter((jobs) => jobs >= maxPerKey).length
    const limit = offset + Math.max(this.room + fullKeys + 1, offset)
    const rows = yield* read<KeyRow>(
      'key_next',
      this.rotations.map((type) => ({ queue: table.queue, type, limit })),
    )
    const page = rows.toSorted((a, b) => byRank(storedRank(a), storedRank(b))).slice(offset, limit)
    this.keysRead += page.length
    this.hasMoreKeys = rows.length >= limit
    const states = yield* table.adopt(page)
    this.lastRank = states.at(-1)?.rank ?? this.lastRank
    this.visitedKeys.push(...states)
    const opened = states.filter((state) => !this.isBlocked(state)).map((state) => newSource(state.key, state))
    const shareOf = ({ state }: KeySource): number => (table.isFair ? state.limitSource.weight : 1)
    const totalShares = opened.reduce((sum, source) => sum + shareOf(source), 0)
    for (const source of opened)
      source.limit =
        Math.min(Math.ceil((this.room * shareOf(source)) / totalShares), this.startsAllowed(source.state)) + 1
    this.sources.push(...opened)
    yield* this.readJobs(opened)
    this.skippedCount += opened.filter(({ jobs }) => jobs.length === 0).length
    return opened
  }

  /** Reads further in every source that has run out. A growing limit keeps the number of statements small. */
  private *readMore(): Plan<void> {
    const sources = this.sources.filter(needsRead)
    // One more than a claim can take and skip, so that no source runs out at this limit.
    const limitMax = this.limits.maxJobs + SKIPPED_MAX + 1
    for (const source of sources) {
      const growthFactor = source.state === null ? 4 : 2
      source.limit = source.limit === 0 ? this.room + 1 : Math.min(source.limit * growthFactor, limitMax)
    }
    yield* this.readJobs(sources)
  }

  private *readJobs(sources: readonly Source[]): Plan<void> {
    const { queue } = this.table
    const groups = sources.flatMap(({ parkedUnder: key, limit }) => (key === null ? [] : [{ queue, key, limit }]))
    const parked = groupBy(yield* read<Candidate>('parked_first', groups), (job) => job.parked_under)
    const keys: string[] = []
    for (const source of sources) {
      const { parkedUnder, state, limit, seenSeqs } = source
      const jobs =
        parkedUnder === null
          ? yield* read<Candidate>('ready_keys', [{ queue, limit }])
          : (parked.get(parkedUnder) ?? [])
      source.isDrained = jobs.length < limit
      for (const job of jobs) {
        if (seenSeqs.has(job.seq)) continue
        seenSeqs.add(job.seq)
        source.jobs.push(job)
        if (job.key !== null && state === null) keys.push(job.key)
      }
    }
    if (this.index.row.is_rescanning === 1) yield* this.openUnindexedKeys(keys)
    else if (this.limits.hasKeyLimits) yield* this.table.load(keys)
  }

  /** A key that the scan has not reached may have parked jobs, which its ready jobs must not overtake. */
  private *openUnindexedKeys(keys: readonly string[]): Plan<void> {
    yield* this.table.load(keys)
    const openKeys = new Set(this.sources.map(({ parkedUnder }) => parkedUnder))
    for (const key of new Set(keys)) {
      const state = this.table.get(key)
      if (state.rank === null && !openKeys.has(key)) this.sources.push({ ...newSource(key, state), limit: 1 })
    }
  }

  /** Picks the source's first job, or moves it to where a claim that can run it will look. False if there is none. */
  private takeFrom(source: Source): boolean {
    const job = source.jobs.shift()
    if (job === undefined) return false
    const { type, key } = job
    if (this.types !== null && !this.types.has(type)) {
      this.isForOthers = true
      this.park(job, this.index.row.by_key === 1 ? keyedLabel(type, key) : typeLabel(type))
    } else if (key !== null && !this.tryStart(key)) this.park(job, key)
    else {
      this.picked.push(job)
      this.load.add(job.bytes)
    }
    return true
  }

  /** Charges one job to the limits of its key. Returns false if they do not allow it. */
  private tryStart(key: string): boolean {
    const { table, limits } = this
    const running = limits.running.get(key) ?? 0
    const state = limits.hasKeyLimits ? table.get(key) : null
    if (state === null ? running >= this.maxPerKey : this.isBlocked(state)) return false
    limits.running.set(key, running + 1)
    state?.useToken(table.now)
    return true
  }

  private park(job: Candidate, parkUnder: string): void {
    this.skippedCount += 1
    this.toPark.push({ job, parkUnder })
  }

  /** Parks the skipped jobs, and gives each key that the claim touched the rank of the jobs that it has left. */
  private *finish(): Plan<void> {
    const { table, toPark } = this
    while (this.sources.some(needsRead)) yield* this.readMore()
    for (const { state, jobs } of this.sources) if (state !== null) this.updateRank(state, jobs[0])
    yield* change(
      'job_park',
      toPark.map(({ job, parkUnder }) => ({ seq: job.seq, label: isLabel(parkUnder) ? parkUnder : null })),
    )
    const parkedByKey = toPark.filter(({ job, parkUnder }) => parkUnder !== typeLabel(job.type))
    if (parkedByKey.length > 0 && this.index.row.by_key === 0) this.index.startServingByKey()
    yield* table.load(parkedByKey.map(({ parkUnder }) => parkUnder))
    for (const { job, parkUnder } of parkedByKey) {
      const state = table.get(parkUnder)
      if (state.rank === null || byRank(jobRank(job), state.rank) < 0) table.setHead(state, job)
      // A job for another worker does not throttle this claim.
      if (!isLabel(parkUnder)) this.visitedKeys.push(state)
    }
  }

  /**
   * A rank that is too early only makes claims read the key sooner. While every claim reads all keys anyway, leaving it
   * saves a write per key.
   */
  private updateRank(state: KeyState, head: Candidate | undefined): void {
    const isEarly = head !== undefined && state.rank !== null && byRank(state.rank, jobRank(head)) <= 0
    if (this.table.isFair || this.hasMoreKeys || !isEarly) this.table.setHead(state, head)
  }

  /** How many more jobs the claim may pick. */
  private get room(): number {
    return this.limits.maxJobs - this.picked.length
  }

  private hasRoom(): boolean {
    return this.room > 0 && !this.load.isFull && this.skippedCount < SKIPPED_MAX
  }

  /** How many more jobs the key's limits allow to start. */
  private startsAllowed({ limitSource }: KeyState): number {
    return keyAllowance(limitSource, this.limits.running.get(limitSource.key) ?? 0, this.table.now)
  }

  private isBlocked(state: KeyState): boolean {
    // @guard sql-claim-skips-blocked-key
    return this.startsAllowed(state) === 0
  }

  private isOpen({ state, jobs, isDrained }: Source): boolean {
    return (jobs.length > 0 || !isDrained) && (state === null || !this.isBlocked(state))
  }
}

const newSource = <State extends KeyState | null>(
  parkedUnder: string | null,
  state: State,
): Source & { readonly state: State } => ({
  parkedUnder,
  state,
  jobs: [],
  seenSeqs: new Set(),
  limit: 0,
  isDrained: false,
})
