/** What a list of jobs is chosen by: a chip for each state with its count, one for each other filter, and a field for one more. */
import { useSignal } from '@preact/signals'
import { JOB_STATES, type JobState } from '../../../core/job.ts'
import type { Counts, QueueDetail } from '../../api.ts'
import { chosenIn, statesIn, withParam } from '../../server/jobs/job-address.ts'
import { useSummary } from '../frame/freshness.tsx'
import { count } from '../parts/format.ts'
import { Icon } from '../parts/icon.tsx'
import { STATE_WORDS, StateSign } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { useAnswer } from '../requests.ts'
import { go, path } from '../routes.ts'

/** As people look for them; the store's order is that of the lifecycle. */
const ORDER: readonly JobState[] = [
  'dlq',
  'retry_wait',
  'running',
  'queued',
  'scheduled',
  'waiting',
  'completed',
  'cancelled',
]

const FIELDS = {
  type: { name: 'Type', hint: 'mail.send' },
  queue: { name: 'Queue', hint: 'mail' },
  text: { name: 'Text', hint: 'in id, key, metadata or error' },
  key: { name: 'Key', hint: 'order-4711' },
  meta: { name: 'Metadata', hint: 'tenant=42' },
  worker: { name: 'Worker', hint: 'its id' },
  since: { name: 'Enqueued within', hint: '2h' },
  until: { name: 'Enqueued before', hint: '1d' },
} as const

type Field = keyof typeof FIELDS

const show = (query: URLSearchParams, param: string, value: string | null): void =>
  go(`/jobs${withParam(query, param, value)}`)

export function Filters({ query }: { query: URLSearchParams }) {
  const chosen = chosenIn(query)
  const queue = query.get('queue')
  // Counters know states and queues, and nothing else.
  const isCounted = chosen.every(({ param }) => param === 'queue')
  return (
    <div class="filters">
      {queue === null ? (
        <AllStates query={query} isCounted={isCounted} />
      ) : (
        <QueueStates query={query} queue={queue} isCounted={isCounted} />
      )}
      <div class="chips">
        {chosen.map(({ param, value }) => (
          <button
            key={param}
            type="button"
            class="pick is-on"
            aria-label={`Without ${nameOf(param)} ${value}`}
            onClick={() => show(query, param, null)}
          >
            <span class="second">{nameOf(param)}</span> <Text>{value}</Text>
            <Icon name="close" size={12} />
          </button>
        ))}
        <More query={query} />
      </div>
    </div>
  )
}

const nameOf = (param: string): string =>
  param in FIELDS ? FIELDS[param as Field].name.toLowerCase() : param.replace('meta.', '')

interface StatesProps {
  readonly query: URLSearchParams
  readonly isCounted: boolean
}

const AllStates = (props: StatesProps) => <States {...props} counts={useSummary()?.counts ?? null} />

function QueueStates({ queue, ...props }: StatesProps & { queue: string }) {
  const look = useAnswer<QueueDetail>(path('queues', queue).slice(1), { everyMs: 5_000 })
  return <States {...props} counts={look.data?.queue.counts ?? null} />
}

function States({ query, counts, isCounted }: StatesProps & { counts: Counts | null }) {
  const chosen = new Set(statesIn(query))
  const press = (state: JobState): void => {
    const next = JOB_STATES.filter((each) => (each === state ? !chosen.has(each) : chosen.has(each)))
    show(query, 'state', next.join(','))
  }
  return (
    <fieldset class="chips">
      <legend class="for-ears">States</legend>
      {ORDER.map((state) => (
        <button
          key={state}
          type="button"
          class={chosen.has(state) ? 'pick is-on' : 'pick'}
          aria-pressed={chosen.has(state)}
          onClick={() => press(state)}
        >
          <StateSign state={state} size={14} />
          {STATE_WORDS[state]}
          {isCounted && counts !== null && <b>{count(counts[state])}</b>}
        </button>
      ))}
    </fieldset>
  )
}

function More({ query }: { query: URLSearchParams }) {
  const isOpen = useSignal(false)
  const field = useSignal<Field>('type')
  if (!isOpen.value)
    return (
      <button type="button" class="pick" onClick={() => (isOpen.value = true)}>
        + filter
      </button>
    )
  const add = (event: SubmitEvent): void => {
    event.preventDefault()
    const text = (event.currentTarget as HTMLFormElement).querySelector('input')?.value.trim() ?? ''
    const [name = '', ...value] = text.split('=')
    isOpen.value = false
    if (field.value !== 'meta') show(query, field.value, text || query.get(field.value))
    else if (name !== '' && value.length > 0) show(query, `meta.${name.trim()}`, value.join('=').trim())
  }
  const closeOnEscape = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape') isOpen.value = false
  }
  return (
    <form class="one-more" onSubmit={add} onKeyDown={closeOnEscape}>
      <select
        aria-label="Filter by"
        value={field.value}
        onChange={(event) => (field.value = event.currentTarget.value as Field)}
      >
        {Object.entries(FIELDS).map(([value, { name }]) => (
          <option key={value} value={value}>
            {name}
          </option>
        ))}
      </select>
      <input
        ref={(input) => input?.focus()}
        aria-label={FIELDS[field.value].name}
        placeholder={FIELDS[field.value].hint}
        autocomplete="off"
      />
      <button type="submit" class="button is-plain">
        Add
      </button>
    </form>
  )
}
