/**
 * Decides when a machine that is behind the store's clock skips to the present.
 *
 * A *chain* is the series of timers and promises that follow from one event. A late chain keeps XState's times, so that
 * waiting events and deadlines find the machine in the right state. It skips when that serves no purpose:
 *
 * - A timer fires, or a promise repeats, and no message or other timer depends on the chain's time.
 * - A loop has missed a round: the chain sets a timer that it has fired before, and that timer is already due.
 * - A promise repeats in a chain that has skipped before.
 *
 * A delay that has passed in full before the oldest waiting event also drops the lateness of the steps before it.
 * Only that chain skips. Waiting events keep their times, so they all come before its next timer or result.
 */
import { hashOfKey } from '../../partitions/partition.ts'
import type { WaitEnd } from '../steps/options.ts'

export interface MachineClock {
  /** No later message gets an earlier time. */
  readonly at: number
  /** How many late timers and results have started another timer or promise, less `STEPS_PER_EVENT` for each event. */
  readonly lateSteps: number
  /** In a stored clock whose `at` a skip has moved: the value before the skip. It is only read. */
  readonly skippedFrom?: number
}

/** The steps that led to a timer or promise. */
export interface Chain {
  /** The keys of the latest timers. */
  readonly timers?: readonly number[]
  /** The keys of the latest promises since the last timer. */
  readonly promises?: readonly number[]
  /** The time to which the chain last skipped. */
  readonly skippedTo?: number
}

/** A stored timer or task. */
export interface Step {
  readonly name: string
  readonly chain?: Chain
}

export const LATE_MS = 100
const KEYS_MAX = 8
/** Ends the catching up of every other loop. One that is faster than its worker would fall behind forever. */
const LATE_STEPS_MAX = 100
/** A long backlog of events that each cause a few steps is no loop. */
const STEPS_PER_EVENT = 10

/** A name starts with a number that differs in each round. */
const keyOf = (name: string): number => hashOfKey(name.slice(name.indexOf(':')))

const withKey = (keys: readonly number[] | undefined, name: string): readonly number[] =>
  [...new Set([keyOf(name), ...(keys ?? [])])].slice(0, KEYS_MAX)

export const afterTimer = ({ name, chain }: Step): Chain => ({
  ...chain,
  timers: withKey(chain?.timers, name),
  promises: [],
})

export const afterPromise = ({ name, chain }: Step): Chain => ({ ...chain, promises: withKey(chain?.promises, name) })

export const isRepeatedPromise = ({ name, chain }: Step): boolean => chain?.promises?.includes(keyOf(name)) === true

export const isTooFarBehind = (clock: MachineClock | undefined): boolean => (clock?.lateSteps ?? 0) >= LATE_STEPS_MAX

export const earliestTime = (clock: MachineClock | undefined): number => clock?.skippedFrom ?? clock?.at ?? 0

/** A message on the machine's clock. */
export interface ClockReading {
  readonly sentAt: number
  /** When the worker began to handle the message, on the store's clock. */
  readonly handledAt: number
  /** Includes the message's own step. Null for a message from outside. */
  readonly chain: Chain | null
  /** True if the chain skips, whatever the message starts. */
  readonly mustSkip: boolean
}

interface Started {
  readonly timers: readonly (Step & { readonly due: WaitEnd; readonly lagMs?: number })[]
  readonly tasks: readonly Step[]
}

/** `skipTo` is the time from which the new timers and promises count, or null if they count from the message's time. */
export function advanceClock(
  clock: MachineClock | undefined,
  { sentAt, handledAt, chain, mustSkip }: ClockReading,
  { timers, tasks }: Started,
): { readonly clock: MachineClock; readonly skipTo: number | null } {
  const isLate = handledAt - sentAt > LATE_MS
  const lateSteps = isLate ? (clock?.lateSteps ?? 0) : 0
  if (chain === null)
    return { clock: { at: sentAt, lateSteps: Math.max(0, lateSteps - STEPS_PER_EVENT) }, skipTo: null }
  // The other chains may still be behind a chain that has skipped.
  const at = chain.skippedTo === undefined ? sentAt : earliestTime(clock)
  // Timers that follow no action or promise have no lag. They catch up by firing at once.
  const lagMs = timers.find((timer) => timer.lagMs)?.lagMs ?? (tasks.length > 0 ? handledAt - sentAt : null)
  const hasMissedRound = timers.some(
    ({ name, due, lagMs = 0 }) =>
      'until' in due && due.until - lagMs < handledAt && chain.timers?.includes(keyOf(name)),
  )
  if (lagMs !== null && (mustSkip || (isLate && hasMissedRound)))
    return { clock: { at, lateSteps: 0 }, skipTo: sentAt + lagMs }
  return { clock: { at, lateSteps: lateSteps + Number(isLate && timers.length + tasks.length > 0) }, skipTo: null }
}
