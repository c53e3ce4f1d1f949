/** Encodes a handler's output for storage, and warns about the parts that cannot be stored. */
import { encodeValue } from '../../backends/codec.ts'
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Payload } from '../../core/job.ts'
import { type LeftOut, type Salvaged, salvage } from '../../core/values/serializable-output.ts'
import { retentionIn } from '../../definitions/retention.ts'
import type { AttemptEnvironment } from './attempt.ts'
import type { AttemptUpdates } from './attempt-updates.ts'
import { lineText } from './log-line.ts'

export interface KeptOutput {
  /** Null if the output cannot be stored at all. */
  readonly payload: Payload | null
  readonly leftOut: LeftOut | null
}

/** Never throws. For a handler in a thread, `returned.leftOut` describes the parts that the thread could not send. */
export function keepOutput(env: AttemptEnvironment, job: ClaimedJob, returned: Salvaged): KeptOutput {
  const output = encodeOutput(env, returned)
  const isRetained = retentionIn(env.retention, job.queue).completedMs !== 0 && job.keepResultMs !== 0
  // A child can be added while this job runs, so only the store knows whether the output is needed. The worker always
  // sends it, but does not warn about an output that the application has chosen not to retain.
  return isRetained ? output : { payload: output.payload, leftOut: null }
}

function encodeOutput(env: AttemptEnvironment, returned: Salvaged): KeptOutput {
  if (returned.leftOut?.isAll === true) return { payload: null, leftOut: returned.leftOut }
  try {
    return encode(returned, env.payloadBytesMax)
  } catch (error) {
    return isHoldfastError(error) && error.code === 'PAYLOAD_TOO_LARGE' ? none(error) : keepSalvaged(env, returned)
  }
}

function keepSalvaged(env: AttemptEnvironment, { value }: Salvaged): KeptOutput {
  const salvaged = salvage(value)
  if (salvaged.leftOut?.isAll === true) return { payload: null, leftOut: salvaged.leftOut }
  try {
    return encode(salvaged, env.payloadBytesMax)
  } catch (error) {
    return none(error)
  }
}

const encode = ({ value, leftOut }: Salvaged, bytesMax: number): KeptOutput => ({
  payload: encodeValue(value, 'output', bytesMax),
  leftOut,
})

const none = (error: unknown): KeptOutput => ({
  payload: null,
  leftOut: { why: toFailure(error).message, isAll: true },
})

interface Teller {
  readonly env: AttemptEnvironment
  readonly job: ClaimedJob
  readonly notes: AttemptUpdates
}

/**
 * Adds a warning to the job's log and to the worker's log. The worker's log gets at most one such warning per second.
 */
export function tellLeftOut(attempt: Teller, { why, isAll }: LeftOut): void {
  const { env, job } = attempt
  const message = isAll ? 'the output of the handler is not kept' : 'a part of the output of the handler is not kept'
  if (env.notes.keepLines > 0) {
    const line = { at: env.clock.now(), level: 'warn', attempt: job.attempt, fields: { why }, message } as const
    attempt.notes.log(lineText(line))
  }
  env.warn({ code: 'OUTPUT_LEFT_OUT', job_id: job.id, type: job.type, why }, message)
}
