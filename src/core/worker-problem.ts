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
