/** `ctx.race`. It keeps no state of its own, so inline handlers and threads share it. */
import type { StepContext } from '../contract/step.ts'
import { raceBranches } from './awaited.ts'
import { invalidArgument } from './errors.ts'
import { misuse } from './step-misuse.ts'

const EXAMPLE = "ctx.race([() => ctx.waitFor('paid', { timeout: '7d' }), () => ctx.sleep('pause', '1d')])"

export const race = ((branches: unknown): Promise<unknown> => {
  const isValid =
    Array.isArray(branches) && branches.length > 0 && [...branches].every((run) => typeof run === 'function')
  const problem = `expected an array of one or more functions, such as ${EXAMPLE}`
  const outcome = isValid
    ? raceBranches(branches)
    : Promise.reject(misuse('race', null, invalidArgument('branches', problem)))
  // As with the other calls of `ctx`, a forgotten `await` must not end the process.
  outcome.catch(() => undefined)
  return outcome
}) as StepContext['race']
