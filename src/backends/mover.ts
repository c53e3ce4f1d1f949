/**
 * What a store does for `holdfast move`. `src/cli/move/` makes every decision. It never resends an import: after any
 * failure, the next run clears the target and copies everything again.
 */
import { HoldfastError } from '../core/errors.ts'
import type { ExportedKind, MoveKind, MoveRecords } from './protocol/move-records.ts'

/** A namespace's part in a move. A namespace without a mark is open. */
export interface MoveMark {
  /**
   * A closed namespace rejects every write with `storeMoved()`, except those of a `Mover`. That includes claims,
   * maintenance, transactional enqueues and processes that were already connected.
   * Connecting and reading still work, and other namespaces are not affected.
   */
  readonly isClosed: boolean
  /** One line of ASCII that the store only compares. It is different for each change. */
  readonly text: string
}

/** A page ends at this many records, or soon after its values reach this size. It may be empty. */
export const MOVE_PAGE = { records: 1_000, bytes: 4 * 1024 * 1024 } as const

export interface Mover {
  mark(): Promise<MoveMark | null>
  /**
   * Stores `to` if the current text is `from` or `to.text`, and otherwise returns false. When it returns true, the
   * change is as durable as the store can make it, and no write that began before a closing can still commit. A store
   * that needs several steps writes the mark first. Repeating the call then completes an interrupted change.
   */
  setMark(from: string | null, to: MoveMark): Promise<boolean>
  /**
   * Finishes the deferred work that no record describes, such as outboxes, the jobs of schedule ticks, and events
   * without an offset. Returns false if some remains. A closed store may just check: the command then opens it again.
   */
  flush(): Promise<boolean>
  /**
   * Yields each record exactly once, in bounded memory and linear time. Writes nothing. On an open store, which a dry
   * run reads, the result may be inexact and may include running jobs.
   */
  export<Kind extends ExportedKind>(kind: Kind): AsyncIterable<readonly MoveRecords[Kind][]>
  /**
   * Adds one page of new records to a closed namespace. Calls never overlap. Like `clear` and `finishImport`, it throws
   * `moveTakenOver()` unless the text of the mark is `fence`, so that a stalled command cannot damage an open store.
   */
  import<Kind extends MoveKind>(fence: string, kind: Kind, records: readonly MoveRecords[Kind][]): Promise<void>
  /** Builds the remaining indexes and counters, and makes the imports as durable as the store can. */
  finishImport(fence: string): Promise<void>
  /** Deletes all data of a closed namespace in short batches, including a half-written import. It stays closed. */
  clear(fence: string): Promise<void>
}

export const storeMoved = (): HoldfastError =>
  new HoldfastError(
    'STORE_MOVED',
    '`holdfast move` has closed this store to writes. Run `holdfast doctor` to see which store to connect to',
    { details: { outcome: 'refused' } },
  )

export const moveTakenOver = (): HoldfastError =>
  new HoldfastError(
    'INVALID_STATE',
    'another `holdfast move` has taken over, or the store has lost recent writes. If no other move is running, run the command again',
    { details: { outcome: 'refused' } },
  )
