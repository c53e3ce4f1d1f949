/** One field for an id, a key, a type, metadata or a queue. What is certain opens at once, and so does a single job; the rest is a list of jobs. */
import { useSignal } from '@preact/signals'
import type { Jobs } from '../../job-api.ts'
import { Icon } from '../parts/icon.tsx'
import { askOnce } from '../requests.ts'
import { go, jobPath } from '../routes.ts'

const JOB_ID = /^\S.*\/[0-9A-HJKMNP-TV-Z]{26}$/i

async function find(text: string): Promise<void> {
  if (JOB_ID.test(text)) return go(jobPath(text))
  const query = `text=${encodeURIComponent(text)}`
  const found = await askOnce<Jobs>(`jobs?${query}&limit=2`).catch(() => null)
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
          aria-label="Find jobs by id, key, type or metadata"
          placeholder="Find a job: id, key, type, metadata"
          autocomplete="off"
          onKeyDown={(event) => event.key === 'Escape' && event.currentTarget.blur()}
        />
        <kbd>/</kbd>
      </form>
    </search>
  )
}
