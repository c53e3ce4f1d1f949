/**
 * One tool that reads for as long as the client's read budget allows, and then waits. Other tools can keep the budget
 * overdrawn for hours, so a tool may always use 1 % of the time. The others then pause for longer.
 */
import { delay } from '../../core/clock.ts'
import type { BackendActor } from './backend-actor.ts'
import { ALLOWANCE_MS, costOf, OVERDRAFT_MAX_MS, type ReadBudget, readBudgetOf } from './read-budget.ts'

const OWN_FACTOR = 100
/** A waiting step notices this soon that it should give up, or that the client has closed. */
const CHECK_MS = 100

export class PacedReader {
  readonly budget: ReadBudget
  /** When this tool may read again, however overdrawn the budget is. */
  #ownTurnAt = Number.NEGATIVE_INFINITY
  #lastEndedAt = Number.NEGATIVE_INFINITY
  #lastStep: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly backend: BackendActor,
    private readonly allowanceMs = ALLOWANCE_MS,
  ) {
    this.budget = readBudgetOf(backend)
  }

  /** The time until the next read may start. */
  get waitMs(): number {
    const ownWaitMs = Math.max(0, this.#ownTurnAt - this.backend.clock.monotonic())
    return Math.min(ownWaitMs, this.budget.overdraftMs(this.allowanceMs))
  }

  /** Runs `read` now. `roundTrips` counts the requests that it sends one after another. */
  async spend<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    const result = await this.charge(read, roundTrips)
    await this.budget.updateLatency()
    return result
  }

  /** Like `spend`, for a caller with a deadline. It calls `budget.updateLatency` after its last read. */
  async charge<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    const { clock } = this.backend
    const startedAt = clock.monotonic()
    const result = await this.budget.charge(read, roundTrips)
    const now = clock.monotonic()
    const ownMs = costOf(now - Math.max(startedAt, this.#lastEndedAt))
    const ownTurnAt = Math.max(this.#ownTurnAt, startedAt) + OWN_FACTOR * ownMs
    this.#lastEndedAt = now
    this.#ownTurnAt = Math.min(ownTurnAt, now + OVERDRAFT_MAX_MS)
    return result
  }

  /** Like the backend's `ask`, and charges the cost. */
  readonly ask: BackendActor['ask'] = (type, request) => this.spend(() => this.backend.ask(type, request))

  /** Waits for the budget, and then runs `read`. */
  async pace<T>(read: () => Promise<T>, roundTrips?: number): Promise<T> {
    await this.#wait(() => false)
    return this.spend(read, roundTrips)
  }

  /**
   * Runs `step` after all earlier steps, once the budget allows it. The step charges its own reads. Returns null if
   * `givesUp` returns true first.
   */
  inTurn<Result>(step: () => Promise<Result>, givesUp: () => boolean): Promise<Result | null> {
    const result = this.#lastStep.then(async () => ((await this.#wait(givesUp)) ? step() : null))
    this.#lastStep = result.catch(() => {})
    return result
  }

  async #wait(givesUp: () => boolean): Promise<boolean> {
    while (!givesUp()) {
      const { waitMs } = this
      if (waitMs === 0 || this.backend.isClosed) return true
      await delay(Math.min(CHECK_MS, Math.ceil(waitMs)), this.backend.timers)
    }
    return false
  }
}
