/** Warns when a replay will repeat the side effects of steps that a failed job had finished. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { ReplayOptions } from '../../definitions/job-requests.ts'
import { headOf, isReceipts } from '../../steps/checkpoint.ts'
import { isWait } from '../../steps/waterfall.ts'

const LOGGED_NAMES_MAX = 10

/** The replay of a completed job is meant to repeat its work, and so is one with `resume: false`. */
export async function warnIfStepsRepeat(
  { id, type, state }: StoredJob,
  { resume, fromStep }: ReplayOptions,
  { backend, warn }: { readonly backend: BackendActor; readonly warn: Warn },
): Promise<void> {
  if (state === 'completed' || resume !== undefined || fromStep !== undefined) return
  const [firstPage] = (await backend.ask('job.steps', { queries: [{ id, after: 0 }] })).jobs
  const steps = (firstPage?.steps ?? [])
    .map(headOf)
    .filter((head) => head.outcome === 'done' && !isReceipts(head) && (head.kind === 'invoke' || !isWait(head.kind)))
    .map(({ name }) => name)
  if (steps.length === 0) return
  warn(
    { code: 'REPLAY_REPEATS_STEPS', job_id: id, type, steps: steps.slice(0, LOGGED_NAMES_MAX) },
    'the replay runs the finished steps of the job again, with new idempotency keys. To reuse their results, replay with resume',
  )
}
