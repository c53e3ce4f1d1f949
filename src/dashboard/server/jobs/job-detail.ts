/** One job: what happened to it and why it stands where it does, its input and output, its log. */
import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import type { JobDetail } from '../../../core/job.ts'
import { jsonable, toJson } from '../../../core/values/json-value.ts'
import { causeOfJob } from '../../causes.ts'
import type { Job, JobLines, JobValues } from '../../job-api.ts'
import type { Asked } from '../context.ts'
import { reply } from '../reply.ts'
import { jobIdOf, noSuchJob } from './job-access.ts'
import { wayOf } from './job-path.ts'
import { shownAttempt, shownExplanation, shownRecord } from './job-view.ts'

/** What a page can draw of a value. */
export const SHOWN_BYTES = 256 * 1024
const LINES = 200

export async function existing(asked: Asked): Promise<JobDetail> {
  const id = jobIdOf(asked)
  const job = await asked.served.get(id)
  if (job === null) throw noSuchJob(id)
  return job
}

export async function showJob(asked: Asked): Promise<Job> {
  const { served, redact } = asked
  const { input: _input, output: _output, hasOutput, parents = [], children, ...job } = await existing(asked)
  const [attempts, explanation] = await Promise.all([served.attempts(job.id), served.explain(job.id)])
  if (explanation === null) throw noSuchJob(job.id)
  const shown = shownRecord(job, redact)
  return {
    nowMs: served.now(),
    job: shown,
    attempts: attempts.map((attempt) => shownAttempt(attempt, job.type, redact)),
    explanation: shownExplanation(explanation, { job, shown, redact }),
    parents,
    children: children ?? { count: 0, first: [] },
    way: wayOf(job, attempts, parents, explanation.steps?.suspended),
    cause: causeOfJob(job)?.id ?? null,
    hasOutput,
  }
}

export function requireInputs({ access }: Asked): void {
  if (!access.inputs)
    throw new HoldfastError('FORBIDDEN', 'you may not see inputs and outputs; the application decides who may')
}

const PARTS = ['input', 'output'] as const
type Part = (typeof PARTS)[number]

export async function showValues(asked: Asked): Promise<JobValues | Response> {
  const { served, query, redact } = asked
  requireInputs(asked)
  const only = partOf(query.get('part'))
  const job = await existing(asked)
  const { type, hasOutput } = job
  if (only !== null && query.get('as') === 'file') {
    const name = `attachment; filename="${only}.json"`
    return reply(redact(job[only], { type, part: only }), 200, { 'content-disposition': name })
  }
  const tooLong: Part[] = []
  const shown = (part: Part): unknown => {
    if ((only ?? part) !== part || (part === 'output' && !hasOutput)) return null
    const value = jsonable(redact(job[part], { type, part })) ?? null
    if (Buffer.byteLength(toJson(value)) <= SHOWN_BYTES) return value
    tooLong.push(part)
    return null
  }
  return { nowMs: served.now(), input: shown('input'), output: shown('output'), hasOutput, tooLong }
}

function partOf(text: string | null): Part | null {
  const part = PARTS.find((each) => each === text)
  if (text === null || part !== undefined) return part ?? null
  throw invalidArgument('part', 'expected input or output')
}

export async function showLogs(asked: Asked): Promise<JobLines> {
  const { served, query, redact } = asked
  const id = jobIdOf(asked)
  const after = query.get('after') || null
  const [job, lines] = await Promise.all([served.get(id), served.logs(id, { after, limit: LINES })])
  if (job === null) throw noSuchJob(id)
  return {
    nowMs: served.now(),
    lines: lines.map(({ attempt, at, level, msg, fields }) => {
      const shown = redact({ msg, fields }, { type: job.type, part: 'log' })
      const line = typeof shown === 'object' && shown !== null ? (shown as { msg?: unknown; fields?: unknown }) : {}
      return {
        ...{ attempt, at, level },
        text: typeof line.msg === 'string' ? line.msg : typeof shown === 'string' ? shown : '(hidden)',
        fields: typeof line.fields === 'object' && line.fields !== null ? { ...line.fields } : {},
      }
    }),
    after: lines.at(-1)?.cursor ?? after,
  }
}
