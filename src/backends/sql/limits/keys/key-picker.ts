/**
 * Picks the jobs of one claim for `claimByKey`. It reads the next concurrency keys from `key_state`, and a few of the
 * jobs that are parked (indexed) under each. A fair queue takes them in weighted round robin. Any other queue merges
 * them with its ready jobs in run order, and parks the ready jobs whose key is blocked. Labels are explained in
 * `deferred-types.ts`.
 *
 * Nothing is written before `finish`, so reading more of a key or of the rotation sees the same rows again.
 */
import { type ByteLimit, typeSetIn } from '../../../shared/claim-limits.ts'
import { keyAllowance } from '../../../shared/key-flow.ts'
import { isLabel, keyedLabel, listDeferredTypes, MAIN_ROTATION } from '../../jobs/deferred-types.ts'
import { change, groupBy, type Plan, read } from '../../plan.ts'
import { byReadiness, type Candidate, type QueueClaim } from '../queue-claim.ts'
import type { KeyStatus } from './key-index.ts'
import { byRank, jobRank, type KeyRow, type KeyState, type KeyTable, type Rank, storedRank } from './key-table.ts'

/** A claim stops after this much work that starts no job: parking a job, or removing a key that has become empty. */
const SKIPPED_MAX = 1_000

/** The jobs of one key or label, or the ready jobs if `state` is null. */
interface Source {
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
  private readonly sources: Source[] = []
  private readonly toPark: { readonly job: Candidate; readonly parkUnder: string }[] = []
  /** The keys with parked jobs that the claim has visited, including those at their concurrency limit. */
  private readonly visitedKeys: KeyState[] = []
  /** The rotations to read: the main one, and one for each of the worker's types that has deferred jobs. */
  private readonly rotations = [MAIN_ROTATION]
  private skippedCount = 0
  private keysRead = 0
  private hasMoreKeys = true
  private lastRank: Rank | null = null

  constructor(
    { claim, queue, load }: QueueClaim,
    private readonly table: KeyTable,
    private readonly running: Map<string, number>,
    private readonly allowed: number,
  ) {
    this.types = typeSetIn(claim, queue)
    this.load = load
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
    const deferredTypes = status.has_deferred === 1 ? yield* listDeferredTypes(this.table.queue) : []
    this.rotations.push(...deferredTypes.filter((type) => this.types?.has(type) !== false))
    const firstRound = yield* this.openKeys()
    if (this.table.isFair) yield* this.rotate(firstRound)
    else {
      if (status.has_ready === 1) this.sources.push(newSource(null))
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
      if (this.sources.some(needsRead)) yield* this.readMore()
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
    const { table, keysRead: offset } = this
    const maxPerKey = table.limits.maxPerKey ?? Number.POSITIVE_INFINITY
    // Keys at their concurrency limit stay in the rotation, so the first page makes room for them. Later pages double.
    const fullKeys = offset > 0 ? 0 : [...this.running.values()].filter((jobs) => jobs >= maxPerKey).length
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
    const opened = states.filter((state) => !this.isBlocked(state)).map(newSource)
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
    for (const source of sources) {
      const growthFactor = source.state === null ? 4 : 2
      source.limit = source.limit === 0 ? this.room + 1 : source.limit * growthFactor
    }
    yield* this.readJobs(sources)
  }

  private *readJobs(sources: readonly Source[]): Plan<void> {
    const { queue } = this.table
    const keyLimits = sources.flatMap(({ state, limit }) => (state === null ? [] : [{ queue, key: state.key, limit }]))
    const parked = groupBy(yield* read<Candidate>('parked_first', keyLimits), (job) => job.parked_under)
    const keys: string[] = []
    for (const source of sources) {
      const { state, limit, seenSeqs } = source
      const jobs =
        state === null
          ? yield* read<Candidate>('ready_keys', [{ queue, limit, offset: 0 }])
          : (parked.get(state.key) ?? [])
      source.isDrained = jobs.length < limit
      for (const job of jobs) {
        if (seenSeqs.has(job.seq)) continue
        seenSeqs.add(job.seq)
        source.jobs.push(job)
        if (job.key !== null && state === null) keys.push(job.key)
      }
    }
    yield* this.table.load(keys)
  }

  /** Picks the source's first job, or moves it to where a claim that can run it will look. False if there is none. */
  private takeFrom(source: Source): boolean {
    const job = source.jobs.shift()
    if (job === undefined) return false
    const state = job.key === null ? null : this.table.get(job.key)
    if (this.types !== null && !this.types.has(job.type)) {
      this.isForOthers = true
      this.park(job, keyedLabel(job.type, job.key))
    } else if (state !== null && this.isBlocked(state)) this.park(job, state.key)
    else {
      if (state !== null) this.running.set(state.key, (this.running.get(state.key) ?? 0) + 1)
      state?.useToken(this.table.now)
      this.picked.push(job)
      this.load.add(job.bytes)
    }
    return true
  }

  private park(job: Candidate, parkUnder: string): void {
    this.skippedCount += 1
    this.toPark.push({ job, parkUnder })
  }

  /** Parks the skipped jobs, and gives each key that the claim touched the rank of the jobs that it has left. */
  private *finish(): Plan<void> {
    const { table, toPark } = this
    if (this.sources.some(needsRead)) yield* this.readMore()
    for (const { state, jobs } of this.sources) if (state !== null) table.setHead(state, jobs[0])
    yield* change(
      'job_park',
      toPark.map(({ job, parkUnder }) => ({ seq: job.seq, label: isLabel(parkUnder) ? parkUnder : null })),
    )
    yield* table.load(toPark.map(({ parkUnder }) => parkUnder))
    for (const { job, parkUnder } of toPark) {
      const state = table.get(parkUnder)
      if (state.rank === null || byRank(jobRank(job), state.rank) < 0) table.setHead(state, job)
      this.visitedKeys.push(state)
    }
  }

  /** How many more jobs the claim may pick. */
  private get room(): number {
    return this.allowed - this.picked.length
  }

  private hasRoom(): boolean {
    return this.room > 0 && !this.load.isFull && this.skippedCount < SKIPPED_MAX
  }

  /** How many more jobs the key's limits allow to start. */
  private startsAllowed({ limitSource }: KeyState): number {
    return keyAllowance(limitSource, this.running.get(limitSource.key) ?? 0, this.table.now)
  }

  private isBlocked(state: KeyState): boolean {
    // @guard sql-claim-skips-blocked-key
    return this.startsAllowed(state) === 0
  }

  private isOpen({ state, jobs, isDrained }: Source): boolean {
    return (jobs.length > 0 || !isDrained) && (state === null || !this.isBlocked(state))
  }
}

const newSource = <State extends KeyState | null>(state: State): Source & { readonly state: State } => ({
  state,
  jobs: [],
  seenSeqs: new Set(),
  limit: 0,
  isDrained: false,
})
