/** Gives the stack of a call to its error. An error that a poll or a timer creates has no frame of the caller. */
import { causeOf, HoldfastError } from './errors.ts'

export class CallSite {
  declare private readonly stack: string | undefined

  /** Create it during the call: an async stack trace omits a caller that uses `then()` or awaits the promise later. */
  constructor() {
    Error.captureStackTrace(this, CallSite)
  }

  /** Returns a copy, because one failed read can reject many calls. */
  adopt(error: HoldfastError, { message, details }: Pick<HoldfastError, 'message' | 'details'> = error): HoldfastError {
    const copy = new HoldfastError(error.code, message, { details, ...causeOf(error) })
    copy.stack = this.stackOf(copy)
    return copy
  }

  stackOf(error: Error): string {
    return String(this.stack).replace(/^.*/, () => String(error))
  }
}
