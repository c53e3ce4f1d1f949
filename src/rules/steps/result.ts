/** Encodes the result of a step for its checkpoint. */
import { encodeValue } from '../../backends/codec.ts'
import { isHoldfastError, PermanentError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { unstorableResult } from '../../core/steps/misuse.ts'
import { storeWithLostParts } from '../../core/values/lost-parts.ts'

/** Throws BAD_OUTPUT if the result is too large or cannot be serialized. */
export function encodeResult(name: string, value: unknown, bytesMax: number): Payload {
  try {
    return storeWithLostParts(value, (result) => encodeValue(result, 'result', bytesMax))
  } catch (cause) {
    // Null: the value cannot be serialized. Undefined: it is too large, but its exact size is not known.
    const bytes = isHoldfastError(cause) && cause.code === 'PAYLOAD_TOO_LARGE' ? cause.details.bytes : null
    if (bytes === null) throw unstorableResult(name, cause)
    const size = bytes === undefined ? '' : ` (${String(bytes)} bytes)`
    const problem = `the result of step '${name}'${size} exceeds the limit of ${bytesMax} bytes; store it elsewhere and return a reference`
    throw new PermanentError(problem, { code: 'BAD_OUTPUT', cause })
  }
}
