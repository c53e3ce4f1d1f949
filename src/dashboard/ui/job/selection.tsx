/** Bulk actions for the selected rows, or for all jobs that match the filter. */
import type { JobFilter } from '../../../admin/job-api.ts'
import type { JobId, JobState } from '../../../core/job.ts'
import { openCount } from '../../../core/replayed.ts'
import { useShortcuts } from '../keys.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { ViewButton } from '../parts/button.tsx'
import { count, plural } from '../parts/format.ts'
import { Menu } from '../parts/menu.tsx'
import { Clock } from '../parts/time.tsx'
import { isAllowed } from '../requests.ts'
import type { JobList } from './job-list.ts'
import {
  ACTION_LABELS,
  ACTIONS,
  type Action,
  actionsFor,
  appliesTo,
  confirmOperation,
  openRedrive,
} from './operation-dialog.tsx'

export function Selection({ list }: { list: JobList }) {
  const { latest, rows, selected } = list
  const selectedJobs = rows.value.filter(({ id }) => selected.value.has(id))
  const confirmAction = (action: Action): void => {
    const ids = eligibleIds(selectedJobs, action)
    if (ids.length === 0 || !isAllowed(action)) return
    confirmOperation(action, {
      ids,
      // The dialog of a replay offers its options by state.
      filter: action === 'replay' ? { states: [...new Set(selectedJobs.map(({ state }) => state))] } : {},
      total: { count: ids.length, isMore: false },
      asOf: latest.peek()?.nowMs ?? 0,
    })
  }
  const openIds = selectedJobs.flatMap(({ id, state, replayed }) => (state === 'dlq' && !replayed ? id : []))
  const canRedrive = openIds.length > 0 && isAllowed('replay')
  const redrive = (): void =>
    openRedrive({
      ids: openIds,
      filter: {},
      total: { count: openIds.length, isMore: false },
      asOf: latest.peek()?.nowMs ?? 0,
    })
  useShortcuts(
    selectedJobs.length === 0
      ? {}
      : {
          r: canRedrive
            ? { description: 'Redrive selected jobs', run: redrive }
            : { description: 'Replay selected jobs', run: () => confirmAction('replay') },
          c: { description: 'Cancel selected jobs', run: () => confirmAction('cancel') },
        },
  )
  if (selectedJobs.length === 0) return null
  const availableActions = ACTIONS.filter((action) => isAllowed(action) && eligibleIds(selectedJobs, action).length > 0)
  const choiceOf = (action: Action) => ({
    label: `${ACTION_LABELS[action].verb} ${eligibleIds(selectedJobs, action).length}…`,
    run: () => confirmAction(action),
  })
  return (
    <section class="selection" aria-label="Selected jobs">
      <b>{plural(selectedJobs.length, 'job')} selected</b>
      {canRedrive && <ActionButton label={`Redrive ${openIds.length}…`} kind="main" run={redrive} />}
      {availableActions.map(
        (action) => !(canRedrive && action === 'replay') && <ActionButton key={action} {...choiceOf(action)} />,
      )}
      {canRedrive && <Menu label="More" choices={[choiceOf('replay')]} />}
      <AllMatchingMenu list={list} />
      <ViewButton label="Clear selection" run={() => list.select([...selected.peek()], false)} />
    </section>
  )
}

const eligibleIds = (jobs: readonly { id: JobId; state: JobState }[], action: Action): readonly JobId[] =>
  jobs.filter(({ state }) => appliesTo(action, state)).map(({ id }) => id)

/** "Run now" ends only a backoff or a start time, so the other waits get the actions of the state `waiting`. */
function statesOf({ states = [], waitingFor }: JobFilter): readonly JobState[] {
  if (waitingFor === undefined) return states
  return waitingFor === 'backoff' || waitingFor === 'start_time' ? ['scheduled'] : ['waiting']
}

/**
 * Offered only if the user has filtered by state, so that an unfiltered list cannot replay completed jobs by accident.
 */
export function AllMatchingMenu({ list }: { list: JobList }) {
  const response = list.loaded.value
  const actions = actionsFor(statesOf(response?.filter ?? {}))
  if (response === null || actions.length === 0 || (response.jobs.length === 0 && response.cursor === null)) return null
  const { nowMs, readAt: asOf = nowMs, filter } = response
  // The first total can be missing or come from an older count.
  const { total } = (list.newer.value === 0 && list.latest.value) || response
  // Once the list has been polled again, only the server knows how many of its jobs still match.
  const known = response === list.latest.value && asOf === nowMs ? total : null
  const open = total && { count: openCount(total), isMore: total.isMore }
  const canRedrive =
    actions.includes('replay') && filter.states?.join() === 'dlq' && filter.replayed !== true && open?.count !== 0
  const redrive = { label: 'Redrive…', run: () => openRedrive({ filter, total: known && open, asOf }) }
  return (
    <Menu
      label={
        <span>
          All {total === null ? 'matching' : count(total)}
          <span class="as-of">
            , as of <Clock at={asOf} />
          </span>
        </span>
      }
      choices={[
        ...(canRedrive ? [redrive] : []),
        ...actions.map((action) => ({
          label: `${ACTION_LABELS[action].verb}…`,
          isDestructive: action === 'cancel' || action === 'remove',
          run: () => confirmOperation(action, { filter, total: known, asOf }),
        })),
      ]}
    />
  )
}
