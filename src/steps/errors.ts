/** The BAD_STEP errors. Each reports a mistake in the handler that a retry cannot fix, and says what to do instead. */
import { HoldfastError } from '../core/errors.ts'

export type StepMistake = 'name' | 'name_taken' | 'nested' | 'kind' | 'too_many' | 'too_large' | 'retry'

export const badStep = (reason: StepMistake, name: string, problem: string): HoldfastError =>
  new HoldfastError('BAD_STEP', problem, { details: { reason, step: name } })

export const nameTaken = (name: string): HoldfastError =>
  badStep(
    'name_taken',
    name,
    `a step named '${name}' was there before in this run: give each its own name, in a loop such as \`${name}:\${item.id}\``,
  )

export const nested = (name: string, outer: string): HoldfastError =>
  badStep(
    'nested',
    name,
    `'${name}' is inside of the step '${outer}': a step holds no others; call it before or behind`,
  )

export const otherKind = (name: string, was: string, is: string): HoldfastError =>
  badStep(
    'kind',
    name,
    `'${name}' was stored as a ${was} by an earlier run and is a ${is} now: give what is new another name, and replay the job`,
  )
