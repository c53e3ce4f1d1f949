/**
 * Finds the event that crashes its process. A consumer stores a record with each partition that it takes, and marks the
 * record as released when it releases the partition. A record without that mark therefore means a crash.
 *
 * Each crash narrows the search. After the first, every batch is acknowledged before the next one starts, so a second
 * crash identifies the batch. The events of that batch then run in quarantine: one at a time, with the offset stored
 * before each call. Only a crash in quarantine is blamed on an event. This module is pure.
 */

export interface CrashRecord {
  /** The epoch of the consumer that holds the partition, or null if that consumer released it. */
  readonly heldBy: number | null
  /** Crashes so far that no single event is blamed for: 0, 1 or 2. */
  readonly crashes: number
  /** The last offset that may have caused those crashes. */
  readonly through: number
  /** The last event that ran in quarantine. */
  readonly suspect: Suspect | null
}

interface Suspect {
  readonly offset: number
  /** Includes the two crashes that led to the quarantine. */
  readonly crashes: number
  readonly isRunning: boolean
}

const QUARANTINE_AFTER = 2

export const NO_CRASHES: CrashRecord = { heldBy: null, crashes: 0, through: 0, suspect: null }

/** Returns `NO_CRASHES` for a missing or damaged record, because a lost count must not stop the partition. */
export function parseCrashRecord(text: string | undefined): CrashRecord {
  try {
    return text === undefined ? NO_CRASHES : { ...NO_CRASHES, ...JSON.parse(text) }
  } catch {
    return NO_CRASHES
  }
}

export interface CrashSite {
  /** The last offset that the group has acknowledged, or that was pruned. */
  readonly offset: number
  /** The last offset of the partition. */
  readonly end: number
  readonly batchSize: number
  /** How far a consumer can be ahead of its acknowledgements. */
  readonly readAheadMax: number
}

/** Returns the record that accounts for one more crash. */
export function afterCrash(record: CrashRecord, { offset, end, batchSize, readAheadMax }: CrashSite): CrashRecord {
  // Every event was acknowledged, so none of them caused the crash.
  if (offset >= end) return NO_CRASHES
  // The group has passed the events of earlier crashes, so the search starts again.
  if (offset >= record.through) return { ...NO_CRASHES, crashes: 1, through: Math.min(end, offset + readAheadMax) }
  if (record.crashes < QUARANTINE_AFTER)
    return { ...NO_CRASHES, crashes: QUARANTINE_AFTER, through: Math.min(end, offset + batchSize) }
  const { suspect } = record
  if (suspect?.isRunning !== true) return record
  return { ...record, suspect: { ...suspect, crashes: suspect.crashes + 1, isRunning: false } }
}

export const mayHaveCrashed = ({ through }: CrashRecord, offset: number): boolean => offset <= through

export const isQuarantined = (record: CrashRecord, offset: number): boolean =>
  record.crashes >= QUARANTINE_AFTER && mayHaveCrashed(record, offset)

/** The crashes that count against a quarantined event. */
export const crashesOf = ({ suspect }: CrashRecord, offset: number): number =>
  suspect?.offset === offset ? suspect.crashes : QUARANTINE_AFTER

export const withSuspect = (record: CrashRecord, offset: number, isRunning: boolean): CrashRecord => ({
  ...record,
  suspect: { offset, crashes: crashesOf(record, offset), isRunning },
})
