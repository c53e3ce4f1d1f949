/** Carries the plain properties of an error in its `Failure`, for code that catches the error of a step or sub-job. */
import { types } from 'node:util'
import { isHoldfastError } from '../errors.ts'
import type { Failure } from '../job.ts'
import { copyProperties, propertyKeysOf } from './error-properties.ts'
import { httpFieldsOf } from './http-objects.ts'
import { maskSecrets, maskUserinfo } from './secret-text.ts'

const LIMITS = { bytesMax: 16_000, isJson: true }
const FAILURE_KEYS = new Set(['code', 'message', 'name', 'stack', 'cause', 'permanent', 'snoozeScope', 'retryAfterMs'])

function encodeProperties(thrown: object, failure: Failure): Pick<Failure, 'properties'> {
  try {
    // The copy that middleware gets from a thread hides the fields of its class, so they need no skipping.
    if (isHoldfastError(thrown) && Object.keys(thrown).includes('brand')) return {}
    const source = httpFieldsOf(thrown) ?? thrown
    const keys = propertyKeysOf(source).filter((key) => !FAILURE_KEYS.has(key) && !Object.hasOwn(failure, key))
    const { data, omitted } = copyProperties(source, keys, LIMITS)
    if (omitted.length > 0) data.omittedProperties = omitted
    // A query stays, because the code that catches the error may need a URL from the response.
    return Object.keys(data).length === 0 ? {} : { properties: maskUserinfo(JSON.stringify(data)) }
  } catch {
    // The failure must be recorded even if a getter of the thrown value throws.
    return {}
  }
}

/** Adds the properties of `thrown` and of its causes. */
export function withProperties(failure: Failure, thrown: unknown): Failure {
  if (typeof thrown !== 'object' || thrown === null || types.isProxy(thrown)) return failure
  if (failure.snoozeScope !== undefined || failure.name === 'RetryAfter') return failure
  const cause = failure.cause && withProperties(failure.cause, Object.getOwnPropertyDescriptor(thrown, 'cause')?.value)
  return { ...failure, ...(cause && { cause }), ...encodeProperties(thrown, failure) }
}

export const withoutProperties = ({ properties: _properties, ...failure }: Failure): Failure =>
  failure.cause ? { ...failure, cause: withoutProperties(failure.cause) } : failure

/** For a reader other than the code that catches the error, which may need a whole URL. */
export const withMaskedProperties = ({ properties, cause, ...failure }: Failure): Failure => ({
  ...failure,
  ...(cause && { cause: withMaskedProperties(cause) }),
  ...(properties !== undefined && { properties: maskSecrets(properties) }),
})

export const propertiesOf = ({ properties }: Failure): object => JSON.parse(properties ?? '{}')

/** Returns the failure with each property where the original error had it. */
export function expandProperties(stored: Failure): Failure {
  const { properties: _properties, ...failure } = stored
  return { ...propertiesOf(stored), ...failure, ...(failure.cause && { cause: expandProperties(failure.cause) }) }
}
