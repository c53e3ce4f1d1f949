/**
 * Stores a worker's leases in memory that the main thread shares with the lease thread.
 *
 * The main thread writes each lease as soon as it is claimed, before a handler can block. The lease thread reads the
 * table periodically and records its own renewals. A lease that begins and ends between two checks therefore costs the
 * lease thread nothing. Writing a lease takes 0.1 µs (Node 20).
 *
 * Each cell has a single writer. Both threads use the same monotonic clock, in milliseconds.
 */
import type { LeaseRef } from '../protocol/index.ts'

/** The number of leases per page. */
const SLOTS = 256
/**
 * Room for a job id (queue and ULID, up to 155 characters) and a token (epoch, worker id and nonce, up to 176
 * characters). Both are ASCII.
 */
const TEXT_BYTES = 384

// The layout of a page. After the header, each array has one element per slot.
//
//   header               float64 heartbeat time, int32 slots in use, int32 background renewals
//   generations          int32, changes with every new lease, 0 if the slot is free
//   lengths              int32, id length * ID_LENGTH_FACTOR + token length
//   renewedGenerations   int32, the generation that `renewalTimes` refers to
//   confirmedTimes       float64, the last claim or renewal by the main thread
//   renewUntilTimes      float64, the attempt's time limit
//   renewalTimes         float64, the last renewal by the lease thread
//   text                 TEXT_BYTES bytes, the job id followed by the token
const ID_LENGTH_FACTOR = 1024
const HEADER_BYTES = 16
const GENERATIONS_OFFSET = HEADER_BYTES
const LENGTHS_OFFSET = GENERATIONS_OFFSET + SLOTS * 4
const RENEWED_GENERATIONS_OFFSET = LENGTHS_OFFSET + SLOTS * 4
const CONFIRMED_TIMES_OFFSET = RENEWED_GENERATIONS_OFFSET + SLOTS * 4
const RENEW_UNTIL_OFFSET = CONFIRMED_TIMES_OFFSET + SLOTS * 8
const RENEWAL_TIMES_OFFSET = RENEW_UNTIL_OFFSET + SLOTS * 8
const TEXT_OFFSET = RENEWAL_TIMES_OFFSET + SLOTS * 8
const PAGE_BYTES = TEXT_OFFSET + SLOTS * TEXT_BYTES

/** Buffer methods that Node's type definitions omit. For short text they are ten times as fast as the general ones. */
interface AsciiBuffer extends Buffer {
  latin1Write(text: string, offset: number, length: number): number
  latin1Slice(start: number, end: number): string
}

export interface TableLease extends LeaseRef {
  readonly slot: number
  /** Distinguishes this lease from earlier and later leases in the same slot. */
  readonly generation: number
  readonly confirmedAt: number
  readonly renewUntil: number
}

/** One page of the shared memory. Both threads use this class to access it. */
export class LeasePage {
  private readonly heartbeats: Float64Array
  private readonly slotsInUse: Int32Array
  private readonly renewalCount: Int32Array
  private readonly generations: Int32Array
  private readonly lengths: Int32Array
  private readonly renewedGenerations: Int32Array
  private readonly confirmedTimes: Float64Array
  private readonly renewUntilTimes: Float64Array
  private readonly renewalTimes: Float64Array
  private readonly text: AsciiBuffer
  private lastGeneration = 0

  constructor(readonly memory = new SharedArrayBuffer(PAGE_BYTES)) {
    this.heartbeats = new Float64Array(memory, 0, 1)
    this.slotsInUse = new Int32Array(memory, 8, 1)
    this.renewalCount = new Int32Array(memory, 12, 1)
    this.generations = new Int32Array(memory, GENERATIONS_OFFSET, SLOTS)
    this.lengths = new Int32Array(memory, LENGTHS_OFFSET, SLOTS)
    this.renewedGenerations = new Int32Array(memory, RENEWED_GENERATIONS_OFFSET, SLOTS)
    this.confirmedTimes = new Float64Array(memory, CONFIRMED_TIMES_OFFSET, SLOTS)
    this.renewUntilTimes = new Float64Array(memory, RENEW_UNTIL_OFFSET, SLOTS)
    this.renewalTimes = new Float64Array(memory, RENEWAL_TIMES_OFFSET, SLOTS)
    this.text = Buffer.from(memory, TEXT_OFFSET) as AsciiBuffer
  }

  /** The time of the main thread's last heartbeat. */
  get heartbeatAt(): number {
    return this.heartbeats[0] ?? 0
  }

  set heartbeatAt(at: number) {
    this.heartbeats[0] = at
  }

  /** Main thread only. Fills a free slot. The generation is written last, so that a reader never sees a partial entry. */
  put(slot: number, { id, token }: LeaseRef, confirmedAt: number): void {
    // Write both in one call. Flattening each concatenated string separately would cost more than the write.
    this.text.latin1Write(id + token, slot * TEXT_BYTES, TEXT_BYTES)
    this.lengths[slot] = id.length * ID_LENGTH_FACTOR + token.length
    this.confirmedTimes[slot] = confirmedAt
    this.renewUntilTimes[slot] = Number.POSITIVE_INFINITY
    if (slot >= (this.slotsInUse[0] ?? 0)) Atomics.store(this.slotsInUse, 0, slot + 1)
    this.lastGeneration = this.lastGeneration >= 0x7fff_ffff ? 1 : this.lastGeneration + 1
    Atomics.store(this.generations, slot, this.lastGeneration)
  }

