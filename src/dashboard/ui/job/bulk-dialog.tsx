/**
 * The confirmation dialog for bulk actions. It states the action and the number of jobs, then starts an operation and
 * opens its page.
 */

import { signal, useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { Count, OperationCount, OperationRequest } from '../../../admin/job-api.ts'
import { hasOnlyFailedStates } from '../../../admin/jobs/job-query.ts'
import { openDialog } from '../parts/dialog.tsx'
import { SelectField } from '../parts/form.tsx'
import { count, plural } from '../parts/format.ts'
import { post } from '../requests.ts'
import {
  ACTION_LABELS,
  type Action,
  CancelEffects,
  ChildrenField,
  ResumeFields,
  resumeOptions,
  type Selection,
  startOperation,
} from './operation-dialog.tsx'

const DESCRIPTIONS: Readonly<Record<Action, string>> = {
  replay: 'Each job is copied to a new job with the same input, and the original remains until you remove it.',
  retry: 'The jobs skip their remaining delay and run as soon as workers are free.',
  cancel:
    'Pending jobs will not run, and running jobs are signalled to stop. Work that is already done is not rolled back.',
  remove: 'This permanently deletes the jobs with their logs, inputs and outputs. They cannot be replayed afterwards.',
}

const REPLAY_NOTE =
  'Dead letters that were already replayed are skipped, and so are sub-jobs that the replay of their caller runs.'

/** The values are durations in milliseconds. */
export const SPREAD_OPTIONS = [
  ['0', 'Immediately'],
  ['60000', 'Spread over 1 minute'],
  ['600000', 'Spread over 10 minutes'],
  ['3600000', 'Spread over 1 hour'],
] as const
/** To cancel or remove more jobs than this, the user must type their number. */
const CONFIRM_BY_TYPING_ABOVE = 100

const overMs = signal('0')
const withChildren = signal(false)
const isResumed = signal(true)
const afterHook = signal('reject')

export type Counted = Pick<OperationCount, 'total' | 'waiting'>

type CountRequest = Pick<OperationRequest, 'action' | 'filter' | 'ids' | 'asOf'>

export const describeTotal = (total: Count): string =>
  total.isMore ? `${count(total)} jobs` : plural(total.count, 'job')

const describeWaiting = (waiting: number): string =>
  `This skips ${plural(waiting, 'job')} in a sleep or a wait. To end a wait, open its job.`

/** Calls `confirm` once the jobs are counted, unless there are none. Only the server knows which jobs `retry` skips. */
export function withCount(
  action: OperationRequest['action'],
  { filter, ids, total, asOf }: Selection,
  confirm: (counted: Counted) => void,
): void {
  const onCounted = (counted: Counted): void => {
    if (counted.total.count > 0 || counted.total.isMore) confirm(counted)
    else
      openDialog({
        title: 'No jobs to change',
        body: <p>{counted.waiting > 0 ? describeWaiting(counted.waiting) : 'The jobs no longer match.'}</p>,
      })
  }
  const request = { action, filter, asOf, ...(ids !== undefined && { ids }) }
  if (total !== null && action !== 'retry') onCounted({ total, waiting: 0 })
  else openDialog({ title: 'Counting jobs…', body: <Counting request={request} onCounted={onCounted} /> })
}

function Counting({ request, onCounted }: { request: CountRequest; onCounted: (counted: Counted) => void }) {
  const errorMessage = useSignal<string | null>(null)
  useEffect(() => {
    let isOpen = true
    post<OperationCount>('operations/count', request).then(
      (counted) => isOpen && onCounted(counted),
      (error: Error) => (errorMessage.value = error.message),
    )
    return () => (isOpen = false)
  }, [])
  if (errorMessage.value === null) return <p>No job is changed until you confirm.</p>
  return (
    <p class="error-text" role="alert">
      {errorMessage.value}
    </p>
  )
}

export const confirmBulk = (action: Action, selection: Selection): void =>
  withCount(action, selection, (counted) => openBulkDialog(action, selection, counted))

function openBulkDialog(
  action: Action,
  { filter, ids, asOf, noun = 'jobs' }: Selection,
  { total, waiting }: Counted,
): void {
  const { verb } = ACTION_LABELS[action]
  const isDestructive = action === 'cancel' || action === 'remove'
  const isLarge = total.isMore || total.count > CONFIRM_BY_TYPING_ABOVE
  overMs.value = '0'
  withChildren.value = false
  // A completed job has no remaining steps.
  isResumed.value = action === 'replay' && filter.states?.join() !== 'completed'
  afterHook.value = 'reject'
  openDialog({
    title: action === 'retry' ? `Run ${describeTotal(total)} now?` : `${verb} ${describeTotal(total)}?`,
    body: (
      <>
        <p>
          {total.isMore && 'Counting stopped at this number, and more jobs may match. '}
          {ids === undefined && `This affects only ${noun} that matched when the list was loaded. `}
          {DESCRIPTIONS[action]}
        </p>
        {action === 'cancel' && <CancelEffects />}
        {waiting > 0 && <p>{describeWaiting(waiting)}</p>}
        {action === 'replay' && <p class="muted">{REPLAY_NOTE}</p>}
        {action === 'replay' && <ResumeFields isResumed={isResumed} afterHook={afterHook} />}
        {action === 'replay' && <SelectField label="Start the new jobs" choice={overMs} options={SPREAD_OPTIONS} />}
        {action === 'replay' && hasOnlyFailedStates(filter) && <ChildrenField isChecked={withChildren} />}
      </>
    ),
    label: action === 'retry' ? `Run ${count(total)} now` : `${verb} ${count(total)}`,
    isDestructive,
    ...(isDestructive && isLarge && { confirmationText: String(total.count) }),
    run: () =>
      startOperation({
        action,
        filter,
        asOf,
        overMs: action === 'replay' ? Number(overMs.value) : 0,
        ...(ids !== undefined && { ids }),
        ...(withChildren.value && { children: true }),
        ...(action === 'replay' && resumeOptions(isResumed, afterHook)),
        // The server compares `expect` with the number of IDs, which are exact anyway.
        expect: total.isMore || ids !== undefined ? null : total.count + waiting,
      }),
  })
}
