/** Encodes the result of a step for its checkpoint. */
import { encodeValue } from '../backends/codec.ts'
import { isHoldfastError, PermanentError } from '../core/errors.ts'
import type { Payload } from '../core/job.ts'
import { unkeptResult } from '../core/steps/misuse.ts'

/** Throws BAD_OUTPUT if the result is too large or cannot be serialized. */
export function encodeResult(name: string, value: unknown, bytesMax: number): Payload {
  try {
    return encodeValue(value, 'result', bytesMax)
  } catch (cause) {
    const bytes = isHoldfastError(cause) && cause.code === 'PAYLOAD_TOO_LARGE' ? cause.details.bytes : null
    if (bytes === null) throw unkeptResult(name, cause)
    const advice = 'store it elsewhere and return where'
    const problem = `the result of step '${name}' has ${bytes === undefined ? '' : `${String(bytes)} bytes, `}more than the ${bytesMax} that are kept: ${advice}`
    throw new PermanentError(problem, { code: 'BAD_OUTPUT', cause })
  }
}
