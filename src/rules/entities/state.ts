/** Converts an entity's state from and to its stored form. */
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Payload } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import { lostClassProblem } from '../../core/values/lost-class.ts'
import type { AnyEntity } from '../../definitions/entity.ts'
import { type HasClasses, markState, restoreClasses } from '../../definitions/entity-classes.ts'
import { type Check, checkInput } from '../../definitions/input-validation.ts'

/** The stored state of an entity that has none. Such an entity has a record only while it has timers. */
export const NO_STATE = ''

/** A state may exceed the payload limit by this factor until its handler returns. */
export const UNSTORED_STATE_FACTOR = 4

/** A machine marks and restores the values in its state itself. */
const classesOf = (entity: AnyEntity): HasClasses => ('machine' in entity ? {} : entity)

/** Throws ENTITY_MISMATCH if the state has an instance of a class that the definition does not list. */
export const decodeState = (entity: AnyEntity, stored: Payload): unknown =>
  restoreClasses(classesOf(entity), decodeValue(stored))

/** Throws INVALID_ARGUMENT, INVALID_PAYLOAD or PAYLOAD_TOO_LARGE. */
export function encodeState(entity: AnyEntity, state: unknown, bytesMax: number): Payload {
  if (state === undefined)
    throw invalidArgument('state', 'cannot be undefined. Use null for an empty state, or call ctx.deleteState()')
  // A machine checks only its context. The rest of its state has inputs and outputs, which may lose their classes.
  if ('machine' in entity) return encodeValue(state, 'state', bytesMax)
  return encodeValue(markState(entity, state), 'state', bytesMax, lostClassProblem)
}

/** Throws VALIDATION_FAILED. */
export const checkState = ({ name, state: schema }: AnyEntity, state: unknown): Check =>
  checkInput({ type: name, input: schema }, state, 'state')

export function mismatchError({ name, version }: AnyEntity, problem: string, cause?: unknown): HoldfastError {
  const message = `version ${version} of the entity '${name}' ${problem}`
  return new HoldfastError('ENTITY_MISMATCH', message, { details: { entity: name, version }, cause })
}

export const newerVersionError = (entity: AnyEntity, version: number): HoldfastError =>
  mismatchError(entity, `cannot read the data of version ${version}. Deploy the newer definition`)

/** Returns the state in the definition's version. Rejects with ENTITY_MISMATCH if that is not possible. */
export async function loadState(
  entity: AnyEntity,
  stored: Payload,
  version: number,
  { payloadBytesMax = LIMITS.payloadBytes }: { payloadBytesMax?: number } = {},
): Promise<unknown> {
  if (version > entity.version) throw newerVersionError(entity, version)
  const decoded = decodeState(entity, stored)
  const bytesMax = UNSTORED_STATE_FACTOR * Math.max(payloadBytesMax, UNSTORED_STATE_FACTOR * stored.length)
  const state =
    version === entity.version
      ? decoded
      : await migrate(entity, decoded, version, (next) => encodeState(entity, next, bytesMax))
  try {
    if (entity.state !== null) await checkState(entity, state)
  } catch (cause) {
    const fix = 'Raise its version, and convert the state in migrate'
    throw mismatchError(entity, `rejects the stored state: ${toFailure(cause).message}. ${fix}`, cause)
  }
  return state
}

async function migrate(
  entity: AnyEntity,
  state: unknown,
  version: number,
  encode: (state: unknown) => Payload,
): Promise<unknown> {
  if (entity.migrate === null)
    throw mismatchError(entity, `cannot read a state of version ${version}. Add migrate to its definition`)
  try {
    // The copy keeps a handler from changing an object that `migrate` shares between keys.
    return decodeState(entity, encode(await entity.migrate(state, version)))
  } catch (cause) {
    throw mismatchError(entity, `failed to migrate a state of version ${version}: ${toFailure(cause).message}`, cause)
  }
}
