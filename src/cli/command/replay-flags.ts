/** The flags that say what `replay` and `dlq --replay` do with the steps of a job. */
import type { AfterHook, ReplayOptions } from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { defined, textFlag, UsageError } from '../input/arguments.ts'

export const AFTER_HOOK_MEANING =
  'if a failure hook or a catch may have undone the steps: restart if so, or else resume; retry also reruns caught failures'

export const STEP_FLAGS = {
  resume: { type: 'boolean', meaning: 'keep the results of finished steps, and run only the rest' },
  restart: { type: 'boolean', meaning: 'run the finished steps of a failed job again' },
  'after-hook': { type: 'string', meaning: AFTER_HOOK_MEANING },
  'new-keys': { type: 'boolean', meaning: 'with --resume: give the remaining steps new idempotency keys' },
} as const

export function stepOptions(
  flags: CommandContext['flags'],
): Pick<ReplayOptions, 'resume' | 'fromStep' | 'afterHook' | 'reuseKeys'> {
  /** True for the first flag, false for the second, and undefined for neither. */
  const either = (first: string, second: string): boolean | undefined => {
    if (flags[first] !== undefined && flags[second] !== undefined)
      throw new UsageError(`pass either --${first} or --${second}, not both`)
    return flags[first] !== undefined ? true : flags[second] !== undefined ? false : undefined
  }
  either('from-step', 'restart')
  const reusesSteps = either('from-step', 'resume') !== undefined
  const afterHook = textFlag(flags, 'after-hook') as AfterHook | undefined
  if (afterHook !== undefined && !reusesSteps) throw new UsageError('--after-hook requires --resume')
  return defined({
    resume: either('resume', 'restart'),
    fromStep: textFlag(flags, 'from-step'),
    afterHook,
    reuseKeys: either('reuse-keys', 'new-keys'),
  })
}
