/** The time that a machine has reached. It is behind the store's clock while the instance works off a backlog. */
export interface MachineClock {
  readonly at: number
  /** How many late timers and results have started another timer or promise since the last event. */
  readonly lateSteps: number
}

const LATE_MS = 100
/** A loop that is faster than its worker would fall behind for ever, and no event could stop it. */
const LATE_STEPS_MAX = 100

/** `continues` is true if a timer or result has started another timer or promise. */
export function advanceClock(
  clock: MachineClock | undefined,
  at: number,
  now: number,
  continues: boolean,
): MachineClock {
  if (now - at <= LATE_MS) return { at, lateSteps: 0 }
  const lateSteps = (clock?.lateSteps ?? 0) + Number(continues)
  return lateSteps < LATE_STEPS_MAX ? { at, lateSteps } : { at: now, lateSteps: 0 }
}
