/**
 * Stores a worker's leases in memory that the main thread shares with the lease thread.
 *
 * The main thread writes each lease as soon as it is claimed, before a handler can block. The lease thread reads the
 * table periodically and records its own renewals. A lease that begins and ends between two checks therefore costs the
 * lease thread nothing. Writing a lease takes 0.1 µs (measured 2026-11-30 on Node 20).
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

const HEADER_BYTES = 16
const MARKS_AT = HEADER_BYTES
const LENGTHS_AT = MARKS_AT + SLOTS * 4
const RENEWED_MARKS_AT = LENGTHS_AT + SLOTS * 4
const CONFIRMED_AT = RENEWED_MARKS_AT + SLOTS * 4
const UNTIL_AT = CONFIRMED_AT + SLOTS * 8
const RENEWED_AT = UNTIL_AT + SLOTS * 8
const TEXT_AT = RENEWED_AT + SLOTS * 8
const PAGE_BYTES = TEXT_AT + SLOTS * TEXT_BYTES

/** Buffer methods that Node's type definitions omit. For short text they are ten times as fast as the general ones. */
interface AsciiBuffer extends Buffer {
  latin1Write(text: string, offset: number, length: number): number
  latin1Slice(start: number, end: number): string
}

export interface TableLease extends LeaseRef {
  readonly slot: number
  /** Distinguishes this lease from earlier and later leases in the same slot. */
  readonly mark: number
  readonly confirmedAt: number
  readonly renewUntil: number
}

/** One page of the shared memory. Both threads use this class to access it. */
export class LeasePage {
  readonly memory: SharedArrayBuffer
  private readonly heartbeats: Float64Array
  private readonly counts: Int32Array
  private readonly marks: Int32Array
  private readonly lengths: Int32Array
  private readonly renewedMarks: Int32Array
  private readonly confirmed: Float64Array
  private readonly until: Float64Array
  private readonly renewed: Float64Array
  private readonly text: AsciiBuffer
  private lastMark = 0

  constructor(memory = new SharedArrayBuffer(PAGE_BYTES)) {
    this.memory = memory
    this.heartbeats = new Float64Array(memory, 0, 1)
    this.counts = new Int32Array(memory, 8, 2)
    this.marks = new Int32Array(memory, MARKS_AT, SLOTS)
    this.lengths = new Int32Array(memory, LENGTHS_AT, SLOTS)
    this.renewedMarks = new Int32Array(memory, RENEWED_MARKS_AT, SLOTS)
    this.confirmed = new Float64Array(memory, CONFIRMED_AT, SLOTS)
    this.until = new Float64Array(memory, UNTIL_AT, SLOTS)
    this.renewed = new Float64Array(memory, RENEWED_AT, SLOTS)
    this.text = Buffer.from(memory, TEXT_AT) as AsciiBuffer
  }

  /** The time of the main thread's last heartbeat. */
  get heartbeatAt(): number {
    return this.heartbeats[0] ?? 0
  }

  set heartbeatAt(at: number) {
    this.heartbeats[0] = at
  }

  /** Main thread only. Fills a free slot. The mark is written last, so that a reader never sees a partial entry. */
  put(slot: number, { id, token }: LeaseRef, confirmedAt: number): void {
    // Write both in one call. Flattening each concatenated string separately would cost more than the write.
    this.text.latin1Write(id + token, slot * TEXT_BYTES, TEXT_BYTES)
    this.lengths[slot] = id.length * 1024 + token.length
    this.confirmed[slot] = confirmedAt
    this.until[slot] = Number.POSITIVE_INFINITY
    if (slot >= (this.counts[0] ?? 0)) Atomics.store(this.counts, 0, slot + 1)
    this.lastMark = this.lastMark >= 0x7fff_ffff ? 1 : this.lastMark + 1
    Atomics.store(this.marks, slot, this.lastMark)
  }

  clear(slot: number): void {
    Atomics.store(this.marks, slot, 0)
  }

  confirm(slot: number, at: number): void {
    this.confirmed[slot] = at
  }

  limit(slot: number, until: number): void {
    this.until[slot] = until
  }

  /** Returns the send time of the lease thread's last renewal of the slot's current lease, or -Infinity. */
  renewedAt(slot: number): number {
    const isCurrent = Atomics.load(this.renewedMarks, slot) === this.marks[slot]
    return isCurrent ? (this.renewed[slot] ?? 0) : Number.NEGATIVE_INFINITY
  }

  /** Lease thread only. Returns the current leases. */
  held(): readonly TableLease[] {
    const leases: TableLease[] = []
    const used = Atomics.load(this.counts, 0)
    for (let slot = 0; slot < used; slot += 1) {
      const lease = this.read(slot)
      if (lease !== null) leases.push(lease)
    }
    return leases
  }

  /** Returns null if the slot is free or was rewritten during the read. */
  private read(slot: number): TableLease | null {
    const mark = Atomics.load(this.marks, slot)
    if (mark === 0) return null
    const lengths = this.lengths[slot] ?? 0
    const at = slot * TEXT_BYTES
    const middle = at + Math.floor(lengths / 1024)
    const lease = {
      slot,
      mark,
      id: this.text.latin1Slice(at, middle),
      token: this.text.latin1Slice(middle, middle + (lengths % 1024)),
      confirmedAt: Math.max(this.confirmed[slot] ?? 0, this.renewedAt(slot)),
      renewUntil: this.until[slot] ?? 0,
    }
    return Atomics.load(this.marks, slot) === mark ? lease : null
  }

  /** Lease thread only. Records that a request sent at `at` renewed the lease. */
  recordRenewal({ slot, mark }: TableLease, at: number): void {
    Atomics.store(this.renewedMarks, slot, 0)
    this.renewed[slot] = at
    Atomics.store(this.renewedMarks, slot, mark)
  }

  /** The number of renewal calls that the lease thread has made. */
  get backgroundRenewals(): number {
    return Atomics.load(this.counts, 1)
  }

  countBackgroundRenewal(): void {
    Atomics.add(this.counts, 1, 1)
  }
}

/** The main thread's view of the table. It assigns a free slot to each lease, and adds a page when all are in use. */
export class LeaseTable {
  private readonly pages: LeasePage[] = []
  private readonly free: number[] = []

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
    for (let slot = SLOTS - 1; slot >= 0; slot -= 1) this.free.push(first + slot)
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
    if (this.free.length === 0) this.addPage(confirmedAt)
    const slot = this.free.pop() ?? -1
    this.pageOf(slot)?.put(slot % SLOTS, lease, confirmedAt)
    return slot
  }

  clear(slot: number): void {
    if (slot < 0) return
    this.pageOf(slot)?.clear(slot % SLOTS)
    this.free.push(slot)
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
