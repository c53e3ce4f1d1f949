/** Wrong calls of steps, refused in the same words on the main thread and in others. No retry helps. */
import { HoldfastError, invalidArgument, isHoldfastError, PermanentError } from '../errors.ts'
import { toFailure } from '../failure.ts'

export type StepCallName = 'step' | 'transaction' | 'sleep' | 'waitFor' | 'race'

/** A refusal whose code is worth a retry elsewhere: here it names the call, and uncaught it ends the job. */
export function misuse(call: StepCallName, name: unknown, { code, message, details }: HoldfastError): HoldfastError {
  const isNamed = typeof name === 'string'
  const error = new HoldfastError(code, `ctx.${call}(${isNamed ? `'${name}'` : '…'}): ${message}`, {
    details: { ...details, ...(isNamed && { step: name }) },
  })
  return Object.assign(error, { permanent: true })
}

/** What `check` refuses is a misuse of that call. */
export function checked<T>(call: StepCallName, name: unknown, check: () => T): T {
  try {
    return check()
  } catch (error) {
    const isMisuse = isHoldfastError(error) && /^(?:INVALID_|UNSUPPORTED)/.test(error.code)
    throw isMisuse ? misuse(call, name, error) : error
  }
}

export function requireFunction(call: StepCallName, name: unknown, run: unknown): void {
  if (typeof run !== 'function') throw misuse(call, name, invalidArgument('run', 'expected a name, then a function'))
}

export function unkeptResult(name: string, cause: unknown): PermanentError {
  const { message } = toFailure(cause)
  // The class in which `pg` answers.
  const advice = message.includes('an instance of Result ') ? '; of a query return its `.rows`' : ''
  return new PermanentError(`the result of step '${name}' cannot be kept: ${message}${advice}`, {
    code: 'BAD_OUTPUT',
    cause,
  })
}
