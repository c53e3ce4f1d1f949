/** Explains a job from only the facts that a user may see, so that no sentence has to be edited afterwards. */
import type { JobId, JobRecord } from '../../core/job.ts'
import type { Blocker, ExplainContext } from '../../observe/explain/blockers.ts'
import { type Explanation, explainJob } from '../../observe/explain/explain.ts'
import { readExplainContext } from '../../observe/explain/explain-context.ts'
import type { StepStanding } from '../../observe/explain/step-status.ts'
import type { ReadContext, Viewer } from '../context.ts'
import { visibleFindings } from '../findings/findings.ts'
import { canView } from '../jobs/job-access.ts'
import { redactAttempt, redactFailure, redactRecord } from '../jobs/job-view.ts'
import { redactKeyUsage } from '../queues/key-redaction.ts'
import { HIDDEN, isHiddenJob } from './hidden-jobs.ts'
import { visibleWorkers } from './worker-view.ts'

const HIDDEN_CALLER_ADVICE =
  'A sub-job is redriven through its caller, which is in a queue that you cannot see. Ask a user who can see all queues.'

/** Returns null if the job does not exist. `hasHookJob` is also true if that job is hidden. */
export async function readVisibleExplanation(
  ctx: ReadContext,
  id: JobId,
): Promise<{ readonly explanation: Explanation; readonly hasHookJob: boolean } | null> {
  const reader = ctx.source.explainReader
  const [stored = null] = (await reader.backend.ask('job.get', { ids: [id] })).jobs
  if (stored === null) return null
  const [attempts = []] = (await reader.backend.ask('job.history', { ids: [id] })).attempts
  const restrict = (job: JobRecord, facts: ExplainContext) => visibleFacts(job, facts, ctx)
  const facts = await readExplainContext(stored, attempts, { ...reader, restrict })
  const { job, context } = restrict(reader.toRecord(stored), facts)
  const shownAttempts = attempts.map((attempt) => redactAttempt(attempt, job.type, ctx.redact))
  const explanation = explainJob(job, shownAttempts, context)
  const needsHiddenCaller = facts.failureOwner === 'caller' && context.caller === undefined && !facts.isReplayed
  return {
    explanation: needsHiddenCaller ? { ...explanation, suggestedAction: HIDDEN_CALLER_ADVICE } : explanation,
    hasHookJob: facts.hookJob !== undefined,
  }
}

function visibleFacts(record: JobRecord, facts: ExplainContext, viewer: Viewer) {
  const { access, redact } = viewer
  const isVisible = (relative: { readonly id: JobId } | undefined): boolean =>
    relative !== undefined && !isHiddenJob(access, relative.id)
  const { invokedBy, hookOf, replayOf, ...own } = redactRecord(record, redact)
  const job: JobRecord = {
    ...own,
    replayOf: replayOf !== null && isVisible({ id: replayOf }) ? replayOf : null,
    ...(invokedBy !== undefined && isVisible({ id: invokedBy }) && { invokedBy }),
    ...(hookOf && isVisible(hookOf) && { hookOf }),
  }
  const { caller, hookJob, replayedAs, parents, subJobs, workers, warnings, key, limits, mismatch, steps, ...rest } =
    facts
  const { type, concurrencyKey } = job
  const context: ExplainContext = {
    ...rest,
    ...(caller && isVisible(caller) && { caller }),
    ...(hookJob && (isVisible(hookJob) ? { hookJob } : { hasHiddenHook: true })),
    ...(replayedAs && (isVisible(replayedAs) ? { replayedAs } : { isReplayed: true })),
    ...(parents && { parents: parents.filter(isVisible) }),
    ...(subJobs && {
      subJobs: subJobs.map((call) => {
        if (canView(access, call.queue)) return call.blockers.some(hasKey) ? { ...call, blockers: [] } : call
        return { ...call, type: HIDDEN, queue: HIDDEN, jobId: call.jobId && HIDDEN, blockers: [] }
      }),
    }),
    workers: workers && visibleWorkers(workers, viewer, [job]),
    ...(warnings && { warnings: visibleFindings(warnings, access) }),
    ...(key && { key: redactKeyUsage(key, concurrencyKey ?? HIDDEN) }),
    limits: limits && { ...limits, concurrencyKey },
    ...(mismatch && { mismatch: redactFailure({ code: 'ENTITY_MISMATCH', message: mismatch }, type, redact).message }),
    ...(steps && { steps: visibleSteps(steps, type, viewer) }),
  }
  return { job, context }
}

/** A caller's page shows no keys of its sub-jobs. */
const hasKey = (blocker: Blocker): boolean => 'concurrencyKey' in blocker || 'key' in blocker || 'sequence' in blocker

function visibleSteps(steps: StepStanding, type: string, { access, redact }: Viewer): StepStanding {
  const { retrying, interrupted, failedSubJob, ...rest } = steps
  const redactStep = <Step extends NonNullable<StepStanding['interrupted']>>(step: Step): Step => ({
    ...step,
    failure: step.failure && redactFailure(step.failure, type, redact),
  })
  return {
    ...rest,
    ...(retrying && { retrying: retrying.map(redactStep) }),
    ...(interrupted && { interrupted: redactStep(interrupted) }),
    ...(failedSubJob && !isHiddenJob(access, failedSubJob.id) && { failedSubJob }),
  }
}
