/** What a step gave, as it is stored. */
import { encodeValue } from '../backends/codec.ts'
import { isHoldfastError, PermanentError } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import type { Payload } from '../core/job.ts'

/** Throws BAD_OUTPUT. */
export function encodeResult(name: string, value: unknown, bytesMax: number): Payload {
  try {
    return encodeValue(value, 'result', bytesMax)
  } catch (cause) {
    const bytes = isHoldfastError(cause) && cause.code === 'PAYLOAD_TOO_LARGE' ? cause.details.bytes : null
    const advice = 'store it elsewhere and return where'
    const problem =
      bytes === null
        ? `the result of step '${name}' cannot be kept: ${toFailure(cause).message}`
        : `the result of step '${name}' has ${bytes === undefined ? '' : `${String(bytes)} bytes, `}more than the ${bytesMax} that are kept: ${advice}`
    throw new PermanentError(problem, { code: 'BAD_OUTPUT', cause })
  }
}
