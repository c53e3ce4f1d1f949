/** Previous and next links on the job page, for stepping through the list from which the job was opened. */
import { signal } from '@preact/signals'
import type { JobId } from '../../../core/job.ts'
import { useShortcuts } from '../keys.ts'
import { Icon } from '../parts/icon.tsx'
import { BASE } from '../requests.ts'
import { href, jobPath, navigate } from '../routes.ts'

/** The job IDs of the most recently viewed list, in display order. */
const listedJobIds = signal<readonly JobId[]>([])
let listPath = ''

/** Call this on the page that lists the jobs. */
export function rememberList(jobs: readonly { readonly id: JobId }[]): void {
  listedJobIds.value = jobs.map(({ id }) => id)
  listPath = location.pathname.slice(BASE.length) + location.search
}

/** The list from which the job was opened. The history cannot say, because the job may be open in a new tab. */
export const listPathOf = (id: JobId): string => (listedJobIds.peek().includes(id) ? listPath : '/jobs')

export function Neighbours({ id }: { id: JobId }) {
  const index = listedJobIds.value.indexOf(id)
  const previous = listedJobIds.value[index - 1]
  const next = index === -1 ? undefined : listedJobIds.value[index + 1]
  useShortcuts({
    ...(previous !== undefined && { '[': { description: 'Previous job', run: () => navigate(jobPath(previous)) } }),
    ...(next !== undefined && { ']': { description: 'Next job', run: () => navigate(jobPath(next)) } }),
  })
  if (index === -1 || listedJobIds.value.length < 2) return null
  return (
    <nav class="neighbours muted" aria-label="Previous and next job">
      <NeighbourLink to={previous} name="Previous job" isBack />
      {index + 1} of {listedJobIds.value.length}
      <NeighbourLink to={next} name="Next job" />
    </nav>
  )
}

const NeighbourLink = ({ to: id, name, isBack = false }: { to: JobId | undefined; name: string; isBack?: boolean }) =>
  id === undefined ? (
    <span class="bare" />
  ) : (
    <a class={isBack ? 'bare is-back' : 'bare'} href={href(jobPath(id))} aria-label={name}>
      <Icon name="right" />
    </a>
  )
