/** The problems that a worker sends with its heartbeat, so that every process can show them. */
import type { Failure } from './job.ts'

/** A problem that a worker reported with its last heartbeat. */
export interface WorkerProblem {
  /** Identifies the problem. `unhealthy` is any other reason why its health check fails. Later releases may add kinds. */
  readonly kind:
    | 'load_failed'
    | 'load_slow'
    | 'type_skipped'
    | 'blob_error'
    | 'missing_key'
    | 'store_full'
    | 'loop_blocked'
    | 'partition_stopped'
    | 'unhealthy'
  /** The affected job type. Absent if the problem affects the whole worker. */
  readonly type?: string
  /** A description that follows the worker's name, such as `failed to load the module of the faces handler`. */
  readonly text: string
  /** The code and the shortened message of the error, if there is one. A codec encrypts the message. */
  readonly error?: Pick<Failure, 'code' | 'message'>
}

export const describeProblem = ({ text, error }: WorkerProblem): string =>
  error === undefined ? text : `${text}: ${error.message}`

const MESSAGE_CHARS = 300

/** Keeps both ends of a long message, because the cause often follows a long path. */
export function shortenProblem({ error, ...problem }: WorkerProblem): WorkerProblem {
  if (error === undefined) return problem
  const line = error.message.replace(/[\s\p{Cc}]+/gu, ' ')
  const half = MESSAGE_CHARS / 2
  const message = line.length <= MESSAGE_CHARS ? line : `${line.slice(0, half)}…${line.slice(1 - half)}`
  return { ...problem, error: { code: error.code, message: message.replace(/\p{Cs}/gu, '') } }
}
