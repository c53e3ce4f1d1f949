/** Encodes a handler's output for storage, and warns about the parts that cannot be stored. */
import { encodeValue } from '../../backends/codec.ts'
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Payload } from '../../core/job.ts'
import {
  extractSerializable,
  type OmittedOutput,
  type SerializableOutput,
} from '../../core/values/serializable-output.ts'
import { retentionIn } from '../../definitions/retention.ts'
import type { AttemptEnvironment } from './attempt.ts'
import type { AttemptOwner } from './attempt-owner.ts'
import { lineText } from './log-line.ts'

export interface StoredOutput {
  /** Null if the output cannot be stored at all. */
  readonly payload: Payload | null
  readonly leftOut: OmittedOutput | null
}

/** Never throws. For a handler in a thread, `returned.leftOut` describes the parts that the thread could not send. */
export function outputToStore(env: AttemptEnvironment, job: ClaimedJob, returned: SerializableOutput): StoredOutput {
  const output = encodeOutput(env, returned)
  const isRetained = retentionIn(env.retention, job.queue).completedMs !== 0 && job.keepResultMs !== 0
  // A child can be added while this job runs, so only the store knows whether the output is needed. The worker always
  // sends it, but does not warn about an output that the application has chosen not to retain.
  return isRetained ? output : { payload: output.payload, leftOut: null }
}

function encodeOutput(env: AttemptEnvironment, returned: SerializableOutput): StoredOutput {
  if (returned.leftOut?.isAll === true) return { payload: null, leftOut: returned.leftOut }
  try {
    return encode(returned, env.payloadBytesMax)
  } catch (error) {
    const isTooLarge = isHoldfastError(error) && error.code === 'PAYLOAD_TOO_LARGE'
    return isTooLarge ? unstorableOutput(error) : encodeSalvaged(env, returned)
  }
}

function encodeSalvaged(env: AttemptEnvironment, { value }: SerializableOutput): StoredOutput {
  const salvaged = extractSerializable(value)
  if (salvaged.leftOut?.isAll === true) return { payload: null, leftOut: salvaged.leftOut }
  try {
    return encode(salvaged, env.payloadBytesMax)
  } catch (error) {
    return unstorableOutput(error)
  }
}

const encode = ({ value, leftOut }: SerializableOutput, bytesMax: number): StoredOutput => ({
  payload: encodeValue(value, 'output', bytesMax),
  leftOut,
})

const unstorableOutput = (error: unknown): StoredOutput => ({
  payload: null,
  leftOut: { why: toFailure(error).message, isAll: true },
})

/**
 * Adds a warning to the job's log and to the worker's log. The worker's log gets at most one such warning per second.
 */
export function warnLeftOut(attempt: AttemptOwner, { why, isAll }: OmittedOutput): void {
  const { env, job } = attempt
  const message = isAll ? "the handler's output was not stored" : "part of the handler's output was not stored"
  if (env.updates.maxLogLines > 0) {
    const line = { at: env.clock.now(), level: 'warn', attempt: job.attempt, fields: { why }, message } as const
    attempt.updates.log(lineText(line))
  }
  env.warn({ code: 'OUTPUT_LEFT_OUT', job_id: job.id, type: job.type, why }, message)
}
