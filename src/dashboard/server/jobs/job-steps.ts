/**
 * The routes for a job's steps. The list is paginated and omits values. A value is fetched separately, and requires
 * permission to see outputs.
 */
import { invalidArgument } from '../../../core/errors.ts'
import { jsonable, toJson } from '../../../core/values/json-value.ts'
import { RECORDS_MAX } from '../../../steps/checkpoint-cache.ts'
import { withRuns } from '../../../steps/waterfall.ts'
import type { JobSteps, StepValue } from '../../job-api.ts'
import type { RouteContext } from '../context.ts'
import { reply } from '../reply.ts'
import { numberIn } from './job-access.ts'
import { DISPLAY_BYTES_MAX, requireInputs, requireJob } from './job-detail.ts'
import { redactFailure } from './job-view.ts'

export async function showSteps(ctx: RouteContext): Promise<JobSteps> {
  const { source, query, redact } = ctx
  const limit = numberIn(query, 'limit', { min: 1, max: 1_000, fallback: 50 })
  const from = numberIn(query, 'from', { min: 0, max: RECORDS_MAX, fallback: -1 })
  const onlyFailed = numberIn(query, 'failed', { min: 0, max: 1, fallback: 0 }) === 1
  const text = (query.get('name') ?? '').toLowerCase()
  const job = await requireJob(ctx)
  const all = withRuns(await source.stepHeads(job))
  const failed = all.filter(({ outcome }) => outcome === 'failed')
  const found = (onlyFailed ? failed : all).filter(({ name }) => name.toLowerCase().includes(text))
  const first = from < 0 ? Math.max(0, found.length - limit) : from
  return {
    nowMs: source.now(),
    from: first,
    matching: found.length,
    total: all.length,
    failed: failed.length,
    steps: found.slice(first, first + limit).map(({ value: _value, failure, ...step }) => ({
      ...step,
      failure: failure === null ? null : redactFailure(failure, job.type, redact),
    })),
  }
}

export async function showStepValue(ctx: RouteContext): Promise<StepValue | Response> {
  const { source, params, query, redact } = ctx
  requireInputs(ctx)
  const { id, type } = await requireJob(ctx)
  const step = (await source.steps(id)).find(({ number }) => String(number) === params.number)
  if (step === undefined) throw invalidArgument('number', 'expected the number of a step of this job')
  const shown = step.value === undefined ? null : (redact(step.value, { type, part: 'output' }) ?? null)
  if (query.get('as') === 'file')
    return reply(shown, 200, { 'content-disposition': `attachment; filename="step-${step.number}.json"` })
  const value = jsonable(shown)
  const isTooLong = Buffer.byteLength(toJson(value)) > DISPLAY_BYTES_MAX
  return { nowMs: source.now(), value: isTooLong ? null : value, hasValue: step.value !== undefined, isTooLong }
}
