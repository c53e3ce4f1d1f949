/** Acting on many jobs: one dialog that says what will happen to how many, and starts an operation that has a page of its own. */
import { signal } from '@preact/signals'
import { isTerminal, type JobId, type JobState } from '../../../core/job.ts'
import type { Count, JobFilter, Operation, OperationWish } from '../../job-api.ts'
import { openDialog } from '../parts/dialog.tsx'
import { count, many } from '../parts/format.ts'
import { act, may } from '../requests.ts'
import { go, path } from '../routes.ts'

export type Action = OperationWish['action']

export const ACTIONS: readonly Action[] = ['replay', 'retry', 'cancel', 'remove']

/** As words: on a button, of what happens, and of what has happened. */
export const ACTION_WORDS: Readonly<Record<Action, { verb: string; doing: string; done: string }>> = {
  replay: { verb: 'Replay', doing: 'Replaying', done: 'replayed' },
  retry: { verb: 'Run now', doing: 'Making ready', done: 'made ready' },
  cancel: { verb: 'Cancel', doing: 'Cancelling', done: 'cancelled' },
  remove: { verb: 'Remove', doing: 'Removing', done: 'removed' },
}

export const suits = (action: Action, state: JobState): boolean =>
  action === 'retry'
    ? state === 'retry_wait' || state === 'scheduled'
    : action === 'cancel'
      ? !isTerminal(state)
      : isTerminal(state)

const WHAT: Readonly<Record<Action, string>> = {
  replay:
    'Each gets a new job with the same input. A dead letter that was replayed here or by the command line is skipped while that replay is kept. It runs again if it was replayed into another queue, or by a program without “once”. The old ones stay until somebody removes them.',
  retry: 'They do not wait for their time any more, and run as soon as workers are free.',
  cancel:
    'Those that wait will not run. Workers are asked to stop those that run; what has been done already is not undone.',
  remove: 'Their records, logs, inputs and outputs are deleted. Nobody can replay them after that.',
}

const SPREADS = { 0: 'At once', 60000: 'Over 1 minute', 600000: 'Over 10 minutes', 3600000: 'Over 1 hour' } as const
/** More than this are cancelled or removed only when their number is typed in. */
const TYPED_FROM = 100

const overMs = signal(0)
const withChildren = signal(false)

export interface Wish {
  readonly action: Action
  readonly filter: JobFilter
  /** Only these. */
  readonly ids?: readonly JobId[]
  /** How many it will be; null: nobody has counted them. */
  readonly total: Count | null
  /** What was seen when. */
  readonly asOf: number
  /** Which they are, such as `dead letters of this cause`. */
  readonly whose?: string
}

export function askToOperate({ action, filter, ids, total, asOf, whose = 'jobs' }: Wish): void {
  const { verb } = ACTION_WORDS[action]
  const number = total === null ? 'all that match' : total.isMore ? count(total) : many(total.count, 'job')
  const isSuspect = action === 'cancel' || action === 'remove'
  overMs.value = 0
  withChildren.value = false
  openDialog({
    title: `${verb} ${number}?`,
    body: (
      <>
        <p>
          {total === null ? 'Nobody has counted them. ' : ''}
          {ids === undefined && `Only ${whose} that were there when you looked are taken. `}
          {WHAT[action]}
        </p>
        {action === 'replay' && <Spread />}
        {action === 'replay' && filter.states?.join() === 'dlq' && <Children />}
      </>
    ),
    label: `${verb} ${total === null ? 'all' : count(total)}`,
    isSuspect,
    ...(isSuspect && total !== null && total.count > TYPED_FROM && { typed: String(total.count) }),
    does: async () => {
      const wish: Omit<OperationWish, 'requestId'> = {
        ...{ action, filter, asOf, overMs: action === 'replay' ? overMs.value : 0 },
        ...(ids !== undefined && { ids }),
        ...(withChildren.value && { children: true }),
        expect: total === null || total.isMore ? null : total.count,
      }
      const { id } = await act<Operation>('operations', wish)
      go(operationPath(id))
    },
  })
}

const Spread = () => (
  <label class="field">
    <span>They start</span>
    <select value={overMs.value} onChange={(event) => (overMs.value = Number(event.currentTarget.value))}>
      {Object.entries(SPREADS).map(([ms, text]) => (
        <option key={ms} value={ms}>
          {text}
        </option>
      ))}
    </select>
  </label>
)

const Children = () => (
  <label class="tick">
    <input
      type="checkbox"
      checked={withChildren.value}
      onChange={(event) => (withChildren.value = event.currentTarget.checked)}
    />
    Also replay the jobs that were cancelled because these failed
  </label>
)

function operationPath(id: JobId): string {
  const slash = id.lastIndexOf('/')
  return path('operations', id.slice(0, slash), id.slice(slash + 1))
}

/** Those that the viewer may do, of those that suit all of these states. */
export const actionsFor = (states: readonly JobState[]): readonly Action[] =>
  states.length === 0 ? [] : ACTIONS.filter((action) => may(action) && states.every((state) => suits(action, state)))
