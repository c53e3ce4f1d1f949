/** The route for a job's live output. It has the same permissions and redaction as the job's output. */
import { jsonable, toJson } from '../../../core/values/json-value.ts'
import type { JobOutput } from '../../job-api.ts'
import type { RouteContext } from '../context.ts'
import { jobNotFound, requireVisibleJobId } from './job-access.ts'
import { DISPLAY_BYTES_MAX, requireInputs } from './job-detail.ts'

const PAGE_SIZE = 1_000

export async function showOutput(ctx: RouteContext): Promise<JobOutput> {
  const { source, query, redact } = ctx
  requireInputs(ctx)
  const id = requireVisibleJobId(ctx)
  const after = query.get('after') || null
  const job = (await source.linkedJobs([id])).get(id)
  if (job === undefined) throw jobNotFound(id)
  const { entries, more, isFinished } = await source.liveOutput(id, { after, limit: PAGE_SIZE })
  return {
    nowMs: source.now(),
    entries: entries.map(({ value, attempt }) => {
      const redacted = jsonable(redact(value, { type: job.type, part: 'output' })) ?? null
      const isTooLong = Buffer.byteLength(toJson(redacted)) > DISPLAY_BYTES_MAX
      return isTooLong ? { attempt, value: null, isTooLong } : { attempt, value: redacted }
    }),
    after: entries.at(-1)?.cursor ?? after,
    more,
    isFinished,
  }
}
