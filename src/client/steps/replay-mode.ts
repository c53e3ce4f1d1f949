/** Validates the options that decide what a replay does with the steps of its source, and applies their defaults. */
import { invalidArgument } from '../../core/errors.ts'
import { parseFlag } from '../../core/options/config.ts'
import { parseAfterHook, parseReuseKeys } from '../../definitions/bulk.ts'
import type { AfterHook, ReplayOptions } from '../../definitions/job-requests.ts'

export interface ReplayMode {
  /** `plain` means that the caller has not chosen. Such a replay starts at the beginning, if that repeats no step. */
  readonly kind: 'plain' | 'restart' | 'resume' | 'fromStep'
  readonly fromStep?: string | undefined
  readonly hasNewInput: boolean
  readonly reuseKeys: boolean
  readonly afterHook: AfterHook
}

export function parseReplayMode(options: ReplayOptions): ReplayMode {
  const { fromStep, resume } = options
  const isResumed = parseFlag(resume, 'resume')
  if (fromStep !== undefined && isResumed) throw invalidArgument('resume', 'cannot be combined with fromStep')
  const hasNewInput = 'input' in options
  const kindWithoutSteps = resume === undefined ? 'plain' : 'restart'
  return {
    kind: fromStep !== undefined ? 'fromStep' : isResumed ? 'resume' : kindWithoutSteps,
    fromStep,
    hasNewInput,
    // A service would answer an old key with its result for the old input.
    reuseKeys: parseReuseKeys(options.reuseKeys, isResumed) ?? (isResumed && !hasNewInput),
    afterHook: parseAfterHook(options.afterHook, isResumed || fromStep !== undefined) ?? 'reject',
  }
}

/** If a job reuses steps, its descendants resume. Their inputs stay the same. */
export function modeOfDescendants({ resume, fromStep, reuseKeys, afterHook }: ReplayOptions): ReplayMode {
  return parseReplayMode(
    fromStep === undefined ? { resume, reuseKeys, afterHook } : { resume: true, reuseKeys, afterHook },
  )
}
