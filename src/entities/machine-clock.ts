/** The time that a machine has reached. It is behind the store's clock while the instance works off a backlog. */
export interface MachineClock {
  readonly at: number
  /** How many late timers and results have started another timer or promise, less `STEPS_PER_EVENT` for each event. */
  readonly lateSteps: number
  /** The time before a loop skipped to the present. The next event clears it. */
  readonly skippedFrom?: number
}

const LATE_MS = 100
/** A loop that is faster than its worker would fall behind for ever, and no event could stop it. */
const LATE_STEPS_MAX = 100
/** A long backlog of events that each cause a few steps is no loop. */
const STEPS_PER_EVENT = 10

export const afterEvent = (clock: MachineClock | undefined): MachineClock | undefined =>
  clock && { at: clock.at, lateSteps: Math.max(0, clock.lateSteps - STEPS_PER_EVENT) }

/** `continues` is true if a timer or result has started another timer or promise. */
export function advanceClock(
  clock: MachineClock | undefined,
  at: number,
  now: number,
  continues: boolean,
): MachineClock {
  if (now - at <= LATE_MS) return { ...clock, at, lateSteps: 0 }
  const lateSteps = (clock?.lateSteps ?? 0) + Number(continues)
  return lateSteps < LATE_STEPS_MAX ? { ...clock, at, lateSteps } : { skippedFrom: at, ...clock, at: now, lateSteps: 0 }
}

/** Waiting events do not skip with a loop. They would all get the same time, and no delay could end between them. */
export const earliestTime = (clock: MachineClock | undefined, isFromOutside: boolean): number =>
  (isFromOutside ? clock?.skippedFrom : undefined) ?? clock?.at ?? Number.NEGATIVE_INFINITY
