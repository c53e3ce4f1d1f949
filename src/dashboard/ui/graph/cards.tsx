/** The nodes of the graph: a link for one job, and a button with counts for a folded group. */

import type { GraphNode, GroupNode, JobNode } from '../../graph-api.ts'
import { formatDuration, number } from '../parts/format.ts'
import { shortId } from '../parts/job-link.tsx'
import { waitLabel } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { Since } from '../parts/time.tsx'
import { href, jobPath } from '../routes.ts'
import { isStored, StatusIcon, sortedCounts, statusLabel } from './status.tsx'

/** The layout needs each card's height before the card is rendered. These values match graph.css. */
const LINE_PX = 18
const PADDING_PX = 18

export const uncounted = ({ total, counts }: GroupNode): number =>
  Object.values(counts).reduce((rest, count) => rest - count, total)

export function cardHeight(node: GraphNode, caption: string | null): number {
  const details =
    node.kind === 'job'
      ? Number(node.failure !== null) + Number(node.hasMore)
      : sortedCounts(node.counts).length + Number(uncounted(node) > 0)
  return PADDING_PX + LINE_PX * (2 + Number(caption !== null) + details)
}

const Caption = ({ caption }: { caption: string | null }) =>
  caption === null ? null : (
    <span class="label muted">
      <Text>{caption}</Text>{' '}
    </span>
  )

interface JobCardProps {
  readonly node: JobNode
  readonly caption: string | null
  readonly isCurrent: boolean
}

export function JobCard({ node, caption, isCurrent }: JobCardProps) {
  const { id, type, status, startedAt, finishedAt, failure, hasMore } = node
  const content = (
    <>
      <Caption caption={caption} />
      <span class="card-line">
        <Text as="b" class="label">
          {type ?? (status === 'hidden' ? 'Hidden job' : 'Job')}
        </Text>{' '}
        {isCurrent && <span class="card-tag">this job</span>}
        {!isCurrent && id !== null && <code class="muted">{shortId(id)}</code>}
      </span>{' '}
      <span class="card-line">
        <StatusIcon status={status} />
        <span class="label card-status">{waitLabel(node.waitingFor) ?? statusLabel(status)}</span>{' '}
        {startedAt !== null && finishedAt !== null && formatDuration(Math.max(0, finishedAt - startedAt))}
        {startedAt !== null && status === 'running' && <Since at={startedAt} />}
      </span>{' '}
      {failure !== null && (
        <Text as="span" class="label card-failure" title={failure}>
          {failure}
        </Text>
      )}
      {hasMore && <span class="label muted">+ more related jobs</span>}
    </>
  )
  const classes = `card is-${status}${isStored(status) ? '' : ' is-absent'}`
  return isCurrent || id === null || !isStored(status) ? (
    <div class={classes} aria-current={isCurrent ? 'true' : undefined}>
      {content}
    </div>
  ) : (
    <a class={classes} href={href(jobPath(id))}>
      {content}
    </a>
  )
}

export const groupTitle = ({ total, type, name }: GroupNode): string =>
  `${number(total)} ${type === null ? (name === 'parents' || name === 'children' ? name : 'sub-jobs') : `× ${type}`}`

interface GroupCardProps {
  readonly node: GroupNode
  readonly caption: string | null
  readonly isOpen: boolean
  readonly onToggle: () => void
}

export function GroupCard({ node, caption, isOpen, onToggle }: GroupCardProps) {
  const counts = sortedCounts(node.counts)
  const rest = uncounted(node)
  return (
    <button type="button" class="card is-group" aria-expanded={isOpen} onClick={onToggle}>
      <Caption caption={caption} />
      <span class="card-line">
        <Text as="b" class="label">
          {groupTitle(node)}
        </Text>{' '}
        <i class="card-chevron" />
      </span>
      <span class="card-bar" aria-hidden="true">
        {[...counts].reverse().map(([status, count]) => (
          <i key={status} class={`is-${status}`} style={{ flexGrow: count }} />
        ))}
        {rest > 0 && <i style={{ flexGrow: rest }} />}
      </span>
      {counts.map(([status, count]) => (
        <span key={status} class={`card-line is-${status}`}>
          {' '}
          <StatusIcon status={status} />
          <span class="label card-status">{statusLabel(status)}</span> {number(count)}
        </span>
      ))}
      {rest > 0 && <span class="label muted"> {number(rest)} not counted</span>}
    </button>
  )
}
