/**
 * Decides the answers of `ctx.patched` in a resumed job. Checkpoints do not say where in the code they were stored, so
 * an answer is an inference. The calls that follow must confirm it before the job does new work.
 */
import { decodeValue } from '../../../backends/codec.ts'
import type { HoldfastError } from '../../../core/errors.ts'
import { Continuation } from '../../../core/steps/continuation.ts'
import { RECEIPTS_HEAD } from '../../../rules/steps/checkpoint.ts'
import type { CheckpointCache } from '../../../rules/steps/checkpoint-cache.ts'
import { bypassedPatchError, unconfirmedPatchError } from '../../../rules/steps/errors.ts'
import { isPatchMarker, nameInMarker } from '../../../rules/steps/markers.ts'
import { COPIED_EPOCH } from '../../../rules/steps/waterfall.ts'
import type { Checkpoints } from './checkpoints.ts'

/** Returns an error unless the calls so far have confirmed an answer. */
type Check = () => HoldfastError | null

export class StepPatches {
  /** The number of the last stored result that led to the running code. */
  position = 0
  readonly #checkpoints: Checkpoints
  readonly #cache: CheckpointCache
  readonly #continuation = new Continuation()
  readonly #oldPathChecks: Check[] = []
  readonly #bypassChecks: Check[] = []
  /** The marker that this run has started new work without. Undefined until the first new call. */
  #ignored: string | null | undefined
  /** The guards that were answered with true, by each stored call that was assumed to be removed. */
  readonly #assumedRemoved = new Map<string, string>()
  /** By guard, the stored call that made its answer false. */
  readonly #evidence = new Map<string, string>()
  /** The guards that have returned false, and whose own branch has made no stored call since. */
  #doubted: string[] = []
  #hasNewCallSinceAnswer = false

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints
    this.#cache = checkpoints.cache
  }

  /** Returns the position of a guard that is called now. After I/O, it may belong to any branch. */
  guardPosition(isDirect: boolean = this.#continuation.isDirect): number {
    return isDirect ? this.position : 0
  }

  /** Results are delivered one per tick, so the calls before the next result come from the guard's own branch. */
  onReturnedFalse(marker: string, position: number): void {
    if (this.#hasNewCallSinceAnswer) this.#reportDoubts()
    this.#hasNewCallSinceAnswer = false
    if (this.#evidence.has(marker)) this.#doubted.push(marker)
    this.#moveTo(position)
  }

  /** Returns the position of the call. */
  onCalled(name: string): number {
    if (this.#doubted.length === 0 || isPatchMarker(name)) return this.position
    if (this.#cache.stored.has(name)) this.#doubted = []
    else this.#hasNewCallSinceAnswer = true
    return this.position
  }

  /** This only warns, because a call in another branch looks like a call that follows all branches. */
  #reportDoubts(): void {
    for (const marker of this.#doubted.splice(0)) {
      const problem = `the job's stored call '${this.#evidence.get(marker)}' may belong to another branch. If so, guarded steps were skipped. Call ctx.patched before the branches start`
      this.#warn(marker, problem, false)
    }
  }

  /** A wait that was still open is past all checkpoints. A call without a checkpoint may have been added anywhere. */
  onReturned(name: string, positionAtCall: number): void {
    const stored = this.#cache.stored.get(name)
    if (this.#doubted.length > 0 && stored !== undefined && !isPatchMarker(name)) this.#reportDoubts()
    this.#moveTo(stored === undefined ? positionAtCall : (stored.end?.step.number ?? Number.POSITIVE_INFINITY))
  }

  #moveTo(position: number): void {
    this.position = position
    // Unless the run has skipped a checkpoint, position 0 gives the same answer.
    if (this.#cache.hasUnusedBefore(position)) this.#continuation.begin()
  }

  /** Returns the stored answer, or false if the job has stored a call after `position` that this run has yet to make. */
  decide(marker: string, position: number): boolean {
    const decision = this.#cache.stored.get(marker)?.end
    if (!decision) {
      if (this.#expectOldPath(marker, position)) return false
      for (const name of this.#cache.unusedCallsAfter(0)) this.#assumedRemoved.set(name, marker)
      return true
    }
    if (decodeValue(decision.step.value) === true) {
      this.#expectNoBypass(marker)
      return true
    }
    // The run that decided may have crashed before its check. A replay with `resume` accepts the answer.
    const isUnconfirmed = decision.step.number > (this.#cache.calls.at(-1)?.number ?? 0)
    if (isUnconfirmed && decision.head.leaseEpoch !== COPIED_EPOCH) this.#expectOldPath(marker, position)
    return false
  }

  /** Returns false if no stored call suggests that the job has passed the guard. */
  #expectOldPath(marker: string, position: number): boolean {
    const [first] = this.#cache.unusedCallsAfter(position)
    if (first === undefined) return false
    this.#evidence.set(marker, first)
    const usedCalls = this.#cache.usedCalls
    this.#oldPathChecks.push(() => (this.#cache.usedCalls > usedCalls ? null : unconfirmedPatchError(marker, first)))
    return true
  }

  /** Code without the guard did no harm if this run reaches all of its calls without new work. */
  #expectNoBypass(marker: string): void {
    const ignoredAt = this.#cache.ignoredPatches.get(marker)
    if (ignoredAt === undefined) {
      // The guard is in a branch that was slower than the first new call of this run.
      if (this.#ignored === marker) this.#storeIgnored(marker, false)
      return
    }
    this.#bypassChecks.push(() => {
      const [reached] = this.#cache.unusedCallsAfter(ignoredAt)
      if (reached !== undefined) return bypassedPatchError(marker, reached)
      this.#storeIgnored(marker, false)
      return null
    })
  }

  /** True if a call without a result must wait for the stored results and then call `verify`. */
  needsCheck(isNewCall: boolean): boolean {
    return this.#bypassChecks.length > 0 || (isNewCall && this.#oldPathChecks.length > 0)
  }

  /** Throws BAD_STEP for an unconfirmed answer. Its check remains, so that a `catch` in the handler cannot hide it. */
  verify(): void {
    for (const checks of [this.#oldPathChecks, this.#bypassChecks])
      for (let check = checks.at(-1); check !== undefined; check = checks.at(-1)) {
        const error = check()
        if (error !== null) throw error
        checks.pop()
      }
    this.#reportDoubts()
  }

  /** Records that this code lacks a guard that was true. It may be older code, or the guard may have been removed. */
  onNewCall(): void {
    if (this.#ignored !== undefined) return
    const cache = this.#cache
    const isIgnored = (marker: string): boolean =>
      !cache.isUsed(marker) && decodeValue(cache.stored.get(marker)?.end?.step.value ?? '') === true
    this.#ignored = cache.patchMarkers.findLast(isIgnored) ?? null
    if (this.#ignored !== null && !cache.ignoredPatches.has(this.#ignored)) this.#storeIgnored(this.#ignored, true)
  }

  #storeIgnored(marker: string, isIgnored: boolean): void {
    void this.#checkpoints.writeBookkeeping({ ...RECEIPTS_HEAD, patch: { marker, isIgnored } }, '[]')
  }

  /** Reports the conflicts that show only after the work is done. */
  attemptEnded(): void {
    const [cache, ignored] = [this.#cache, this.#ignored]
    if (ignored && !cache.isUsed(ignored)) {
      const decidedAt = cache.stored.get(ignored)?.end?.step.number ?? 0
      if (!cache.calls.some(({ name, number }) => number > decidedAt && cache.isUsed(name)))
        this.#warn(
          ignored,
          'code without this guard continued the job. If it is older, it has skipped the guarded steps',
        )
    }
    const late = [...this.#assumedRemoved].find(([name]) => cache.isUsed(name))
    if (late !== undefined)
      this.#warn(late[1], `the job had already reached '${late[0]}'. If that follows the guard, guarded steps ran late`)
  }

  #warn(marker: string, problem: string, answer = true): void {
    const { env, job } = this.#checkpoints.owner
    env.warn(
      { code: 'PATCH_CONFLICT', job_id: job.id, type: job.type, patch: nameInMarker(marker) },
      `ctx.patched returned ${answer}, but ${problem}`,
    )
  }
}
