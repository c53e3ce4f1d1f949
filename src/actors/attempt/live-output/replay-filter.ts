/**
 * Decides which values of a resumed run are new. The handler runs again from the top, and a deployment may have added,
 * removed or moved its steps. The filter therefore follows the names of the calls around each value outside a step:
 *
 * - A value between two calls that the earlier run had made is ignored, even if it differs, as a timestamp would.
 * - A value after the call at which the earlier run stopped is new.
 * - Any other value is next to a call that was added or moved. It is ignored only if an equal value is stored.
 *
 * The call after a value is not known when the value is emitted, so values of the first kind are held until then.
 */
import {
  type CallEvent,
  hasReceived,
  type ResultNumberOf,
  type ResumePoint,
} from '../../../rules/steps/resume-point.ts'
import { PackedLines } from './chunk.ts'

export interface ReplayFilterParts {
  readonly point: ResumePoint
  readonly resultNumberOf: ResultNumberOf
  /** Counts the stored values outside steps, by their encoding. Called at most once. */
  readonly countStored: () => Promise<Map<string, number>>
  readonly accept: (line: string) => void
  /** Called for each value that is ignored without a comparison. */
  readonly onIgnored: (line: string) => void
}

export class ReplayFilter {
  /** The number of values that were not accepted. */
  ignoredCount = 0
  /** The size of the values that the filter keeps in memory. */
  retainedBytes = 0
  /** True once the handler has continued from the point at which the earlier run stopped. */
  isPastPoint = false
  readonly #parts: ReplayFilterParts
  /** The calls that were pending when the earlier run stopped, and that this run has not made yet. */
  readonly #uncalled: Set<string>
  #hasPendingReturned = false
  /** True at the start, and after a result that the earlier run had also received, until a new call or result. */
  #isAfterOldCall = true
  /** The values since the last call or result. */
  readonly #recent = new PackedLines()
  /** Values after which their branch of the handler has made no call. */
  readonly #trailing = new PackedLines()
  /** The values that were ignored without a comparison. Each of them accounts for one stored value. */
  readonly #ignored = new PackedLines()
  /** How many stored copies of each value this run has not repeated yet. Null until the first comparison. */
  #unmatched: Map<string, number> | null = null

  constructor(parts: ReplayFilterParts) {
    this.#parts = parts
    this.#uncalled = new Set(parts.point.pending)
  }

  get isHolding(): boolean {
    return !this.#recent.isEmpty || !this.#trailing.isEmpty
  }

  async add(lines: PackedLines, bytes: number): Promise<void> {
    if (this.isPastPoint && !this.#isAfterOldCall) lines.drain(this.#parts.accept)
    else if (this.#hasPendingReturned || !this.#isAfterOldCall) await this.#compare(lines)
    else {
      this.retainedBytes += bytes
      lines.drain((line) => this.#recent.push(line))
    }
  }

  async follow({ name, hasReturned }: CallEvent): Promise<void> {
    const { point, resultNumberOf } = this.#parts
    const isOld = hasReceived(point, name, resultNumberOf)
    const isPending = point.pending.includes(name)
    if (!hasReturned && (isOld || isPending)) {
      this.#uncalled.delete(name)
      this.#ignore(this.#recent)
    } else if (isOld) {
      this.#recent.drain((line) => this.#trailing.push(line))
      this.#isAfterOldCall = true
    } else {
      await this.decideHeld()
      this.#isAfterOldCall = false
      if (!hasReturned) return
      this.#hasPendingReturned ||= isPending || point.pending.length === 0
      // @guard output-resumes-at-named-call
      if (this.#hasPendingReturned && this.#uncalled.size === 0) this.isPastPoint = true
    }
  }

  /** Accepts or ignores the held values. Call it before a value that must not overtake them, and when the run ends. */
  async decideHeld(): Promise<void> {
    // A suspended run has emitted everything that precedes its waits. A shutdown may have stopped other branches early.
    const wereEmitted = this.#uncalled.size === 0 && this.#parts.point.isShutdown !== true
    for (const lines of [this.#trailing, this.#recent]) {
      if (wereEmitted) this.#ignore(lines)
      else await this.#compare(lines)
    }
  }

  #ignore(lines: PackedLines): void {
    lines.drain((line) => {
      this.ignoredCount += 1
      this.#ignored.push(line)
      this.#parts.onIgnored(line)
    })
  }

  async #compare(lines: PackedLines): Promise<void> {
    if (lines.isEmpty) return
    this.#unmatched ??= await this.#parts.countStored()
    this.#ignored.drain((line) => this.#match(line))
    lines.drain((line) => {
      if (this.#match(line)) this.ignoredCount += 1
      else this.#parts.accept(line)
    })
  }

  #match(line: string): boolean {
    const count = this.#unmatched?.get(line) ?? 0
    if (count > 0) this.#unmatched?.set(line, count - 1)
    return count > 0
  }
}