  clear(slot: number): void {
    Atomics.store(this.generations, slot, 0)
  }

  confirm(slot: number, at: number): void {
    this.confirmedTimes[slot] = at
  }

  limit(slot: number, until: number): void {
    this.renewUntilTimes[slot] = until
  }

  /** Returns the send time of the lease thread's last renewal of the slot's current lease, or -Infinity. */
  renewedAt(slot: number): number {
    const isCurrent = Atomics.load(this.renewedGenerations, slot) === this.generations[slot]
    return isCurrent ? (this.renewalTimes[slot] ?? 0) : Number.NEGATIVE_INFINITY
  }

  /** Lease thread only. Returns the current leases. */
  readLeases(): readonly TableLease[] {
    const leases: TableLease[] = []
    const used = Atomics.load(this.slotsInUse, 0)
    for (let slot = 0; slot < used; slot += 1) {
      const lease = this.read(slot)
      if (lease !== null) leases.push(lease)
    }
    return leases
  }

  /** Returns null if the slot is free or was rewritten during the read. */
  private read(slot: number): TableLease | null {
    const generation = Atomics.load(this.generations, slot)
    if (generation === 0) return null
    const lengths = this.lengths[slot] ?? 0
    const idStart = slot * TEXT_BYTES
    const tokenStart = idStart + Math.floor(lengths / ID_LENGTH_FACTOR)
    const lease = {
      slot,
      generation,
      id: this.text.latin1Slice(idStart, tokenStart),
      token: this.text.latin1Slice(tokenStart, tokenStart + (lengths % ID_LENGTH_FACTOR)),
      confirmedAt: Math.max(this.confirmedTimes[slot] ?? 0, this.renewedAt(slot)),
      renewUntil: this.renewUntilTimes[slot] ?? 0,
    }
    return Atomics.load(this.generations, slot) === generation ? lease : null
  }

  /** Lease thread only. Records that a request sent at `sentAt` renewed the lease. */
  recordRenewal({ slot, generation }: TableLease, sentAt: number): void {
    // Generation 0 marks the time as invalid while it is being written.
    Atomics.store(this.renewedGenerations, slot, 0)
    this.renewalTimes[slot] = sentAt
    Atomics.store(this.renewedGenerations, slot, generation)
  }

  /** The number of renewal calls that the lease thread has made. */
  get backgroundRenewals(): number {
    return Atomics.load(this.renewalCount, 0)
  }

  countBackgroundRenewal(): void {
    Atomics.add(this.renewalCount, 0, 1)
  }
}

/** The main thread's view of the table. It assigns a free slot to each lease, and adds a page when all are in use. */
export class LeaseTable {
  private readonly pages: LeasePage[] = []
  private readonly freeSlots: number[] = []

  constructor(
    now: number,
    private readonly onPage: (memory: SharedArrayBuffer) => void,
  ) {
    this.addPage(now)
  }

  private addPage(now: number): void {
    const page = new LeasePage()
    page.heartbeatAt = now
    const first = this.pages.length * SLOTS
    this.pages.push(page)
    // Use the lowest slots first, so that the lease thread scans only a few slots of a worker with few jobs.
    for (let slot = SLOTS - 1; slot >= 0; slot -= 1) this.freeSlots.push(first + slot)
    this.onPage(page.memory)
  }

  /** Records the main thread's heartbeat, which shows that the event loop is running. */
  heartbeat(now: number): void {
    const [first] = this.pages
    if (first !== undefined) first.heartbeatAt = now
  }

  /**
   * Adds a lease and returns its slot. Returns -1 if the lease is too long to fit, and only the main thread renews it.
   */
  put(lease: LeaseRef, confirmedAt: number): number {
    if (lease.id.length + lease.token.length > TEXT_BYTES) return -1
    if (this.freeSlots.length === 0) this.addPage(confirmedAt)
    const slot = this.freeSlots.pop() ?? -1
    this.pageOf(slot)?.put(slot % SLOTS, lease, confirmedAt)
    return slot
  }

  clear(slot: number): void {
    if (slot < 0) return
    this.pageOf(slot)?.clear(slot % SLOTS)
    this.freeSlots.push(slot)
  }

  confirm(slot: number, at: number): void {
    this.pageOf(slot)?.confirm(slot % SLOTS, at)
  }

  limit(slot: number, until: number): void {
    this.pageOf(slot)?.limit(slot % SLOTS, until)
  }

  renewedAt(slot: number): number {
    return this.pageOf(slot)?.renewedAt(slot % SLOTS) ?? Number.NEGATIVE_INFINITY
  }

  get backgroundRenewals(): number {
    return this.pages.reduce((sum, page) => sum + page.backgroundRenewals, 0)
  }

  private pageOf(slot: number): LeasePage | undefined {
    return slot < 0 ? undefined : this.pages[Math.floor(slot / SLOTS)]
  }
}
