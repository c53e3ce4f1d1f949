/**
 * `actor.resume()`. When a machine fails, XState stops its children and forgets their inputs and timers. A failed
 * instance therefore also stores the state that it had before the rejection.
 */
import { isDeepStrictEqual } from 'node:util'
import { HoldfastError } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import type { Delivery } from '../../rules/entities/exchange.ts'
import {
  MACHINE_MESSAGES,
  type MachineState,
  type RecoveryPoint,
  ROOT_ACTOR,
} from '../../rules/entities/machine-state.ts'
import { Journal } from './journal.ts'
import { isTooLarge } from './state-size.ts'

function recoveryPointOf(state: MachineState, failedAt: number): RecoveryPoint | undefined {
  const { version, snapshot, machines, timers, recovery } = state
  if (snapshot.status === 'active') return { version, snapshot, machines, timers, failedAt }
  if (recovery === undefined) return undefined
  return { ...recovery, snapshot: { ...recovery.snapshot, context: recovery.snapshot.context ?? snapshot.context } }
}

/** Adds the recovery point to a failed state, unless the failure itself could then not be stored. */
export function withRecoveryPoint(before: MachineState | null, after: MachineState, delivery: Delivery): MachineState {
  const point = before !== null && after.snapshot.status === 'error' && recoveryPointOf(before, delivery.sentAt)
  if (!point) return after
  const isShared = isDeepStrictEqual(point.snapshot.context, after.snapshot.context)
  const state = { ...after, recovery: isShared ? { ...point, snapshot: { ...point.snapshot, context: null } } : point }
  return isTooLarge(state, delivery.payloadBytesMax) ? after : state
}

/** Returns the state to which a message applies. It is `stored` itself, unless the message resumes a failed instance. */
export function recoverIfAsked(stored: MachineState, { type, key, now }: Delivery): MachineState {
  if (type !== MACHINE_MESSAGES.resume || stored.snapshot.status !== 'error') return stored
  const point = recoveryPointOf(stored, now)
  if (point === undefined) {
    const problem = `cannot resume the instance ${show(key)}, because its state before the failure is not stored, for example because it was too large. Delete the instance, and start it again`
    throw new HoldfastError('INVALID_STATE', problem, { details: { key } })
  }
  const { failedAt, ...earlier } = point
  const journal = new Journal(now, stored)
  journal.addStep({ actor: ROOT_ACTOR, event: type, transitions: [], value: earlier.snapshot.value })
  const timers = earlier.timers.map(({ lagMs = 0, ...timer }) => ({
    ...timer,
    dueAt: now + Math.max(0, timer.dueAt - lagMs - failedAt),
  }))
  return { ...stored, ...earlier, timers, ...journal.entries() }
}
