/**
 * Keeps a step from changing its entity. A later run skips the function of a finished step, so it would lose such a
 * change. Inside a step, `ctx.state` is therefore a copy, and the step fails if it has changed that copy.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { encodeValue, isSamePayload } from '../../backends/codec.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { Awaited, outcomeOf } from '../../core/steps/awaited.ts'
import type { UnlimitedCode } from '../../core/warning-codes.ts'
import { markClasses, restoreClasses } from '../../definitions/entity-classes.ts'
import type { JobLogger } from '../../definitions/job-context.ts'
import { badStep } from '../steps/errors.ts'
import type { EntityDraft } from './draft.ts'
import { decodeState, UNSTORED_STATE_FACTOR } from './state.ts'

interface StepScope {
  readonly guard: StepGuard
  readonly name: string
  /** Created when the step first reads `ctx.state`. */
  copy: { readonly value: unknown; readonly original: Payload } | null
}

const currentStep = new AsyncLocalStorage<StepScope>()

const FIX =
  'A retry skips a finished step and would lose the change. Return a value from the step, and apply it after the step'

const changedInStep = (name: string, change: string): HoldfastError =>
  badStep('entity', name, `the step '${name}' ${change}. ${FIX}`)

export class StepGuard {
  /** Counts the uses of `ctx.state` outside steps, and the steps that have finished. */
  #outsideActivity = 0
  /** The steps that were called, and whose function has not succeeded in this run. */
  #openSteps = 0
  #mayOverlap = false

  constructor(
    private readonly draft: EntityDraft,
    private readonly context: { readonly log: JobLogger },
  ) {}

  get #scope(): StepScope | null {
    const scope = currentStep.getStore()
    return scope?.guard === this ? scope : null
  }

  #encode(state: unknown): Payload {
    const { entity, exchange } = this.draft
    return encodeValue(markClasses(entity, state), 'state', UNSTORED_STATE_FACTOR * exchange.delivery.payloadBytesMax)
  }

  readState(): unknown {
    const scope = this.#scope
    if (scope === null) {
      this.#outsideActivity += 1
      return this.draft.state
    }
    if (scope.copy === null) {
      const original = this.#encode(this.draft.state)
      scope.copy = { value: decodeState(this.draft.entity, original), original }
    }
    return scope.copy.value
  }

  /** Throws BAD_STEP inside a step. */
  requireOutsideStep(member: string): void {
    const scope = this.#scope
    if (scope !== null) throw changedInStep(scope.name, `changes the entity through ctx.${member}`)
    this.#outsideActivity += 1
  }

  /** Wraps the function of a step or transaction. A synchronous function stays synchronous. */
  wrap<Argument, Result>(name: string, run: (argument: Argument) => Result): (argument: Argument) => Result {
    // The step itself reports an invalid function.
    if (typeof run !== 'function') return run
    this.#openSteps += 1
    this.#mayOverlap ||= this.#openSteps > 1
    return (argument) => {
      const scope: StepScope = { guard: this, name, copy: null }
      const stateBefore = this.#encode(this.draft.state)
      const activityBefore = this.#outsideActivity
      const check = (result: unknown): unknown => {
        const { copy } = scope
        if (copy !== null && !isSamePayload(this.#encode(copy.value), copy.original))
          throw changedInStep(name, 'changed ctx.state')
        if (this.#outsideActivity === activityBefore) this.#reportChange(name, stateBefore)
        this.#openSteps -= 1
        this.#outsideActivity += 1
        return this.#markResult(result)
      }
      const result = currentStep.run(scope, run, argument)
      const isPending = typeof Object(result).then === 'function'
      return (isPending ? Promise.resolve(result).then(check) : check(result)) as Result
    }
  }

  #markResult(result: unknown): unknown {
    try {
      return markClasses(this.draft.entity, result)
    } catch (error) {
      // A retry would repeat the step's work, and fail in the same way.
      throw Object.assign(Object(error), { permanent: true })
    }
  }

  /** Restores the listed classes in the stored result of a wrapped function. */
  restoreResult<Result>(stored: Promise<Result>): Promise<Result> {
    const { entity } = this.draft
    if (entity.classes === undefined) return stored
    const restored = outcomeOf(stored).then((result) => restoreClasses(entity, result))
    return Awaited.of(restored, (interest, isNew) => Awaited.relay(stored, interest, isNew))
  }

  /** A step can reach the real state through a variable. If steps may overlap, other code may have made the change. */
  #reportChange(step: string, stateBefore: Payload): void {
    if (isSamePayload(this.#encode(this.draft.state), stateBefore)) return
    if (!this.#mayOverlap) throw changedInStep(step, 'was running when the state changed through a variable')
    this.context.log.warn(
      { code: 'STATE_CHANGED_IN_STEP' satisfies UnlimitedCode, step },
      `the entity's state changed while a step ran. ${FIX}`,
    )
  }
}
