/**
 * What one run knows of the steps of its job: which names have a record, which were used in this run, and the number of the next record. Found by name
 * and never by position, so that code may change while jobs run. Pure; made with the first call of a handler that needs it.
 */
import { decodeValue, sizeOf } from '../backends/codec.ts'
import type { Checkpoint, StoredCheckpoint } from '../backends/protocol/index.ts'
import type { JobId, Payload } from '../core/job.ts'
import type { StepKind } from '../definitions/step.ts'
import { headOf, headText, isReceipts, type StepHead } from './checkpoint.ts'
import { badStep, nameTaken, otherKind } from './errors.ts'

export const RECORDS_MAX = 10_000
/** All records of a job together, in payloads of the largest size. */
const PAYLOADS_MAX = 16
/** Limits for the records that Holdfast adds for itself. With RECORDS_MAX they must stay below 2^14, the largest number that SQLite can store. */
const BOOKKEEPING_RECORDS_MAX = 5_000
const BOOKKEEPING_BYTES_MAX = 32 * 1024 * 1024

export interface Stored {
  readonly step: StoredCheckpoint
  readonly head: StepHead
}

/** What earlier runs have stored under a name. */
export interface Known {
  readonly kind: StepKind
  /** Of a wait; null: it is no wait. */
  readonly begin: Stored | null
  /** null: the wait is not over. */
  readonly end: Stored | null
  /** The wait was last recorded as the loser of a race. */
  readonly isLost?: boolean
}

export class CheckpointCache {
  /** The jobs that steps have enqueued, by key. */
  readonly receipts = new Map<string, JobId>()
  readonly #payloadBytesMax: number
  readonly #known = new Map<string, Known>()
  readonly #used = new Set<string>()
  /** Results that this run has not asked for. */
  #unread = 0
  #last = 0
  #bytes = 0
  /** Bookkeeping does not count against the limits of the handler. */
  readonly #bookkeeping = { records: 0, bytes: 0 }

  constructor(payloadBytesMax: number) {
    this.#payloadBytesMax = payloadBytesMax
  }

  /** The last number that was given. */
  get last(): number {
    return this.#last
  }

  get bytes(): number {
    return this.#bytes
  }

  /** True while results are there that the handler may still ask for. */
  get isReplaying(): boolean {
    return this.#unread > 0
  }

  /** Takes in what earlier runs have stored, by rising number. */
  read(steps: readonly StoredCheckpoint[]): void {
    for (const step of steps) {
      // A look for signals may bring what this run has written meanwhile, which has given later numbers since.
      // @guard step-numbers-never-decrease
      if (step.number <= this.#last) continue
      const head = headOf(step)
      // @guard step-numbers-continue-after-resume
      this.#last = step.number
      if (isReceipts(head)) {
        for (const [key, id] of decodeValue(step.value) as [string, JobId][]) this.receipts.set(key, id)
        this.#countBookkeeping(step.value)
        continue
      }
      const { name, kind, outcome } = head
      const known = this.#known.get(name)
      if (known !== undefined && head.lost !== undefined) {
        this.#known.set(name, { ...known, isLost: head.lost })
        this.#countBookkeeping(step.value)
        continue
      }
      const isOpen = outcome === 'open'
      const begin = isOpen ? { step, head } : (known?.begin ?? null)
      this.#known.set(name, { kind, begin, end: isOpen ? null : { step, head } })
      if (!isOpen) this.#unread += 1
      this.#bytes += sizeOf(step.value)
    }
  }

  /** Uses a name; null: nothing is stored under it. Throws BAD_STEP when it was used before, or for something else. */
  use(name: string, kind: StepKind): Known | null {
    // @guard step-rejects-duplicate-name
    if (this.#used.has(name)) throw nameTaken(name)
    const known = this.#known.get(name) ?? null
    if (known !== null && known.kind !== kind) throw otherKind(name, known.kind, kind)
    if (known?.end == null && this.#records >= RECORDS_MAX) throw tooMany(name)
    this.#used.add(name)
    if (known !== null && known.end !== null) this.#unread -= 1
    return known
  }

  /** What was called under this name has failed, and nothing was stored. */
  free(name: string): void {
    this.#used.delete(name)
  }

  /** The next record. Throws BAD_STEP when the job has too many, or too much in them. */
  write(head: StepHead, value: Payload, takes?: number): Checkpoint {
    requireRoom(head.name, this.#bytes + sizeOf(value), this.#payloadBytesMax)
    const number = this.nextNumber(head.name)
    this.count(value)
    return { number, head: headText(head), value, ...(takes !== undefined && { takes }) }
  }

  /** Returns the next record for Holdfast's own use, or null if there is no room. A job never fails for lack of it. */
  writeBookkeeping(head: StepHead, value: Payload): Checkpoint | null {
    if (this.bookkeepingFullness >= 1 || this.#records > RECORDS_MAX) return null
    this.#last += 1
    this.#countBookkeeping(value)
    return { number: this.#last, head: headText(head), value }
  }

  #countBookkeeping(value: Payload): void {
    this.#bookkeeping.records += 1
    this.#bookkeeping.bytes += sizeOf(value)
  }

  /** From 0 to 1. */
  get bookkeepingFullness(): number {
    const { records, bytes } = this.#bookkeeping
    return Math.max(records / BOOKKEEPING_RECORDS_MAX, bytes / BOOKKEEPING_BYTES_MAX)
  }

  get #records(): number {
    return this.#last - this.#bookkeeping.records
  }

  nextNumber(name: string): number {
    if (this.#records >= RECORDS_MAX) throw tooMany(name)
    this.#last += 1
    return this.#last
  }

  count(value: Payload): void {
    this.#bytes += sizeOf(value)
  }

  /** How much is used of the limit that is nearer, from 0 to 1. */
  get fullness(): number {
    return Math.max(this.#records / RECORDS_MAX, this.#bytes / (PAYLOADS_MAX * this.#payloadBytesMax))
  }
}

/** Throws BAD_STEP when so many bytes are too much for the records of one job. */
export function requireRoom(name: string, bytes: number, payloadBytesMax: number): void {
  if (bytes > PAYLOADS_MAX * payloadBytesMax) throw tooLarge(name, bytes)
}

const GO_ON = 'go on in a new job, which `ctx.enqueue` gives the state'

const tooMany = (name: string) =>
  badStep('too_many', name, `'${name}': the job has ${RECORDS_MAX} records of steps, which is the limit: ${GO_ON}`)

const tooLarge = (name: string, bytes: number) =>
  badStep(
    'too_large',
    name,
    `'${name}': the results of all steps of the job would have ${bytes} bytes, which is over the limit: ${GO_ON}, or store them elsewhere and return where`,
  )
