/**
 * What a record of a step says: its head, which stores keep unread, and how records are read by people. A wait has two: its begin, and its end under
 * the same name. Pure.
 */
import { decodeValue } from '../backends/codec.ts'
import type { StoredCheckpoint } from '../backends/protocol/index.ts'
import { HoldfastError } from '../core/errors.ts'
import type { Failure } from '../core/job.ts'
import type { StepKind, StepOutcome, StepRecord } from '../definitions/step.ts'

export interface StepHead {
  readonly name: string
  readonly kind: StepKind
  readonly outcome: StepOutcome
  readonly leaseEpoch: number
  readonly durationMs: number | null
  /** Of one that failed for good. */
  readonly failure?: Failure
  readonly tries?: number
  /** Of the begin of a wait: when it is over, in epoch milliseconds of the store, or how long after this record. */
  readonly until?: number
  readonly spanMs?: number
  /** The signal that it waits for, where that has another name. */
  readonly signal?: string
  /** Only in a record that repeats the begin of a wait: true if the wait has lost a race, false if it is awaited again. */
  readonly lost?: boolean
}

/** Head of a record that lists jobs enqueued by unfinished steps. No step can have an empty name, so 0.2.0 workers never ask for it. */
export const RECEIPTS_HEAD = { name: '', kind: 'step', outcome: 'done', durationMs: 0 } as const

export const isReceipts = ({ name }: StepHead): boolean => name === RECEIPTS_HEAD.name

/** How the message of STEP_FAILED begins; by it the step is found that a job died of. */
export const failedForGood = (name: string): string => `the step '${name}' failed for good: `

export const headText = (head: StepHead): string => JSON.stringify(head)

export function headOf({ head }: Pick<StoredCheckpoint, 'head'>): StepHead {
  try {
    return JSON.parse(head) as StepHead
  } catch (cause) {
    throw new HoldfastError('STORE_CORRUPT', 'a stored step cannot be read', { cause })
  }
}

/** When a wait is over that began with this record, by the store's clock. */
export const endOf = ({ at }: Pick<StoredCheckpoint, 'at'>, { until, spanMs }: StepHead): number =>
  until ?? at + (spanMs ?? 0)

/** The records of a job as people read them: of a wait that is over its end alone, with the time that it took. */
export function toRecords(steps: readonly StoredCheckpoint[]): readonly StepRecord[] {
  const begins = new Map<string, number>()
  const records = new Map<string, StepRecord>()
  for (const step of steps) {
    const { name, kind, outcome: stored, lost, leaseEpoch, durationMs, failure = null } = headOf(step)
    const outcome = lost === true ? 'lost' : stored
    const begunAt = begins.get(name)
    const { number } = step
    const at = lost === false ? (begunAt ?? step.at) : step.at
    if (outcome === 'open') begins.set(name, at)
    // Behind all that was stored before its end.
    records.delete(name)
    const tookMs = durationMs ?? (begunAt === undefined ? null : at - begunAt)
    records.set(name, {
      ...{ number, name, kind, outcome, at, leaseEpoch, failure },
      durationMs: outcome === 'open' ? null : tookMs,
      value: decodeValue(step.value),
    })
  }
  records.delete(RECEIPTS_HEAD.name)
  return [...records.values()]
}
