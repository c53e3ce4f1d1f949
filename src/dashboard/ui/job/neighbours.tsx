/** The list that a job was opened from, so that one can go on to the next without going back. */
import { signal } from '@preact/signals'
import type { JobId } from '../../../core/job.ts'
import { useKeys } from '../keys.ts'
import { Icon } from '../parts/icon.tsx'
import { go, jobPath, to } from '../routes.ts'

/** Ids as they stand in the list that was looked at last. */
export const listed = signal<readonly JobId[]>([])

export function Neighbours({ id }: { id: JobId }) {
  const at = listed.value.indexOf(id)
  const before = listed.value[at - 1]
  const next = at === -1 ? undefined : listed.value[at + 1]
  useKeys({
    ...(before !== undefined && at > 0 && { '[': { says: 'job before', does: () => go(jobPath(before)) } }),
    ...(next !== undefined && { ']': { says: 'next job', does: () => go(jobPath(next)) } }),
  })
  if (at === -1 || listed.value.length < 2) return null
  return (
    <nav class="neighbours second" aria-label="Jobs of the list">
      <Step to={before} name="Job before" isBack />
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
