/** The dialogs and requests of the Redrive buttons. */

import { signal } from '@preact/signals'
import type { Job, Operation, OperationRequest } from '../../../admin/job-api.ts'
import type { JobId } from '../../../core/job.ts'
import type { AfterHook } from '../../../definitions/job-requests.ts'
import { openDialog } from '../parts/dialog.tsx'
import { SelectField } from '../parts/form.tsx'
import { count } from '../parts/format.ts'
import { showToast } from '../parts/toast.tsx'
import { fetchOnce, mutate } from '../requests.ts'
import { jobApiPath, jobPath, navigate } from '../routes.ts'
import { type Counted, describeTotal, SPREAD_OPTIONS, withCount } from './bulk-dialog.tsx'
import { canReplayChildren, HookField, type Selection, startOperation } from './operation-dialog.tsx'

/** How long the job page waits for its operation, before it shows the operation's page instead of the new job. */
const POLLS_MAX = 20
const POLL_MS = 100

const toRequest = (
  { filter, ids, total, asOf }: Omit<Selection, 'total'> & Partial<Counted>,
  afterHook: string,
): Omit<OperationRequest, 'requestId'> => ({
  action: 'redrive',
  filter,
  ...(ids !== undefined && { ids }),
  asOf,
  expect: total === undefined || total.isMore ? null : total.count,
  overMs: 0,
  afterHook: afterHook as AfterHook,
})

const Description = () => (
  <>
    <p>A redrive skips the steps that have finished, and keeps the idempotency keys of the others.</p>
    {canReplayChildren() ? (
      <p class="muted">Jobs that the failure has cancelled run too. A sub-job is redriven through its caller.</p>
    ) : (
      <p>
        Jobs that the failure has cancelled are not included, because you do not have access to all queues. If there are
        any, ask a user with that access to redrive instead.
      </p>
    )}
  </>
)

/** `total` counts only the open dead letters. */
export function confirmRedrive(selection: Selection): void {
  withCount('redrive', selection, (counted) => openRedriveDialog({ ...selection, ...counted }))
}

function openRedriveDialog(selection: Selection & Counted): void {
  const { ids, total, noun = 'dead letters' } = selection
  const [afterHook, overMs] = [signal('reject'), signal('0')]
  openDialog({
    title: `Redrive ${describeTotal(total)}?`,
    body: (
      <>
        {ids === undefined && <p>This affects only the open {noun} that matched when the list was loaded.</p>}
        <Description />
        <HookField choice={afterHook} />
        <SelectField label="Start the new jobs" choice={overMs} options={SPREAD_OPTIONS} />
      </>
    ),
    label: `Redrive ${count(total)}`,
    run: () => startOperation({ ...toRequest(selection, afterHook.value), overMs: Number(overMs.value) }),
  })
}

/** Unless `isAsked` is set, it asks first only if the user has something to decide or to know. */
export async function redriveJob(detail: Job, isAsked: boolean): Promise<void> {
  const { job, explanation, children, hasTriggeredHook, hasRelatives, nowMs } = detail
  // The hook of a sub-job or a descendant needs the same decision, and only the server can find it.
  const mayHaveHook =
    hasTriggeredHook ||
    explanation.steps?.afterFailure !== undefined ||
    explanation.steps?.passedFailures !== undefined ||
    children.count > 0 ||
    (hasRelatives && explanation.steps !== undefined)
  const selection = { filter: {}, ids: [job.id], asOf: nowMs }
  const afterHook = signal('reject')
  const run = (): Promise<void> => runAndOpen(job.id, toRequest(selection, afterHook.value))
  if (!mayHaveHook && !isAsked) return run()
  openDialog({
    title: 'Redrive this job?',
    body: (
      <>
        <Description />
        {hasTriggeredHook && <p role="alert">This job triggered a failure hook, which may have undone its work.</p>}
        {explanation.steps?.afterFailure !== undefined && (
          <p role="alert">This job ran steps after its failure. Like a failure hook, they may have undone its work.</p>
        )}
        {mayHaveHook && <HookField choice={afterHook} />}
      </>
    ),
    label: 'Redrive',
    run,
  })
}

async function runAndOpen(id: JobId, request: Omit<OperationRequest, 'requestId'>): Promise<void> {
  let operation = await mutate<Operation>('operations', request)
  for (let poll = 0; poll < POLLS_MAX && ['waiting', 'running'].includes(operation.state); poll += 1) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    operation = await fetchOnce<Operation>(`operations/${encodeURIComponent(operation.id)}`)
  }
  const [error] = operation.errors
  if (error !== undefined) throw new Error(error.message)
  const replay = operation.state === 'done' ? (await fetchOnce<Job>(jobApiPath(id))).explanation.replayedAs : undefined
  if (replay === undefined) return navigate(jobPath(operation.id, 'operations'))
  navigate(jobPath(replay.id))
  showToast(
    `${operation.done === 0 ? 'The job was already redriven' : 'Job redriven'}. This is the new job; the original is unchanged.`,
  )
}
