/** Decides which of the runs that wait in memory for a named limit lend their slots. `LimitLender` implements it. */

/** An `AttemptOwner`. Importing that type would be a cycle, because its environment has the `LimitSlots`. */
type Run = object

export interface LimitSlots {
  /** The number of runs that wait for long, and keep their slots. */
  readonly heldSlots: number
  onWaiting(run: Run, limitName: string, mayLend: boolean): void
  /** Ends the wait. Returns null if the run has its slot, and otherwise resolves when it may continue. */
  regain(run: Run): Promise<void> | null
  /** Ends the wait, and counts the run as running even if no slot is free. */
  takeBack(run: Run): void
}
