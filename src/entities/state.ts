/** Converts an entity's state from and to its stored form. */
import { decodeValue, encodeValue } from '../backends/codec.ts'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import type { Payload } from '../core/job.ts'
import type { OnInstance } from '../core/values/inspection.ts'
import type { AnyEntity } from '../definitions/entity.ts'
import { type Check, checkInput } from '../definitions/input-validation.ts'

/** The stored state of an entity that has none. Such an entity has a record only while it has timers. */
export const NO_STATE = ''

/** Throws INVALID_ARGUMENT, INVALID_PAYLOAD or PAYLOAD_TOO_LARGE. */
export function encodeState(state: unknown, bytesMax: number, onInstance?: OnInstance): Payload {
  if (state !== undefined) return encodeValue(state, 'state', bytesMax, onInstance)
  throw invalidArgument('state', 'cannot be undefined. Use null for an empty state, or call ctx.deleteState()')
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
  onInstance?: OnInstance,
): Promise<unknown> {
  if (version > entity.version) throw newerVersionError(entity, version)
  const decoded = decodeValue(stored)
  const state = version === entity.version ? decoded : await migrate(entity, decoded, version, onInstance)
  try {
    if (entity.state !== null) await checkState(entity, state)
  } catch (cause) {
    const fix = 'Raise its version, and convert the state in migrate'
    throw mismatchError(entity, `rejects the stored state: ${toFailure(cause).message}. ${fix}`, cause)
  }
  return state
}

async function migrate(entity: AnyEntity, state: unknown, version: number, onInstance?: OnInstance): Promise<unknown> {
  if (entity.migrate === null)
    throw mismatchError(entity, `cannot read a state of version ${version}. Add migrate to its definition`)
  try {
    // The copy keeps a handler from changing an object that `migrate` shares between keys.
    return decodeValue(encodeState(await entity.migrate(state, version), Number.POSITIVE_INFINITY, onInstance))
  } catch (cause) {
    throw mismatchError(entity, `failed to migrate a state of version ${version}: ${toFailure(cause).message}`, cause)
  }
}
