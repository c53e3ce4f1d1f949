/** Converts the input, output and error of a job in a handler thread or process. Single jobs and batches share it. */
import type { RunRequest } from '../src/actors/pool/run-message.ts'
import { decodeValue, encodeValue } from '../src/backends/codec.ts'
import { sharedMonotonic, systemClock } from '../src/core/clock.ts'
import { HoldfastError } from '../src/core/errors.ts'
import { toFailure } from '../src/core/failure.ts'
import type { Failure, Payload } from '../src/core/job.ts'
import { retryDelay } from '../src/core/time/retry-delay.ts'
import { withProperties } from '../src/core/values/failure-properties.ts'
import { extractSerializable, type OmittedOutput } from '../src/core/values/serializable-output.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import { sendable } from './clonable.ts'
import type { RunReply } from './handler-protocol.ts'

/** Throws if the job's deadline has passed. The main thread may be too busy to report it. */
export function requireBeforeDeadline(startBefore: number | null): void {
  if (startBefore !== null && sharedMonotonic() >= startBefore)
    throw new HoldfastError('DEADLINE_EXCEEDED', "the job's deadline passed before its handler started")
}

/** Distinguishes a corrupt input from an error of the handler. */
class InputDecodeError extends HoldfastError {
  readonly #brand = true

  /** Unlike `instanceof`, this runs no code of a thrown proxy. */
  static is(thrown: unknown): boolean {
    return typeof thrown === 'object' && thrown !== null && #brand in thrown
  }
}

export function decodeInput({ input, isEncoded }: Pick<RunRequest, 'input' | 'isEncoded'>): unknown {
  if (!isEncoded) return fromCloneable(input)
  try {
    return decodeValue(input as Payload)
  } catch (error) {
    const { code, message, cause } = error as HoldfastError
    throw new InputDecodeError(code, message, { cause })
  }
}

/** The elements of a successful `RunReply` that follow the message count. */
export type PreparedOutput = readonly [output: unknown, failure?: undefined, omitted?: OmittedOutput | null]

/** Prepares the output for sending. An output that cannot be sent does not fail the handler, whose work is done. */
export function prepareOutput(output: unknown): PreparedOutput {
  try {
    return [sendable(output, 'output')]
  } catch {
    return prepareSalvagedOutput(output)
  }
}

/** Encodes the output for the store, if the request allows it. The main thread handles an output that is rejected. */
export function outputReply(output: unknown, { outputBytesMax }: Pick<RunRequest, 'outputBytesMax'>): RunReply {
  if (outputBytesMax === null) return prepareOutput(output)
  try {
    return [undefined, undefined, null, encodeValue(output, 'output', outputBytesMax)]
  } catch {
    return prepareOutput(output)
  }
}

function prepareSalvagedOutput(output: unknown): PreparedOutput {
  const { value, omitted } = extractSerializable(output)
  try {
    return [sendable(value, 'output'), undefined, omitted]
  } catch (error) {
    return [undefined, undefined, { why: toFailure(error).message, isEntireOutput: true }]
  }
}

export function toHandlerFailure(error: unknown): Failure {
  const failure = toFailure(error, (delay) => retryDelay(delay, systemClock))
  return InputDecodeError.is(error) ? { ...failure, code: 'BAD_PAYLOAD' } : withProperties(failure, error)
}
