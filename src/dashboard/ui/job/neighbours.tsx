/** Previous and next links on the job page, for stepping through the list from which the job was opened. */
import { signal } from '@preact/signals'
import type { JobId } from '../../../core/job.ts'
import { useShortcuts } from '../keys.ts'
import { Icon } from '../parts/icon.tsx'
import { go, jobPath, to } from '../routes.ts'

/** The job IDs of the most recently viewed list, in display order. */
export const listed = signal<readonly JobId[]>([])

export function Neighbours({ id }: { id: JobId }) {
  const at = listed.value.indexOf(id)
  const previous = listed.value[at - 1]
  const next = at === -1 ? undefined : listed.value[at + 1]
  useShortcuts({
    ...(previous !== undefined && at > 0 && { '[': { description: 'Previous job', run: () => go(jobPath(previous)) } }),
    ...(next !== undefined && { ']': { description: 'Next job', run: () => go(jobPath(next)) } }),
  })
  if (at === -1 || listed.value.length < 2) return null
  return (
    <nav class="neighbours muted" aria-label="Previous and next job">
      <Step to={previous} name="Previous job" isBack />
      {at + 1} of {listed.value.length}
      <Step to={next} name="Next job" />
    </nav>
  )
}

const Step = ({ to: id, name, isBack = false }: { to: JobId | undefined; name: string; isBack?: boolean }) =>
  id === undefined ? (
    <span class="bare" />
  ) : (
    <a class={isBack ? 'bare is-back' : 'bare'} href={to(jobPath(id))} aria-label={name}>
      <Icon name="right" />
    </a>
  )
