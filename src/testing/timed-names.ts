/**
 * Warns about a step name that contains the current date or time. The passes of a rehearsal run within the same second,
 * so comparing them cannot show that such a name changes when the job resumes later.
 */
import { inspect } from 'node:util'
import { systemClock } from '../core/clock.ts'
import { createLogger } from '../core/telemetry.ts'
import type { StepRecord } from '../definitions/step.ts'

/** An ISO date, or a Unix time in seconds or milliseconds. */
const TIMES = /\d{4}-\d\d-\d\d|(?<!\d)\d{10}(?=(?:\d{3})?(?!\d))/g
/** A date in any time zone starts within this time of now. */
const NEAR_MS = 2 * 86_400_000

const containsCurrentTime = (text: string): boolean =>
  (text.match(TIMES) ?? []).some(
    (time) => Math.abs((time.includes('-') ? Date.parse(time) : Number(time) * 1_000) - systemClock.now()) < NEAR_MS,
  )

/** This is only a warning, because the name may have reached the handler in a way that is not visible here. */
export function warnOfTimedNames(input: unknown, steps: readonly StepRecord[]): void {
  const index = steps.findIndex(({ name }) => containsCurrentTime(name))
  const step = steps[index]?.name
  if (step === undefined) return
  // A time from the input or from an earlier step is the same in every run.
  const storedValues = [input, ...steps.slice(0, index).map(({ value }) => value)]
  if (containsCurrentTime(inspect(storedValues, { depth: null, maxArrayLength: null, maxStringLength: null }))) return
  createLogger().warn(
    { code: 'STEP_NAME_HAS_TIME', step },
    `the step name '${step}' contains the current time, so the step may run again when the job resumes. Read the time inside an earlier step`,
  )
}
