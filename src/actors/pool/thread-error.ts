/** Turns the failure that a thread or process has sent back into an error. */
import type { Failure } from '../../core/job.ts'
import { expandProperties, propertiesOf } from '../../core/values/failure-properties.ts'

/** Represents an error that a handler or a step's function threw in a thread or process. */
export class ThreadError extends Error {
  readonly code: string
  readonly permanent: boolean
  readonly delay: number | undefined
  readonly snoozeScope: Failure['snoozeScope']

  constructor(failure: Failure) {
    const { code, message, name, stack, cause, permanent, retryAfterMs, snoozeScope } = failure
    super(message, cause === undefined ? undefined : { cause: expandProperties(cause) })
    // `toFailure` reads `delay` only from a snooze or from an error with the name `RetryAfter`.
    this.name = retryAfterMs === undefined || snoozeScope !== undefined ? (name ?? 'Error') : 'RetryAfter'
    this.code = code
    this.permanent = permanent === true
    this.delay = retryAfterMs
    this.snoozeScope = snoozeScope
    if (stack !== undefined) this.stack = stack
    Object.assign(this, propertiesOf(failure))
  }
}
