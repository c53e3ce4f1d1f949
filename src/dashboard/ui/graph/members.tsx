/** Lists the jobs of a folded group by status. It starts with the status that most needs attention. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type { GroupMembers, GroupNode, NodeStatus } from '../../graph-api.ts'
import { ViewButton } from '../parts/button.tsx'
import { number } from '../parts/format.ts'
import { shortId } from '../parts/job-link.tsx'
import { Loaded } from '../parts/notice.tsx'
import { Text } from '../parts/text.tsx'
import { useResource } from '../requests.ts'
import { href, jobApiPath, jobPath } from '../routes.ts'
import { groupTitle } from './cards.tsx'
import { isStored, StatusIcon, sortedCounts, statusLabel } from './status.tsx'

const PAGE_SIZE = 30

export function Members({ group, everyMs, onClose }: { group: GroupNode; everyMs: number; onClose: () => void }) {
  const counts = sortedCounts(group.counts)
  const view = useSignal<{ status: NodeStatus | ''; from: number }>({ status: counts[0]?.[0] ?? '', from: 0 })
  const { status, from } = view.value
  const query = new URLSearchParams({ group: group.name, status, from: `${from}`, limit: `${PAGE_SIZE}` })
  const path = `${jobApiPath(group.owner)}/graph/members?${query}`
  const resource = useResource<GroupMembers>(path, { everyMs, keepPrevious: true })
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  const filter = (value: NodeStatus | '', label: string) => (
    <button
      key={value}
      type="button"
      class="button is-plain"
      aria-pressed={value === status}
      onClick={() => (view.value = { status: value, from: 0 })}
    >
      {value !== '' && <StatusIcon status={value} />}
      {label}
    </button>
  )
  const turnPage = (pages: number): void => {
    view.value = { status, from: from + pages * PAGE_SIZE }
  }
  const matching = resource.data?.matching ?? 0
  return (
    <section class="members" aria-label="Jobs of the group">
      <header>
        <h3 ref={heading} tabIndex={-1}>
          <Text>{groupTitle(group)}</Text>
        </h3>
        {counts.map(([each, count]) => filter(each, `${number(count)} ${statusLabel(each)}`))}
        {filter('', 'All')}
        <ViewButton label="Close" run={onClose} />
      </header>
      <Loaded resource={resource} lines={2}>
        {({ members }) => (members.length === 0 ? <p class="muted">No matching jobs.</p> : <Rows members={members} />)}
      </Loaded>
      {(matching > PAGE_SIZE || from > 0) && (
        <div class="step-pages">
          <span class="muted">
            {number(Math.min(from + 1, matching))}–{number(Math.min(from + PAGE_SIZE, matching))} of {number(matching)}
          </span>
          <ViewButton label="Previous" isDisabled={from === 0} run={() => turnPage(-1)} />
          <ViewButton label="Next" isDisabled={from + PAGE_SIZE >= matching} run={() => turnPage(1)} />
        </div>
      )}
    </section>
  )
}

const Rows = ({ members }: Pick<GroupMembers, 'members'>) => (
  <ul>
    {members.map(({ id, index, status }) => (
      <li key={index}>
        <StatusIcon status={status} />
        {id !== null && isStored(status) ? (
          <a href={href(jobPath(id))}>
            #{index} <code>{shortId(id)}</code>
          </a>
        ) : (
          `#${index}`
        )}{' '}
        <span class="label muted">{statusLabel(status)}</span>
      </li>
    ))}
  </ul>
)
