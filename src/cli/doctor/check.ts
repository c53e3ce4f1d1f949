/** The result of one `doctor` check, with advice on how to fix a problem. */

import { ADVICE } from '../../observe/findings/finding.ts'
import { describeError } from '../failure.ts'

export interface Check {
  readonly name: string
  readonly status: 'ok' | 'note' | 'wrong'
  readonly found: string
  /** Null if no action is needed. */
  readonly advice: string | null
}

export const ok = (name: string, found: string): Check => ({ name, status: 'ok', found, advice: null })
/** An informational finding that does not affect the exit code. */
export const note = (name: string, found: string, advice: string): Check => ({ name, status: 'note', found, advice })
/** A problem that makes the command exit with 1. */
export const wrong = (name: string, found: string, advice: string): Check => ({ name, status: 'wrong', found, advice })

/** Runs a check and reports it as `wrong` if it throws. */
export async function runCheck(name: string, check: () => Promise<Check>): Promise<Check> {
  try {
    return await check()
  } catch (error) {
    return wrong(name, describeError(error).line, 'fix the store error shown above')
  }
}

const UNCHECKED = 'store_unchecked'
/** The name of the note about a search that has stopped at its bound. */
export const PARTIAL = 'backlog search'
export const NOT_MEASURED = 'not measured'

export const isUnfinished = ({ name, found }: Check): boolean =>
  name === UNCHECKED || name === PARTIAL || found.startsWith(NOT_MEASURED)

/** Returns the handler for the failure of a check that could only have given notes. */
export const unchecked =
  (what: string) =>
  (error: unknown): readonly Check[] => [
    note(UNCHECKED, `could not check ${what}: ${describeError(error).line}`, ADVICE.store_unchecked),
  ]
