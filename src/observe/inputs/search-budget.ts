/**
 * Makes the searches of one client share a read budget. They take their steps one at a time, so that many browser tabs
 * load the store no more than one does.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { ReadBudget } from '../../actors/kernel/read-budget.ts'
import { delay } from '../../core/clock.ts'

/** A page of a list takes at least this many requests, one after another. */
const LIST_ROUND_TRIPS = 2
/** A waiting step notices this soon that it should give up. */
const CHECK_MS = 100

export class SearchBudget {
  readonly #budget: ReadBudget
  #lastStep: Promise<unknown> = Promise.resolve()

  constructor(private readonly backend: BackendActor) {
    this.#budget = new ReadBudget(backend)
  }

  /** Charges the cost of listing a page. */
  list<Page>(read: () => Promise<Page>): Promise<Page> {
    return this.#budget.spend(read, LIST_ROUND_TRIPS)
  }

  /** Like the backend's `ask`, and charges the cost. */
  readonly ask: BackendActor['ask'] = (type, request) => this.#budget.spend(() => this.backend.ask(type, request))

  /** Runs `step` after all earlier steps, once the budget allows it. Returns null if `givesUp` returns true first. */
  inTurn<Result>(step: () => Promise<Result>, givesUp: () => boolean): Promise<Result | null> {
    const result = this.#lastStep.then(async () => {
      while (!givesUp()) {
        const { waitMs } = this.#budget
        if (waitMs === 0 || this.backend.isClosed) return step()
        await delay(Math.min(CHECK_MS, Math.ceil(waitMs)), this.backend.timers)
      }
      return null
    })
    this.#lastStep = result.catch(() => {})
    return result
  }
}
