/**
 * Keeps the progress of a resumed job from going backwards. The handler runs again from the top and repeats its early
 * reports. They are held back until the run has caught up with its checkpoints, and dropped when a finished call follows.
 */

import { RECEIPTS_HEAD } from '../../../rules/steps/checkpoint.ts'
import { isPatchMarker } from '../../../rules/steps/markers.ts'
import { COPIED_EPOCH } from '../../../rules/steps/waterfall.ts'
import type { Checkpoints } from './checkpoints.ts'

/**
 * The head of the checkpoint that a run writes when a shutdown stops it between steps. It shows that the code after the
 * last result has run too. It is stored as an empty list of receipts (see `step-receipts.ts`), so it is not a step.
 */
export const SHUTDOWN_HEAD = { ...RECEIPTS_HEAD, isShutdown: true } as const

/** Stores one progress value. */
export type Report = () => Promise<void>

interface EarlierRuns {
  /** The names of the finished calls that have not returned in this run. */
  readonly unread: Set<string>
  readonly lastFinished: string | undefined
  /** The first wait that is still open. A later one may come from a deployment, and be anywhere in the handler. */
  readonly oldestWait: string | undefined
  /** True if the last run stopped at a call, and not somewhere after its last result. */
  readonly hasStoppedAtCall: boolean
}

const RESOLVED = Promise.resolve()

export class ReplayedProgress {
  readonly #checkpoints: Checkpoints
  #earlier: EarlierRuns | null = null
  #loading: Promise<void> | null = null
  #held: Report | null = null
  #hasNewResult = false
  #hasCaughtUp = false

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints
  }

  /** Reports while a step is running describe new work, so they are never held. */
  report(report: Report, isStepRunning: boolean): Promise<void> {
    this.#held = null
    if (isStepRunning || !this.#isReplaying) return report()
    this.#held = report
    if (this.#earlier !== null) return RESOLVED
    // A signal alone also marks a job as resumed, so only the checkpoints show whether any code is replayed.
    if (this.#loading === null) {
      this.#loading = this.#load()
      // The handler need not await the promise.
      this.#loading.catch(() => undefined)
    }
    return this.#loading
  }

  /** Called when the handler calls a step or wait that has a checkpoint. */
  onStoredCall(): void {
    this.#held = null
  }

  onReturned(name: string): void {
    if (this.#hasCaughtUp || !this.#checkpoints.isLoaded || isPatchMarker(name)) return
    this.#earlier ??= this.#readEarlierRuns()
    if (this.#earlier.unread.delete(name)) this.#held = null
    else this.#hasNewResult = true
    if (name === this.#earlier.oldestWait) this.#hasCaughtUp = true
    if (!this.#isReplaying) this.flush()
  }

  /** Stores the held report, and holds no further ones. */
  flush(): void {
    this.#catchUp().catch(() => undefined)
  }

  /** A handler without steps may end before the read does, and its last report must not be lost. */
  flushIfUndecided(): void {
    if (this.#earlier === null) this.flush()
  }

  async #load(): Promise<void> {
    const isLoaded = await this.#checkpoints.load(true)?.then(
      () => true,
      () => false,
    )
    if (this.#checkpoints.owner.isOver) return
    if (isLoaded) this.#earlier ??= this.#readEarlierRuns()
    if (!isLoaded || !this.#isReplaying) await this.#catchUp()
  }

  async #catchUp(): Promise<void> {
    const report = this.#held
    this.#held = null
    this.#hasCaughtUp = true
    await report?.()
  }

  /** True while the handler may be repeating code that an earlier run has run. */
  get #isReplaying(): boolean {
    if (this.#hasCaughtUp || this.#earlier === null) return !this.#hasCaughtUp
    const { unread, lastFinished, hasStoppedAtCall } = this.#earlier
    // A step that a deployment has removed stays unread forever.
    if (this.#hasNewResult) return lastFinished !== undefined && unread.has(lastFinished)
    return unread.size > 0 || hasStoppedAtCall
  }

  #readEarlierRuns(): EarlierRuns {
    const { stored, endsWithShutdown } = this.#checkpoints.cache
    // A replay that has only inherited checkpoints has no progress yet.
    const hasRun = [...stored.values()].some(({ begin, end }) => (end ?? begin)?.head.leaseEpoch !== COPIED_EPOCH)
    const calls = hasRun || endsWithShutdown ? [...stored].filter(([name]) => !isPatchMarker(name)) : []
    const finished = calls.flatMap(([name, { end }]) => (end === null ? [] : { name, number: end.step.number }))
    const names = finished.sort((left, right) => left.number - right.number).map(({ name }) => name)
    const oldestWait = calls.find(([, { end, isLost }]) => end === null && isLost !== true)?.[0]
    const hasStoppedAtCall = oldestWait !== undefined || endsWithShutdown
    return { unread: new Set(names), lastFinished: names.at(-1), oldestWait, hasStoppedAtCall }
  }
}
