/**
 * The global search box for job IDs, keys, types and metadata. A full ID or a single match opens the job. Any other
 * search opens the job list.
 */
import { useSignal } from '@preact/signals'
import type { Jobs } from '../../job-api.ts'
import { Icon } from '../parts/icon.tsx'
import { fetchOnce } from '../requests.ts'
import { go, jobPath } from '../routes.ts'

const JOB_ID = /^\S.*\/[0-9A-HJKMNP-TV-Z]{26}$/i

async function find(text: string): Promise<void> {
  if (JOB_ID.test(text)) return go(jobPath(text))
  const query = `text=${encodeURIComponent(text)}`
  const found = await fetchOnce<Jobs>(`jobs?${query}&limit=2`).catch(() => null)
  const [only, other] = found?.jobs ?? []
  if (only !== undefined && other === undefined && found?.cursor === null) go(jobPath(only.id))
  else go(`/jobs?${query}`)
}

export function Search() {
  const isBusy = useSignal(false)
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    const input = (event.currentTarget as HTMLFormElement).querySelector('input')
    const text = input?.value.trim() ?? ''
    if (text === '' || isBusy.peek()) return
    isBusy.value = true
    await find(text)
    isBusy.value = false
    if (input) input.value = ''
    input?.blur()
  }
  return (
    <search class="search">
      <form onSubmit={(event) => void submit(event)} aria-busy={isBusy.value}>
        <Icon name="search" />
        <input
          type="search"
          aria-label="Search jobs by ID, key, type or metadata"
          placeholder="Search jobs: ID, key, type, metadata"
          autocomplete="off"
          onKeyDown={(event) => event.key === 'Escape' && event.currentTarget.blur()}
        />
        <kbd>/</kbd>
      </form>
    </search>
  )
}
