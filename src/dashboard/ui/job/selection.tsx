/** What can be done with the rows that are ticked, or with all that match as they were when they were seen. */
import type { JobId, JobState } from '../../../core/job.ts'
import { filterIn, statesIn } from '../../server/jobs/job-address.ts'
import { useKeys } from '../keys.ts'
import { Act } from '../parts/act.tsx'
import { count, many } from '../parts/format.ts'
import { Menu } from '../parts/menu.tsx'
import { Clock } from '../parts/time.tsx'
import { may } from '../requests.ts'
import type { JobList } from './job-list.ts'
import { ACTION_WORDS, ACTIONS, type Action, actionsFor, askToOperate, suits } from './operation-dialog.tsx'

export function Selection({ list, query }: { list: JobList; query: URLSearchParams }) {
  const { latest, rows, ticked } = list
  const chosen = rows.value.filter(({ id }) => ticked.value.has(id))
  const operate = (action: Action): void => {
    const ids = fitting(chosen, action)
    if (ids.length === 0) return
    askToOperate({
      action,
      ids,
      filter: {},
      total: { count: ids.length, isMore: false },
      asOf: latest.peek()?.nowMs ?? 0,
    })
  }
  useKeys(
    chosen.length === 0
      ? {}
      : {
          r: { says: 'replay what is ticked', does: () => operate('replay') },
          c: { says: 'cancel what is ticked', does: () => operate('cancel') },
        },
  )
  if (chosen.length === 0) return null
  const possible = ACTIONS.filter((action) => may(action) && fitting(chosen, action).length > 0)
  return (
    <section class="selection" aria-label="What is ticked">
      <b>{many(chosen.length, 'job')} ticked</b>
      {possible.map((action) => (
        <Act
          key={action}
          label={`${ACTION_WORDS[action].verb} ${fitting(chosen, action).length}…`}
          does={() => operate(action)}
        />
      ))}
      <AllThatMatch list={list} query={query} />
      <button type="button" class="button is-plain" onClick={() => list.tick([...ticked.peek()], false)}>
        Untick
      </button>
    </section>
  )
}

const fitting = (jobs: readonly { id: JobId; state: JobState }[], action: Action): readonly JobId[] =>
  jobs.filter(({ state }) => suits(action, state)).map(({ id }) => id)

/** Only where the chosen states allow it: nobody means to replay what has completed by not choosing. */
export function AllThatMatch({ list, query }: { list: JobList; query: URLSearchParams }) {
  const seen = list.latest.value
  const actions = actionsFor(statesIn(query))
  if (seen === null || actions.length === 0 || (seen.jobs.length === 0 && seen.cursor === null)) return null
  const { nowMs: asOf, total } = seen
  return (
    <Menu
      label={
        <span>
          All {total === null ? 'that match' : count(total)}
          <span class="as-of">
            , as seen at <Clock at={asOf} />
          </span>
        </span>
      }
      choices={actions.map((action) => ({
        label: `${ACTION_WORDS[action].verb}…`,
        isSuspect: action === 'cancel' || action === 'remove',
        does: () => askToOperate({ action, filter: filterIn(query, asOf), total, asOf }),
      }))}
    />
  )
}
