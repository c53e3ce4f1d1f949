/** The steps of one job, a page at a time and without their values; those are shown one by one, to whoever may see outputs. */
import { invalidArgument } from '../../../core/errors.ts'
import { jsonable, toJson } from '../../../core/values/json-value.ts'
import { RECORDS_MAX } from '../../../steps/checkpoint-cache.ts'
import { withRuns } from '../../../steps/waterfall.ts'
import type { JobSteps, StepValue } from '../../job-api.ts'
import type { Asked } from '../context.ts'
import { reply } from '../reply.ts'
import { numberIn } from './job-access.ts'
import { existing, requireInputs, SHOWN_BYTES } from './job-detail.ts'
import { shownFailure } from './job-view.ts'

export async function showSteps(asked: Asked): Promise<JobSteps> {
  const { served, query, redact } = asked
  const limit = numberIn(query, 'limit', { min: 1, max: 1_000, usual: 50 })
  const from = numberIn(query, 'from', { min: 0, max: RECORDS_MAX, usual: -1 })
  const onlyFailed = numberIn(query, 'failed', { min: 0, max: 1, usual: 0 }) === 1
  const text = (query.get('name') ?? '').toLowerCase()
  const job = await existing(asked)
  const all = withRuns(await served.stepHeads(job))
  const failed = all.filter(({ outcome }) => outcome === 'failed')
  const found = (onlyFailed ? failed : all).filter(({ name }) => name.toLowerCase().includes(text))
  const first = from < 0 ? Math.max(0, found.length - limit) : from
  return {
    ...{ nowMs: served.now(), from: first, matching: found.length, total: all.length, failed: failed.length },
    steps: found.slice(first, first + limit).map(({ value: _value, failure, ...step }) => ({
      ...step,
      failure: failure === null ? null : shownFailure(failure, job.type, redact),
    })),
  }
}

export async function showStepValue(asked: Asked): Promise<StepValue | Response> {
  const { served, params, query, redact } = asked
  requireInputs(asked)
  const { id, type } = await existing(asked)
  const step = (await served.steps(id)).find(({ number }) => String(number) === params.number)
  if (step === undefined) throw invalidArgument('number', 'expected the number of a step of this job')
  const shown = step.value === undefined ? null : (redact(step.value, { type, part: 'output' }) ?? null)
  if (query.get('as') === 'file')
    return reply(shown, 200, { 'content-disposition': `attachment; filename="step-${step.number}.json"` })
  const value = jsonable(shown)
  const isTooLong = Buffer.byteLength(toJson(value)) > SHOWN_BYTES
  return { nowMs: served.now(), value: isTooLong ? null : value, hasValue: step.value !== undefined, isTooLong }
}
